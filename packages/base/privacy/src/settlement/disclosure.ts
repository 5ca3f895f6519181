/**
 * Proves the amount of one payment to a third party (protocol/hidden-settlement §6).
 * @module
 */
import { concatBytes, equalBytes, isBcosError, to0x, utf8 } from '@bcos-ts/common'
import { copyOfArgument } from '@bcos-ts/common/internal'
import { encodeAbi } from '@bcos-ts/protocol/abi'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { creditFor } from '@bcos-ts/protocol/internal/hidden'
import { pointBytes, times, ZERO } from '../curve/points.ts'
import { wholeOf } from '../hidden/amounts.ts'
import { type PaymentReader, readAmount } from '../hidden/audit.ts'
import {
  bareAddress,
  HIDDEN_ASSET_ADDRESS,
  type HiddenAssetContract,
  type HiddenAssetReader,
  type LoggedTransaction,
} from '../hidden/contract.ts'
import { VALUE } from '../hidden/generators.ts'
import { publicViewingKey, secretOf } from '../hidden/keys.ts'
import type { OwnAccount } from '../hidden/own-account.ts'
import { countRecords, PAYMENT_AT, roleOf, storedRecordOf } from '../hidden/records.ts'
import { type KeyHolder, readKeyRing } from './key-ring.ts'
import { type LoggedPayment, paymentsIn } from './logged-payments.ts'
import { DECRYPTION, prove } from './proofs.ts'
import { type OpenedReference, referenceKeyOf, referenceOfLogged } from './reference.ts'
import { assertSettlement, refuse } from './settlement-account.ts'

/** The types of the arguments of `paymentAt`. */
export const RECORD_ARGUMENTS: readonly string[] = ['bytes', 'address', 'uint256']

/** An amount as decimal text, and its proof as `0x` text. It reveals no key and no other payment. */
export interface HiddenDisclosure {
  readonly amount: string
  readonly proof: string
  /** The position of the payment's log. It is absent if the transaction has only read the record of the payment. */
  readonly event?: number
  /** With `event`: who has made the proof, and its public viewing key. */
  readonly reader?: PaymentReader
  readonly key?: string
  /** The reference of the payment, and the `0x` text that proves it. Remove both to disclose only the amount. */
  readonly reference?: string
  readonly referenceSeed?: string
}

/** A disclosure, and the transaction whose evidence goes with it. */
export interface DisclosedPayment<TResult> {
  readonly disclosure: HiddenDisclosure
  readonly result: TResult
}

/** A payment, as one reader opens it. */
export interface Opening {
  readonly amounts: Uint8Array
  readonly reader: PaymentReader
  /** The public key of the reader. */
  readonly key: Uint8Array
  readonly amount: bigint
}

type OpenedRecord = Awaited<ReturnType<typeof openRecord>>

/**
 * The receipt of a payment proves it. That of a payment from before the extension `ownership` can lack something. The
 * account then sends a transaction that reads the record, if it still may.
 */
export async function disclose<TResult>(
  own: OwnAccount<TResult>,
  index: number,
): Promise<DisclosedPayment<TResult>> {
  const { contract, asset, owner } = own
  const opened = await openRecord(contract, own, { owner, index })
  const logged = await fromBlock(contract, opened)
  if (logged?.isComplete === true) return logged.disclosed
  const values = [utf8(asset), owner, index]
  try {
    const disclosure = disclosureOf(opened, encodeAbi(RECORD_ARGUMENTS, values))
    return { disclosure, result: await contract.write({ signature: PAYMENT_AT.signature, values }) }
  } catch (error) {
    if (logged === undefined || !isBcosError(error)) throw error
    return logged.disclosed
  }
}

/**
 * As the auditor, proves the amount of a payment. `owner` is its sender or its receiver, and `index` its position in the
 * records of that account. It sends nothing. Throws `PRIVACY_REFUSED`.
 */
export async function discloseAuditedPayment<TResult>(
  contract: Omit<HiddenAssetContract<TResult>, 'write' | 'account'>,
  {
    asset,
    viewingKey,
    ...place
  }: {
    readonly asset: string
    readonly owner: string
    readonly index: number
    readonly viewingKey: Uint8Array
  },
): Promise<DisclosedPayment<TResult>> {
  const auditor = {
    asset,
    owner: ZERO_ADDRESS,
    viewingKey: copyOfArgument(viewingKey, 'viewingKey'),
  }
  const logged = await fromBlock(contract, await openRecord(contract, auditor, place))
  return (
    logged?.disclosed ??
    refuse(
      'no receipt shows this payment, because a contract has made it before the group had the extension ownership; only its parties can disclose it',
    )
  )
}

