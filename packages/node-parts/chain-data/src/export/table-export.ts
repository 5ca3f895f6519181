/**
 * Writes the tables of a group as files, one for each table.
 * @module
 */
import { appendFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type ByteText, csvHead, csvLine, textToBytes, toHex } from '@bcos-ts/common/internal'
import { publishFile } from '@bcos-ts/common/internal/files'
import { SystemTableName as Name } from '@bcos-ts/protocol/internal'
import type { RowsOfKey, StoredRow } from '@bcos-ts/protocol/ports'
import { failedWrite } from '../target-folder.ts'
import { ParquetFile } from './parquet-file.ts'

/** `jsonl` has one JSON object for each row. */
export type ExportFormat = 'csv' | 'jsonl' | 'parquet'

export interface ExportedTable {
  readonly file: string
  readonly rows: number
}

/** Tables of users have this prefix. */
const PREFIX = 'u_'
const BUFFER_CHARACTERS = 1_000_000
/** Excel reads a file as UTF-8 only with this mark. */

/** The columns of all tables of users, by table: the key, and the values. */
export async function columnsOfTables(
  rows: AsyncIterable<RowsOfKey>,
): Promise<ReadonlyMap<string, readonly string[]>> {
  const columns = new Map<string, readonly string[]>()
  for await (const { table, key, rows: definitions } of rows) {
    const fields = definitions.findLast((row) => !row.isRemoved)?.fields
    if (table !== Name.tables || !key.startsWith(PREFIX) || fields === undefined) continue
    const values = (fields.get('value_field') ?? '').split(',').map((name) => name.trim())
    columns.set(
      key,
      [fields.get('key_field') ?? 'key', ...values].filter((name) => name !== ''),
    )
  }
  return columns
}

interface OpenTable {
  readonly file: string
  /** Has the rows until all tables are complete. */
  readonly draft: string
  readonly columns: readonly string[]
  readonly output: TableOutput
  rows: number
}

/** Receives the values of each row, in the order of the columns. */
interface TableOutput {
  add(values: readonly string[]): void
  finish(): void | Promise<void>
  /** Removes temporary files after a failure. */
  remove(): void
}

/**
 * One file for each table, in a folder. Former files stay until all new ones are complete. Throws
 * `NODE_TARGET_UNWRITABLE`.
 */
export class TableExport {
  readonly #folder: string
  readonly #open = new Map<string, OpenTable>()

  constructor(
    folder: string,
    format: ExportFormat,
    columnsOf: ReadonlyMap<string, readonly string[]>,
  ) {
    this.#folder = folder
    const taken = new Set<string>()
    for (const [table, columns] of columnsOf) {
      // Names of tables may contain characters that are not allowed in file names.
      const name = shown(table.slice(PREFIX.length)).replaceAll(/[^\p{L}\p{N}._-]/gu, '_')
      let file = `${name}.${format}`
      for (let i = 2; taken.has(file.toLowerCase()); i++) file = `${name}-${i}.${format}`
      taken.add(file.toLowerCase())
      const draft = join(folder, `.${file}.partial`)
      rmSync(draft, { force: true })
      const output = outputOf(format, draft, columns.map(shown))
      this.#open.set(table, { file: join(folder, file), draft, columns, output, rows: 0 })
    }
  }

  add({ table, rows }: RowsOfKey): void {
    const open = this.#open.get(table)
    if (open === undefined) return
    try {
      for (const row of rows) {
        if (row.isRemoved) continue
        open.output.add(valuesOf(row, open.columns))
        open.rows += 1
      }
    } catch (error) {
      failedWrite(this.#folder, error)
    }
  }

  /** The written tables, by name. */
  async finish(): Promise<ReadonlyMap<string, ExportedTable>> {
    const written = new Map<string, ExportedTable>()
    try {
      for (const { output } of this.#open.values()) await output.finish()
      for (const [table, { file, draft, rows }] of this.#open) {
        publishFile(draft, file)
        written.set(shown(table.slice(PREFIX.length)), { file, rows })
      }
    } catch (error) {
      failedWrite(this.#folder, error)
    }
    return written
  }

  /** Removes temporary files after a failure. */
  remove(): void {
    for (const { output, draft } of this.#open.values()) {
      output.remove()
      rmSync(draft, { force: true })
    }
  }
}

function outputOf(format: ExportFormat, path: string, names: readonly string[]): TableOutput {
  switch (format) {
    case 'csv':
      return new TextFile(path, csvHead(names), csvLine)
    case 'jsonl':
      return new TextFile(path, '', (values) => jsonLine(names, values))
    case 'parquet':
      return new ParquetFile(path, names)
  }
}

class TextFile implements TableOutput {
  readonly #path: string
  readonly #lineOf: (values: readonly string[]) => string
  #text: string

  constructor(path: string, start: string, lineOf: (values: readonly string[]) => string) {
    this.#path = path
    this.#text = start
    this.#lineOf = lineOf
  }

  add(values: readonly string[]): void {
    this.#text += this.#lineOf(values)
    if (this.#text.length > BUFFER_CHARACTERS) this.finish()
  }

  finish(): void {
    appendFileSync(this.#path, this.#text, { mode: 0o600 })
    this.#text = ''
  }

  remove(): void {}
}

const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })

/** Stored text is UTF-8. Other bytes are shown as hexadecimal digits. */
function shown(value: ByteText): string {
  const bytes = textToBytes(value)
  try {
    return decoder.decode(bytes)
  } catch {
    return `0x${toHex(bytes)}`
  }
}

const valuesOf = ({ fields }: StoredRow, columns: readonly string[]): readonly string[] =>
  columns.map((name) => shown(fields.get(name) ?? ''))

const jsonLine = (names: readonly string[], values: readonly string[]): string =>
  `${JSON.stringify(Object.fromEntries(names.map((name, i) => [name, values[i]])))}\n`

/** A line of RFC 4180. */

/** Writes an empty file to find out early whether the folder is writable. */
export function assertWritable(folder: string): void {
  const probe = join(folder, '.bcos-ts-export')
  writeFileSync(probe, '')
  rmSync(probe)
}
