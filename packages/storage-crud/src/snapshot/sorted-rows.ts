import { createReadStream, createWriteStream, mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { assert } from '@bcos-ts/common'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { type BackupCipher, decodeBackup, encodeBackup } from '../backup/backup-file.ts'
import { placeOf } from '../drivers/place.ts'

/** The folder and the memory for sorting more rows than fit in memory. */
export interface SortInit {
  /** Folder for intermediate files, which is removed at the end. */
  readonly folder: string
  /** Encrypts the intermediate files. */
  readonly cipher?: BackupCipher | undefined
  /** Approximate size of the rows in memory. @default 67_108_864 */
  readonly bytesMax?: number
}

const BYTES_MAX = 67_108_864
const ROW_OVERHEAD_BYTES = 200
const RUN_HEADER = { groupId: 0, genesisHash: '', height: 0, hash: '', since: -1 }

/** Sorts any number of rows by table and key, in the order of a database without encryption. */
export async function* sortedRows(
  rows: AsyncIterable<RowsOfKey>,
  { folder, cipher, bytesMax = BYTES_MAX }: SortInit,
): AsyncIterable<RowsOfKey> {
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder, { recursive: true })
  try {
    const runs: string[] = []
    let held: Placed[] = []
    let bytes = 0
    for await (const one of rows) {
      held.push({ place: placeOf(one.table, one.key), one })
      bytes += sizeOf(one)
      if (bytes < bytesMax) continue
      const path = join(folder, String(runs.length))
      const stream = Readable.from(encodeBackup(RUN_HEADER, inOrder(held), cipher))
      await pipeline(stream, createWriteStream(path, { mode: 0o600 }))
      runs.push(path)
      held = []
      bytes = 0
    }
    const files = await Promise.all(
      runs.map(async (path) => (await decodeBackup(createReadStream(path), path, cipher)).rows),
    )
    yield* merged([...files, inOrder(held)])
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

interface Placed {
  readonly place: string
  readonly one: RowsOfKey
}

async function* inOrder(held: Placed[]): AsyncIterable<RowsOfKey> {
  held.sort((a, b) => (a.place < b.place ? -1 : 1))
  for (const { one } of held) yield one
}

/** The approximate memory of the rows of a key, in bytes. */
export function sizeOf({ rows, key }: RowsOfKey): number {
  let bytes = ROW_OVERHEAD_BYTES + key.length
  for (const { fields } of rows) {
    bytes += ROW_OVERHEAD_BYTES
    for (const [name, value] of fields) bytes += name.length + value.length
  }
  return bytes
}

async function* merged(runs: readonly AsyncIterable<RowsOfKey>[]): AsyncIterable<RowsOfKey> {
  const heads: { readonly next: AsyncIterator<RowsOfKey>; head: Placed }[] = []
  for (const run of runs) {
    const next = run[Symbol.asyncIterator]()
    const head = await headOf(next)
    if (head !== undefined) heads.push({ next, head })
  }
  while (heads.length > 0) {
    const least = heads.reduce((a, b) => (a.head.place < b.head.place ? a : b))
    yield least.head.one
    const head = await headOf(least.next)
    if (head === undefined) heads.splice(heads.indexOf(least), 1)
    else {
      assert(head.place > least.head.place, 'every key occurs once')
      least.head = head
    }
  }
}

async function headOf(rows: AsyncIterator<RowsOfKey>): Promise<Placed | undefined> {
  const next = await rows.next()
  return next.done === true
    ? undefined
    : { place: placeOf(next.value.table, next.value.key), one: next.value }
}
