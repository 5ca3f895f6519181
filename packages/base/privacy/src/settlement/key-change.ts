/**
 * Gives an account a new viewing key, with the old one or with the auditor's help (protocol/hidden-settlement §4).
 * @module
 */
import {
  bigIntToBytes,
  bytesToBigInt,
  concatBytes,
  EMPTY_BYTES,
  equalBytes,
  systemRandom,
} from '@bcos-ts/common/internal'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { pointsOf } from '@bcos-ts/protocol/internal/hidden'
import {
  BASE,
  INFINITY,
  invertSecret,
  POINT_BYTES,
  pointBytes,
  randomScalar,
  readPoint,
  times,
  ZERO,
} from '../curve/points.ts'
import { InvalidPrivacyInputError } from '../errors.ts'
import { addCredit, NO_BALANCE, opens, readBalance } from '../hidden/amounts.ts'
import { type HiddenAssetReader, readAccount, readAuditor } from '../hidden/contract.ts'
import { NO_AUDITOR, VALUE } from '../hidden/generators.ts'
import { publicViewingKey, secretOf } from '../hidden/keys.ts'
import { OwnAccount } from '../hidden/own-account.ts'
import { countRecords, readOwnRecords, sumOfRecords } from '../hidden/records.ts'
import { changeContext, linked, masked, readKeyRing, sharedSecret } from './key-ring.ts'
import { preparing } from './preparing.ts'
import { prove, REENCRYPTION } from './proofs.ts'
import { assertSettlement, readSettlementAccount, refuse } from './settlement-account.ts'

const TALLY_RECORDS = 100
/** An answer has the new balance, its masked amount, and the proof. */
const ANSWER = { amount: 3 * POINT_BYTES, proof: 3 * POINT_BYTES + 8 } as const

/** What an auditor needs to help an owner who has lost the viewing key. */
export interface RecoveryRequest {
  readonly asset: string
  readonly owner: string
  /** The new public key. Get it from the owner in person: a thief of the account's key can announce one too. */
  readonly newKey: Uint8Array
  /** Of the auditor. */
  readonly viewingKey: Uint8Array
  /** A key of the auditor that was replaced as lost, and has been found again. */
  readonly foundKey?: Uint8Array | undefined
  /** Only for a balance from 2^40 on whose records the auditor cannot all read: the balance, or less than 2^40 below it. */
  readonly from?: bigint | undefined
}

interface Reencryption {
  readonly context: Uint8Array
  /** The commitment to balance and pending payments, and its amount. */
  readonly total: Uint8Array
  readonly amount: bigint
  readonly newKey: Uint8Array
  readonly auditor: Uint8Array
  /** Together, their handles open the total. */
  readonly readers: readonly { readonly secret: Uint8Array; readonly handle: Uint8Array }[]
}

/** Takes the amount as it is. A wrong one gives an invalid proof. */
export function reencrypt(
  order: Reencryption,
): Readonly<Record<'balance' | 'statement' | 'proof', Uint8Array>> {
  const { context, total, amount, newKey, auditor, readers } = order
  const blinding = randomScalar(systemRandom)
  const balance = concatBytes(
    pointBytes(times(BASE, blinding).add(times(VALUE, amount))),
    ...[newKey, auditor].map((key) => pointBytes(times(readPoint(key) ?? ZERO, blinding))),
  )
  const pairs = readers.flatMap(({ secret, handle }) => [publicViewingKey(secret), handle])
  const statement = concatBytes(total, newKey, auditor, balance, ...pairs)
  const secrets = [amount, blinding, ...readers.map(({ secret }) => invertSecret(secretOf(secret)))]
  return { balance, statement, proof: prove(REENCRYPTION, { context, statement }, secrets) }
}

export async function announceKey<TResult>(
  { contract, asset, owner }: OwnAccount<TResult>,
  key: Uint8Array,
): Promise<TResult> {
  await assertSettlement(contract)
  return contract.write({
    signature: 'announceKey(string,address,bytes)',
    values: [asset, owner, key],
  })
}

export async function replaceKey<TResult>(
  own: OwnAccount<TResult>,
  viewingKey: Uint8Array,
): Promise<TResult> {
  const { contract, asset, owner } = own
  const newKey = publicViewingKey(viewingKey)
  // A wrong key, or an auditor that the wallet does not trust, must not pause the account.
  await own.auditor()
  await own.availableIn(await own.read())
  await preparing('change of the key', announceKey(own, newKey))
  const account = await own.read()
  const amount = (await own.availableIn(account)) + own.pendingIn(account)
  const total = addCredit(account.balance, account.pending) ?? NO_BALANCE
  const link = linked(own.viewingKey, viewingKey, account.viewingKey)
  const { keyChanges } = await readSettlementAccount(contract, asset, owner)
  const proven = reencrypt({
    context: changeContext(own, keyChanges, link),
    total: pointsOf(total, 0),
    amount,
    newKey,
    auditor: await own.auditor(),
    readers: [{ secret: own.viewingKey, handle: pointsOf(total, 1) }],
  })
  return sendChange(new OwnAccount({ contract, asset, viewingKey }), amount, { ...proven, link })
}

