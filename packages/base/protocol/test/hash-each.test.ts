import { concatBytes, EMPTY_BYTES, toHex } from '@bcos-ts/common/internal'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import {
  type CryptoSuite,
  decodeList,
  decodeTransaction,
  encodeList,
  encodeUnsigned,
  hashTextsOf,
  signTransaction,
  Transaction,
} from '@bcos-ts/protocol/internal'
import { describe, expect, it } from 'vitest'

const withoutBatches: CryptoSuite = { ...standardSuite }
delete withoutBatches.hashMany

describe.each([
  { kind: 'the fastest engines', suite: (await createNodeSuites()).standard },
  { kind: 'national cryptography', suite: guomiSuite },
  { kind: 'a suite without batches', suite: withoutBatches },
])('hashes of a batch with $kind', ({ suite }) => {
  it('are those of the single messages', () => {
    const messages = [0, 136, 5000, 1, 0, 300].map((length) => new Uint8Array(length).fill(length))
    expect(hashTextsOf(messages, suite)).toEqual(messages.map((one) => toHex(suite.hash(one))))
    expect(hashTextsOf([], suite)).toEqual([])
  })

  it('are the signed digests, also of transactions that are not canonical', () => {
    const keys = suite.keyPair(new Uint8Array(32).fill(7))
    const transactions = Array.from({ length: 10 }, (_, i) => {
      const numbers = { nonce: BigInt(i), gasPrice: 1n, gas: 1n, blockLimit: 9n, value: 0n }
      const place = { to: undefined, chainId: 1n, groupId: 1n, extraData: EMPTY_BYTES }
      const { raw } = signTransaction(
        { ...numbers, ...place, data: new Uint8Array(40 * i) },
        keys,
        suite,
      )
      const list = decodeList(raw)
      // An empty list as the receiver also means a creation.
      const items = list.items.map((__, at) => (at === 4 ? encodeList([]) : list.raw(at)))
      return decodeTransaction(i % 3 === 1 ? encodeList(items) : raw, suite)
    })
    const expected = transactions.map((one) => suite.hash(encodeUnsigned(one)))
    expect(Transaction.signingHashes(transactions)).toEqual(concatBytes(...expected))
    expect(Transaction.signingHashes([])).toHaveLength(0)
  })
})
