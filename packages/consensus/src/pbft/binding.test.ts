import { standardSuite } from '@bcos-ts/crypto'
import { describe, expect, it } from 'vitest'
import {
  bindingOf,
  boundTimestamp,
  prepareBinding,
  viewChangeBinding,
  voteBinding,
} from './binding.ts'

const NOW_MS = 1_600_000_000_000
const hashes = { proposal: '11'.repeat(32), executed: '22'.repeat(32) }

describe('bound timestamps', () => {
  it('carry clock and meaning', () => {
    const bond = voteBinding('sign', hashes, standardSuite)
    const timestamp = boundTimestamp(NOW_MS, bond)
    expect(bindingOf(timestamp)).toBe(bond)
    expect(timestamp % 2n ** 64n).toBe(BigInt(NOW_MS))
    expect(timestamp < 2n ** 256n).toBe(true)
  })

  it('tell every kind of message and every block apart', () => {
    const other = { ...hashes, proposal: '33'.repeat(32) }
    const bonds = [
      voteBinding('sign', hashes, standardSuite),
      voteBinding('commit', hashes, standardSuite),
      voteBinding('sign', other, standardSuite),
      prepareBinding(hashes.proposal, standardSuite),
      viewChangeBinding(hashes.proposal, standardSuite),
    ]
    expect(new Set(bonds).size).toBe(bonds.length)
  })

  it('leave the plain clock of the reference without a binding', () => {
    expect(bindingOf(boundTimestamp(NOW_MS, undefined))).toBeUndefined()
    expect(boundTimestamp(NOW_MS, undefined)).toBe(BigInt(NOW_MS))
  })

  it('keep leading zeros of a binding', () => {
    const bond = `${'00'.repeat(3)}${'ab'.repeat(21)}`
    expect(bindingOf(boundTimestamp(NOW_MS, bond))).toBe(bond)
  })
})
