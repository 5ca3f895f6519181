import { EMPTY_BYTES } from '@bcos-ts/common/internal'
import { standardSuite as suite } from '@bcos-ts/fixtures/crypto/fast-suites'
import {
  decodeTransaction,
  encodeSigned,
  signTransaction,
  type Transaction,
} from '@bcos-ts/protocol/internal'
import { expect, it } from 'vitest'
import { countWellSigned } from '../src/driver/transactions.ts'

const keys = suite.keyPair(new Uint8Array(32).fill(7))
const fields = {
  gasPrice: 1n,
  gas: 1n,
  blockLimit: 9n,
  to: undefined,
  value: 0n,
  data: EMPTY_BYTES,
  chainId: 1n,
  groupId: 1n,
  extraData: EMPTY_BYTES,
}
const signed = Array.from({ length: 200 }, (_, i) =>
  signTransaction({ ...fields, nonce: BigInt(i + 1) }, keys, suite),
)
const received = (): Transaction[] => signed.map(({ raw }) => decodeTransaction(raw, suite))

/** Its form is valid, but no point of the curve has the x coordinate 5. */
const forged = (): Transaction =>
  decodeTransaction(
    encodeSigned(signed[0]!, signed[0]!.signature.fill(0, 0, 32).with(31, 5)),
    suite,
  )

it('accepts the transactions of a proposal whose signatures are all valid', () => {
  expect(countWellSigned(received(), suite)).toBe(200)
})

it.each([0, 1, 63, 64, 65, 127])('stops at a forged signature in position %i', (at) => {
  const transactions = received().with(at, forged())
  expect(countWellSigned(transactions, suite)).toBe(at)
  expect(transactions.slice(at + 64).filter(({ isSenderKnown }) => isSenderKnown)).toEqual([])
})
