/** `ORDERER_SEEDS=1-500` runs other seeds. */
import { describe, it } from 'vitest'
import { seedsOf } from './group.ts'
import { SiteRun } from './site-run.ts'

describe.each(['pbft', 'raft'] as const)('an orderer with %s at a real site', (protocol) => {
  const title = 'orders in time, and sends a value at most twice, seed %i'
  const run = (seed: number): Promise<void> => new SiteRun(protocol, seed).run()

  it.each(seedsOf(process.env['ORDERER_SEEDS'] ?? '1-3'))(title, run)
  it.each(seedsOf('4-40'))(title, { tags: 'long' }, run)
})
