/** Folders of C++ nodes for tests and benchmarks: a real one, and made-up ones in LevelDB, whose files the import reads too. */
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { concatBytes, textToBytes } from '@bcos-ts/common'
import type { ByteWrite, RowsOfKey, StoredRow } from '@bcos-ts/protocol/ports'
import { createLevelByteStore } from '@bcos-ts/storage-crud/bytes'

/** Unpacks the node of `vectors/README.md` into a folder, and returns its path. */
export function unpackSample(folder: string): string {
  execFileSync('tar', [
    'xzf',
    join(import.meta.dirname, '../vectors/rocksdb-node.tar.gz'),
    '-C',
    folder,
  ])
  return join(folder, 'rocksdb-node')
}

/** The hash of each file below a folder. */
export function filesOf(folder: string): Record<string, string> {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  const hashOf = (name: string) =>
    createHash('sha256')
      .update(readFileSync(join(folder, name)))
      .digest('hex')
  return Object.fromEntries(
    names
      .filter((name) => statSync(join(folder, name)).isFile())
      .map((name) => [name, hashOf(name)]),
  )
}

const size = (value: number): string =>
  `${String.fromCharCode(value & 255, (value >> 8) & 255, (value >> 16) & 255, value >>> 24)}\0\0\0\0`
const text = (value: string): string => size(value.length) + value
const CLASS = '\0\0\0\0\0'

/** As Boost 1.68 writes them. */
function archiveOf(rows: readonly StoredRow[]): Uint8Array {
  const head = `${text('serialization::archive')}\x11\0\x04\x08\x04\x08\x01\0\0\0${CLASS}`
  const items = rows.map(({ id, blockNumber, isRemoved, fields }, index) => {
    const implicit = { _id_: `${id}`, _num_: `${blockNumber}`, _status_: isRemoved ? '1' : '0' }
    const all = [...fields, ...Object.entries(implicit)].toSorted(([a], [b]) => (a < b ? -1 : 1))
    const first = index === 0 ? CLASS : ''
    const values = all.map(([name, value]) => text(name) + text(value)).join('')
    return `${first}${size(all.length)}\0\0\0\0${first}${values}`
  })
  return textToBytes(`${head}${size(rows.length)}\0\0\0\0${items.join('')}`)
}

export const entryOf = ({ table, key, rows }: RowsOfKey): ByteWrite & { value: Uint8Array } => ({
  key: textToBytes(`${table}_${key}`),
  value: archiveOf(rows),
})

/** Valid Snappy, as one literal. */
export function snappyOf(bytes: Uint8Array): Uint8Array {
  const length: number[] = []
  for (let rest = bytes.length; rest > 0; rest >>= 7)
    length.push((rest & 127) | (rest > 127 ? 128 : 0))
  const literal = textToBytes(`\xfc${size(bytes.length - 1).slice(0, 4)}`)
  return concatBytes(new Uint8Array(length), literal, bytes)
}

export async function writeEntries(path: string, entries: readonly ByteWrite[]): Promise<void> {
  const store = createLevelByteStore({ path })
  await store.start()
  await store.write(entries)
  await store.stop()
}
