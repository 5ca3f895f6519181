import { bigIntToBytes } from '@bcos-ts/common'
import { signTransaction, type Transaction, type TransactionFields } from '@bcos-ts/protocol'
import type { CryptoSuite, KeyPair } from '@bcos-ts/protocol/ports'

/** Distance of the block limit for transactions of clients. */
const BLOCKS_TO_LIVE = 900
const clients = new WeakMap<CryptoSuite, KeyPair>()

/** The model executes nothing. This gas marks a transaction that needs too much work. */
export const ENDLESS_GAS = 0xdeadn
/** This gas marks a transaction for which each machine computes another result. */
export const DIFFERING_GAS = 0xd1ffn
/** Marks an adversary's transaction whose block limit is too far ahead. It becomes valid as the chain grows. */
export const PREMATURE_GAS = 1001n

export interface ModelTransactionOptions {
  readonly height?: number
  readonly groupId?: number
  /** At least four bytes. */
  readonly dataBytes?: number
  /** The sender. Default: the key that all clients share. */
  readonly keys?: KeyPair
  /** Replaces fields, to make an invalid transaction. */
  readonly change?: Partial<TransactionFields>
}

function clientKeys(suite: CryptoSuite): KeyPair {
  const keys = clients.get(suite) ?? suite.keyPair(new Uint8Array(32).fill(0x77))
  clients.set(suite, keys)
  return keys
}

/** A transaction of a client that assumes this height. */
export function modelTransaction(
  nonce: number,
  suite: CryptoSuite,
  {
    height = 0,
    groupId = 1,
    dataBytes = 4,
    keys = clientKeys(suite),
    change,
  }: ModelTransactionOptions = {},
): Transaction {
  const fields = {
    nonce: BigInt(nonce),
    gasPrice: 1n,
    gas: 1n,
    blockLimit: BigInt(height + BLOCKS_TO_LIVE),
    to: '00'.repeat(20),
    value: 0n,
    data: bigIntToBytes(BigInt(nonce), dataBytes),
    chainId: 1n,
    groupId: BigInt(groupId),
    extraData: new Uint8Array(0),
  }
  return signTransaction({ ...fields, ...change }, keys, suite)
}
