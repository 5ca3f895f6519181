import { PassThrough, Writable } from 'node:stream'
import { messageOf, systemClock, systemTimers } from '@bcos-ts/common'
import { exitCodeOf, Terminal } from '@bcos-ts/shell'
import { commands, type Desk, ServiceClient, LOCAL_ACTOR } from '../src/internal.ts'

/** Runs a command of a member. With `isLost`, its terminal is gone. With `answer`, a person types that. */
export async function runCommand(
  command: (desk: Desk) => Promise<number | void>,
  {
    isLost = false,
    answer,
    ...options
  }: Partial<Desk> & Pick<Desk, 'client' | 'folder'> & { isLost?: boolean; answer?: string },
): Promise<{ exitCode: number; text: string }> {
  let text = ''
  const output = new Writable({
    write: (piece, _, done) => {
      text += String(piece)
      done(isLost ? new Error('the terminal is gone') : null)
    },
  }).on('error', () => {})
  const input = Object.assign(new PassThrough(), { isTTY: answer !== undefined })
  if (answer !== undefined) input.write(`${answer}\n`)
  const desk = await commands.openDesk({
    terminal: new Terminal({ input, output, errors: output, hasColors: false }),
    clock: systemClock,
    timers: systemTimers,
    group: undefined,
    account: undefined,
    key: undefined,
    waitSeconds: 120,
    isJson: false,
    ...options,
  })
  const exitCode = await command(desk).catch((error: unknown) => {
    text += messageOf(error)
    return exitCodeOf(error)
  })
  return { exitCode: exitCode ?? 0, text }
}

/** A client that orders `count` payments, and holds back all further ones until `meanwhile` has run. */
export function interruptedAfter(
  count: number,
  client: ServiceClient,
  meanwhile: () => Promise<unknown>,
): ServiceClient {
  const interrupted = new ServiceClient(client.gateway, LOCAL_ACTOR)
  // A command repeats a request with its key until the payment has an outcome.
  const first = new Map<unknown, Promise<unknown>>()
  let interruption: Promise<unknown> | undefined
  interrupted.call = async (name, ...rest) => {
    const key = rest[1]?.key
    if (name === 'pay' && first.size === count && !first.has(key))
      await (interruption ??= Promise.allSettled(first.values()).then(meanwhile))
    const answer = client.call(name, ...rest)
    if (name === 'pay' && first.size < count) first.set(key, answer)
    return answer
  }
  return interrupted
}
