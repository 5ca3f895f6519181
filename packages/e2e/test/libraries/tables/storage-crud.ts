import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { concatBytes } from '@bcos-ts/common'
import type { ByteStore, StoreCipher } from '@bcos-ts/protocol/ports'
import { decodeRows, RowEncoder } from '@bcos-ts/storage-crud/driver'
import {
  decodeBackup,
  encodeBackup,
  packPiece,
  readBackupHeader,
  unpackPiece,
  unpackPieceSync,
} from '@bcos-ts/storage-crud/internal/backup'
import {
  checkedStore,
  createLevelByteStore,
  createMemoryByteStore,
  encryptedStore,
  withLayers,
} from '@bcos-ts/storage-crud/internal/bytes'
import { rowsOfPiece, snapshotPieces, withBlocks } from '@bcos-ts/storage-crud/internal/snapshot'
import { openRecordStore } from '@bcos-ts/storage-crud/level'
import { onTestFinished } from 'vitest'
import type { Row, Table } from '../table.ts'

const KEY = Uint8Array.of(1, 2, 3)
const ROWS = [{ id: 1, blockNumber: 0, isRemoved: false, fields: new Map([['item', 'tea']]) }]

/** It hides nothing, because only the layer around it is tested. */
const cipher: StoreCipher = {
  hide: (name) => concatBytes(Uint8Array.of(9), name),
  seal: ({ name, value }) => concatBytes(Uint8Array.of(name.length), name, value),
  open: (sealed) => ({
    name: sealed.subarray(1, 1 + sealed[0]!),
    value: sealed.subarray(1 + sealed[0]!),
  }),
}

/** Opens a store at its first use, for the rest of the test. */
function lazily<T>(
  open: (path: string) => Promise<T>,
  close: (store: T) => unknown,
): () => Promise<T> {
  let store: Promise<T> | undefined
  return () => {
    if (store !== undefined) return store
    const path = mkdtempSync(join(tmpdir(), 'bcos-ts-bytes-'))
    onTestFinished(async () => {
      await store?.then(close)
      rmSync(path, { recursive: true })
    })
    return (store = open(path))
  }
}

function rowOf(name: string, create: (path: string) => ByteStore): Row {
  const opened = lazily(
    async (path) => {
      const store = create(path)
      await store.start()
      return store
    },
    (store) => store.stop(),
  )
  return {
    name,
    bytes: (random) => [KEY, random(1, 80), KEY, KEY],
    optional: [1, 3],
    runs: 1,
    call: async (key, value, sought, from) => {
      const store = await opened()
      await store.write([{ key, value }])
      const found: unknown[] = [store.get(sought)]
      for await (const entry of store.range({ from })) found.push(entry)
      return () => [found, store.get(KEY)]
    },
  }
}

const records = lazily(openRecordStore, (store) => store.close())

async function* streamOf<T>(one: T): AsyncIterable<T> {
  yield one
}

async function joined(stream: AsyncIterable<Uint8Array>): Promise<Uint8Array[]> {
  const pieces: Uint8Array[] = []
  for await (const piece of stream) pieces.push(piece)
  return [concatBytes(...pieces)]
}

const ORDERS = { table: 'u_orders', key: 'shop', rows: ROWS }
const HEADER = { groupId: 1, genesisHash: '', height: 0, hash: '', since: -1 }
const backup: Row['bytes'] = () => joined(encodeBackup(HEADER, streamOf(ORDERS)))
const packed: Row['bytes'] = async (random) => [await packPiece(random(80))]

export const table: Table = {
  rows: [
    rowOf('createMemoryByteStore', createMemoryByteStore),
    rowOf('createLevelByteStore', (path) => createLevelByteStore({ path })),
    rowOf('checkedStore', () => checkedStore(createMemoryByteStore())),
    rowOf('encryptedStore', (path) => encryptedStore(createMemoryByteStore(), cipher, path)),
    rowOf('withLayers', (path) => withLayers(createMemoryByteStore(), { path })),
    {
      name: 'openRecordStore',
      bytes: (random) => [random(1, 80)],
      runs: 1,
      call: async (value) => {
        const store = await records()
        await store.put('key', value)
        return () => store.get('key')
      },
    },
    {
      name: 'decodeRows',
      bytes: () => [new RowEncoder().encode(ROWS)],
      call: (bytes) => decodeRows(bytes),
    },
    {
      name: 'rowsOfPiece',
      bytes: () => joined(snapshotPieces(streamOf(ORDERS))),
      call: rowsOfPiece,
    },
    {
      name: 'withBlocks',
      bytes: (random) => [random(80)],
      call: (block) => withBlocks({ ...ORDERS, table: '_sys_hash_2_block_' }, () => block),
    },
    { name: 'packPiece', bytes: (random) => [random(80)], call: packPiece },
    { name: 'unpackPiece', bytes: packed, call: unpackPiece },
    { name: 'unpackPieceSync', bytes: packed, call: unpackPieceSync },
    { name: 'readBackupHeader', bytes: backup, call: (start) => readBackupHeader(start, 'file') },
    {
      name: 'decodeBackup',
      bytes: backup,
      call: async (file) => {
        const { rows } = await decodeBackup(streamOf(file), 'file')
        return () => rows[Symbol.asyncIterator]().next()
      },
    },
  ],
  withoutRow: {},
}
