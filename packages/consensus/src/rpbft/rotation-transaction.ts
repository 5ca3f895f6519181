/**
 * The transaction with which a leader changes the committee. It is the first of its block (protocol/rpbft §2).
 * @module
 */
import {
  bytesToBigInt,
  concatBytes,
  EMPTY_BYTES,
  type RandomSource,
} from '@bcos-ts/common/internal'
import { signTransaction, type Transaction } from '@bcos-ts/protocol'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { addressOfNative } from '@bcos-ts/protocol/internal/contracts'
import type { CryptoSuite, KeyPair } from '@bcos-ts/protocol/ports'
import type { VrfProver } from './host.ts'

/** The contract of the working sealers, which executes the rotation. */
const WORKING_SEALERS = addressOfNative('workingSealerManager')
/** The text of the function's selector. It has C++ types, because C++ nodes hash the text of their code. */
const ROTATE = 'rotateWorkingSealer(std::string, std::string, std::string)'
/** Number of blocks for which the transaction is valid. */
const BLOCKS_GOOD = 500
const NONCE_BYTES = 32

/** What a leader needs to prove its random choice and to sign the call. */
export interface RotationTerms {
  readonly suite: CryptoSuite
  /** Keys of the leader's node. */
  readonly keys: KeyPair
  readonly random: RandomSource
  readonly lottery: VrfProver
  readonly chainId: number
  readonly groupId: number
  /** Number of the last committed block. */
  readonly height: number
  /** Hash of the last committed block, 64 hexadecimal digits: the input of the random choice. */
  readonly parentHash: string
}

/** The leader's signed call that changes the working sealers, with a VRF proof over the parent's hash. */
export function rotationTransaction(terms: RotationTerms): Transaction {
  const { suite, keys, random, lottery, chainId, groupId, height, parentHash } = terms
  const texts = [lottery.publicKey, parentHash, lottery.prove(parentHash)]
  const fields = {
    nonce: bytesToBigInt(random.bytes(NONCE_BYTES)),
    gasPrice: 0n,
    gas: 0n,
    blockLimit: BigInt(height + BLOCKS_GOOD),
    to: WORKING_SEALERS,
    value: 0n,
    data: concatBytes(selectorOf(ROTATE, suite), encodeAbi(['string', 'string', 'string'], texts)),
    // Chain id and group id are swapped, because C++ nodes pass them in the wrong order. Nothing checks them in a block.
    chainId: BigInt(groupId),
    groupId: BigInt(chainId),
    extraData: EMPTY_BYTES,
  }
  return signTransaction(fields, keys, suite)
}

/** Whether a transaction goes to the contract of the working sealers. Only its address is checked. */
export function isRotation(transaction: Pick<Transaction, 'to'>): boolean {
  return transaction.to === WORKING_SEALERS
}
