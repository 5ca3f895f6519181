import { createHash } from 'node:crypto'
import { compareText } from '@bcos-ts/common/internal'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'

/** A checksum of rows that does not depend on the order of their keys or fields, which differs between engines. */
export class RowsDigest {
  readonly #sum = new Uint32Array(8)
  #keys = 0

  get keys(): number {
    return this.#keys
  }

  /** Every key must be added once. */
  add({ table, key, rows }: RowsOfKey): void {
    if (rows.length === 0) return
    const hash = createHash('sha256').update(
      `${table.length} ${key.length} ${table}${key}`,
      'latin1',
    )
    for (const { id, blockNumber, isRemoved, fields } of rows) {
      let text = `${id} ${blockNumber} ${isRemoved} ${fields.size} `
      for (const [name, value] of [...fields].toSorted(([a], [b]) => compareText(a, b))) {
        text += `${name.length} ${value.length} ${name}${value}`
      }
      hash.update(text, 'latin1')
    }
    const digest = hash.digest()
    for (const [i, word] of this.#sum.entries()) this.#sum[i] = word + digest.readUInt32BE(4 * i)
    this.#keys += 1
  }

  equals(other: RowsDigest): boolean {
    return this.#keys === other.#keys && this.#sum.every((word, i) => word === other.#sum[i])
  }
}

export async function digestOf(rows: AsyncIterable<RowsOfKey>): Promise<RowsDigest> {
  const digest = new RowsDigest()
  for await (const one of rows) digest.add(one)
  return digest
}
