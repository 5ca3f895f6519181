/**
 * The worker thread on which a web console runs the service while no agent does. Computing the zero-knowledge proofs of
 * hidden payments on the main thread would delay the console's pages.
 * @module
 */
import type { WorkerChannel } from '@bcos-ts/common/internal'
import { serveThread } from '@bcos-ts/common/internal/threads'
import type { AnyCall, RunningService } from './call.ts'
import { fail } from './errors.ts'
import type { MemberHost, MemberPlace } from './host.ts'
import { openHere } from './open.ts'

export interface ServiceThread {
  /** Resolves with `false` while another process runs the service. */
  open(): Promise<boolean>
  answer(call: AnyCall): Promise<unknown>
}

export type ThreadOwner = Required<MemberHost> & { failed(): void }

await serveThread((place: MemberPlace, owner: WorkerChannel<ThreadOwner>) => {
  const host: MemberHost = {
    members: () => owner.call('members'),
    groups: () => owner.call('groups'),
    register: (init) => owner.call('register', init),
    backUp: () => owner.call('backUp'),
    keepKey: (file) => owner.call('keepKey', file),
    guardsInLog: () => owner.call('guardsInLog'),
    noteGuards: (version) => owner.call('noteGuards', version),
  }
  let service: RunningService | undefined
  return {
    open: async () =>
      (service = await openHere({ ...place, host }, () => owner.send('failed'))) !== undefined,
    answer: (call: AnyCall) =>
      service?.answer(call) ?? fail('SERVICE_UNAVAILABLE', 'the service has not started'),
    close: () => service?.close(),
  }
})
