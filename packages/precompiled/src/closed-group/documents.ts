/**
 * Documents 0x4011 (protocol/documents §3): who has sent which hash to whom, and what became of it.
 * @module
 */
import { type ByteText, toHex } from '@bcos-ts/common'
import { type Address, ResultCode, rightsKey, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { NativeNumber } from '@bcos-ts/protocol/internal/contracts'
import {
  decodeDocumentLimits,
  decodeDocumentRetention,
  DOCUMENT_BYTES_MAX,
  DOCUMENT_PAGE,
  documentId,
  DocumentKey as Key,
  type DocumentRecipient,
  type DocumentRecord,
  documentSpace,
  encodeDocumentRecord,
  memberOfNodeAccount,
  presentRegulators,
} from '@bcos-ts/protocol/internal/documents'
import { mayWrite } from '@bcos-ts/protocol/internal/groups'
import type { StateTables } from '@bcos-ts/protocol/ports'
import { builtIn, BY_OWN_RULES, BY_OWN_VOTE } from '../framework/built-in-function.ts'
import type { NativeContract, NativeFrame, NativeFunction } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import { hasOwnership, withOwnership } from '../ownership.ts'
import { assertOwnNode } from './consent.ts'
import {
  advance,
  afterNewRegulators,
  continueErasure,
  decide,
  erase,
  releaseRegulator,
  waiveDelivery,
} from './document-erasure.ts'
import {
  add,
  append,
  current,
  DOCUMENT_EVENTS,
  findRecord,
  presentKey,
  readRecord,
  recordOf,
  spaceOf,
  store,
  timeOf,
} from './document-rows.ts'
import { configOf, readGroup, readValue, rightsIn, writeValue } from './stored.ts'
import { requireDirectCall } from './votes.ts'

const MEMBER_LIST = /^[0-9a-f]{40}(?:,[0-9a-f]{40}){0,63}$/
/** The longest period that a call may name for documents, in seconds: 100 years. */
const SECONDS_MAX = 3_155_760_000n
const QUOTA_MAX = 2n ** 50n

function membersIn(list: ByteText): readonly Address[] {
  if (MEMBER_LIST.test(list)) return [...new Set(list.split(','))]
  return refuse('Name 1 to 64 members, each with 40 lower-case hexadecimal digits.')
}

function requireAccountOf(call: NativeFrame, member: Address): void {
  requireDirectCall(call)
  const { tables, origin } = call
  const { members } = readGroup(tables)
  const isOwn = members.some((one) => one.member === origin)
  const right = rightsIn(readValue(tables, rightsKey(origin))).get(member) ?? 'none'
  const isWriting = members.some((one) => one.member === member && mayWrite(one))
  if (isWriting && (isOwn ? origin === member : right !== 'none')) return
  refuse('Only an account of the sending member may do this, while that member writes.')
}

function memberOfNode(call: NativeFrame): Address {
  requireDirectCall(call)
  const member = memberOfNodeAccount(readGroup(call.tables), call.origin, call.suite)
  if (member === undefined) refuse('Only the node of a member may call this function.')
  assertOwnNode(call.tables, member)
  return member
}

/** The row of the regulators, with their present keys. */
function regulatorsIn(tables: StateTables): string {
  const rule = readValue(tables, Key.regulators)
  return (hasOwnership(tables) && presentRegulators(configOf(tables)).join()) || rule
}

/** The named members, and the regulators. */
function recipientsOf(
  { tables, blockNumber: block }: NativeFrame,
  sender: Address,
  list: ByteText,
): readonly DocumentRecipient[] {
  const rule = regulatorsIn(tables)
  if (rule === '') {
    refuse(
      'The sealers have not voted on the regulators yet. Agents of an alliance do so within seconds; others use setDocumentRegulators.',
    )
  }
  const regulators = rule === 'none' ? [] : rule.split(',')
  const named = membersIn(list).map((member) => presentKey(tables, member))
  const known = new Set([...regulators, ...readGroup(tables).members.map(({ member }) => member)])
  const wrong = named.find((member) => member === sender || !known.has(member))
  if (wrong !== undefined) refuse(`0x${wrong} is not another member of this group.`)
  return [...new Set([...named, ...regulators])]
    .filter((member) => member !== sender)
    .map((member) => ({
      member,
      status: 'waiting',
      block,
      isRegulator: regulators.includes(member),
    }))
}

function requireRoomAtRegulators(tables: StateTables, sender: Address): void {
  const { retainedBytes } = decodeDocumentRetention(readValue(tables, Key.retention))
  if (spaceOf(tables, sender, Key.retained) <= retainedBytes) return
  refuse(
    `The regulators keep over ${retainedBytes} bytes that this member has erased. Vote for more with setDocumentRetention.`,
  )
}

function send(
  call: NativeFrame,
  ...[sender, digest, bytes, list, seconds]: [Address, Uint8Array, bigint, ByteText, bigint]
): number {
  requireAccountOf(call, sender)
  const { tables, origin: account, blockNumber: block } = call
  const [hash, space, sentMs] = [toHex(digest), Number(bytes), timeOf(call)]
  const id = documentId({ sender, account, hash }, call.suite)
  const { quotaBytes, keepSeconds } = decodeDocumentLimits(readValue(tables, Key.limits))
  const recipients = recipientsOf(call, sender, list)
  if (readValue(tables, Key.record(id)) !== '') refuse('This document has been sent already.')
  if (space > DOCUMENT_BYTES_MAX || space !== documentSpace(space))
    refuse('The space of a document is a multiple of 64 KiB, up to 1 GiB.')
  if (seconds > SECONDS_MAX || (seconds > 0n && seconds < keepSeconds))
    refuse(`A period in this group lasts from ${keepSeconds} seconds to 100 years.`)
  if (spaceOf(tables, sender, Key.used) + space > quotaBytes)
    refuse(`The documents of a member may take ${quotaBytes} bytes. Erase some, or vote for more.`)
  if (hasOwnership(tables) && recipients.some(({ isRegulator }) => isRegulator))
    requireRoomAtRegulators(tables, sender)
  add(call, Key.used(sender), space)
  append(call, Key.sent, id)
  const keptUntilMs = sentMs + 1000 * keepSeconds
  const expiresMs = seconds === 0n ? undefined : sentMs + 1000 * Number(seconds)
  const record = {
    id,
    hash,
    sender,
    account,
    space,
    block,
    sentMs,
    keptUntilMs,
    expiresMs,
    recipients,
  }
  return store(call, current(tables, record), 'DocumentSent', sender)
}

const ORDER: readonly string[] = ['waiting', 'missing', 'wrong', 'received']
const REPORTS = {
  received: 'DocumentReceived',
  missing: 'DocumentMissing',
  wrong: 'DocumentWrong',
} as const

/** What a report of a regulator says about its copy. Only the extension `ownership` gives a record a time of retention. */
function noteOf(
  record: DocumentRecord,
  own: DocumentRecipient,
  hasCopy: boolean,
): DocumentRecipient['note'] {
  const isGone = record.erasedBlock !== undefined && record.erasure === undefined
  if (record.retainedUntilMs === undefined || !own.isRegulator || isGone) return own.note
  if (hasCopy) return record.erasure && 'kept'
  return own.status === 'received' && own.note !== 'waived' ? 'lost' : own.note
}

/** Records a recipient's report on a document. A status only moves forward, so no recipient can take a receipt back. */
function report(
  call: NativeFrame,
  id: Uint8Array,
  status: keyof typeof REPORTS,
  wrongFrom?: Address,
): number {
  const member = memberOfNode(call)
  const record = recordOf(call, id)
  const at = record.recipients.findIndex((one) => one.member === member)
  const own = record.recipients[at] ?? refuse('The member of this node is no recipient.')
  const isForward = ORDER.indexOf(status) > ORDER.indexOf(own.status)
  const note = noteOf(record, own, status === 'received')
  if (!isForward && note === own.note) return ResultCode.unchangedValue
  const moved = { status, block: call.blockNumber, wrongFrom: wrongFrom ?? own.wrongFrom }
  const recipients = record.recipients.with(at, { ...own, ...(isForward && moved), note })
  const next = advance(call, record, { ...record, recipients })
  return store(call, next, isForward ? REPORTS[status] : 'DocumentChanged', member)
}

function voteOn(call: NativeFrame, subject: string, proposal: string): number {
  return decide(call, { subject, proposal }, () => {
    writeValue(call.tables, subject, proposal)
    if (subject === Key.regulators && hasOwnership(call.tables)) afterNewRegulators(call)
  })
}

function voteOnLimits(call: NativeFrame, key: string, bytes: bigint, seconds: bigint): number {
  if (bytes > QUOTA_MAX || seconds > SECONDS_MAX)
    refuse('The limits are at most 2^50 bytes and 100 years.')
  return voteOn(call, key, `${bytes};${seconds}`)
}

/** Whether a member has received the document. A receipt of any of its keys counts. */
function hasReceived(call: NativeFrame, id: Uint8Array, named: Address): boolean {
  const present = presentKey(call.tables, named)
  return (findRecord(call, id)?.recipients ?? []).some(
    ({ member, status }) => status === 'received' && presentKey(call.tables, member) === present,
  )
}

function page({ tables, gas }: NativeFrame, from: bigint, count: bigint): ByteText {
  const first = Number(from)
  const length = Math.min(Number(readValue(tables, Key.sent)) - first, Number(count), DOCUMENT_PAGE)
  const ids = Array.from({ length }, (_, at) => readValue(tables, `${Key.sent}_${first + at}`))
  gas.charge('Select', 2 * ids.length)
  return ids.map((id) => encodeDocumentRecord(readRecord(tables, id)!)).join('\n')
}

const OF_SENDER = 'an account of the sending member'
const OF_RECIPIENT = 'the node key of a recipient'
const OF_SEALERS = 'the sealers, by vote'

const OF_OWNERSHIP: readonly NativeFunction[] = [
  builtIn('setRetention(uint256 retainedBytes, uint256 retainedSeconds) returns (int256)', {
    administers: BY_OWN_VOTE,
    permission: OF_SEALERS,
    run: (call, bytes, seconds) => voteOnLimits(call, Key.retention, bytes, seconds),
  }),
  builtIn('releaseRegulator(address member) returns (int256)', {
    administers: BY_OWN_VOTE,
    permission: OF_SEALERS,
    run: releaseRegulator,
  }),
  builtIn('waiveDelivery(bytes32 id) returns (int256)', {
    administers: BY_OWN_VOTE,
    permission: OF_SEALERS,
    run: waiveDelivery,
  }),
  builtIn('retention() view returns (string)', {
    run: ({ tables }) => readValue(tables, Key.retention),
  }),
  builtIn('retainedOf(address member) view returns (uint256)', {
    run: ({ tables }, member) => spaceOf(tables, member, Key.retained),
  }),
]

export const documents: NativeContract = {
  name: 'Documents',
  address: NativeNumber.documents,
  extension: 'documents',
  summary: 'The hashes, parties and receipts of documents, whose content is not on the chain.',
  memory: 'calldata',
  unknown: (): number => refuse('There is no such function.'),
  events: DOCUMENT_EVENTS.map((name) => `${name}(bytes32 indexed id, address indexed member)`),
  functions: [
    builtIn(
      'send(address sender, bytes32 hash, uint256 space, string recipients, uint256 period) returns (int256)',
      { administers: false, permission: OF_SENDER, run: send },
    ),
    builtIn('erase(bytes32 id) returns (int256)', {
      administers: false,
      permission: OF_SENDER,
      run(call, id) {
        const record = recordOf(call, id)
        const sender = record.presentSender ?? record.sender
        requireAccountOf(call, sender)
        return erase(call, record, sender)
      },
    }),
    builtIn('acknowledge(bytes32 id) returns (int256)', {
      administers: false,
      permission: OF_RECIPIENT,
      run: (call, id) => report(call, id, 'received'),
    }),
    builtIn('complain(bytes32 id, address wrongFrom) returns (int256)', {
      administers: false,
      permission: OF_RECIPIENT,
      run: (call, id, from) =>
        from === ZERO_ADDRESS ? report(call, id, 'missing') : report(call, id, 'wrong', from),
    }),
    builtIn('expire(bytes32 id) returns (int256)', {
      administers: false,
      permission: 'the node key of a member',
      run(call, id) {
        const record = recordOf(call, id)
        if (record.erasure !== undefined) return continueErasure(call, record, memberOfNode(call))
        if (timeOf(call) < (record.expiresMs ?? Infinity)) refuse('The period has not ended.')
        return erase(call, record, memberOfNode(call))
      },
    }),
    builtIn('setRegulators(string members) returns (int256)', {
      administers: { ...BY_OWN_RULES, isGuardedBySealers: true },
      permission: OF_SEALERS,
      run: (call, list) =>
        voteOn(call, Key.regulators, list === 'none' ? list : membersIn(list).toSorted().join()),
    }),
    builtIn('setLimits(uint256 quotaBytes, uint256 keepSeconds) returns (int256)', {
      administers: { ...BY_OWN_VOTE, isGuardedBySealers: true },
      permission: OF_SEALERS,
      run: (call, quota, keep) => voteOnLimits(call, Key.limits, quota, keep),
    }),
    builtIn('regulators() view returns (string)', {
      run: ({ tables }) => regulatorsIn(tables),
    }),
    builtIn('limits() view returns (string)', {
      run: ({ tables }) => readValue(tables, Key.limits),
    }),
    builtIn('usedBy(address member) view returns (uint256)', {
      run: ({ tables }, member) => spaceOf(tables, member, Key.used),
    }),
    builtIn('count() view returns (uint256)', {
      run: ({ tables }) => Number(readValue(tables, Key.sent)),
    }),
    builtIn('list(uint256 from, uint256 count) view returns (string)', { run: page }),
    builtIn('get(bytes32 id) view returns (string)', {
      run: (call, id) => encodeDocumentRecord(recordOf(call, id)),
    }),
    builtIn('hasReceived(bytes32 id, address member) view returns (bool)', {
      run: hasReceived,
    }),
    ...OF_OWNERSHIP.map(withOwnership),
  ],
}
