/**
 * The worker thread that parses one uploaded payment list.
 * @module
 */
import type { WorkerChannel } from '@bcos-ts/common/internal'
import { serveThread } from '@bcos-ts/common/internal/threads'
import { type GroupNames, readPayments } from './payments.ts'
import type { ListThread } from './reader.ts'

await serveThread((_: undefined, service: WorkerChannel<GroupNames>): ListThread => ({
  read: (upload) =>
    readPayments(upload, {
      group: () => service.call('group'),
      parties: () => service.call('parties'),
      asset: (name) => service.call('asset', name),
      assets: () => service.call('assets'),
    }),
}))