async function openRecord(
  contract: HiddenAssetReader,
  holder: KeyHolder,
  { owner, index }: { readonly owner: string; readonly index: number },
) {
  const { asset } = holder
  await assertSettlement(contract)
  const { count } = await countRecords(contract, asset, owner)
  if (!Number.isInteger(index) || index < 0 || index >= count)
    refuse(`the account has ${count} records, numbered from 0`)
  const found = await contract.read({ ...PAYMENT_AT, values: [utf8(asset), owner, index] })
  const { record, amounts, ownerKey, auditorKey } = storedRecordOf(asset, index, found)
  if (record.kind !== 'payment') refuse('this record is no payment, so its amount is public')
  const reader: PaymentReader = holder.owner === ZERO_ADDRESS ? 'auditor' : roleOf(record, owner)
  const secret = (await readKeyRing(contract, holder)).secretFor(
    reader === 'auditor' ? auditorKey : ownerKey,
  )
  const amount = secret && readAmount(amounts, secret, reader)
  if (secret === undefined || amount === undefined) refuse('the payment is for another viewing key')
  return { record, amounts, reader, secret, key: publicViewingKey(secret), amount }
}

/** `isComplete` tells whether the verifier has to take nothing on trust. */
async function fromBlock<TResult>(
  contract: Pick<HiddenAssetContract<TResult>, 'transactionsIn'>,
  opened: OpenedRecord,
) {
  const { record, amounts, reader } = opened
  for (const transaction of (await contract.transactionsIn?.(record.blockNumber)) ?? []) {
    const found = paymentsIn(transaction).find(
      ({ payment, ...one }) =>
        equalBytes(one.amounts, amounts) &&
        (['asset', 'from', 'to', 'memo', 'offer'] as const).every(
          (field) => payment[field] === record[field],
        ),
    )
    if (found === undefined) continue
    const disclosure = {
      ...ofEvent(opened, found.event),
      ...disclosedReference(referenceIn(transaction, found, opened)),
    }
    const isDirect = bareAddress(transaction.to) === HIDDEN_ASSET_ADDRESS
    return {
      disclosed: { disclosure, result: transaction.result },
      isComplete: found.keys !== undefined || (isDirect && reader === 'sender'),
    }
  }
  return undefined
}

function referenceIn(
  { extraData, from = '' }: LoggedTransaction,
  logged: LoggedPayment,
  { key, secret, record }: OpenedRecord,
): OpenedReference | undefined {
  const sealed = referenceOfLogged(logged, from, extraData)
  const at = sealed?.readers.indexOf(referenceKeyOf(key)) ?? -1
  return at < 0 ? undefined : sealed?.open(at, secret, record)
}

const disclosedReference = (opened: OpenedReference | undefined) =>
  opened && { reference: opened.text, referenceSeed: to0x(opened.seed) }

/** Proves a payment whose log names its keys. `secret` is the viewing key that its reader had then. Throws `PRIVACY_REFUSED`. */
export function discloseLogged(
  { amounts, event }: LoggedPayment,
  { reader, secret }: { readonly reader: PaymentReader; readonly secret: Uint8Array },
  reference?: OpenedReference,
): HiddenDisclosure {
  const amount =
    readAmount(amounts, secret, reader) ?? refuse('the payment is for another viewing key')
  const opened = { amounts, reader, secret, key: publicViewingKey(secret), amount }
  return { ...ofEvent(opened, event), ...disclosedReference(reference) }
}

function ofEvent(opened: Omit<OpenedRecord, 'record'>, event: number): HiddenDisclosure {
  const { reader, key } = opened
  return { ...disclosureOf(opened, contextOf(opened)), event, reader, key: to0x(key) }
}

function disclosureOf(opened: Omit<OpenedRecord, 'record'>, context: Uint8Array): HiddenDisclosure {
  const proof = prove(DECRYPTION, { context, statement: statementOf(opened) }, [
    secretOf(opened.secret),
  ])
  return { amount: String(opened.amount), proof: to0x(proof) }
}

/** What the proof for a logged payment is bound to. */
export function contextOf({ reader, amounts }: Opening): Uint8Array {
  return concatBytes(utf8(reader), amounts)
}

export function statementOf({ amounts, reader, key, amount }: Opening): Uint8Array {
  const [commitment = ZERO, handle = ZERO] = wholeOf(creditFor(amounts, reader)) ?? []
  return concatBytes(key, ...[commitment.subtract(times(VALUE, amount)), handle].map(pointBytes))
}
