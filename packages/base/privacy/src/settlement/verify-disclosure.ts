/**
 * Verifies the disclosure of a payment without a node (protocol/hidden-settlement §6).
 * @module
 */
import { equalBytes, fromHex, fromUtf8, utf8 } from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { decodeAbi, encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { AT, pointsOf } from '@bcos-ts/protocol/internal/hidden'
import { INFINITY } from '../curve/points.ts'
import { InvalidPrivacyInputError } from '../errors.ts'
import { bareAddress, bytesOf, HIDDEN_ASSET_ADDRESS } from '../hidden/contract.ts'
import { assertAmount } from '../hidden/invoice.ts'
import { type HiddenRecord, PAYMENT_AT, roleOf, storedRecordOf } from '../hidden/records.ts'
import {
  contextOf,
  type HiddenDisclosure,
  type Opening,
  RECORD_ARGUMENTS,
  statementOf,
} from './disclosure.ts'
import { type LoggedPayment, paymentsIn } from './logged-payments.ts'
import { DECRYPTION, verify } from './proofs.ts'
import { referenceOfLogged } from './reference.ts'

const READERS = ['sender', 'receiver', 'auditor'] as const

/** The result of `verifyEvidence` of `@bcos-ts/sdk`. */
interface ProvenCall {
  readonly suite: CryptoSuite
  readonly summary: Readonly<Record<'contract' | 'input' | 'output', string>> & {
    readonly status: number
    readonly sender?: string
    readonly blockNumber?: number
    readonly events?: readonly {
      readonly contract: string
      readonly topics: readonly string[]
      readonly data: string
    }[]
  }
  readonly isAtomic?: boolean
  readonly extraData?: string
}

/** A payment that a disclosure proves. */
export interface ProvenPayment extends HiddenRecord {
  /** What the evidence leaves open. Only a payment from before the extension `ownership` can have it. */
  readonly limit?: string
  /** The text that the payer has attached, if the disclosure has it. */
  readonly reference?: string
}

interface Claim {
  readonly record: ProvenPayment
  readonly opening: Opening
  readonly context: Uint8Array
  readonly logged?: LoggedPayment
}

/**
 * The payment that a disclosure proves, without a node. Pass what `verifyEvidence` returns for the transaction that came
 * with the disclosure. Throws `PRIVACY_INVALID_INPUT` unless it is proven, and without `allowsLimit` also for a payment with a `limit`.
 */
export function verifyHiddenDisclosure(
  disclosure: unknown,
  proven: ProvenCall,
  { allowsLimit = false }: { readonly allowsLimit?: boolean } = {},
): ProvenPayment {
  const amount = BigInt(textOf(disclosure, 'amount', /^\d{1,20}$/))
  const proof = fromHex(textOf(disclosure, 'proof', /^0x[\da-f]{128}$/))
  assertAmount(amount)
  const { record, opening, context, logged } =
    fieldOf(disclosure, 'event') === undefined
      ? claimOfRecord(proven, amount)
      : claimOfLog(disclosure, proven, amount)
  if (
    record.kind !== 'payment' ||
    !verify(DECRYPTION, { context, statement: statementOf(opening), proof })
  )
    throw invalid('its proof is not for this amount and payment')
  if (record.limit !== undefined && !allowsLimit) throw invalid(record.limit)
  return { ...record, amount, ...provenReference(disclosure, proven, logged) }
}

function provenReference(
  disclosure: unknown,
  { summary, extraData = '' }: ProvenCall,
  logged: LoggedPayment | undefined,
): Pick<ProvenPayment, 'reference'> {
  const claimed = fieldOf(disclosure, 'reference')
  if (claimed === undefined) return {}
  const seed = fromHex(textOf(disclosure, 'referenceSeed', /^0x[\da-f]{64}$/))
  const opened =
    logged &&
    referenceOfLogged(logged, summary.sender ?? '', fromHex(extraData))?.openWithSeed(
      seed,
      logged.payment,
    )
  if (opened === undefined || opened.text !== claimed)
    throw invalid('its reference is not that of the payment')
  return { reference: opened.text }
}

/** The transaction has read the record of the payment. */
function claimOfRecord({ summary, suite }: ProvenCall, amount: bigint): Claim {
  const input = fromHex(summary.input)
  const isReading = equalBytes(input.subarray(0, 4), selectorOf(PAYMENT_AT.signature, suite))
  if (
    !isReading ||
    summary.status !== 0 ||
    summary.output === '0x' ||
    bareAddress(summary.contract) !== HIDDEN_ASSET_ADDRESS
  )
    throw invalid('its transaction has read no payment')
  const [name, owner, index] = decodeAbi(RECORD_ARGUMENTS, input.subarray(4)).map(String)
  const asset = fromUtf8(bytesOf(name))
  const context = encodeAbi(RECORD_ARGUMENTS, [utf8(asset), owner!, BigInt(index!)])
  // The contract reads damaged arguments too, and the decoder replaces invalid UTF-8.
  if (!equalBytes(context, input.subarray(4)))
    throw invalid('its transaction has unusual arguments')
  const values = decodeAbi(PAYMENT_AT.outputs, fromHex(summary.output))
  const { record, amounts, ownerKey = INFINITY } = storedRecordOf(asset, Number(index), values)
  return {
    record,
    context,
    opening: { amounts, reader: roleOf(record, owner!), key: ownerKey, amount },
  }
}

/** The transaction has made the payment. */
function claimOfLog(disclosure: unknown, { summary, isAtomic }: ProvenCall, amount: bigint): Claim {
  const { contract: to, status, blockNumber = 0, events = [] } = summary
  const reader = READERS.find((one) => one === fieldOf(disclosure, 'reader'))
  // The form excludes infinity, which as a key would open a payment without a blinding factor to any amount.
  const key = fromHex(textOf(disclosure, 'key', /^0x0[23][\da-f]{64}$/))
  const logs = events.map(({ contract, topics, data }) => ({
    address: contract,
    topics: topics.map((one) => fromHex(one)),
    data: fromHex(data),
  }))
  const payments = status === 0 ? paymentsIn({ to, input: fromHex(summary.input), logs }) : []
  const found = payments.find(({ event }) => event === fieldOf(disclosure, 'event'))
  if (reader === undefined) throw invalid('its reader is missing or damaged')
  if (found === undefined) throw invalid('its transaction has made no such payment')
  const { payment, amounts, keys } = found
  if (keys !== undefined && !equalBytes(key, pointsOf(keys, AT[reader])))
    throw invalid('its key is not that of the payment')
  // The proof of a transfer shows only for the sender's key that somebody knows its secret.
  const limits = [
    ...(reader === 'sender'
      ? []
      : [`the sender and the ${reader} together could show another amount`]),
    ...(isAtomic === true ? [] : ['the called contract could have undone the payment']),
  ]
  const limit = `the payment is older than the extension ownership, so ${limits.join(', and ')}`
  const opening = { amounts, reader, key, amount }
  return {
    record: {
      kind: 'payment',
      blockNumber,
      ...payment,
      amount,
      ...(keys === undefined && limits.length > 0 && { limit }),
    },
    opening,
    context: contextOf(opening),
    logged: found,
  }
}

function fieldOf(disclosure: unknown, name: keyof HiddenDisclosure): unknown {
  return Reflect.get(Object(disclosure), name)
}

function textOf(disclosure: unknown, name: keyof HiddenDisclosure, form: RegExp): string {
  const value = fieldOf(disclosure, name)
  if (typeof value === 'string' && form.test(value)) return value
  throw invalid(`its ${name} is missing or damaged`)
}

function invalid(reason: string): InvalidPrivacyInputError {
  return new InvalidPrivacyInputError('disclosure', reason)
}
