/**
 * Valid values that several tables need.
 * @module
 */
import { EMPTY_BYTES, toHex } from '@bcos-ts/common/internal'
import { standardSuite as suite } from '@bcos-ts/crypto'
import {
  GENESIS_DEFAULTS,
  genesisHeader,
  signTransaction,
  ZERO_ADDRESS,
} from '@bcos-ts/protocol/internal'

export const KEYS = suite.keyPair(new Uint8Array(32).fill(1))
export const SEALERS = [toHex(KEYS.publicKey)]
export const FIELDS = {
  nonce: 7n,
  gasPrice: 1n,
  gas: 1n,
  blockLimit: 500n,
  to: ZERO_ADDRESS,
  value: 0n,
  data: EMPTY_BYTES,
  chainId: 1n,
  groupId: 1n,
  extraData: EMPTY_BYTES,
}
export const HEADER = genesisHeader({
  ...GENESIS_DEFAULTS,
  groupId: 1,
  sealers: SEALERS,
  epochSealerCount: 1,
})

export const transactionWith = (data: Uint8Array) =>
  signTransaction({ ...FIELDS, data }, KEYS, suite)
/** A source that is not random, so that signatures and proofs can be compared. */
export const SEVENS = { bytes: (length: number) => new Uint8Array(length).fill(7) }
