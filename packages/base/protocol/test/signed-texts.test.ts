/** What nodes and members sign for a chain: each part that a decoder returns is in the signed hash. */
import { equalBytes, toHex, utf8 } from '@bcos-ts/common'
import { standardSuite as suite } from '@bcos-ts/crypto'
import { keepsFields, uncoveredAlterations } from '@bcos-ts/fixtures/common/alterations'
import { expect, it } from 'vitest'
import { closingDigest, decodeClosedGroup, encodeClosedGroup } from '../src/closed-group.ts'
import {
  decodeManifest,
  encodeManifest,
  isPieceOf,
  PIECE_BYTES,
} from '../src/documents/manifest.ts'
import { decodeExtensionProposal, extensionDigest } from '../src/extensions/vote.ts'

const genesis = 'ab'.repeat(32)

/** Alters the words of a text and the genesis hash, and reports those changes of the decoded value that keep its digest. */
function uncoveredIn<T>(
  text: string,
  decode: (text: string) => T | undefined,
  digestOf: (genesis: string, value: T, hashing: typeof suite) => Uint8Array,
): Promise<readonly string[]> {
  const signed = digestOf(genesis, decode(text)!, suite)
  return uncoveredAlterations({
    message: { place: genesis, words: text.split(/\b/) },
    isTried: keepsFields,
    receive: ({ place, words }) => {
      const value = decode(words.join(''))
      const isSigned = value !== undefined && equalBytes(digestOf(place, value, suite), signed)
      // The text counts too: a decoder that rounds a number would read two texts as one value.
      return isSigned ? { place, value, text: words.join('') } : undefined
    },
  })
}

it('covers all of a proposal of an extension', async () => {
  const text = 'ethereum=7002 in a block from 10 to 900'
  expect(await uncoveredIn(text, decodeExtensionProposal, extensionDigest)).toEqual([])
})

it('covers all members of a group that is closed', async () => {
  const members = (['sealer', 'observer'] as const).map((role, at) => ({
    role,
    member: `a${at}`.repeat(20),
    nodeId: `b${at}`.repeat(64),
    isWriter: role === 'observer',
  }))
  const text = encodeClosedGroup({ approvals: 2, observerContract: 'cd'.repeat(20), members })
  expect(await uncoveredIn(text, decodeClosedGroup, closingDigest)).toEqual([])
})

it('takes no changed piece of a document, and none at another place', async () => {
  const pieces = [new Uint8Array(PIECE_BYTES), utf8('the end')]
  const hashes = Uint8Array.from(pieces.flatMap((one) => [...suite.hash(one)]))
  const size = PIECE_BYTES + 7
  const manifest = decodeManifest(
    encodeManifest({ salt: new Uint8Array(32), size, hashes, name: 'a' }),
  )!
  const found = await uncoveredAlterations({
    message: { index: 2, piece: pieces[1]! },
    isTried: keepsFields,
    receive: ({ index, piece }) =>
      isPieceOf(manifest, index, piece, suite) ? [index, toHex(piece)] : undefined,
  })
  expect(found).toEqual([])
})
