// @module-tag long
/** The commands with which whole members choose their trustees. */
import { describe, it } from 'vitest'
import { scenesInChild } from '../money/member/scenes/player.ts'

const scene = scenesInChild()

describe('a supplier', () => {
  it('names a trustee that joins after it, as the founder does', scene('chooseTrustee'))
  it('keeps its choice with a new root key and its recovery file', scene('keepTrustee'))
  it('is asked again without that file, and declines alone', scene('declineTrustee'))
})
