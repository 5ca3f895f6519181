/**
 * Random programs over tables, on the shipping contracts and on a model that is written from their specification:
 *
 *     pnpm --filter @bcos-ts/precompiled random-tables [CHAINS [FIRST SEED]]
 */
import { argv, exit, stdout } from 'node:process'
import { compareChain } from '../test/model/run-chain.ts'

const BLOCKS = 12
const SHOWN = 100

const [count = 1000, first = 1] = argv.slice(2).map(Number)
let calls = 0
for (let seed = first; seed < first + count; seed++) {
  const result = await compareChain(seed, { blocks: BLOCKS, isHostile: seed % 2 === 0 })
  calls += result.calls
  if (result.difference !== undefined) {
    stdout.write(`${JSON.stringify(result.difference, undefined, 2)}\n`)
    exit(1)
  }
  if (seed % SHOWN === 0) stdout.write(`seed ${seed}: ${calls} calls, all equal\n`)
}
stdout.write(`${count} chains, ${calls} calls: all equal\n`)
