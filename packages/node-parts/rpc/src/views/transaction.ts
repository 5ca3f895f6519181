import { to0x } from '@bcos-ts/common'
import { type CryptoSuite, type Transaction, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import type { JsonObject } from '@bcos-ts/protocol/internal/json'
import type { MinedTransaction } from '@bcos-ts/protocol/internal/ports'
import { addressText, quantity } from './format.ts'

const STANDARD_SIGNATURE_BYTES = 65

function signatureView(signature: Uint8Array): JsonObject {
  const isStandard = signature.length === STANDARD_SIGNATURE_BYTES
  return {
    r: to0x(signature.subarray(0, 32)),
    s: to0x(signature.subarray(32, 64)),
    signature: to0x(signature),
    // The recovery id in decimal, or the public key (protocol/json-rpc §11).
    v: isStandard ? `0x${signature[64] ?? 0}` : to0x(signature.subarray(64)),
  }
}

/** A pending transaction, or one with its place in the chain. The members are sorted, so the writer of JSON need not sort them. */
export function transactionView(
  transaction: Transaction,
  suite: CryptoSuite,
  place?: MinedTransaction,
): JsonObject {
  return {
    blockHash: place && to0x(place.blockHash),
    blockLimit: quantity(transaction.blockLimit),
    blockNumber: place && quantity(place.blockNumber),
    chainId: quantity(transaction.chainId),
    extraData: to0x(transaction.extraData),
    from: addressText(transaction.sender(suite) ?? ZERO_ADDRESS),
    gas: quantity(transaction.gas),
    gasPrice: quantity(transaction.gasPrice),
    groupId: quantity(transaction.groupId),
    hash: `0x${transaction.hashText}`,
    input: to0x(transaction.data),
    nonce: quantity(transaction.nonce),
    raw: transaction.ethereum === undefined ? undefined : to0x(transaction.raw),
    signature: signatureView(transaction.signature),
    to: addressText(transaction.to ?? ZERO_ADDRESS),
    transactionIndex: place && quantity(place.index),
    value: quantity(transaction.value),
  }
}

/** A transaction with its position in the chain. */
export function minedTransactionView(mined: MinedTransaction, suite: CryptoSuite): JsonObject {
  return transactionView(mined.transaction, suite, mined)
}
