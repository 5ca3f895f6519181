/**
 * The bytes that a node allocates for a native transfer over Channel, on all threads together. Needs a build:
 *
 *     pnpm --filter @bcos-ts/e2e allocation [TRANSFERS]
 *
 * It ends with exit code 3 above the limit.
 */
import { argv, exit, stdout } from 'node:process'
import { reportFigures } from '../../../scripts/bench/figures/report.mjs'
import { traceTransfers } from '../test/node/traced-node.ts'

/** The aim is 10 KB. */
const BYTES_MAX = 12_500
/** Each collection of each thread prints the bytes since its last one. Small spaces leave few of them uncounted. */
const TRACE_COLLECTIONS = ['--trace-gc', '--trace-gc-nvp', '--max-semi-space-size=2']
/** A scavenge during incremental marking reports the whole heap as allocated, so that marking is off. */
const EXACT_COUNT = '--no-incremental-marking'
/** Code allocates more until it is fully optimised. In the background, that would take longer on a busy machine. */
const OPTIMISE_AT_ONCE = ['--no-maglev', '--no-concurrent-recompilation']

const transfers = Number(argv.slice(2).find((word) => word !== '--') ?? 10_000)
const { afterWarmUp } = await traceTransfers(transfers, [
  ...TRACE_COLLECTIONS,
  ...OPTIMISE_AT_ONCE,
  EXACT_COUNT,
])
const collections = Array.from(afterWarmUp.matchAll(/\ballocated\W+(\d+)/g))
if (collections.length === 0)
  throw new Error('the node has traced no collection: send more transfers')
const bytes = Math.round(collections.reduce((sum, [, one]) => sum + Number(one), 0) / transfers)
stdout.write(`${bytes} bytes for each transfer; the limit is ${BYTES_MAX}\n`)
reportFigures({ kb: bytes / 1000 })
exit(bytes > BYTES_MAX ? 3 : 0)
