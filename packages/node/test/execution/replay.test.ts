import { join } from 'node:path'
import { openRecordings } from '@bcos-ts/chain-data/internal'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { chainContracts, replay } from '@bcos-ts/node'
import { describe, expect, it } from 'vitest'

const RECORDINGS = join(import.meta.dirname, '..', '..', 'vectors', 'recordings')

const suites = await createNodeSuites()
const components = { suites, ...chainContracts(suites) }

describe('a chain recorded from a real node', () => {
  it.each([
    ['chain4', 420],
    ['gov1', 152],
    ['rpbft4', 36],
    ['groups', 3],
    ['guomi', 139],
    ['freestorage', 145],
    ['2.0.0', 145],
    ['2.1.0', 145],
    ['2.2.0', 145],
    ['2.3.0', 145],
    ['2.4.0', 145],
    ['2.5.0', 145],
    ['2.6.0', 145],
    ['2.7.0', 145],
    ['2.8.0', 145],
  ])('%s replays to the last byte of blocks, receipts and rows', async (name, blockCount) => {
    for (const recording of openRecordings(join(RECORDINGS, name))) {
      const report = await replay(recording, components)
      expect(report.differentReceipts).toEqual([])
      expect(report.blocks).toEqual({ equal: blockCount, different: 0 })
      expect(report.rows.different).toBe(0)
      expect(report.rows.equal).toBeGreaterThan(20)
    }
  })

  it.each([
    ['tables', [164]],
    ['account-gas', [27]],
    ['border-numbers', [34]],
    ['2.11.0', [27]],
    ['ethereum-contracts', [27]],
    ['tables-rules', [17, 27]],
  ])('%s replays to the last byte of blocks and receipts', async (name, blockCounts) => {
    const recordings = openRecordings(join(RECORDINGS, name))
    const reports = await Promise.all(recordings.map((one) => replay(one, components)))
    expect(reports.flatMap((report) => report.differences)).toEqual([])
    expect(reports.map((report) => report.blocks)).toEqual(
      blockCounts.map((equal) => ({ equal, different: 0 })),
    )
  })
})
