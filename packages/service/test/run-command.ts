import { PassThrough, Writable } from 'node:stream'
import { messageOf, systemClock, systemTimers } from '@bcos-ts/common/internal'
// The bank test runs the built service, also when it loads this file from its source.
import { Operations } from '@bcos-ts/service/internal'
import { exitCodeOf, Terminal } from '@bcos-ts/shell/internal'
import { commands, type MemberContext, type ServiceClient } from '../src/internal.ts'

/** Runs a command of a member. With `isLost`, its terminal is gone. With `answer`, a person types that. */
export async function runCommand(
  command: (context: MemberContext) => Promise<number | void>,
  {
    isLost = false,
    answer,
    ...options
  }: Partial<MemberContext> &
    Pick<MemberContext, 'client' | 'folder'> & { isLost?: boolean; answer?: string },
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
  const context = await commands.openMemberContext({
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
  const exitCode = await command(context).catch((error: unknown) => {
    text += messageOf(error)
    return exitCodeOf(error)
  })
  return { exitCode: exitCode ?? 0, text }
}

interface Hold {
  readonly count: number
  readonly begun: Promise<unknown>[]
  readonly onHeld: (begun: Promise<unknown>) => void
  readonly released: Promise<void>
}

const holds = new Map<string | undefined, Hold>()
// oxlint-disable-next-line typescript/unbound-method -- it is called with its object
const { checkRow } = Operations.prototype
Operations.prototype.checkRow = async function (this: Operations, row, batch) {
  const hold = holds.get(row.list?.file)
  if (hold === undefined) return checkRow.call(this, row, batch)
  if (hold.begun.length === hold.count) {
    hold.onHeld(Promise.all(hold.begun))
    await hold.released
    return checkRow.call(this, row, batch)
  }
  const { promise, resolve } = deferred()
  hold.begun.push(promise)
  const store = await checkRow.call(this, row, batch)
  return () => store().then(() => resolve(this.outcome(this.idOf(row.key), 60).catch(() => {})))
}

function deferred() {
  let resolve!: (value?: unknown) => void
  const promise = new Promise<void>((done) => (resolve = (value) => done(Object(value))))
  return { promise, resolve }
}

/**
 * Lets only `count` rows of the file of this name begin, as if the others were far down in a long list. When those are paid, it
 * calls `meanwhile`, and then lets the others go on. `pay` runs the command. Both results come back.
 */
export async function interruptedAfter<TResult, TOther>(
  count: number,
  file: string,
  pay: () => Promise<TResult>,
  meanwhile: () => Promise<TOther>,
): Promise<readonly [TResult, TOther]> {
  const held = deferred()
  const released = deferred()
  holds.set(file, { count, begun: [], onHeld: held.resolve, released: released.promise })
  const paying = pay()
  await Promise.race([held.promise, paying])
  holds.delete(file)
  const other = await meanwhile().finally(released.resolve)
  return [await paying, other]
}

/** Cancels the newest unfinished batch. */
export async function cancelLatest(client: ServiceClient, group: string): Promise<void> {
  const [{ id } = {}] = (await client.call('listBatches', { group, unfinished: true })).items
  if (id !== undefined) await client.call('cancelBatch', { group, id }, { key: id })
}
