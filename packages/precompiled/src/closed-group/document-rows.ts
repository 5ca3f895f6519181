/**
 * Reads and writes the rows of the contract Documents (protocol/documents §2).
 * @module
 */
import { fromHex, toHex, utf8 } from '@bcos-ts/common'
import { encodeAbi } from '@bcos-ts/protocol/abi'
import { type Address, ResultCode } from '@bcos-ts/protocol/internal'
import {
  currentRecord,
  decodeDocumentRecord,
  DocumentKey as Key,
  type DocumentRecord,
  DOCUMENTS_ADDRESS,
  encodeDocumentRecord,
} from '@bcos-ts/protocol/internal/documents'
import { presentMember, REPLACED_MEMBERS_KEY } from '@bcos-ts/protocol/internal/groups'
import type { StateTables } from '@bcos-ts/protocol/ports'
import type { NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import { hasOwnership } from '../ownership.ts'
import { configOf, readValue, splitList, writeValue } from './stored.ts'

export const DOCUMENT_EVENTS = [
  'DocumentSent',
  'DocumentReceived',
  'DocumentMissing',
  'DocumentWrong',
  'DocumentErased',
  'DocumentChanged',
] as const

export const timeOf = ({ timestamp = 0n }: NativeFrame): number => Number(timestamp)

function replacedMembers(tables: StateTables): string {
  return hasOwnership(tables) ? readValue(tables, REPLACED_MEMBERS_KEY) : ''
}

export function presentKey(tables: StateTables, member: Address): Address {
  return presentMember(member, replacedMembers(tables))
}

/** The space for documents that a member uses. Each root key has its own rows of space, so this adds those of all its keys. */
export function spaceOf(
  tables: StateTables,
  member: Address,
  keyOf: (member: Address) => string,
): number {
  const replaced = replacedMembers(tables)
  const present = presentMember(member, replaced)
  return splitList(replaced)
    .map(([former = '']) => former)
    .filter((former) => presentMember(former, replaced) === present)
    .concat(present)
    .reduce((sum, one) => sum + Number(readValue(tables, keyOf(one))), 0)
}

/** The record as the rules of this group read it. */
export function current(tables: StateTables, record: DocumentRecord): DocumentRecord {
  return hasOwnership(tables) ? currentRecord(record, configOf(tables)) : record
}

export function readRecord(tables: StateTables, id: string): DocumentRecord | undefined {
  const record = decodeDocumentRecord(readValue(tables, Key.record(id)))
  return record && current(tables, record)
}

export function findRecord(call: NativeFrame, id: Uint8Array): DocumentRecord | undefined {
  call.gas.charge('Select')
  return readRecord(call.tables, toHex(id))
}

export function recordOf(call: NativeFrame, id: Uint8Array): DocumentRecord {
  return findRecord(call, id) ?? refuse('There is no such document.')
}

export function store(
  call: NativeFrame,
  record: DocumentRecord,
  event: (typeof DOCUMENT_EVENTS)[number],
  member: Address,
): number {
  call.gas.charge('Insert')
  writeValue(call.tables, Key.record(record.id), encodeDocumentRecord(record))
  const topic = call.suite.hash(utf8(`${event}(bytes32,address)`))
  const topics = [topic, fromHex(record.id), encodeAbi(['address'], [member])]
  call.emitLog?.({ address: DOCUMENTS_ADDRESS, topics, data: new Uint8Array() })
  return ResultCode.done
}

/** Adds an amount to the number in a row, and returns the sum. */
export function add({ tables }: NativeFrame, key: string, amount: number): number {
  const sum = Number(readValue(tables, key)) + amount
  writeValue(tables, key, String(sum))
  return sum
}

export function append(call: NativeFrame, list: string, id: string): void {
  writeValue(call.tables, `${list}_${add(call, list, 1) - 1}`, id)
}
