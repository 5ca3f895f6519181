import { readFileSync } from 'node:fs'
import { concatBytes, fromHex, isBcosError, toHex } from '@bcos-ts/common'
import { encodeBytes, encodeInteger } from '@bcos-ts/protocol/internal'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { wrap } from '../wrapped.ts'
import { decodeRaftMessage, encodeForPeers, encodeRaftMessage } from './codec.ts'
import type { RaftMessage } from './messages.ts'

interface Vectors {
  readonly cases: readonly { readonly id: string; readonly expected_hex: string }[]
}

const { cases }: Vectors = JSON.parse(
  readFileSync(new URL('../../vectors/raft-derived.json', import.meta.url), 'utf8'),
)
const bytesOf = (id: string): Uint8Array =>
  fromHex(cases.find((one) => one.id === id)?.expected_hex ?? '')

const hash = '11'.repeat(32)
const place = { index: 1, term: 10, height: 10, blockHash: hash }
const voter = { ...place, index: 2 }

describe('messages of the reference (protocol/raft §2)', () => {
  it.each<[id: string, message: RaftMessage]>([
    ['raft-voteresp', { type: 'voteResponse', ...voter, flag: 6, lastLeaderTerm: 9 }],
    [
      'raft-heartbeat',
      { type: 'heartbeat', ...place, leader: 1, block: new Uint8Array(0), blockNumber: 0 },
    ],
    ['raft-heartbeatresp', { type: 'heartbeatResponse', ...voter, acceptedHash: '22'.repeat(32) }],
  ])('%s is read and written', (id, message) => {
    expect(decodeRaftMessage(bytesOf(id))).toEqual(message)
    expect(toHex(encodeRaftMessage(message))).toBe(toHex(bytesOf(id)))
  })

  it('raft-votereq is read: a real request, whose block was accepted no later than its last leader led', () => {
    const request = {
      type: 'voteRequest',
      ...place,
      candidate: 1,
      lastLeaderTerm: 9,
      lastBlockNumber: 10,
    }
    const bytes = bytesOf('raft-votereq')
    expect(decodeRaftMessage(bytes)).toEqual({ ...request, acceptedTerm: 0, isTrial: false })
    const withBlock = bytes.slice()
    withBlock[withBlock.length - 1] = 11
    expect(decodeRaftMessage(withBlock)).toMatchObject({ lastBlockNumber: 11, acceptedTerm: 9 })
  })

  it('ours has the items of the reference first, and two that it does not read behind them', () => {
    const ours = encodeRaftMessage({
      type: 'voteRequest',
      ...place,
      candidate: 1,
      lastLeaderTerm: 9,
      lastBlockNumber: 10,
      acceptedTerm: 8,
      isTrial: true,
    })
    // Three bytes of lengths, one more for each list around the items.
    const items = toHex(bytesOf('raft-votereq').subarray(4))
    expect(toHex(ours)).toContain(`${items}0801`)
    expect(decodeRaftMessage(ours)).toMatchObject({ acceptedTerm: 8, isTrial: true })
  })

  it('any bytes are a message or a typed error', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => {
        try {
          decodeRaftMessage(bytes)
        } catch (error) {
          expect(isBcosError(error, 'CONSENSUS_INVALID_PACKET')).toBe(true)
        }
      }),
    )
  })
})

describe('the answer of a follower without a block', () => {
  it('has no zero hash, on which a C++ leader would commit alone', () => {
    const head = { index: 1, term: 1, height: 1, blockHash: '11'.repeat(32) }
    const answer = { type: 'heartbeatResponse', ...head, acceptedHash: '00'.repeat(32) } as const
    expect(encodeRaftMessage(answer).slice(-32)).toEqual(new Uint8Array(32))
    const bytes = encodeForPeers(answer)
    expect(bytes.slice(-32)).toEqual(new Uint8Array(32).fill(0xff))
    expect(decodeRaftMessage(bytes)).toEqual(answer)
  })
})

it('puts the number of a heartbeat and the hash of its block behind the items of 2.x', () => {
  const head = { index: 1, term: 1, height: 1, blockHash: '11'.repeat(32) }
  const block = new Uint8Array(0)
  const heartbeat = { type: 'heartbeat', ...head, leader: 1, block, blockNumber: 0 } as const
  const answer = { type: 'heartbeatResponse', ...head, acceptedHash: '22'.repeat(32) } as const
  const entryHash = '33'.repeat(32)
  expect(toHex(encodeRaftMessage({ ...heartbeat, beat: 7, entryHash }))).toMatch(
    /01808007a0(33){32}$/,
  )
  expect(toHex(encodeRaftMessage({ ...answer, beat: 7 }))).toMatch(/a0(22){32}07$/)
  for (const message of [heartbeat, { ...heartbeat, beat: 7, entryHash }, { ...answer, beat: 0 }])
    expect(decodeRaftMessage(encodeRaftMessage(message))).toEqual(message)
})

describe('a message that no working sealer sends', () => {
  const heartbeat = {
    type: 'heartbeat',
    ...place,
    leader: 1,
    block: new Uint8Array(0),
    blockNumber: 0,
    beat: 1,
  } as const
  const request = {
    type: 'voteRequest',
    ...place,
    candidate: 1,
    lastLeaderTerm: 9,
    lastBlockNumber: 10,
    acceptedTerm: 0,
    isTrial: false,
  } as const

  it.each<[string, RaftMessage]>([
    ['no group reaches term', { ...heartbeat, term: 2 ** 31 }],
    ['the leader is not the sender', { ...heartbeat, leader: 2 }],
    ['a sequence number is cut', { ...heartbeat, sequences: new Uint8Array(15) }],
    ['the candidate is not the sender', { ...request, candidate: 2 }],
    ['accepted in a later term', { ...request, acceptedTerm: 11 }],
    ['there is no vote 7', { type: 'voteResponse', ...voter, flag: 7, lastLeaderTerm: 0 }],
  ])('is refused: %s', (reason, message) => {
    expect(() => decodeRaftMessage(encodeRaftMessage(message))).toThrow(reason)
  })

  it.each([0, 1, 2, 5])('is refused when its item %i has more than 32 bits', (at) => {
    const items = [1, 10, 10, 0, 6, 9].map((value) => encodeInteger(value))
    const withItem = (value: bigint): Uint8Array => {
      const record = wrap(
        ...items.with(3, encodeBytes(fromHex(hash))).with(at, encodeInteger(value)),
      )
      return concatBytes(encodeInteger(1), encodeBytes(record))
    }
    expect(decodeRaftMessage(withItem(1n)).type).toBe('voteResponse')
    for (const value of [2n ** 32n, 2n ** 53n - 1n, 2n ** 64n - 1n])
      expect(() => decodeRaftMessage(withItem(value))).toThrow('Raft message')
  })
})
