import { Thread } from '@bcos-ts/common/internal/threads'
import type { RunningService } from './call.ts'
import type { ServiceInit } from './host.ts'
import type { ServiceThread, ThreadOwner } from './service-thread.ts'

const YOUNG_MIB = 16

/** Runs the service on a worker thread of this process. Resolves with `undefined` while another process runs it. */
export async function openThread(
  { host, folder, nodeUrl, nodeFolder }: ServiceInit,
  onFailure: () => void,
): Promise<RunningService | undefined> {
  const offers: ThreadOwner = {
    members: () => host.members(),
    groups: () => host.groups(),
    register: (init) => host.register(init),
    backUp: () => host.backUp(),
    keepKey: (file) => host.keepKey(file),
    guardsInLog: async () => host.guardsInLog?.(),
    noteGuards: async (version) => host.noteGuards?.(version),
    failed: onFailure,
  }
  const thread = new Thread<ServiceThread>({
    entry: new URL('./service-thread.js', import.meta.url),
    name: 'service',
    data: { folder, nodeUrl, nodeFolder },
    offers,
    onLost: onFailure,
    youngMiB: YOUNG_MIB,
  })
  let isOpen = false
  try {
    isOpen = await thread.call('open')
    return isOpen
      ? { answer: (call) => thread.call('answer', call), close: () => thread.stop() }
      : undefined
  } finally {
    if (!isOpen) await thread.stop()
  }
}
