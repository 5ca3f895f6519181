/**
 * Replaces the viewing keys of owners and auditors (protocol/hidden-settlement §4, §5). An owner first *announces* its new key,
 * which pauses the account, and then proves that its balance under the new key is the same amount.
 *
 * An owner who still has the old key proves that itself, and stores a *link*: the old key, encrypted for the new one. An owner
 * who has lost it needs the auditor. The auditor makes the proof from the *tally*, the sum of its own handles over all records
 * of the account.
 *
 * Invariants:
 * - A key change neither creates nor destroys money, because the proof binds the new balance to the old balance and all pending payments.
 * - Nothing enters or leaves an account between the announcement and the replacement.
 * - A proof is valid for one change only, because it is bound to the number of earlier changes.
 * - No single party can replace the key of an auditor.
 * @module
 */
import {
  assert,
  bigIntToBytes,
  type ByteText,
  concatBytes,
  equalBytes,
  fromHex,
  textToBytes,
  toHex,
} from '@bcos-ts/common'
import { SystemTableName, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { HIDDEN_ASSET_ADDRESS, POINT_BYTES } from '@bcos-ts/protocol/internal/hidden'
import { runByVote } from '../closed-group/administration.ts'
import { systemTable } from '../contracts/rows.ts'
import { builtIn, BY_VOTE } from '../framework/built-in-function.ts'
import { CodeWord, type NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import type { NativeHiddenSettlement, NativeHiddenTransfers } from '../native-hidden-transfers.ts'
import { hasOwnership } from '../ownership.ts'
import { assertNote, assertOwner, beginV2Change, NO_CREDIT } from './asset-book.ts'
import { addHolder, keyOf, recordCount, storedRecord } from './asset-records.ts'
import {
  type AccountId,
  accountOf,
  assetNamed,
  createAsset,
  type HiddenAccount,
  putAccount,
} from './asset-rows.ts'
import {
  assertRequiredAuditor,
  isClosed,
  presentGiver,
  requirementOf,
  voteOfGroup,
} from './consent.ts'
import { creatorOf, isOnlyVoter } from './creators.ts'
import {
  addToCount,
  AWAITED_PRICES,
  CONSENTS,
  countIn,
  DETAILS,
  firstAuditor,
  KEY_CHANGES,
  LOST_KEYS,
  putSettlementAccount,
  settlementAccountOf,
} from './settlement-rows.ts'
import { chargeTransfer, chargeWork } from './transfers.ts'

const PAIR_BYTES = 2 * POINT_BYTES
const LINK_BYTES = 32
const VOTE = 'vote'
const TALLY_RECORDS = 100n
const GAS = { call: 20_000, record: 3000 } as const
/** The time for one record of a tally and for one key of a proof, in milliseconds on a slow processor. */
const WORK = { record: 2, key: 25 } as const

interface KeyChange {
  /** The old key, encrypted for the new one. Empty when it is lost. */
  readonly link: Uint8Array
  readonly proof: Uint8Array
}

export class KeyBook {
  readonly #proofs: NativeHiddenTransfers
  readonly #settlement: NativeHiddenSettlement

  constructor(proofs: NativeHiddenTransfers, settlement: NativeHiddenSettlement) {
    this.#proofs = proofs
    this.#settlement = settlement
  }

  /** Pauses the account until it has this key. An empty key ends the pause. */
  announce(call: NativeFrame, id: AccountId, key: Uint8Array): void {
    const { viewingKey } = ownAccount(call, id)
    if (key.length > 0) this.#assertNew(key, viewingKey)
    // A released offer is refunded under the key that the sender had when it made the offer.
    if (key.length > 0 && settlementAccountOf(call, id)('open_offers') !== '')
      refuse('the account has open offers: they must be taken or released first')
    if (key.length > 0 && countIn(call, AWAITED_PRICES, keyOf(...id)) > 0n)
      refuse(
        'the account has open swaps for a price in this asset: they must be taken or released first',
      )
    putSettlementAccount(call, id, { next_key: toHex(key) })
  }

  /** Adds the auditor's handles of further records to the tally, with which the auditor proves the balance. */
  tally(call: NativeFrame, id: AccountId): void {
    const [asset, owner] = id
    ownAccount(call, id)
    const settlement = settlementAccountOf(call, id)
    const [start, count] = [BigInt(settlement('tallied')), recordCount(call, id)]
    const end = count < start + TALLY_RECORDS ? count : start + TALLY_RECORDS
    chargeWork(call, WORK.record * Number(end - start))
    call.gas.add(GAS.record * Number(end - start))
    let tally = fromHex(settlement('tally'))
    for (let index = start; index < end; index++) {
      const { from, to, amounts } = storedRecord(call, id, index)
      if (from === to || amounts.length === 0) continue
      const auditor = auditorOfRecord(call, [asset, owner], index)
      tally = this.#settlement.addToTally(tally, { auditor, amounts, isSent: from === owner })
    }
    putSettlementAccount(call, id, { tallied: String(end), tally: toHex(tally) })
  }

  /**
   * Gives the account its announced key. `balance` has three points: a new commitment to the sum of the balance and the
   * pending payments, its handle for the new key, and its handle for the auditor.
   */
  replace(
    call: NativeFrame,
    id: AccountId,
    { balance, proof, link, note }: KeyChange & Pick<HiddenAccount, 'balance' | 'note'>,
  ): void {
    const account = ownAccount(call, id)
    const settlement = settlementAccountOf(call, id)
    const viewingKey = fromHex(settlement('next_key'))
    const { auditor } = assetNamed(call, id[0])
    const records = addHolder(call, id)
    const isRecovery = isLost(link)
    assertNote(note)
    if (viewingKey.length === 0) refuse('the account has announced no new key')
    if (isRecovery && BigInt(settlement('tallied')) !== records) refuse('the tally lacks records')
    const total = this.#proofs.addCredit(account.balance, account.pending) ?? refuse()
    // `readers` lists pairs of a key and a handle, and the prover must know the secret of each key. In a recovery, the first
    // pair has an empty handle. It makes the present auditor necessary even if no record has a handle for its key.
    const readers = isRecovery
      ? concatBytes(auditor, new Uint8Array(POINT_BYTES), fromHex(settlement('tally')))
      : concatBytes(account.viewingKey, total.subarray(POINT_BYTES))
    chargeTransfer(call)
    chargeWork(call, (WORK.key * readers.length) / PAIR_BYTES)
    const statement = concatBytes(
      total.subarray(0, POINT_BYTES),
      viewingKey,
      auditor,
      balance,
      readers,
    )
    const claim = { context: contextOf(call, id, link), statement, proof }
    if (balance.length !== 3 * POINT_BYTES || !this.#settlement.verifyReencryption(claim))
      refuse('the proof is invalid')
    putAccount(call, id, {
      viewingKey,
      balance: balance.subarray(0, PAIR_BYTES),
      pending: NO_CREDIT,
      payments: 0n,
      counter: account.counter + 1n,
      note,
    })
    addChange(call, id, [account.viewingKey, viewingKey], link)
    const tally = toHex(concatBytes(auditor, balance.subarray(PAIR_BYTES)))
    putSettlementAccount(call, id, { tallied: String(records), tally })
  }

  /** Records that the group agrees to a new key of the auditor. An empty key takes that back. */
  allowAuditor(call: NativeFrame, asset: ByteText, key: Uint8Array): number {
    const { origin, sender } = call
    const old = this.#auditorOf(call, asset)
    if (key.length > 0) this.#assertNew(key, old)
    const hasOwners = hasOwnership(call.tables)
    if (hasOwners) {
      if (key.length > 0) assertRequiredAuditor(call, key)
      const code = voteOfGroup(call, keyOf(asset), key)
      if (code !== undefined) return code
    } else if (isClosed(call)) {
      const called = builtIn('allowAuditor(string asset, string key)', {
        administers: BY_VOTE,
        run: () => undefined,
      })
      const args = [keyOf(asset), toHex(key)]
      const vote = runByVote(call, { address: HIDDEN_ASSET_ADDRESS, called, args })
      if (vote instanceof CodeWord) return vote.code
    } else if (sender !== origin || !speaksForGroup(call, origin)) {
      refuse('only an account that may change the system configuration can do this')
    }
    putSettlementAccount(call, [asset, ZERO_ADDRESS], { next_key: toHex(key) })
    const giver = isClosed(call) ? VOTE : origin
    CONSENTS.put(call, keyOf(asset), { giver: hasOwners ? presentGiver(call) : giver })
    return 1
  }

  /** Replaces the key of the auditor if two of these three agree: the creator of the asset, the holder of the old key, and the group. */
  replaceAuditor(
    call: NativeFrame,
    asset: ByteText,
    key: Uint8Array,
    { link, proof }: KeyChange,
  ): void {
    const id = [asset, ZERO_ADDRESS] as const
    const old = this.#auditorOf(call, asset)
    const { issuer } = assetNamed(call, asset)
    const creator = creatorOf(call, asset)
    const isCreator = call.sender === creator
    const isAllowed = hasConsent(call, asset, key)
    const hasOwners = hasOwnership(call.tables)
    this.#assertNew(key, old)
    assertRequiredAuditor(call, key)
    if (hasOwners && isAllowed && isLost(link) && isOnlyVoter(call, creator))
      refuse('the creator of the asset is the only voter of the group, so this needs the old key')
    if ([isCreator, !isLost(link), isAllowed].filter(Boolean).length < 2)
      refuse(
        'this needs two of three: the creator of the asset as sender, the old key, and the consent of the group',
      )
    chargeTransfer(call)
    const statement = isLost(link) ? key : concatBytes(key, old)
    if (!this.#settlement.verifyKeys({ context: contextOf(call, id, link), statement, proof }))
      refuse('the proof is invalid')
    createAsset(call, asset, { issuer, auditor: key })
    addChange(call, id, [old, key], link)
    if (hasOwners && isLost(link)) addToCount(call, LOST_KEYS, keyOf(asset), 1n)
  }

  #auditorOf(call: NativeFrame, asset: ByteText): Uint8Array {
    beginV2Change(call, asset)
    call.gas.add(GAS.call)
    const { auditor } = assetNamed(call, asset)
    return equalBytes(auditor, this.#proofs.noAuditor)
      ? refuse('the asset has no auditor')
      : auditor
  }

  #assertNew(key: Uint8Array, old: Uint8Array): void {
    if (!this.#proofs.isKey(key)) refuse('a viewing key is a compressed point of 33 bytes')
    if (equalBytes(key, old)) refuse('this is the present key')
  }
}

/**
 * Whether the group has agreed to this key of the auditor. With the extension `ownership`, only its votes count. The vote that requires a
 * key is also a consent to it.
 */
function hasConsent(call: NativeFrame, asset: ByteText, key: Uint8Array): boolean {
  const giver = CONSENTS.find(call, keyOf(asset))?.('giver')
  const isNamed = settlementAccountOf(call, [asset, ZERO_ADDRESS])('next_key') === toHex(key)
  if (!hasOwnership(call.tables))
    return isNamed && giver !== undefined && speaksForGroup(call, giver)
  const required = requirementOf(call)
  const givers = [isNamed && giver, required.keys[0] === toHex(key) && required.giver]
  return givers.includes(presentGiver(call))
}

/** Whether an account, or a vote, can give the consent of the group now. A stored consent ends when its giver loses that right. */
function speaksForGroup(call: NativeFrame, giver: string): boolean {
  return isClosed(call)
    ? giver === VOTE
    : systemTable(call.tables, SystemTableName.config).isAuthorized(giver)
}

export function auditorOfRecord(call: NativeFrame, id: AccountId, index: bigint): Uint8Array {
  const details = DETAILS.find(call, keyOf(...id, index))
  if (details !== undefined) return fromHex(details('auditor'))
  const first = firstAuditor(call, id[0])
  return first.length > 0 ? first : assetNamed(call, id[0]).auditor
}

/** The key that the account had when it got this record: the old one of the first change after it. */
export function keyOfRecord(call: NativeFrame, id: AccountId, index: bigint): Uint8Array {
  let key = accountOf(call, ...id).viewingKey
  let [low, high] = [0n, BigInt(settlementAccountOf(call, id)('key_changes'))]
  while (low < high) {
    const middle = (low + high) / 2n
    const change = KEY_CHANGES.find(call, keyOf(...id, middle)) ?? refuse()
    if (BigInt(change('records')) <= index) low = middle + 1n
    else [key, high] = [fromHex(change('old_key')), middle]
  }
  return key
}

function ownAccount(call: NativeFrame, [asset, owner]: AccountId): HiddenAccount {
  beginV2Change(call, asset)
  call.gas.add(GAS.call)
  assertOwner(call, owner)
  return accountOf(call, asset, owner)
}

function isLost(link: Uint8Array): boolean {
  if (link.length !== 0 && link.length !== LINK_BYTES) refuse('a link has 32 bytes, or none')
  return link.length === 0
}

/** The bytes to which the proof of a key change is bound. They include the number of earlier changes, so a proof is valid only once. */
function contextOf(call: NativeFrame, id: AccountId, link: Uint8Array): Uint8Array {
  const changes = bigIntToBytes(BigInt(settlementAccountOf(call, id)('key_changes')), 8)
  return concatBytes(fromHex(id[1]), changes, Uint8Array.of(link.length), link, textToBytes(id[0]))
}

function addChange(
  call: NativeFrame,
  id: AccountId,
  [old, key]: readonly [Uint8Array, Uint8Array],
  link: Uint8Array,
): void {
  const count = BigInt(settlementAccountOf(call, id)('key_changes'))
  assert(!equalBytes(old, key), 'a key change gives the account another key')
  KEY_CHANGES.put(call, keyOf(...id, count), {
    block: String(call.blockNumber),
    records: String(recordCount(call, id)),
    old_key: toHex(old),
    new_key: toHex(key),
    link: toHex(link),
  })
  putSettlementAccount(call, id, { key_changes: String(count + 1n), next_key: '' })
}
