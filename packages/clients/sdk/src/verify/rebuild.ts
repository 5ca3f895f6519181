/**
 * The chain's own data from answers of a node, so that their hashes can be computed.
 * @module
 */
import { bareHex, equalBytes, fromHex } from '@bcos-ts/common/internal'
import {
  type BlockHeader,
  type CryptoSuite,
  decodeTransaction,
  encodeSigned,
  type Transaction,
  ZERO_ADDRESS,
} from '@bcos-ts/protocol/internal'
import { EthereumTransaction } from '@bcos-ts/protocol/internal/ethereum'
import { NO_SEALER } from '@bcos-ts/protocol/internal/quorum'
import type { BlockHeaderView } from '../json/block.ts'
import type { PendingTransaction } from '../json/transaction.ts'
import { hasUsualSpelling } from './spelling.ts'

/** The header as it is in the chain, for `hashHeader` of `@bcos-ts/protocol`. */
export function chainHeaderOf(view: BlockHeaderView): BlockHeader {
  return {
    parentHash: fromHex(view.parentHash),
    stateRoot: fromHex(view.stateRoot),
    transactionsRoot: fromHex(view.transactionsRoot),
    receiptsRoot: fromHex(view.receiptsRoot),
    dbHash: fromHex(view.dbHash),
    logBloom: view.logsBloom,
    number: view.number,
    gasLimit: view.gasLimit,
    gasUsed: view.gasUsed,
    timestamp: view.timestamp,
    extraData: view.extraData,
    sealer: view.sealer === -1 ? NO_SEALER : BigInt(view.sealer),
    sealerList: view.sealerList.map((id) => id.replace(/^0x/, '')),
  }
}

/** The transaction with the hash `hash`, or `undefined` when the fields have another one. */
export function transactionOf(
  view: PendingTransaction,
  hash: string,
  suite: CryptoSuite,
): Transaction | undefined {
  if (view.raw !== undefined) {
    const transaction = new EthereumTransaction(view.raw, suite)
    const isSame = transaction.hashText === bareHex(hash) && isShownBy(view, transaction)
    return isSame ? transaction : undefined
  }
  const to = bareHex(view.to)
  // JSON has the zero address for a creation.
  const receivers = to === ZERO_ADDRESS ? [undefined, to] : [to]
  return receivers
    .map((receiver) => {
      const fields = { ...view, to: receiver, data: view.input }
      return decodeTransaction(encodeSigned(fields, view.signature), suite)
    })
    .find((transaction) => transaction.hashText === hash.replace(/^0x/, ''))
}

/** Why the hash in a view does not cover its other fields, except for its place in a block; `undefined` if it does. */
export function flawOf(view: PendingTransaction, suite: CryptoSuite): string | undefined {
  if (view.signature.length !== suite.signatureBytes)
    return 'the node does not return signatures of transactions'
  const transaction = hasUsualSpelling(view) ? transactionOf(view, view.hash, suite) : undefined
  if (transaction === undefined) return `the transaction does not have the hash ${view.hash}`
  return transaction.sender(suite) === bareHex(view.from) ? undefined : 'another account signed'
}

const NUMBERS = ['nonce', 'blockLimit', 'gas', 'gasPrice', 'value', 'chainId', 'groupId'] as const

/** Whether the fields of an answer are those of the signed bytes. The hash covers only these bytes, so every other field is compared with them. */
function isShownBy(view: PendingTransaction, transaction: Transaction): boolean {
  return (
    NUMBERS.every((name) => view[name] === transaction[name]) &&
    bareHex(view.to) === (transaction.to ?? ZERO_ADDRESS) &&
    equalBytes(view.input, transaction.data) &&
    equalBytes(view.extraData, transaction.extraData) &&
    equalBytes(view.signature, transaction.signature)
  )
}
