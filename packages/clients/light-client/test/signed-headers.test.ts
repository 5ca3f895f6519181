/** A source changes each part of its headers, signatures and proofs in turn. The client learns the honest facts, or refuses. */
import { concatBytes, fromHex } from '@bcos-ts/common'
import { keepsFields, uncoveredAlterations } from '@bcos-ts/fixtures/common/alterations'
import { guomiSuite, standardSuite } from '@bcos-ts/fixtures/crypto/fast-suites'
import { largeCase, signaturesOf } from '@bcos-ts/fixtures/light-client/cases'
import { decodeHeader, decodeList, merkleLeaf, merkleProof, merkleRoot } from '@bcos-ts/protocol'
import { describe, expect, it } from 'vitest'
import { isIncluded, step } from '../src/index.ts'

/** A decoder returns neither unknown fields nor other spellings of a node id. */
const isDecodable = (name: string): boolean =>
  keepsFields(name) && !/further field|in capitals|another prefix/.test(name)

describe.each([standardSuite, guomiSuite])('with the suite $name', (suite) => {
  it('no changed header becomes final or signed', async () => {
    const { trusted, updates } = largeCase(suite, 4, 2)
    const start = { config: { suite }, trusted: { ...trusted, hash: fromHex(trusted.hash) } }
    const [update] = updates
    const found = await uncoveredAlterations({
      message: {
        headers: update!.headers.map((one) => decodeHeader(decodeList(fromHex(one)))),
        signatures: signaturesOf(update!),
      },
      isTried: isDecodable,
      receive: (one) => {
        const learnt = step(start, { type: 'headers', ...one })
        return learnt.state === start ? undefined : learnt
      },
    })
    expect(found).toEqual([])
  })

  it.each([0, 17, 257])('no changed proof holds for position %i', async (index) => {
    const hashes = Array.from({ length: 259 }, (_, at) => suite.hash(Uint8Array.of(at >> 8, at)))
    const root = merkleRoot(hashes, suite)
    const found = await uncoveredAlterations({
      message: { index, hash: hashes[index]!, proof: merkleProof(hashes, index, suite) },
      isTried: isDecodable,
      receive: (claim) => (isIncluded({ ...claim, root }, suite) ? claim : undefined),
    })
    expect(found).toEqual([])
  })
})

it('proves nothing through a group of eight long leaves, which has the length of nine inner nodes', () => {
  const suite = standardSuite
  const invented = suite.hash(Uint8Array.of(1))
  // The last receipt of the block has the form of eight leaves, and the first of them is that of the invented receipt.
  const index = 16 * (8 + 16 * 4096)
  const others = Array.from({ length: 7 }, () => new Uint8Array(36))
  const last = suite.hash(concatBytes(merkleLeaf(index, invented), ...others))
  const hashes = Array.from({ length: 65_544 }, (_, at) => (at === 65_543 ? last : invented))
  const [leaves, ...above] = merkleProof(hashes, 65_543, suite)
  const before = concatBytes(...leaves!.left, merkleLeaf(65_543, last).slice(0, 4))
  const left = Array.from({ length: 8 }, (_, at) => before.slice(32 * at, 32 * (at + 1)))
  const proof = [{ left: [], right: others }, { left, right: [] }, ...above]
  expect(isIncluded({ index, hash: invented, proof, root: merkleRoot(hashes, suite) }, suite)).toBe(
    false,
  )
})
