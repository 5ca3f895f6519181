/**
 * Documents 0x4011 (protocol/documents §3): who has sent which hash to whom, and what became of it.
 * @module
 */
import { type ByteText, fromHex, toHex, utf8 } from '@bcos-ts/common'
import { type Address, ResultCode, rightsKey, ZERO_ADDRESS } from '@bcos-ts/protocol'
import { encodeAbi } from '@bcos-ts/protocol/abi'
import { NativeNumber } from '@bcos-ts/protocol/internal/contracts'
import {
  decodeDocumentLimits,
  decodeDocumentRecord,
  DOCUMENT_BYTES_MAX,
  DOCUMENT_PAGE,
  documentId,
  DocumentKey as Key,
  type DocumentRecipient,
  type DocumentRecord,
  DOCUMENTS_ADDRESS,
  documentSpace,
  encodeDocumentRecord,
  memberOfNodeAccount,
} from '@bcos-ts/protocol/internal/documents'
import { mayWrite } from '@bcos-ts/protocol/internal/groups'
import { builtIn, BY_OWN_RULES } from '../framework/built-in-function.ts'
import { type NativeContract, type NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import { votersOf } from './administration.ts'
import { readGroup, readValue, rightsIn, writeValue } from './stored.ts'
import { DECIDED, requireDirectCall, vote } from './votes.ts'

const MEMBER_LIST = /^[0-9a-f]{40}(?:,[0-9a-f]{40}){0,63}$/
/** 100 years. */
const SECONDS_MAX = 3_155_760_000n
const QUOTA_MAX = 2n ** 50n
const EVENTS = [
  'DocumentSent',
  'DocumentReceived',
  'DocumentMissing',
  'DocumentWrong',
  'DocumentErased',
] as const

function membersIn(list: ByteText): readonly Address[] {
  if (MEMBER_LIST.test(list)) return [...new Set(list.split(','))]
  return refuse('Name 1 to 64 members, each with 40 lower-case hexadecimal digits.')
}

const timeOf = ({ timestamp = 0n }: NativeFrame): number => Number(timestamp)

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
  return member ?? refuse('Only the node of a member may call this function.')
}

function findRecord({ tables, gas }: NativeFrame, id: Uint8Array): DocumentRecord | undefined {
  gas.charge('Select')
  return decodeDocumentRecord(readValue(tables, Key.record(toHex(id))))
}

function recordOf(call: NativeFrame, id: Uint8Array): DocumentRecord {
  return findRecord(call, id) ?? refuse('There is no such document.')
}

function store(
  call: NativeFrame,
  record: DocumentRecord,
  event: (typeof EVENTS)[number],
  member: Address,
): number {
  call.gas.charge('Insert')
  writeValue(call.tables, Key.record(record.id), encodeDocumentRecord(record))
  const topic = call.suite.hash(utf8(`${event}(bytes32,address)`))
  const topics = [topic, fromHex(record.id), encodeAbi(['address'], [member])]
  call.emitLog?.({ address: DOCUMENTS_ADDRESS, topics, data: new Uint8Array() })
  return ResultCode.done
}

/** Returns the sum. */
function add({ tables }: NativeFrame, key: string, amount: number): number {
  const sum = Number(readValue(tables, key)) + amount
  writeValue(tables, key, String(sum))
  return sum
}

function append(call: NativeFrame, list: string, id: string): void {
  writeValue(call.tables, `${list}_${add(call, list, 1) - 1}`, id)
}

/** The named members, and the regulators. */
function recipientsOf(
  { tables, blockNumber: block }: NativeFrame,
  sender: Address,
  list: ByteText,
): readonly DocumentRecipient[] {
  const rule = readValue(tables, Key.regulators)
  if (rule === '') {
    refuse(
      'The sealers have not voted on the regulators yet. Agents of an alliance do so within seconds; others use setDocumentRegulators.',
    )
  }
  const regulators = rule === 'none' ? [] : rule.split(',')
  const named = membersIn(list)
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
  if (Number(readValue(tables, Key.used(sender))) + space > quotaBytes)
    refuse(`The documents of a member may take ${quotaBytes} bytes. Erase some, or vote for more.`)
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
  return store(call, record, 'DocumentSent', sender)
}

