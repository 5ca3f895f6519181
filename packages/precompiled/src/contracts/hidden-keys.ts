/**
 * Replaces the viewing keys of owners and auditors (protocol/hidden-settlement §4, §5).
 * @module
 */
import {
  bigIntToBytes,
  type ByteText,
  concatBytes,
  equalBytes,
  fromHex,
  textToBytes,
  toHex,
} from '@bcos-ts/common'
import { CLOSED_GROUP_KEY, SystemTableName, ZERO_ADDRESS } from '@bcos-ts/protocol'
import { HIDDEN_ASSET_ADDRESS } from '@bcos-ts/protocol/internal'
import { runByVote } from '../closed-group/administration.ts'
import { CodeWord, native, type NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import type { NativeHiddenSettlement, NativeHiddenTransfers } from '../native-hidden-transfers.ts'
import { assertNote, assertOwner, beginV2Change, NO_CREDIT } from './hidden-asset-book.ts'
import { addHolder, keyOf, recordCount, storedRecord } from './hidden-asset-records.ts'
import {
  type AccountId,
  accountOf,
  assetNamed,
  createAsset,
  type HiddenAccount,
  putAccount,
} from './hidden-asset-rows.ts'
import {
  CONSENTS,
  DETAILS,
  firstAuditor,
  KEY_CHANGES,
  putStanding,
  standingOf,
  vaultManager,
} from './hidden-settlement-rows.ts'
import { chargeTransfer, chargeWork } from './hidden-transfers.ts'
import { systemTable } from './rows.ts'
import { committedConfig } from './system-config.ts'

const POINT_BYTES = 33
const PAIR_BYTES = 2 * POINT_BYTES
const LINK_BYTES = 32
const VOTE = 'vote'
const TALLY_RECORDS = 100n
const GAS = { call: 20_000, record: 3000 } as const
/** Milliseconds on a slow processor. */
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
    // Their money would come back under the old key.
    if (key.length > 0 && standingOf(call, id)('open_offers') !== '')
      refuse('the account has open offers: they must be taken or released first')
    putStanding(call, id, { next_key: toHex(key) })
  }

  /** Adds the auditor's handles of further records to the tally, with which the auditor proves the balance. */
  tally(call: NativeFrame, id: AccountId): void {
    const [asset, owner] = id
    ownAccount(call, id)
    const standing = standingOf(call, id)
    const [start, count] = [BigInt(standing('tallied')), recordCount(call, id)]
    const end = count < start + TALLY_RECORDS ? count : start + TALLY_RECORDS
    chargeWork(call, WORK.record * Number(end - start))
    call.gas.add(GAS.record * Number(end - start))
    let tally = fromHex(standing('tally'))
    for (let index = start; index < end; index++) {
      const { from, to, amounts } = storedRecord(call, id, index)
      if (from === to || amounts.length === 0) continue
      const auditor = auditorOfRecord(call, [asset, owner], index)
      tally = this.#settlement.addToTally(tally, { auditor, amounts, isSent: from === owner })
    }
    putStanding(call, id, { tallied: String(end), tally: toHex(tally) })
  }

  /** `balance` is the sum of balance and pending payments, with handles for the new key and for the auditor. */
  replace(
    call: NativeFrame,
    id: AccountId,
    { balance, proof, link, note }: KeyChange & Pick<HiddenAccount, 'balance' | 'note'>,
  ): void {
    const account = ownAccount(call, id)
    const standing = standingOf(call, id)
    const viewingKey = fromHex(standing('next_key'))
    const { auditor } = assetNamed(call, id[0])
    const records = addHolder(call, id)
    const isRecovery = isLost(link)
    assertNote(note)
    if (viewingKey.length === 0) refuse('the account has announced no new key')
    if (isRecovery && BigInt(standing('tallied')) !== records) refuse('the tally lacks records')
    const total = this.#proofs.addCredit(account.balance, account.pending) ?? refuse()
    // The first pair makes the present auditor necessary, also when no record has a handle for that key.
    const readers = isRecovery
      ? concatBytes(auditor, new Uint8Array(POINT_BYTES), fromHex(standing('tally')))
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
    putStanding(call, id, { tallied: String(records), tally })
  }

  /** The group agrees to a new key of the auditor. An empty key takes that back. */
  allowAuditor(call: NativeFrame, asset: ByteText, key: Uint8Array): number {
    const { origin, sender } = call
    const old = this.#auditorOf(call, asset)
    if (key.length > 0) this.#assertNew(key, old)
    if (isClosed(call)) {
      const called = native('allowAuditor(string asset, string key)', { run: () => undefined })
      const args = [keyOf(asset), toHex(key)]
      const vote = runByVote(call, { address: HIDDEN_ASSET_ADDRESS, called, args })
      if (vote instanceof CodeWord) return vote.code
    } else if (sender !== origin || !speaksForGroup(call, origin)) {
      refuse('only an account that may change the system configuration can do this')
    }
    putStanding(call, [asset, ZERO_ADDRESS], { next_key: toHex(key) })
    CONSENTS.put(call, keyOf(asset), { giver: isClosed(call) ? VOTE : origin })
    return 1
  }

  /** Needs two of three: the creator, the old key, and the group. So none of them can lock the auditor out alone. */
  replaceAuditor(
    call: NativeFrame,
    asset: ByteText,
    key: Uint8Array,
    { link, proof }: KeyChange,
  ): void {
    const id = [asset, ZERO_ADDRESS] as const
    const old = this.#auditorOf(call, asset)
    const { issuer } = assetNamed(call, asset)
    const isCreator = call.sender === (vaultManager(call, asset) ?? issuer)
    const giver = CONSENTS.find(call, keyOf(asset))?.('giver')
    const isAllowed =
      standingOf(call, id)('next_key') === toHex(key) &&
      giver !== undefined &&
      speaksForGroup(call, giver)
    this.#assertNew(key, old)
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

function isClosed({ tables }: NativeFrame): boolean {
  return committedConfig(tables, CLOSED_GROUP_KEY) !== undefined
}

/** A consent ends with the right of its giver, such as when the group gets a committee or is closed. */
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
  let [low, high] = [0n, BigInt(standingOf(call, id)('key_changes'))]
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

/** The number of earlier changes makes a proof valid once. */
function contextOf(call: NativeFrame, id: AccountId, link: Uint8Array): Uint8Array {
  const changes = bigIntToBytes(BigInt(standingOf(call, id)('key_changes')), 8)
  return concatBytes(fromHex(id[1]), changes, Uint8Array.of(link.length), link, textToBytes(id[0]))
}

function addChange(
  call: NativeFrame,
  id: AccountId,
  [old, key]: readonly [Uint8Array, Uint8Array],
  link: Uint8Array,
): void {
  const count = BigInt(standingOf(call, id)('key_changes'))
  KEY_CHANGES.put(call, keyOf(...id, count), {
    block: String(call.blockNumber),
    records: String(recordCount(call, id)),
    old_key: toHex(old),
    new_key: toHex(key),
    link: toHex(link),
  })
  putStanding(call, id, { key_changes: String(count + 1n), next_key: '' })
}
