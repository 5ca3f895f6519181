/**
 * The process that reads. Its parent watches it: a parser that hangs cannot say so itself.
 * @module
 */
import { argv, cpuUsage, memoryUsage } from 'node:process'
import { toHex } from '@bcos-ts/common'
import type { FromReader } from './messages.ts'
import { parserOf, readOnce } from './reading.ts'

/** Reading takes microseconds; who takes so long for 64 KB can be made to hold up a node. */
const SLOW_MS = 250
const REPORT_MS = 5000

// Most inputs end in an error, and its stack costs more than the reading. `--seed` shows it.
Error.stackTraceLimit = 0

const tell = (message: FromReader): void => void process.send?.(message)

let reportedMs = performance.now()
for (let seed = Number(argv[2]); ; seed++) {
  const startMs = performance.now()
  // The parent must know the seed that hangs: shortly before each input that is due for a report.
  if (startMs - reportedMs > REPORT_MS) {
    reportedMs = startMs
    globalThis.gc?.()
    const { heapUsed, arrayBuffers } = memoryUsage()
    tell({ type: 'progress', seed, memoryBytes: heapUsed + arrayBuffers })
    await new Promise((resolve) => setImmediate(resolve))
  }
  const { parser, input, problem } = await readOnce(seed)
  const slow = performance.now() - startMs > SLOW_MS ? await slowness(seed) : undefined
  const reason = problem ?? slow
  if (reason !== undefined) {
    tell({ type: 'problem', seed, parser, reason, input: toHex(input.subarray(0, 200)) })
  }
}

/** Reads once more and looks at the processor's time: the machine may have been busy with something else. */
async function slowness(seed: number): Promise<string | undefined> {
  const before = cpuUsage()
  await readOnce(seed)
  const { user, system } = cpuUsage(before)
  const ms = Math.round((user + system) / 1000)
  return ms > (parserOf(seed).slowMs ?? SLOW_MS) ? `took ${ms} ms` : undefined
}
