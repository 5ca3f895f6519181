import { toHex } from '@bcos-ts/common'
import {
  membershipChange,
  mine,
  openTestChain,
  suite,
  type TestChain,
  testNodes,
} from '@bcos-ts/fixtures/ledger/chain-kit'
import { encodeHeader } from '@bcos-ts/protocol/internal'
import { beforeAll, describe, expect, it } from 'vitest'
import { encodeHeaderPiece, HeaderChain, headerPieces, PIECE_HEADERS } from './header-chain.ts'

const BLOCKS = 12
const nodes = testNodes(5)
const sealers = nodes.slice(0, 4)
const first = sealers.map(({ id }) => id)
let chain: TestChain
let headers: readonly Uint8Array[]

beforeAll(async () => {
  chain = await openTestChain(sealers)
  for (let number = 1; number <= BLOCKS; number++) {
    await mine(chain, nodes, number === 6 ? [membershipChange(nodes[4]!.id, 'sealer')] : [])
  }
  headers = Array.from({ length: BLOCKS }, (_, i) => encodeHeader(chain.store.header(i + 1)!))
})

function read(pieces: readonly Uint8Array[], height = BLOCKS): ReturnType<HeaderChain['finish']> {
  const genesis = { hash: chain.store.genesisHash(), sealers: first }
  const found = new HeaderChain(genesis, suite)
  for (const piece of pieces) found.add(piece)
  const hash = toHex(chain.store.headHash())
  return found.finish({ height, hash, digest: '' })
}

describe('headers in a snapshot', () => {
  it('lead from the genesis block to the last one, and show which signatures are needed', () => {
    const pieces = [headers.slice(0, 5), headers.slice(5)].map(encodeHeaderPiece)
    const found = read(pieces)
    expect(found.sealers).toHaveLength(5)
    expect(found.proofs.map(({ number, needed }) => [number, needed])).toEqual([
      [6, 3],
      [7, 2],
      [BLOCKS, 4],
    ])
    expect(toHex(found.proofs[0]!.hash)).toBe(toHex(chain.store.hashOf(6)!))
  })

  it.each([
    ['a missing one', () => [encodeHeaderPiece(headers.slice(1))]],
    ['a changed one', () => [encodeHeaderPiece(headers).map((byte, i) => (i === 99 ? 1 : byte))]],
    ['a piece of something else', () => [new Uint8Array(100).fill(7)]],
    ['a piece that ends early', () => [encodeHeaderPiece(headers).subarray(0, -1)]],
    ['random lengths', () => [Uint8Array.of(0, 0, 0, 3, 1, 2, 3)]],
    ['no piece', () => []],
  ])('are refused with %s', (_, pieces) => {
    expect(() => read(pieces())).toThrow(expect.objectContaining({ code: 'SYNC_FALSE_SNAPSHOT' }))
  })

  it('fill as many pieces as their number needs', () => {
    expect([0, 1, PIECE_HEADERS, PIECE_HEADERS + 1].map(headerPieces)).toEqual([0, 1, 1, 2])
  })
})
