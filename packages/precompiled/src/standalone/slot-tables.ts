/**
 * The table of a defined contract, kept in the slots of its address. It has only the operations that `StateVariable` uses.
 *
 * Slot 0 is 1 once the table exists. A value is a whole number of words. The slot at the hash of its key has that number,
 * and the next slots have the words. Unused slots are 0, so equal tables have equal slots.
 * @module
 */
import { assert, bytesToBigInt, textToBytes } from '@bcos-ts/common'
import type { Address } from '@bcos-ts/protocol'
import type { StandaloneHost } from '@bcos-ts/protocol/internal/parts'
import {
  type Entry,
  NO_TABLES,
  type StateTables,
  type Table,
  TABLE_EXISTS,
} from '@bcos-ts/protocol/internal/ports'

const WORD_DIGITS = 64
const EXISTS_SLOT = 0n

const wordSlot = (head: bigint, at: number): bigint => BigInt.asUintN(256, head + BigInt(1 + at))

export function slotTables(address: Address, host: StandaloneHost): StateTables {
  const { slots, suite } = host
  const exists = (): boolean => slots.storage(address, EXISTS_SLOT) !== 0n
  const headOf = (key: string): bigint => bytesToBigInt(suite.hash(textToBytes(key)))

  function select(key: string): readonly Entry[] {
    const head = headOf(key)
    const words = Array.from({ length: Number(slots.storage(address, head)) }, (_, at) =>
      slots.storage(address, wordSlot(head, at)).toString(16).padStart(WORD_DIGITS, '0'),
    )
    return words.length === 0 ? [] : [rowOf(words.join(''))]
  }

  function write(key: string, row: Entry): number {
    const value = row.get('value') ?? ''
    const count = value.length / WORD_DIGITS
    assert(Number.isInteger(count), 'an encoded value has whole words')
    const head = headOf(key)
    const used = Math.max(count, Number(slots.storage(address, head)))
    slots.setStorage(address, head, BigInt(count))
    for (let at = 0; at < used; at++) {
      const digits = value.slice(at * WORD_DIGITS, (at + 1) * WORD_DIGITS)
      slots.setStorage(address, wordSlot(head, at), BigInt(`0x0${digits}`))
    }
    return 1
  }

  const tableOf = (name: string): Table => ({
    name,
    keyField: 'key',
    valueFields: ['value'],
    accessList: [],
    isAuthorized: () => true,
    select,
    first: (key) => select(key)[0],
    insert: write,
    update: write,
    updateField: (key, _, value) => write(key, rowOf(value)),
    remove: (key) => write(key, rowOf('')),
  })

  return {
    ...NO_TABLES,
    get parentNumber() {
      return host.block().number - 1
    },
    open: (name) => (exists() ? tableOf(name) : undefined),
    create() {
      if (exists()) return TABLE_EXISTS
      slots.setStorage(address, EXISTS_SLOT, 1n)
      return 0
    },
    newEntry: () => rowOf(''),
  }
}

/** A row with the single field `value`. */
function rowOf(value: string): Entry {
  return {
    id: 0,
    get: () => value,
    set: (_, next) => void (value = next),
    fields: () => [['value', value]],
    capacity: () => value.length,
  }
}
