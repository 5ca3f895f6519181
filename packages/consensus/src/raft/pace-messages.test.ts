import { fromHex, isBcosError, toHex } from '@bcos-ts/common'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { decodeRaftMessage } from './codec.ts'
import { decodePaceMessage, encodePaceMessage, type PaceMessage } from './pace-messages.ts'

describe('the messages that compare sealers (protocol/raft §7)', () => {
  // The bytes are derived by hand from that section.
  it.each<[hex: string, message: PaceMessage]>([
    ['0485c483010708', { type: 'question', id: 1, blocks: [7, 8] }],
    [
      '0588c786010302040709',
      { type: 'report', id: 1, cause: 'commits', trip: { bestMs: 2, worstMs: 4 }, work: [[7, 9]] },
    ],
    [
      '0586c58401808080',
      { type: 'report', id: 1, cause: undefined, trip: { bestMs: 0, worstMs: 0 }, work: [] },
    ],
    ['0684c3820502', { type: 'resignation', term: 5, successor: 2 }],
  ])('%s is read and written, and is no message of the protocol', (hex, message) => {
    expect(toHex(encodePaceMessage(message))).toBe(hex)
    expect(decodePaceMessage(fromHex(hex))).toEqual(message)
    expect(() => decodeRaftMessage(fromHex(hex))).toThrow('invalid consensus packet')
  })

  it('refuses a question for too many blocks', () => {
    const blocks = Array.from({ length: 33 }, (_, i) => i)
    const bytes = encodePaceMessage({ type: 'question', id: 1, blocks })
    expect(() => decodePaceMessage(bytes)).toThrow('too many blocks')
  })

  it('any bytes are a message or a typed error', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 4, max: 6 }), fc.uint8Array(), (type, bytes) => {
        try {
          decodePaceMessage(Uint8Array.of(type, ...bytes))
        } catch (error) {
          expect(isBcosError(error, 'CONSENSUS_INVALID_PACKET')).toBe(true)
        }
      }),
    )
  })
})
