/** `ORDERER_SEEDS=1-500` runs other seeds. */
import { seedsOf } from '@bcos-ts/fixtures/consensus/orderer/group'
import { describe, it } from 'vitest'
import { SiteRun } from './site-run.ts'

describe.each(['pbft', 'raft'] as const)('an orderer with %s at a real site', (protocol) => {
  const run = (seed: number): Promise<void> => new SiteRun(protocol, seed).run()

  it.each(seedsOf(process.env['ORDERER_SEEDS'] ?? '1-3'))(
    'orders in time, with few copies, seed %i',
    run,
  )
  it.each(seedsOf('4-40'))('orders in time, with few copies, seed %i', { tags: 'long' }, run)
})
