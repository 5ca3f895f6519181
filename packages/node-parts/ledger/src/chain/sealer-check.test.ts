import { suite, testNodes } from '@bcos-ts/fixtures/ledger/chain-kit'
import type { BlockSignature, NodeId } from '@bcos-ts/protocol'
import { describe, expect, it } from 'vitest'
import { assertSigned, SealerCheck } from './sealer-check.ts'

const nodes = testNodes(8)
const ids = nodes.map(({ id }) => id)
const hashOf = (number: number): Uint8Array => new Uint8Array(32).fill(number)

interface Sealed {
  readonly by: readonly NodeId[]
  /** Positions in `nodes`. */
  readonly signers: readonly number[]
}

/** Checks a chain of these blocks, the first with number 1. */
function sealersOf(first: readonly NodeId[], blocks: readonly Sealed[]): readonly NodeId[] {
  const check = new SealerCheck(first)
  for (const [index, { by }] of blocks.entries()) {
    check.add(hashOf(index + 1), by === blocks[index - 1]?.by ? undefined : by)
  }
  for (const block of check.blocks()) {
    const { by = [], signers = [] } = blocks[block.number - 1] ?? {}
    const signatures = signers.map((position): BlockSignature => {
      const node = nodes[position]!
      return {
        index: by.indexOf(node.id),
        signature: suite.sign(hashOf(block.number), node.keys),
      }
    })
    assertSigned(block, signatures, suite)
  }
  return check.sealers
}

const FOUR = ids.slice(0, 4)
const FIVE = ids.slice(0, 5)

describe('the sealers of a chain', () => {
  it('are followed over changes that its members have signed', () => {
    const blocks = [
      { by: FOUR, signers: [] },
      { by: FOUR, signers: [0, 1, 2] },
      { by: FIVE, signers: [1, 2, 3, 4] },
      { by: FIVE, signers: [0, 1, 2, 4] },
    ]
    expect(sealersOf(FOUR, blocks)).toEqual(FIVE)
  })

  it.each([
    ['another first list', FOUR, [{ by: FIVE, signers: [0, 1, 2, 3] }]],
    ['a last block without a quorum', FOUR, [{ by: FOUR, signers: [0, 1] }]],
    ['one signer who signs twice', FOUR, [{ by: FOUR, signers: [0, 0, 0, 1] }]],
    [
      'new sealers that only themselves have signed',
      FOUR,
      [
        { by: FOUR, signers: [0, 1, 2] },
        { by: ids.slice(4), signers: [4, 5, 6, 7] },
      ],
    ],
    [
      'a change whose cause no quorum has signed',
      FOUR,
      [
        { by: FOUR, signers: [0] },
        { by: FIVE, signers: [0, 1, 2, 4] },
      ],
    ],
  ])('are refused with %s', (_, first, blocks) => {
    expect(() => sealersOf(first, blocks)).toThrow(/damaged: block/)
  })
})
