import { concatBytes, EMPTY_BYTES, fromHex, isBcosError, toHex } from '@bcos-ts/common/internal'
import { inlineSignatureBatches } from '@bcos-ts/crypto/internal'
import { guomiSuite, standardSuite } from '@bcos-ts/fixtures/crypto/fast-suites'
import {
  type CryptoSuite,
  decodeList,
  decodeTransactionList,
  encodeList,
  encodeSigned,
  encodeTransactionList,
  recoverSenders,
  signTransaction,
  Transaction,
} from '@bcos-ts/protocol/internal'
import { hashesOf, packTransactions, unpackTransactions } from '@bcos-ts/protocol/internal/codecs'
import { describe, expect, it } from 'vitest'

const keysOf = (i: number, suite: CryptoSuite) => suite.keyPair(new Uint8Array(32).fill(0x40 + i))

function itemsOf(i: number, suite: CryptoSuite): Uint8Array[] {
  const numbers = { nonce: BigInt(i), gasPrice: 1n, gas: 1n << 60n, blockLimit: 500n, value: 0n }
  const call = { to: '12'.repeat(20), data: new Uint8Array(100 * i), extraData: EMPTY_BYTES }
  const fields = { ...numbers, ...call, chainId: 1n, groupId: 1n }
  const list = decodeList(signTransaction(fields, keysOf(i % 3, suite), suite).raw)
  return list.items.map((_, at) => list.raw(at))
}

/** Valid and invalid items at the borders of the rules. */
const ITEMS = [
  ...'00 01 80 c0 c101 8100 817f 8180 820001 b800 b80180'.split(' '),
  ...Object.entries({
    93: 19,
    94: 20,
    a0: 32,
    a1: 33,
    b837: 55,
    b838: 56,
    b90038: 56,
    f838: 56,
  }).map(([header, bytes]) => header + '11'.repeat(bytes)),
].map(fromHex)

describe.each([standardSuite, guomiSuite])('a batch of the suite $name', (suite) => {
  const decoded = (all: readonly Uint8Array[][]) =>
    decodeTransactionList(
      encodeTransactionList(all.map((items) => ({ raw: encodeList(items) }))),
      suite,
    )

  it('reaches another thread with its hashes, senders and keys', async () => {
    const all = Array.from({ length: 6 }, (_, i) => itemsOf(i, suite))
    all[1]!.push(fromHex('80'))
    all[3]![11] = fromHex('80')
    const sent = decoded(all)
    await recoverSenders(sent.slice(1), inlineSignatureBatches(suite))
    const packed = packTransactions(sent, suite)
    const opened = unpackTransactions(structuredClone(packed), suite)
    const alone = all.map((items) => new Transaction(encodeList(items), suite))
    const facts = (one: Transaction) => [
      toHex(one.raw),
      one.hashText,
      one.sender(suite),
      one.isWellFormed(suite),
      one.takeSigner(),
    ]
    expect(opened.every((one) => one.isSenderKnown)).toBe(true)
    expect(opened.map(facts)).toEqual(alone.map(facts))
    expect(hashesOf(opened)).toEqual(concatBytes(...alone.map((one) => fromHex(one.hashText))))
  })

  it('judges each item as it does in a transaction with an additional one', () => {
    const verdict = (items: Uint8Array[]): string => {
      try {
        const one = decoded([items])[0]!
        expect(one.hashText).toBe(toHex(suite.hash(encodeSigned(one, one.signature))))
        return one.hashText
      } catch (error) {
        if (!isBcosError(error)) throw error
        return error.code
      }
    }
    const good = itemsOf(1, suite)
    for (const field of good.keys()) {
      // A `v` below 27 has no place in the byte of a signature.
      for (const item of ITEMS.filter((one) => field !== 10 || toHex(one) !== '01')) {
        const items = good.with(field, item)
        expect(verdict(items)).toBe(verdict([...items, fromHex('80')]))
      }
    }
  })
})
