/**
 * Feeds random input to everything that reads what others wrote, until the time is over:
 *
 *     pnpm --filter @bcos-ts/simulation fuzz 480           eight hours, from seed 1
 *     pnpm --filter @bcos-ts/simulation fuzz 10 5000001    ten minutes, from another seed
 *     pnpm --filter @bcos-ts/simulation fuzz --seed 42     one input alone
 */
import { fork } from 'node:child_process'
import { argv, execArgv, exit, stdout } from 'node:process'
import { toHex } from '@bcos-ts/common'
import type { FromReader } from '../test/fuzz/messages.ts'

/** Long, because the machine may be busy with something else. */
const HANG_MS = 600_000
/** Seeds that are left out after one that ended the process. */
const SKIPPED = 100_000
const GROWTH_BYTES_MAX = 300 * 1024 * 1024
const PROGRESS_MS = 60_000
/** Memory is compared with what it was after so many reports: by then, caches are full. */
const SETTLED_REPORTS = 6

const write = (line: string): void => void stdout.write(`${line}\n`)
const [minutes = '10', first = '1'] = argv.slice(2)

interface Outcome {
  readonly inputs: number
  readonly problems: number
}

/** Lets a process read from a seed on, until the time is over or the process has to be ended. */
function readFrom(seed: number, untilMs: number): Promise<Outcome> {
  const file = new URL('../test/fuzz/read-seeds.ts', import.meta.url)
  const child = fork(file, [String(seed)], { execArgv: [...execArgv, '--expose-gc'] })
  let at = seed
  let problems = 0
  let reports = 0
  let settledBytes = Number.POSITIVE_INFINITY
  let heardMs = performance.now()
  let shownMs = heardMs
  let shownSeed = seed
  const report = (text: string): void => {
    problems += 1
    write(text)
  }
  child.on('message', (message: FromReader) => {
    heardMs = performance.now()
    if (message.type === 'problem') {
      report(`seed ${message.seed}, ${message.parser}: ${message.reason}\n  input ${message.input}`)
      return
    }
    at = message.seed
    reports += 1
    if (reports === SETTLED_REPORTS) settledBytes = message.memoryBytes
    const megabytes = Math.round(message.memoryBytes / 2 ** 20)
    if (message.memoryBytes > settledBytes + GROWTH_BYTES_MAX) {
      report(`memory grew to ${megabytes} MB up to seed ${at}`)
      child.kill('SIGKILL')
    }
    if (heardMs - shownMs < PROGRESS_MS) return
    const rate = Math.round((1000 * (at - shownSeed)) / (heardMs - shownMs))
    write(`seed ${at}, ${rate} inputs/s, ${megabytes} MB`)
    shownMs = heardMs
    shownSeed = at
  })
  return new Promise((resolve) => {
    const watch = setInterval(() => {
      const isHanging = performance.now() - heardMs > HANG_MS
      if (isHanging)
        report(`nothing was heard for ${HANG_MS} ms: a parser hangs in a seed from ${at} on`)
      if (isHanging || performance.now() > untilMs) child.kill('SIGKILL')
    }, 500)
    child.on('exit', (code) => {
      clearInterval(watch)
      if (code !== null) report(`the process ended with code ${code} after seed ${at}`)
      resolve({ inputs: at - seed, problems })
    })
  })
}

if (minutes === '--seed') {
  const { readOnce } = await import('../test/fuzz/reading.ts')
  const { parser, input, problem } = await readOnce(Number(first))
  write(
    `${parser}, ${input.length} bytes: ${toHex(input)}\n${problem ?? 'read, or refused by a typed error'}`,
  )
  exit(problem === undefined ? 0 : 1)
}
const untilMs = performance.now() + 60_000 * Number(minutes)
let seed = Number(first)
let inputs = 0
let problems = 0
while (performance.now() < untilMs) {
  const outcome = await readFrom(seed, untilMs)
  seed += outcome.inputs + SKIPPED
  inputs += outcome.inputs
  problems += outcome.problems
}
write(`${inputs} inputs up to seed ${seed}`)
write(problems === 0 ? 'nothing wrong' : `${problems} problems`)
exit(problems === 0 ? 0 : 1)