const ORDER: readonly string[] = ['waiting', 'missing', 'wrong', 'received']
const REPORTS = {
  received: 'DocumentReceived',
  missing: 'DocumentMissing',
  wrong: 'DocumentWrong',
} as const

/** A status only moves forward, so no recipient can take a receipt back. */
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
  if (ORDER.indexOf(status) <= ORDER.indexOf(own.status)) return ResultCode.unchangedValue
  const next = { ...own, status, block: call.blockNumber, wrongFrom: wrongFrom ?? own.wrongFrom }
  return store(
    call,
    { ...record, recipients: record.recipients.with(at, next) },
    REPORTS[status],
    member,
  )
}

function erase(call: NativeFrame, record: DocumentRecord, by: Address): number {
  if (record.erasedBlock !== undefined) return ResultCode.unchangedValue
  if (timeOf(call) < record.keptUntilMs) refuse('The rules of the group still keep this document.')
  add(call, Key.used(record.sender), -record.space)
  append(call, Key.erased, record.id)
  return store(call, { ...record, erasedBlock: call.blockNumber }, 'DocumentErased', by)
}

function voteOn(call: NativeFrame, subject: string, proposal: string): number {
  requireDirectCall(call)
  const group = readGroup(call.tables)
  const voters = votersOf(call, group)
  if (voters.length === 0) {
    refuse(
      `The sealers decide this by vote. A member lets this account vote with: bcos-ts account register 0x${call.origin} --vote`,
    )
  }
  const code = vote(call, group, { subject, proposal, voters })
  if (code === undefined) writeValue(call.tables, subject, proposal)
  return code ?? DECIDED
}

function page({ tables, gas }: NativeFrame, from: bigint, count: bigint): ByteText {
  const first = Number(from)
  const length = Math.min(Number(readValue(tables, Key.sent)) - first, Number(count), DOCUMENT_PAGE)
  const ids = Array.from({ length }, (_, at) => readValue(tables, `${Key.sent}_${first + at}`))
  gas.charge('Select', 2 * ids.length)
  return ids.map((id) => readValue(tables, Key.record(id))).join('\n')
}

const OF_SENDER = 'an account of the sending member'
const OF_RECIPIENT = 'the node key of a recipient'
const OF_SEALERS = 'the sealers, by vote'

export const documents: NativeContract = {
  name: 'Documents',
  address: NativeNumber.documents,
  summary: 'The hashes, parties and receipts of documents, whose content is not on the chain.',
  memory: 'calldata',
  unknown: (): number => refuse('There is no such function.'),
  events: EVENTS.map((name) => `${name}(bytes32 indexed id, address indexed member)`),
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
        requireAccountOf(call, record.sender)
        return erase(call, record, record.sender)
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
      administers: { ...BY_OWN_RULES, isGuardedBySealers: true },
      permission: OF_SEALERS,
      run(call, quota, keep) {
        if (quota > QUOTA_MAX || keep > SECONDS_MAX)
          refuse('The limits are at most 2^50 bytes and 100 years.')
        return voteOn(call, Key.limits, `${quota};${keep}`)
      },
    }),
    builtIn('regulators() view returns (string)', {
      run: ({ tables }) => readValue(tables, Key.regulators),
    }),
    builtIn('limits() view returns (string)', {
      run: ({ tables }) => readValue(tables, Key.limits),
    }),
    builtIn('usedBy(address member) view returns (uint256)', {
      run: ({ tables }, member) => Number(readValue(tables, Key.used(member))),
    }),
    builtIn('count() view returns (uint256)', {
      run: ({ tables }) => Number(readValue(tables, Key.sent)),
    }),
    builtIn('list(uint256 from, uint256 count) view returns (string)', { run: page }),
    builtIn('get(bytes32 id) view returns (string)', {
      run: (call, id) => encodeDocumentRecord(recordOf(call, id)),
    }),
    builtIn('hasReceived(bytes32 id, address member) view returns (bool)', {
      run: (call, id, member) =>
        findRecord(call, id)?.recipients.find((one) => one.member === member)?.status ===
        'received',
    }),
  ],
}