export async function requestRecovery<TResult>(own: OwnAccount<TResult>): Promise<TResult> {
  const { contract, asset, owner } = own
  if (equalBytes(await readAuditor(contract, asset), NO_AUDITOR))
    refuse('the asset has no auditor, so nobody can recover a balance')
  const step = (sent: Promise<TResult>) => preparing('request for recovery', sent)
  let result = await step(announceKey(own, publicViewingKey(own.viewingKey)))
  const { count } = await countRecords(contract, asset, owner)
  const { tallied } = await readSettlementAccount(contract, asset, owner)
  for (let done = tallied; done < count; done += TALLY_RECORDS)
    result = await step(
      contract.write({ signature: 'tallyRecords(string,address)', values: [asset, owner] }),
    )
  return result
}

/**
 * As the auditor, encrypts the balance of an account for its new key, with a proof that the amount is the same. It sends
 * nothing. The answer is no secret, and only the owner can use it, in `wallet.recover`. Throws `PRIVACY_REFUSED`.
 */
export async function answerHiddenRecovery(
  contract: HiddenAssetReader,
  request: RecoveryRequest,
): Promise<Uint8Array> {
  const { asset, owner, newKey, viewingKey } = request
  const { nextKey, tallied, tally, keyChanges } = await readSettlementAccount(
    contract,
    asset,
    owner,
  )
  const { count } = await countRecords(contract, asset, owner)
  if (nextKey.length === 0 || tallied < count)
    refuse('the account has not completed a request for recovery')
  if (!equalBytes(nextKey, newKey)) refuse('the account has announced another key than this one')
  const auditor = await readAuditor(contract, asset)
  if (!equalBytes(auditor, publicViewingKey(viewingKey)))
    refuse('this is not the present key of the auditor')
  const keys = await readKeyRing(contract, { asset, owner: ZERO_ADDRESS, viewingKey })
  const { foundKey } = request
  const found =
    foundKey && (await readKeyRing(contract, { asset, owner: ZERO_ADDRESS, viewingKey: foundKey }))
  const readers = [{ secret: viewingKey, handle: INFINITY }]
  const account = await readAccount(contract, asset, owner)
  const total = pointsOf(addCredit(account.balance, account.pending) ?? NO_BALANCE, 0)
  let value = readPoint(total) ?? ZERO
  for (let at = 0; POINT_BYTES * at < tally.length; at += 2) {
    const secret =
      keys.secretFor(pointsOf(tally, at)) ??
      found?.secretFor(pointsOf(tally, at)) ??
      refuse('the balance depends on a lost key of the auditor')
    const handle = pointsOf(tally, at + 1)
    readers.push({ secret, handle })
    value = value.subtract(times(readPoint(handle) ?? ZERO, invertSecret(secretOf(secret))))
  }
  const search = (from?: bigint) =>
    readBalance(concatBytes(pointBytes(value), INFINITY), viewingKey, from)
  const records = () => readOwnRecords(contract, { asset, owner, count }, viewingKey, 'auditor')
  const amount =
    search(request.from) ??
    search(sumOfRecords(await records(), owner)) ??
    refuse(
      'the records do not reveal the balance: name its amount; payments of version 1 cannot be recovered',
    )
  const context = changeContext(request, keyChanges, EMPTY_BYTES)
  const { balance, proof } = reencrypt({ context, total, amount, newKey, auditor, readers })
  const mask = sharedSecret(viewingKey, newKey, balance)
  return concatBytes(balance, masked(bigIntToBytes(amount, 8), mask), proof)
}

export async function recover<TResult>(
  own: OwnAccount<TResult>,
  answer: Uint8Array,
): Promise<TResult> {
  const { contract, asset, viewingKey } = own
  await assertSettlement(contract)
  const balance = answer.subarray(0, ANSWER.amount)
  const mask = sharedSecret(viewingKey, await readAuditor(contract, asset), balance)
  const amount = bytesToBigInt(masked(answer.subarray(ANSWER.amount, ANSWER.proof), mask))
  if (!opens(pointsOf(balance, 0, 2), { viewingKey, amount }))
    throw new InvalidPrivacyInputError(
      'answer',
      'it is damaged, or for another key of the owner or the auditor',
    )
  return sendChange(own, amount, {
    balance,
    link: EMPTY_BYTES,
    proof: answer.subarray(ANSWER.proof),
  })
}

function sendChange<TResult>(
  next: OwnAccount<TResult>,
  amount: bigint,
  { balance, link, proof }: Readonly<Record<'balance' | 'link' | 'proof', Uint8Array>>,
): Promise<TResult> {
  return next.contract.write({
    signature: 'replaceKey(string,address,bytes,bytes,bytes,bytes)',
    values: [
      next.asset,
      next.owner,
      balance,
      link,
      proof,
      next.note(pointsOf(balance, 0, 2), amount),
    ],
  })
}
