import { suite } from '@bcos-ts/fixtures/ledger/chain-kit'
import { describe, expect, it } from 'vitest'
import type { NodeStatus } from './packet.ts'
import { MarkedPeer, markStatus } from './status-mark.ts'

const statusAt = (timeMs: number): NodeStatus => ({
  number: 7,
  genesisHash: '11'.repeat(32),
  latestHash: '22'.repeat(32),
  timeMs,
})

describe('marks in status messages', () => {
  it('show a node of this implementation after three messages', () => {
    const peer = new MarkedPeer()
    const seen = [1, 2, 3].map((i) =>
      peer.note(markStatus(statusAt(1_800_000_000_000 + 5000 * i), suite), suite),
    )
    expect(seen).toEqual([false, false, true])
  })

  it('change the time by less than a second', () => {
    const { timeMs } = markStatus(statusAt(1_800_000_000_123), suite)
    expect(Math.abs(timeMs - 1_800_000_000_123)).toBeLessThan(1000)
  })

  it('are not found in the messages of others, nor in a repeated one', () => {
    const other = new MarkedPeer()
    const times = Array.from({ length: 2000 }, (_, i) => 1_800_000_000_000 + 5003 * i)
    expect(times.some((timeMs) => other.note(statusAt(timeMs), suite))).toBe(false)
    const repeating = new MarkedPeer()
    const status = markStatus(statusAt(1_800_000_000_000), suite)
    expect([1, 2, 3, 4].some(() => repeating.note(status, suite))).toBe(false)
  })
})
