/**
 * Random transactions on a C++ node and on ours: every block must have the same hash. Needs the program of a C++ node 2.x
 * and a built command:
 *
 *     pnpm build
 *     pnpm --filter @bcos-ts/e2e comparison /usr/bin/fisco-bcos                     all scenes, 50,000 transactions
 *     pnpm --filter @bcos-ts/e2e comparison /usr/bin/fisco-bcos --only tables --transactions 1000 --seed 7
 *
 * `--version 2.5.0`, `--guomi` and `--free-storage` make chains of another kind, for which the scene `tables` is not.
 * `--record FOLDER` keeps the blocks of the last scene for `bcos-ts replay`.
 * `--shrink` looks for the fewest transactions that still differ, which takes some minutes.
 * The exit code is 1 when a block differs.
 */
import process, { argv, exit, stdout } from 'node:process'
import { parseArgs } from 'node:util'
import { Comparison, type ComparisonInit, type ComparisonResult } from './compare/comparison.ts'
import { type ChainKind, releaseOf } from './compare/reference-node.ts'
import { SCENES } from './compare/scenes.ts'
import { type Plan, planned, shrink } from './compare/shrink.ts'

const write = (line: string): void => void stdout.write(`${line}\n`)

const { values, positionals } = parseArgs({
  args: argv.slice(2),
  allowPositionals: true,
  options: {
    only: { type: 'string', multiple: true },
    transactions: { type: 'string', default: '50000' },
    seed: { type: 'string', default: '1' },
    shrink: { type: 'boolean', default: false },
    record: { type: 'string' },
    version: { type: 'string' },
    guomi: { type: 'boolean', default: false },
    'free-storage': { type: 'boolean', default: false },
  },
})
const [program] = positionals
const names = values.only ?? Object.keys(SCENES)
if (program === undefined || names.some((name) => SCENES[name] === undefined)) {
  write('usage: comparison PROGRAM [--only SCENE …] [--transactions N] [--seed N]')
  write(`scenes: ${Object.keys(SCENES).join(', ')}`)
  exit(2)
}

for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => exit(1))

/** The fewest transactions with which it still ends like this. */
async function showShortest(
  init: Omit<ComparisonInit, 'write'>,
  { plan, outcome }: ComparisonResult,
): Promise<void> {
  const again = (shorter: Plan, say: (line: string) => void) => {
    const scene = { ...init.scene, open: () => planned(shorter) }
    return new Comparison({ ...init, scene, write: say }).run()
  }
  const shortest = await shrink(plan, async (shorter) => {
    const result = await again(shorter, () => {})
    return result.outcome === outcome
  })
  write('The shortest that ends alike:')
  for (const [index, block] of shortest.entries()) {
    for (const { label } of block) write(`  ${index + 1}: ${label}`)
  }
  await again(shortest, write)
}

const chain: ChainKind = {
  isGuomi: values.guomi,
  isFreeStorage: values['free-storage'],
  supportedVersion: values.version ?? releaseOf(program),
}
const wanted = Number(values.transactions)
const total = { transactions: 0, blocks: 0, differences: 0 }
for (let seed = Number(values.seed); total.transactions < wanted; seed++) {
  for (const name of names) {
    const scene = SCENES[name] && { ...SCENES[name], chain }
    if (scene === undefined || total.transactions >= wanted) continue
    const init = { program, name, scene, seed, write, record: values.record }
    let result = await new Comparison(init).run()
    // Its threads end a C++ node now and then. Only what ends it again is the fault of the transactions.
    if (result.outcome === 'ended') result = await new Comparison(init).run()
    total.transactions += result.transactions
    total.blocks += result.blocks
    if (result.outcome === 'equal') continue
    total.differences += 1
    if (values.shrink) await showShortest({ program, name, scene, seed }, result)
  }
  write(
    `${total.transactions} transactions in ${total.blocks} blocks, ${total.differences} differences`,
  )
}
exit(total.differences === 0 ? 0 : 1)
