/**
 * What the chain knows about documents (protocol/documents §2).
 * @module
 */
import { fromHex, toHex } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/common/crypto'
import { addressOfNative } from '../addresses.ts'
import type { ClosedGroup } from '../closed-group.ts'
import type { Address, HashText } from '../primitives.ts'

/** The native contract. Only groups with the extension `documents` have it. */
export const DOCUMENTS_ADDRESS: Address = /* @__PURE__ */ addressOfNative('documents')
/** 1 GiB. */
export const DOCUMENT_BYTES_MAX = 1_073_741_824
/** Records in one answer. */
export const DOCUMENT_PAGE = 100
const SPACE_UNIT = 65_536
const QUOTA_DEFAULT = 10_737_418_240

/** Keys in `_sys_config_`. The two lists have their length under this key, and their items under `KEY_INDEX`. */
export const DocumentKey = {
  sent: 'documents_sent',
  erased: 'documents_erased',
  regulators: 'documents_regulators',
  limits: 'documents_limits',
  retention: 'documents_retention',
  released: 'documents_released',
  record: (id: HashText): string => `document_${id}`,
  used: (member: Address): string => `documents_used_${member}`,
  retained: (member: Address): string => `documents_retained_${member}`,
} as const

const STATUSES = ['waiting', 'received', 'missing', 'wrong'] as const
const NOTES = ['replaced', 'lost', 'kept', 'waived'] as const
const ERASURES = ['undelivered', 'unconfirmed', 'retained'] as const

/** What the node of a recipient has said on the chain. */
export interface DocumentRecipient {
  readonly member: string
  /** `received`: stored, and equal to the hash. `missing`: no party has supplied it. `wrong`: one has supplied other bytes. */
  readonly status: (typeof STATUSES)[number]
  /** The block with this status. */
  readonly block: number
  readonly isRegulator: boolean
  /** The member that has supplied other bytes, according to this recipient. It stays after `received`. */
  readonly wrongFrom?: string | undefined
  /**
   * `replaced`: the member has a new root key, with an entry of its own. The others concern regulators. `lost`: its node no
   * longer has what it has received. `kept`: it has confirmed its copy after the erasure. `waived`: a vote has excused it.
   */
  readonly note?: (typeof NOTES)[number] | undefined
}

/** A document as every member of the group sees it. */
export interface DocumentRecord {
  readonly id: string
  /** The salted hash of name and content. */
  readonly hash: string
  /** The member that has sent it, and the account that has signed. */
  readonly sender: string
  readonly account: string
  /** Its size in bytes, rounded up to 64 KiB. */
  readonly space: number
  readonly block: number
  readonly sentMs: number
  /** It cannot be erased before this time. */
  readonly keptUntilMs: number
  /** Nodes erase it at this time. */
  readonly expiresMs?: number | undefined
  /** From this block on, only regulators can read it. */
  readonly erasedBlock?: number | undefined
  /** The regulators keep it until this time, also after its erasure. It needs the extension `ownership`. */
  readonly retainedUntilMs?: number | undefined
  /**
   * The stage of an erasure while copies remain. `undelivered`: a regulator lacks the content. `unconfirmed`: one has yet to
   * confirm its copy. In both, the parties keep their files for it. `retained`: only the regulators have it.
   */
  readonly erasure?: (typeof ERASURES)[number] | undefined
  /** The present root key of the sender, if it has replaced `sender`. */
  readonly presentSender?: string | undefined
  readonly recipients: readonly DocumentRecipient[]
}

/** The limits on which the sealers of a group vote. */
export interface DocumentLimits {
  /** The space of all documents of one sender that are not erased. */
  readonly quotaBytes: number
  /** A new document cannot be erased for this time. */
  readonly keepSeconds: number
}

/** An empty text gives the defaults. */
export function decodeDocumentLimits(text = ''): DocumentLimits {
  const [quotaBytes = QUOTA_DEFAULT, keepSeconds = 0] =
    text === '' ? [] : text.split(';').map(Number)
  return { quotaBytes, keepSeconds }
}

/** The value of its row. */
export function encodeDocumentRecord(record: DocumentRecord): string {
  const { id, hash, sender, account, space, block, sentMs, keptUntilMs } = record
  const recipients = record.recipients.map(
    (one) =>
      [one.member, one.status, one.block, Number(one.isRegulator), one.wrongFrom].join(':') +
      (one.note ? `:${one.note}` : ''),
  )
  const times = [sentMs, keptUntilMs, record.expiresMs, record.erasedBlock]
  const added = [record.retainedUntilMs, record.erasure, record.presentSender]
  // A group without the extension `ownership` has none of these fields.
  const rest = added.some((one) => one !== undefined) ? added : []
  return [id, hash, sender, account, space, block, ...times, recipients.join(','), ...rest].join(
    ';',
  )
}

const optional = (text: string | undefined): number | undefined => (text ? Number(text) : undefined)

/** `prefix` is put before each address and hash. */
export function decodeDocumentRecord(text: string, prefix = ''): DocumentRecord | undefined {
  const [id, hash, sender, account, space, block, sent, kept, expires, erased, list, ...rest] =
    text.split(';')
  if (list === undefined) return undefined
  const [retained, erasure, presentSender] = rest
  return {
    id: prefix + id,
    hash: prefix + hash,
    sender: prefix + sender,
    account: prefix + account,
    space: Number(space),
    block: Number(block),
    sentMs: Number(sent),
    keptUntilMs: Number(kept),
    expiresMs: optional(expires),
    erasedBlock: optional(erased),
    retainedUntilMs: optional(retained),
    erasure: ERASURES.find((one) => one === erasure),
    presentSender: presentSender ? prefix + presentSender : undefined,
    recipients: list.split(',').map((item) => {
      const [member, status, since, isRegulator, wrongFrom, note] = item.split(':')
      return {
        member: prefix + member,
        status: STATUSES.find((one) => one === status) ?? 'waiting',
        block: Number(since),
        isRegulator: isRegulator === '1',
        wrongFrom: wrongFrom ? prefix + wrongFrom : undefined,
        note: NOTES.find((one) => one === note),
      }
    }),
  }
}

/** Whoever copies a hash from a waiting transaction gets another id, for which no node has content. */
export function documentId(
  { sender, account, hash }: Pick<DocumentRecord, 'sender' | 'account' | 'hash'>,
  suite: Pick<CryptoSuite, 'hash'>,
): HashText {
  return toHex(suite.hash(fromHex(sender + account + hash)))
}

/** What a size counts towards the quota. The chain never sees the exact size. */
export function documentSpace(bytes: number): number {
  return Math.max(1, Math.ceil(bytes / SPACE_UNIT)) * SPACE_UNIT
}

/** The sender, then the recipients. */
export function partiesOf({
  sender,
  presentSender,
  recipients,
}: DocumentRecord): readonly Address[] {
  return [presentSender ?? sender, ...recipients.map(({ member }) => member)]
}

/** The member whose node key has this address. */
export function memberOfNodeAccount(
  { members }: ClosedGroup,
  account: Address,
  suite: Pick<CryptoSuite, 'address'>,
): Address | undefined {
  return members.find(({ nodeId }) => toHex(suite.address(fromHex(nodeId))) === account)?.member
}
