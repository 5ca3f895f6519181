import { bytesToText, utf8 } from '@bcos-ts/common'
import type { ByteStore, ByteWrite } from '@bcos-ts/protocol/ports'
import { EMPTY_HEAD, type Head, readHead } from './index-data.ts'

const BATCH = 10_000
const KEPT = /^(?:head$|rows(?:$|\/))/

/**
 * Empties an index of the first format, apart from its changes of rows, which no block contains. The head is replaced
 * last, so the work is repeated after a crash.
 */
export async function keepOnlyRows(store: ByteStore): Promise<void> {
  const { block, rowsFrom } = readHead(store)
  let batch: ByteWrite[] = []
  for await (const [key] of store.range()) {
    if (KEPT.test(bytesToText(key))) continue
    if (batch.push({ key: new Uint8Array(key), value: undefined }) < BATCH) continue
    await store.write(batch)
    batch = []
  }
  const head: Head = { ...EMPTY_HEAD, rowsFrom, keptRowsTo: block }
  await store.write([...batch, { key: utf8('head'), value: utf8(JSON.stringify(head)) }])
}
