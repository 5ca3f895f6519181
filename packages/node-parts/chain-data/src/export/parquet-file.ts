/**
 * Writes a table as a Parquet file. The types of its columns are known only after the last row, so the rows go into a
 * temporary file first.
 * @module
 */
import { appendFileSync, createReadStream, rmSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { fileWriter, ParquetWriter } from 'hyparquet-writer'
import { ColumnType } from './column-type.ts'

const BUFFER_CHARACTERS = 1_000_000
/** Characters in a group of rows, which is in memory at once. */
const GROUP_CHARACTERS = 16_000_000

export class ParquetFile {
  readonly #path: string
  readonly #draft: string
  readonly #columns: readonly { readonly name: string; readonly type: ColumnType }[]
  #text = ''

  constructor(path: string, names: readonly string[]) {
    this.#path = path
    this.#draft = `${path}.rows`
    this.#columns = names.map((name) => ({ name, type: new ColumnType() }))
    this.remove()
  }

  add(values: readonly string[]): void {
    for (const [i, { type }] of this.#columns.entries()) type.note(values[i] ?? '')
    this.#text += `${JSON.stringify(values)}\n`
    if (this.#text.length > BUFFER_CHARACTERS) this.#flush()
  }

  async finish(): Promise<void> {
    this.#flush()
    try {
      const columns = this.#columns
      // The writer keeps the mode of a file that exists.
      appendFileSync(this.#path, '', { mode: 0o600 })
      const file = new ParquetWriter({
        writer: fileWriter(this.#path),
        schema: [
          { name: 'root', num_children: columns.length },
          ...columns.map(({ name, type }) => type.schema(name)),
        ],
        createdBy: 'bcos-ts',
      })
      for await (const rows of this.#groups()) {
        const columnData = columns.map(({ name, type }, i) => ({
          name,
          data: rows.map((row) => type.valueOf(row[i] ?? '')),
        }))
        await file.write({ columnData, rowGroupSize: rows.length })
      }
      await file.finish()
    } finally {
      this.remove()
    }
  }

  /** Removes the temporary file. */
  remove(): void {
    rmSync(this.#draft, { force: true })
  }

  async *#groups(): AsyncIterable<readonly (readonly string[])[]> {
    let rows: (readonly string[])[] = []
    let characters = 0
    for await (const line of createInterface({ input: createReadStream(this.#draft) })) {
      const row: readonly string[] = JSON.parse(line)
      rows.push(row)
      characters += line.length
      if (characters < GROUP_CHARACTERS) continue
      yield rows
      rows = []
      characters = 0
    }
    if (rows.length > 0) yield rows
  }

  #flush(): void {
    appendFileSync(this.#draft, this.#text, { mode: 0o600 })
    this.#text = ''
  }
}
