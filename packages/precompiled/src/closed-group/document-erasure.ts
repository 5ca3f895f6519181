/**
 * The erasure of a document, and its stages under the extension `ownership` (protocol/documents §9).
 *
 * Invariants:
 * - The parties delete only after each regulator has confirmed its copy since the erasure, or a vote has excused it. An
 *   earlier receipt is not enough, because the sender may know that the regulator has lost its disk.
 * - No call and no vote makes a regulator delete before the time in the record.
 * - The space of a document counts in one row of its sender until the last copy goes, so no sender fills the disk of a regulator.
 * @module
 */
import { toHex } from '@bcos-ts/common'
import { type Address, ResultCode } from '@bcos-ts/protocol/internal'
import {
  awaitedRegulators,
  DocumentKey as Key,
  type DocumentRecipient,
  type DocumentRecord,
  presentRegulators,
  reachableErasure,
} from '@bcos-ts/protocol/internal/documents'
import type { NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import { votersOf } from './administration.ts'
import { add, append, presentKey, recordOf, store, timeOf } from './document-rows.ts'
import { configOf, readGroup, readValue, splitList, writeValue } from './stored.ts'
import { DECIDED, requireDirectCall, vote } from './votes.ts'

/** The key of the row in which the document's size is counted: its sender's used or retained space. `undefined` once it counts in neither. */
function spaceKeyOf({ sender, erasedBlock, erasure }: DocumentRecord): string | undefined {
  if (erasedBlock === undefined || erasure === 'undelivered') return Key.used(sender)
  return erasure && Key.retained(sender)
}

/**
 * Returns the changed record at the latest stage of erasure that it can reach. A new stage moves the document's space, and is listed for
 * the nodes.
 */
export function advance(
  call: NativeFrame,
  before: DocumentRecord,
  changed: DocumentRecord = before,
): DocumentRecord {
  const erasure = reachableErasure(changed, configOf(call.tables), timeOf(call))
  const after = { ...changed, erasure }
  if (erasure === before.erasure && after.erasedBlock === before.erasedBlock) return after
  const [from, to] = [spaceKeyOf(before), spaceKeyOf(after)]
  if (from !== undefined) add(call, from, -before.space)
  if (to !== undefined) add(call, to, before.space)
  append(call, Key.erased, before.id)
  return after
}

export function erase(call: NativeFrame, record: DocumentRecord, by: Address): number {
  if (record.erasedBlock !== undefined) return ResultCode.unchangedValue
  if (timeOf(call) < record.keptUntilMs) refuse('The rules of the group still keep this document.')
  const erased = { ...record, erasedBlock: call.blockNumber, erasure: firstStage(call, record) }
  return store(call, advance(call, record, erased), 'DocumentErased', by)
}

function firstStage({ tables }: NativeFrame, record: DocumentRecord): DocumentRecord['erasure'] {
  if (record.retainedUntilMs === undefined) return undefined
  const isDelivered = awaitedRegulators(record, configOf(tables)).every(
    ({ status, note }) => status === 'received' && note !== 'lost',
  )
  return isDelivered ? 'unconfirmed' : 'undelivered'
}

/** Continues an erasure after a vote has released a regulator, or after the time of the regulators has ended. */
export function continueErasure(call: NativeFrame, record: DocumentRecord, by: Address): number {
  const next = advance(call, record)
  if (next.erasure === record.erasure) return ResultCode.unchangedValue
  return store(call, next, 'DocumentChanged', by)
}

/** Counts the vote of the signer, and runs `apply` when it decides. */
export function decide(
  call: NativeFrame,
  ballot: { readonly subject: string; readonly proposal: string },
  apply: () => void,
): number {
  requireDirectCall(call)
  const group = readGroup(call.tables)
  const voters = votersOf(call, group)
  if (voters.length === 0) {
    refuse(
      `The sealers decide this by vote. A member lets this account vote with: bcos-ts account register 0x${call.origin} --vote`,
    )
  }
  const code = vote(call, group, { ...ballot, voters })
  if (code === undefined) apply()
  return code ?? DECIDED
}

function releasedIn({ tables }: NativeFrame): readonly Address[] {
  return splitList(readValue(tables, Key.released)).flat()
}

/**
 * Votes to release a former regulator, so that erasures no longer wait for it. Leaving the group is not enough, because a regulator also
 * leaves it for some blocks when it gets a new root key.
 */
export function releaseRegulator(call: NativeFrame, named: Address): number {
  const { tables } = call
  const [member, released] = [presentKey(tables, named), releasedIn(call)]
  if (presentRegulators(configOf(tables)).includes(member))
    refuse('This member is still a regulator.')
  if (released.includes(member)) return ResultCode.unchangedValue
  return decide(call, { subject: `${Key.released} ${member}`, proposal: '' }, () =>
    writeValue(tables, Key.released, [...released, member].join()),
  )
}

/** Makes erasures wait again for a released regulator that is appointed again. Call it after a decision on the regulators. */
export function afterNewRegulators(call: NativeFrame): void {
  const [regulators, released] = [presentRegulators(configOf(call.tables)), releasedIn(call)]
  const left = released.filter((member) => !regulators.includes(member))
  if (left.length < released.length) writeValue(call.tables, Key.released, left.join())
}

const hasComplained = ({ status, note }: DocumentRecipient): boolean =>
  status === 'missing' || status === 'wrong' || note === 'lost'

/**
 * Votes that an erasure no longer waits for the regulators that have reported the document as missing. A regulator that is merely offline
 * is still awaited.
 */
export function waiveDelivery(call: NativeFrame, id: Uint8Array): number {
  const record = recordOf(call, id)
  const lacking = awaitedRegulators(record, configOf(call.tables)).filter(hasComplained)
  if (record.erasure === undefined || lacking.length === 0)
    refuse('Only an erased document that a regulator has reported as missing can be waived.')
  return decide(call, { subject: Key.record(toHex(id)), proposal: '' }, () => {
    const recipients = record.recipients.map((one): DocumentRecipient =>
      lacking.includes(one) ? { ...one, note: 'waived' } : one,
    )
    store(call, advance(call, record, { ...record, recipients }), 'DocumentChanged', record.sender)
  })
}
