/**
 * All events: `position | index in the transaction (4) | flags and number of topics (1) | topics | data`. Their search
 * keys need no ABI, so that an ABI which is registered later also finds earlier events. A payment without an event of a token
 * standard has a record in the form of one, so that all payments are in one order and have the same keys.
 * @module
 */
import { writeHex } from '@bcos-ts/common/internal'
import type { LogEntry } from '@bcos-ts/protocol'
import type { KeysOf } from '../store/record-list.ts'
import { ANY_KEY, exactly, keyOf, type KeyRange } from '../store/search-keys.ts'
import {
  CONTRACT_AT,
  contractOf,
  POSITION_BYTES,
  positionKeys,
  readUint32,
  WORD_BYTES,
  writeUint32,
} from './position.ts'

const ADDRESS_BYTES = 20
const LONGER_THAN_ADDRESS = (ADDRESS_BYTES + 1) * 2 ** 32
const COUNT_AT = POSITION_BYTES + 4
const TOPICS_AT = COUNT_AT + 1
/** Later words of the data have no keys. */
const WORDS_MAX = 64
/** The last of these fields has the keys of all further words. */
const WORD_FIELDS = 8

export const topicField = (topic: number): number => 2 + topic
export const wordField = (word: number): number => 6 + Math.min(word, WORD_FIELDS - 1)
/** Texts and bytes in the data. */
export const CONTENT: number = wordField(WORD_FIELDS) + 1
/** The fields that can have an address. */
export const VALUE_FIELDS: readonly number[] = Array.from(
  { length: 3 + WORD_FIELDS },
  (_, at) => topicField(1) + at,
)
/** Finds the events with more data than keys. */
export const LONG_DATA: KeyRange = exactly(CONTENT, ANY_KEY)

/** Flags of a record. */
export const Flag = { none: 0, paymentOnly: 0x40, undone: 0x80 } as const
const COUNT_MASK = 0x3f

export const hasFlag = (body: Uint8Array, flag: number): boolean => (body[COUNT_AT]! & flag) !== 0

const reused = new Uint8Array(1024)

/** The record of an event, valid until the next call. `transaction` is the record of its transaction. */
export function eventRecord(
  transaction: Uint8Array,
  logIndex: number,
  log: LogEntry,
  flag: number,
): Uint8Array {
  const { address, topics, data } = log
  const dataAt = TOPICS_AT + WORD_BYTES * topics.length
  const length = dataAt + data.length
  const body = length <= reused.length ? reused : new Uint8Array(length)
  body.set(transaction)
  writeHex(body, CONTRACT_AT, address)
  writeUint32(body, POSITION_BYTES, logIndex)
  body[COUNT_AT] = topics.length | flag
  for (let i = 0; i < topics.length; i++) body.set(topics[i]!, TOPICS_AT + WORD_BYTES * i)
  body.set(data, dataAt)
  return body.subarray(0, length)
}

export const logIndexOf = (body: Uint8Array): number => readUint32(body, POSITION_BYTES) | 0

export function logOf(body: Uint8Array): LogEntry {
  const topics = []
  let at = TOPICS_AT
  while (topics.length < (body[COUNT_AT]! & COUNT_MASK))
    topics.push(body.subarray(at, (at += WORD_BYTES)))
  return { address: contractOf(body), topics, data: body.subarray(at) }
}

export const eventKeys: KeysOf = (body, keys) => {
  positionKeys(body, keys)
  let at = TOPICS_AT
  for (let topic = 0; topic < (body[COUNT_AT]! & COUNT_MASK); topic++) {
    const key = keyOf(body, at, (at += WORD_BYTES))
    keys.add(topicField(topic), key)
    // Decoders ignore what stands before an address, so a contract could hide one behind it.
    if (topic > 0 && key >= LONGER_THAN_ADDRESS)
      keys.add(topicField(topic), keyOf(body, at - ADDRESS_BYTES, at))
  }
  const dataAt = at
  const words = Math.floor((body.length - dataAt) / WORD_BYTES)
  if (words > WORDS_MAX) keys.add(CONTENT, ANY_KEY)
  for (let word = 0; word < Math.min(words, WORDS_MAX); word++) {
    const offset = smallWord(body, at)
    keys.add(wordField(word), keyOf(body, at, (at += WORD_BYTES)))
    // A word that points to a length and as many bytes may be a text.
    const start = dataAt + offset + WORD_BYTES
    if (words > WORDS_MAX || start > body.length) continue
    const end = start + smallWord(body, start - WORD_BYTES)
    if (end <= body.length) keys.add(CONTENT, keyOf(body, start, end))
  }
}

/** `Infinity` for a word above 32 bits. */
function smallWord(bytes: Uint8Array, at: number): number {
  for (let i = at; i < at + WORD_BYTES - 4; i++) if (bytes[i] !== 0) return Infinity
  return readUint32(bytes, at + WORD_BYTES - 4)
}
