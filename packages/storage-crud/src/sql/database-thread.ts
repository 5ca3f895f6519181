/**
 * The thread that owns the connections to a database.
 * @module
 */
import { type MessagePort, parentPort, workerData } from 'node:worker_threads'
import { assert, isBcosError } from '@bcos-ts/common'
import { DatabaseView } from './database-view.ts'
import { Database } from './database.ts'
import { DatabaseBehindError, sendError } from './errors.ts'
import { BEAT_MS } from './lease.ts'
import {
  type Answer,
  type FromThread,
  type Request,
  type RequestMessage,
  Signal,
  type ThreadData,
} from './messages.ts'
import { mysqlDialect } from './mysql-dialect.ts'
import { packRows } from './packets.ts'
import { postgresDialect } from './postgres-dialect.ts'

function serve(port: MessagePort, data: ThreadData): void {
  const { signals, system } = data
  const post = (message: FromThread): void => {
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread, not a window
    port.postMessage(message)
  }
  const dialect = system === 'mysql' ? mysqlDialect : postgresDialect
  if (data.isView === true) {
    serveView(port, data, new DatabaseView(data, dialect))
    return
  }
  const database = new Database(data, dialect, {
    log: (level, message, fields = {}) => post({ level, message, fields }),
    onReadable: (isReadable) => void Atomics.store(signals, Signal.isReadable, isReadable ? 1 : 0),
  })
  let behindMs = 0
  let timer: NodeJS.Timeout | undefined
  const beat = async (): Promise<void> => {
    try {
      await database.beat()
      behindMs = 0
    } catch (error) {
      // Without rows to read, the node may never try a write that would fail.
      if (error instanceof DatabaseBehindError) behindMs += BEAT_MS
      if (isBcosError(error, 'STORAGE_LEASE_LOST') || behindMs > data.patienceMs) {
        post({ lost: sendError(error, database.name) })
        return
      }
    }
    timer?.refresh()
  }
  answerAll(port, data, database.name, async (request) => {
    const answer = await answerTo(request, database)
    if (request.type === 'open') timer = setTimeout(() => void beat(), BEAT_MS)
    if (request.type === 'close') clearTimeout(timer)
    return answer
  })
}

function serveView(port: MessagePort, data: ThreadData, view: DatabaseView): void {
  answerAll(port, data, view.name, async (request) => {
    if (request.type === 'open') return { type: 'state', ...(await view.refresh()) }
    if (request.type === 'read') {
      return { type: 'rows', rows: packRows(await view.read(request.places)) }
    }
    assert(request.type === 'close', 'a view has no other requests')
    await view.close()
    return { type: 'done' }
  })
}

function answerAll(
  port: MessagePort,
  { signals }: ThreadData,
  database: string,
  respond: (request: Request) => Promise<Answer>,
): void {
  const post = (message: FromThread): void => {
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread, not a window
    port.postMessage(message)
  }
  const answer = async ({ id, isAwaited, request }: RequestMessage): Promise<void> => {
    try {
      post({ id, answer: await respond(request) })
    } catch (error) {
      post({ id, error: sendError(error, database) })
    }
    if (isAwaited) {
      Atomics.add(signals, Signal.answers, 1)
      Atomics.notify(signals, Signal.answers)
    }
    if (request.type === 'close') port.close()
  }
  port.on('message', (message: RequestMessage) => void answer(message))
}

async function answerTo(request: Request, database: Database): Promise<Answer> {
  switch (request.type) {
    case 'open':
      return { type: 'state', ...(await database.open()) }
    case 'read':
      return { type: 'rows', rows: packRows(await database.read(request.places)) }
    case 'commit': {
      const { blockNumber } = request.batch
      return { type: 'state', block: blockNumber, oddTables: await database.commit(request.batch) }
    }
    case 'settle':
      await database.settle()
      return { type: 'done' }
    case 'scan': {
      const { rows, next } = await database.scan(request.after)
      return { type: 'page', rows: packRows(rows), next }
    }
    case 'writeRecord':
      await database.writeRecord(request)
      return { type: 'done' }
    case 'readRecord':
      return { type: 'record', bytes: await database.readRecord(request.name) }
    case 'close':
      await database.close()
      return { type: 'done' }
  }
}

assert(parentPort !== null, 'this module runs as a thread')
// Data from `workerData`.
// oxlint-disable-next-line typescript/no-unsafe-type-assertion
const { port, ...data } = workerData as ThreadData & { readonly port: MessagePort }
serve(port, data)
