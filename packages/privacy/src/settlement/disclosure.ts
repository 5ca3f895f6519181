import { concatBytes, equalBytes, fromHex, fromUtf8, to0x, utf8 } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { decodeAbi, encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
/**
 * Proves the amount of one payment to a third party (protocol/hidden-settlement §6).
 * @module
 */
import { creditFor } from '@bcos-ts/protocol/internal/hidden'
import { INFINITY, pointBytes, times, ZERO } from '../curve/points.ts'
import { InvalidPrivacyInputError } from '../errors.ts'
import { wholeOf } from '../hidden/amounts.ts'
import { readAmount } from '../hidden/audit.ts'
import { bareAddress, bytesOf, HIDDEN_ASSET_ADDRESS } from '../hidden/contract.ts'
import { VALUE } from '../hidden/generators.ts'
import { assertAmount } from '../hidden/invoice.ts'
import { secretOf } from '../hidden/keys.ts'
import type { OwnAccount } from '../hidden/own-account.ts'
import {
  countRecords,
  type HiddenRecord,
  PAYMENT_AT,
  roleOf,
  storedRecordOf,
} from '../hidden/records.ts'
import { readKeyRing } from './key-ring.ts'
import { DECRYPTION, prove, verify } from './proofs.ts'
import { assertSettlement, refuse } from './settlement-account.ts'

const ARGUMENTS = ['bytes', 'address', 'uint256']

/** An amount as decimal text, and its proof as `0x` text. It reveals no key and no other payment. */
export interface HiddenDisclosure {
  readonly amount: string
  readonly proof: string
}

/** The result of `verifyEvidence` of `@bcos-ts/sdk`. */
interface ProvenCall {
  readonly suite: CryptoSuite
  readonly summary: Readonly<Record<'contract' | 'input' | 'output', string>> & {
    readonly status: number
  }
}

/** The transaction only reads the record. Its receipt then proves the record, which the log of a payment cannot. */
export async function disclose<TResult>(
  own: OwnAccount<TResult>,
  index: number,
): Promise<{ readonly disclosure: HiddenDisclosure; readonly result: TResult }> {
  const { contract, asset, owner } = own
  await assertSettlement(contract)
  const { count } = await countRecords(contract, asset, owner)
  if (!Number.isInteger(index) || index < 0 || index >= count)
    refuse(`the account has ${count} records, numbered from 0`)
  const values = [utf8(asset), owner, index]
  const stored = storedRecordOf(asset, index, await contract.read({ ...PAYMENT_AT, values }))
  if (stored.record.kind !== 'payment') refuse('this record is no payment, so its amount is public')
  const key = (await readKeyRing(contract, own)).secretFor(stored.ownerKey)
  const amount = key && readAmount(stored.amounts, key, roleOf(stored.record, owner))
  if (key === undefined || amount === undefined) refuse('the payment is for another viewing key')
  const claim = {
    context: encodeAbi(ARGUMENTS, values),
    statement: statementOf(stored, owner, amount),
  }
  return {
    disclosure: { amount: String(amount), proof: to0x(prove(DECRYPTION, claim, [secretOf(key)])) },
    result: await contract.write({ signature: PAYMENT_AT.signature, values }),
  }
}

/**
 * The payment that a disclosure proves, without a node. Pass what `verifyEvidence` returns for the transaction of
 * `wallet.disclose`. Throws `PRIVACY_INVALID_INPUT` unless it is proven.
 */
export function verifyHiddenDisclosure(
  disclosure: unknown,
  { summary, suite }: ProvenCall,
): HiddenRecord {
  const [amount, proof] = [
    textOf(disclosure, 'amount', /^\d{1,20}$/),
    textOf(disclosure, 'proof', /^0x[\da-f]{128}$/),
  ]
  assertAmount(BigInt(amount))
  const input = fromHex(summary.input)
  const isReading = equalBytes(input.subarray(0, 4), selectorOf(PAYMENT_AT.signature, suite))
  if (
    !isReading ||
    summary.status !== 0 ||
    summary.output === '0x' ||
    bareAddress(summary.contract) !== HIDDEN_ASSET_ADDRESS
  )
    throw invalid('its transaction has read no payment')
  const [name, owner, index] = decodeAbi(ARGUMENTS, input.subarray(4)).map(String)
  const asset = fromUtf8(bytesOf(name))
  const context = encodeAbi(ARGUMENTS, [utf8(asset), owner!, BigInt(index!)])
  // The contract reads damaged arguments too, and a decoder drops a byte-order mark.
  if (!equalBytes(context, input.subarray(4)))
    throw invalid('its transaction has unusual arguments')
  const stored = storedRecordOf(
    asset,
    Number(index),
    decodeAbi(PAYMENT_AT.outputs, fromHex(summary.output)),
  )
  const claim = {
    context,
    statement: statementOf(stored, owner!, BigInt(amount)),
    proof: fromHex(proof),
  }
  if (stored.record.kind !== 'payment' || !verify(DECRYPTION, claim))
    throw invalid('its proof is not for this amount and payment')
  return { ...stored.record, amount: BigInt(amount) }
}

function statementOf(
  { record, amounts, ownerKey = INFINITY }: ReturnType<typeof storedRecordOf>,
  owner: string,
  amount: bigint,
): Uint8Array {
  const [commitment = ZERO, handle = ZERO] =
    wholeOf(creditFor(amounts, roleOf(record, owner))) ?? []
  return concatBytes(
    ownerKey,
    ...[commitment.subtract(times(VALUE, amount)), handle].map(pointBytes),
  )
}

function textOf(disclosure: unknown, name: keyof HiddenDisclosure, form: RegExp): string {
  const value: unknown = Reflect.get(Object(disclosure), name)
  if (typeof value === 'string' && form.test(value)) return value
  throw invalid(`its ${name} is missing or damaged`)
}

function invalid(reason: string): InvalidPrivacyInputError {
  return new InvalidPrivacyInputError('disclosure', reason)
}
