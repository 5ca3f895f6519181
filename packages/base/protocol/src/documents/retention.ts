/**
 * What the extension `ownership` adds to documents (protocol/documents §9): new root keys, and the copies of regulators.
 * The contract and the nodes decide with the same functions.
 * @module
 */
import { presentMember, type ReadConfig, REPLACED_MEMBERS_KEY } from '../ownership.ts'
import type { Address } from '../primitives.ts'
import { DocumentKey, type DocumentRecipient, type DocumentRecord } from './records.ts'

/** 100 GiB. */
const RETAINED_BYTES_DEFAULT = 107_374_182_400
/** 3,653 days, so that any ten years fit. */
const RETAINED_SECONDS_DEFAULT = 315_619_200

/** How long and how much the regulators keep of what senders have erased. */
export interface DocumentRetention {
  /** A member whose erased documents take more than this cannot send to a regulator. */
  readonly retainedBytes: number
  /** The regulators keep a new document for this time after it was sent. */
  readonly retainedSeconds: number
}

/** An empty text gives the defaults. */
export function decodeDocumentRetention(text = ''): DocumentRetention {
  const [retainedBytes = RETAINED_BYTES_DEFAULT, retainedSeconds = RETAINED_SECONDS_DEFAULT] =
    text === '' ? [] : text.split(';').map(Number)
  return { retainedBytes, retainedSeconds }
}

/** The present keys of the regulators, sorted. */
export function presentRegulators(config: ReadConfig): readonly Address[] {
  const listed = config(DocumentKey.regulators)?.match(/\w{40}/g) ?? []
  const replaced = config(REPLACED_MEMBERS_KEY)
  return [...new Set(listed.map((one) => presentMember(one, replaced)))].toSorted()
}

/**
 * A stored record, as a group with the extension reads it. A new root key gets an entry of its own, because its node may
 * lack what the former one has received. A record from before the extension gets the present time of retention.
 */
export function currentRecord(record: DocumentRecord, config: ReadConfig): DocumentRecord {
  const replaced = config(REPLACED_MEMBERS_KEY)
  const isLive = record.erasedBlock === undefined
  const entries = new Map(record.recipients.map((one) => [one.member, one]))
  for (const one of record.recipients) {
    const member = presentMember(one.member, replaced)
    const hasClaim =
      record.erasure === 'retained' ? one.isRegulator : isLive || record.erasure !== undefined
    if (member === one.member || !hasClaim || !isInOffice(one)) continue
    const next = entries.get(member) ?? ({ member, status: 'waiting', block: one.block } as const)
    const isRegulator = one.isRegulator || entries.get(member)?.isRegulator === true
    entries.set(one.member, { ...one, note: 'replaced' }).set(member, { ...next, isRegulator })
  }
  const recipients = [...entries.values()]
  const sender = presentMember(record.sender, replaced)
  let { retainedUntilMs } = record
  if (isLive && recipients.some(({ isRegulator }) => isRegulator))
    retainedUntilMs ??=
      record.sentMs + 1000 * decodeDocumentRetention(config(DocumentKey.retention)).retainedSeconds
  const presentSender = sender === record.sender ? undefined : sender
  return { ...record, recipients, retainedUntilMs, presentSender }
}

function isInOffice({ note }: DocumentRecipient): boolean {
  return note !== 'replaced' && note !== 'waived'
}

/** The regulators that have not confirmed their copy since the erasure, and that no vote has excused. */
export function awaitedRegulators(
  { recipients }: DocumentRecord,
  config: ReadConfig,
): readonly DocumentRecipient[] {
  const released = config(DocumentKey.released) ?? ''
  return recipients.filter(
    (one) =>
      one.isRegulator && isInOffice(one) && one.note !== 'kept' && !released.includes(one.member),
  )
}

/** The stage that an erasure can reach at this time. */
export function reachableErasure(
  record: DocumentRecord,
  config: ReadConfig,
  nowMs: number,
): DocumentRecord['erasure'] {
  const { erasure, retainedUntilMs = 0 } = record
  if (erasure === undefined) return undefined
  if (erasure !== 'retained' && awaitedRegulators(record, config).length > 0) return erasure
  return nowMs < retainedUntilMs ? 'retained' : undefined
}
