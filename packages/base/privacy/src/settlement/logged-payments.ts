/**
 * Finds the encrypted amounts of payments in a transaction and its receipt (protocol/hidden-settlement §6). Only the native
 * contract logs under its own address, and each of its events has another number of topics.
 * @module
 */
import { bytesToBigInt, fromUtf8, to0x } from '@bcos-ts/common/internal'
import { decodeAbi } from '@bcos-ts/protocol/abi'
import { AMOUNTS_BYTES, AT, creditFor, pointsOf } from '@bcos-ts/protocol/internal/hidden'
import type { IndexedTransfer } from '@bcos-ts/protocol/internal/ports'
import { bytesAt } from '../hidden/audit.ts'
import {
  bareAddress,
  bytesOf,
  HIDDEN_ASSET_ADDRESS,
  type LoggedTransaction,
} from '../hidden/contract.ts'
import type { HiddenRecord } from '../hidden/records.ts'

/** A refused creation takes the topic from the log of a payment that it has undone. */
const TOPICS = { undone: 0, payment: 1, transfer: 3, settlement: 4 } as const
const PAYMENT = ['bytes', 'address', 'address', 'bytes32', 'bytes32', 'bytes', 'bytes']
/** Where the arguments of `transfer` have the offset of its amounts. */
const AMOUNTS_HEAD = 4 * 32

type Log = LoggedTransaction['logs'][number]

/** A hidden payment, as the log of its transaction shows it. */
export interface LoggedPayment {
  /** The position of its log in the receipt. */
  readonly event: number
  readonly payment: Pick<HiddenRecord, 'asset' | 'from' | 'to' | 'memo' | 'offer'>
  readonly amounts: Uint8Array
  /** The keys of sender, receiver and auditor. A payment from before the extension `ownership` does not show them. */
  readonly keys: Uint8Array | undefined
}

/** The transaction must have succeeded. An older payment that a contract has made without an offer is missing. */
export function paymentsIn(transaction: LoggedTransaction): readonly LoggedPayment[] {
  const { logs } = transaction
  const isNewer = logs.some((log) => is(log, 'payment') || is(log, 'undone'))
  return logs.flatMap((log, event) => {
    if (isNewer) return is(log, 'payment') ? newerPayment(log, event) : []
    return is(log, 'transfer') ? (olderPayment(transaction, log, event) ?? []) : []
  })
}

/** Whether this is the log of a payment that the index lists. */
export function isLogOf(
  { payment, amounts }: LoggedPayment,
  listed: Readonly<Record<'from' | 'to' | 'encryptedAmount', string>>,
): boolean {
  return (
    payment.from === listed.from &&
    payment.to === listed.to &&
    to0x(creditFor(amounts, 'auditor')) === listed.encryptedAmount
  )
}

/** The name under which a reader keeps a listed payment. It has the ciphertext, so it fits no other amount on any chain. */
export function nameOfListed(listed: IndexedTransfer): string {
  const { blockNumber, time, transactionHash, logIndex, from, to, encryptedAmount } = listed
  const place = [blockNumber, time, transactionHash, logIndex]
  return [...place, from, to, encryptedAmount, listed.sender, listed.asset].join(' ')
}

function is(log: Log | undefined, kind: keyof typeof TOPICS): boolean {
  return log?.topics.length === TOPICS[kind] && bareAddress(log.address) === HIDDEN_ASSET_ADDRESS
}

function newerPayment({ data }: Log, event: number): LoggedPayment {
  const [asset, from, to, memo, offer, keys, amounts] = decodeAbi(PAYMENT, data)
  const payment = {
    asset: fromUtf8(bytesOf(asset)),
    from: String(from),
    to: String(to),
    memo: String(memo),
    ...(BigInt(String(offer)) !== 0n && { offer: String(offer) }),
  }
  return { event, payment, amounts: bytesOf(amounts), keys: bytesOf(keys) }
}

function olderPayment(
  { to: called, input, logs }: LoggedTransaction,
  log: Log,
  event: number,
): LoggedPayment | undefined {
  const parties = log.topics.slice(1)
  // Issues and withdrawals have the zero address as one party.
  if (parties.some((word) => bytesToBigInt(word) === 0n)) return undefined
  const [from = '', to = ''] = parties.map((word) => to0x(word.subarray(12)))
  const [asset, memo] = decodeAbi(['bytes', 'bytes32'], log.data)
  const payment = { asset: fromUtf8(bytesOf(asset)), from, to, memo: String(memo) }
  const next = logs[event + 1]
  if (next !== undefined && is(next, 'settlement')) {
    const amounts = bytesOf(decodeAbi(['bytes', 'bytes'], next.data)[1])
    return {
      event,
      payment: { ...payment, offer: to0x(next.topics[1]!) },
      amounts,
      keys: undefined,
    }
  }
  const given = bytesAt(input.subarray(4), AMOUNTS_HEAD)
  if (bareAddress(called) !== HIDDEN_ASSET_ADDRESS || given?.length !== AMOUNTS_BYTES)
    return undefined
  return { event, payment, amounts: pointsOf(given, 0, AT.rest - AT.amount), keys: undefined }
}
