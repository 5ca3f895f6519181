/** Thread that writes snapshots of a group, so that consensus does not wait for it. */
import { readdir, stat, statfs } from 'node:fs/promises'
import { join } from 'node:path'
import { type MessagePort, parentPort, workerData } from 'node:worker_threads'
import { assert, messageOf } from '@bcos-ts/common'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { createLevelReader, type StateView } from '@bcos-ts/storage-crud/level'
import { BLOCK_TABLES, sortedRows } from '@bcos-ts/storage-crud/snapshot'
import { entryCipherOf } from '../encryption/data-encryption.ts'
import type { FromSnapshotThread, SnapshotThreadData, ToSnapshotThread } from './messages.ts'
import { PieceFiles } from './piece-files.ts'
import { writeSnapshot } from './write-snapshot.ts'

const KEPT = 2
/** Free space that a snapshot needs, as a multiple of the database. It is compressed, so this leaves room for blocks. */
const ROOM_FACTOR = 2

assert(parentPort !== null, 'snapshots are written by a thread')
// Data from `workerData`.
// oxlint-disable-next-line typescript/no-unsafe-type-assertion
const { port, ...data } = workerData as SnapshotThreadData & { readonly port: MessagePort }
const suites = await createNodeSuites()
const cipher = data.dataKey && entryCipherOf(suites[data.suiteName], data.dataKey)
// A snapshot reads the nonces of a thousand blocks once. They would fill the group's cache and displace its state.
const reader = createLevelReader({ path: data.path, cipher, cachesViews: false })
await reader.start()
const files = new PieceFiles(data.folder, cipher)
let work = Promise.resolve()

/** The group needs the disk more than new members need a snapshot. */
async function assertRoom(): Promise<void> {
  const { bavail, bsize } = await statfs(data.path)
  const names = await readdir(data.path)
  // The database removes files at any time.
  const sizes = await Promise.all(
    names.map((name) =>
      stat(join(data.path, name)).then(
        ({ size }) => size,
        () => 0,
      ),
    ),
  )
  const bytes = sizes.reduce((sum, size) => sum + size, 0)
  if (bavail * bsize < ROOM_FACTOR * bytes) {
    throw new RangeError(`the disk has ${bavail * bsize} free bytes, and the database ${bytes}`)
  }
}

async function write(view: StateView, place: ToSnapshotThread): Promise<FromSnapshotThread> {
  try {
    await assertRoom()
    const rows = view.scanWithout(BLOCK_TABLES)
    // An encrypted database has another order.
    const state =
      cipher === undefined ? rows : sortedRows(rows, { folder: `${data.folder}.sorting`, cipher })
    const point = await writeSnapshot(files, place, { view, state })
    await files.prune(KEPT)
    return { type: 'done', point }
  } catch (error) {
    return { type: 'failed', height: place.height, reason: messageOf(error) }
  } finally {
    await view.close()
  }
}

function answer(message: FromSnapshotThread): void {
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread, not a window
  port.postMessage(message)
}

port.on('message', (place: ToSnapshotThread) => {
  // The next block may be committed at any time.
  const view = reader.at(place.height)
  if (view === undefined) {
    answer({ type: 'failed', height: place.height, reason: 'the next block came too early' })
    return
  }
  work = work.then(async () => answer(await write(view, place)))
})
port.on('close', () => void work.then(() => reader.stop()))
// oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread, not a window
parentPort.postMessage('ready')
