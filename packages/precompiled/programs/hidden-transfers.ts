/**
 * Random transfers of a hidden asset, compared with plain numbers:
 *
 *     pnpm --filter @bcos-ts/precompiled hidden-transfers [TRANSFERS [FIRST SEED]]
 */
import { argv, stdout } from 'node:process'
import { compareTransfers } from '../test/random-transfers.ts'

/** Transfers with one seed. */
const ROUND = 100

const [count = 10_000, first = 1] = argv.slice(2).map(Number)
let done = 0
for (let seed = first; done < count; seed++) {
  done += await compareTransfers(seed, Math.min(ROUND, count - done))
  stdout.write(`seed ${seed}: ${done} transfers, all sums are right\n`)
}
