/**
 * Records of any length in a table of their own: the votes, and rows that do not fit into the columns of their tables.
 * @module
 */
import { bytesToText, type ByteText, concatBytes, textToBytes } from '@bcos-ts/common'
import type { ResultRows, SqlDialect } from './dialect.ts'
import { OWN } from './names.ts'
import { portions } from './statements.ts'

const TABLE = `${OWN}data_`
/** Smaller than the limits of all database systems, also as hexadecimal digits. */
const PART_BYTES = 256 * 1024

export interface DataRecord {
  readonly name: string
  readonly bytes: Uint8Array
}

export function* writeRecords(
  dialect: SqlDialect,
  records: readonly DataRecord[],
): Generator<string> {
  yield* removeRecords(records.map(({ name }) => name))
  for (const rows of portions(partsOf(dialect, records))) {
    yield `INSERT INTO ${TABLE} (name,part,data) VALUES ${rows}`
  }
}

export function* removeRecords(names: readonly string[]): Generator<string> {
  for (const list of portions(names.map((name) => `'${name}'`))) {
    yield `DELETE FROM ${TABLE} WHERE name IN (${list})`
  }
}

function* partsOf(dialect: SqlDialect, records: readonly DataRecord[]): Generator<string> {
  for (const { name, bytes } of records) {
    for (let part = 0; part === 0 || part * PART_BYTES < bytes.length; part++) {
      const data = bytes.subarray(part * PART_BYTES, (part + 1) * PART_BYTES)
      yield `('${name}',${part},${dialect.bytes(bytesToText(data))})`
    }
  }
}

export function readRecords(names: readonly string[]): string {
  const list = names.map((name) => `'${name}'`).join()
  return `SELECT name, data FROM ${TABLE} WHERE name IN (${list}) ORDER BY name, part`
}

/** Names of existing records. */
export function findRecords(names: readonly string[]): string {
  const list = names.map((name) => `'${name}'`).join()
  return `SELECT name FROM ${TABLE} WHERE part = 0 AND name IN (${list})`
}

/** The next records whose name has a prefix, in the order of their names. */
export function listRecords(prefix: string, after: string, count: number): string {
  return (
    `SELECT name FROM ${TABLE} WHERE part = 0 AND name > '${after}' AND name LIKE '${prefix}%' ` +
    `ORDER BY name LIMIT ${count}`
  )
}

export function recordsOf(rows: ResultRows = []): ReadonlyMap<string, Uint8Array> {
  const parts = new Map<string, ByteText[]>()
  for (const [name, data] of rows) {
    const known = parts.get(name ?? '')
    if (known === undefined) parts.set(name ?? '', [data ?? ''])
    else known.push(data ?? '')
  }
  return new Map(
    Array.from(parts, ([name, texts]) => [name, concatBytes(...texts.map(textToBytes))]),
  )
}
