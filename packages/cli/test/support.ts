import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { PassThrough } from 'node:stream'
import { text } from 'node:stream/consumers'
import { type Clock, systemClock, type Timers } from '@bcos-ts/common'
import { Terminal } from '@bcos-ts/shell/internal'
import { main } from '../src/index.ts'

/** What a command line did. */
export interface Outcome {
  readonly exitCode: number
  readonly out: string
  readonly err: string
}

interface Circumstances {
  /** What a user types at the terminal, line by line; there is nobody without. */
  readonly typed?: readonly string[]
  readonly clock?: Clock
  readonly timers?: Timers
  /** Standard error is a terminal. */
  readonly isTty?: boolean
}

/** Runs a command line in this process. */
export async function bcosTs(
  args: readonly string[],
  { typed, clock = systemClock, timers, isTty = false }: Circumstances = {},
): Promise<Outcome> {
  const output = collect()
  const errors = collect()
  const terminal = new Terminal({
    input: typed === undefined ? new PassThrough() : typist(typed),
    output: output.stream,
    errors: Object.assign(errors.stream, { isTTY: isTty }),
    hasColors: false,
  })
  const exitCode = await main(args, terminal, clock, timers)
  return { exitCode, out: output.text(), err: errors.text() }
}

/** Runs another program to its end. */
export async function runProgram(program: string, args: readonly string[]): Promise<Outcome> {
  const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'pipe'] })
  const [out, err] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ])
  return { exitCode: child.exitCode ?? -1, out, err }
}

function collect(): { readonly stream: PassThrough; readonly text: () => string } {
  const stream = new PassThrough()
  let collected = ''
  stream.setEncoding('utf8')
  stream.on('data', (chunk: string) => {
    collected += chunk
  })
  return { stream, text: () => collected }
}

/** A terminal whose user types a line whenever it stops showing what is typed. */
function typist(lines: readonly string[]) {
  const left = [...lines]
  const input = new PassThrough()
  return Object.assign(input, {
    isTTY: true,
    setRawMode(isRaw: boolean) {
      if (isRaw) queueMicrotask(() => input.write(`${left.shift() ?? ''}\r`))
    },
  })
}
