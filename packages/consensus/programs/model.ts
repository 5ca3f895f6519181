/**
 * Visits what the symbolic group can be in:
 *
 *     pnpm --filter @bcos-ts/consensus model test         what `npm test` visits
 *     pnpm --filter @bcos-ts/consensus model              some minutes
 *     pnpm --filter @bcos-ts/consensus model nightly      hours
 *     pnpm --filter @bcos-ts/consensus model small raft   one engine: `pbft` or `raft`
 */
import { argv, exit, stdout } from 'node:process'
import { explore, type Report, type Search } from '../test/exhaustive/explore.ts'
import { pbftSpace } from '../test/exhaustive/pbft-space.ts'
import { RaftSpace } from '../test/exhaustive/raft/raft-space.ts'
import { describeSizes, RAFT_SIZES, SHIPPING_RAFT } from '../test/exhaustive/raft/sizes.ts'
import { computedTime, SHIPPING, SIZES } from '../test/exhaustive/sizes.ts'

const write = (line: string): void => void stdout.write(`${line}\n`)

function describe(report: Report): string {
  const { states, transitions, depth, sealers, sets, steps, asked, tookMs, memoryMb } = report
  const seconds = tookMs / 1000
  return (
    `${states} states, ${transitions} transitions, depth ${depth}; ` +
    `${sealers} states of one sealer in ${sets} sets, ${steps} steps; ${asked} asked for progress; ` +
    `${seconds.toFixed(1)} s, ${Math.round(states / seconds)} states/s, ${memoryMb} MB`
  )
}

function check(title: string, search: Omit<Search, 'clock'>): boolean {
  write(title)
  const onProgress = (report: Report): void => write(`  … ${describe(report)}`)
  const report = explore({ ...search, clock: computedTime, onProgress })
  const isAll = report.isComplete ? 'complete' : `cut off, complete up to depth ${report.depth}`
  write(`  ${isAll}: ${describe(report)}`)
  if (report.violation === undefined) return true
  for (const line of report.trace) write(`    ${line}`)
  write(`  ${report.violation}`)
  return false
}

function checkPbft(name: keyof typeof SIZES): boolean {
  const { runs, ...bounds } = SIZES[name]
  return runs.every((sizes) => {
    const { heights, views, blocks, liar, hasRestarts } = sizes
    const title =
      `PBFT: heights ${heights}, views ${views}, blocks ${blocks}, sealer ${liar} lies` +
      (hasRestarts ? ', power fails' : '')
    return check(title, { ...bounds, space: pbftSpace(sizes, SHIPPING) })
  })
}

function checkRaft(name: keyof typeof SIZES): boolean {
  const { timeMaxMs, progressEvery } = SIZES[name]
  return RAFT_SIZES[name].every((sizes) => {
    const space = new RaftSpace(sizes, SHIPPING_RAFT)
    return check(`Raft: ${describeSizes(sizes)}`, { timeMaxMs, progressEvery, space })
  })
}

const [name = 'small', engine] = argv.slice(2)
if (name !== 'test' && name !== 'small' && name !== 'nightly') {
  throw new RangeError(`no size ${name}: test, small or nightly`)
}
if (engine !== undefined && engine !== 'pbft' && engine !== 'raft') {
  throw new RangeError(`no engine ${engine}: pbft or raft`)
}
const isClean = (engine === 'raft' || checkPbft(name)) && (engine === 'pbft' || checkRaft(name))
exit(isClean ? 0 : 1)
