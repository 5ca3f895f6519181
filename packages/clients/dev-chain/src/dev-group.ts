import type { NodeId } from '@bcos-ts/protocol'
import { syncWithoutPeers } from '@bcos-ts/protocol/internal/parts'
import type { GroupService } from '@bcos-ts/protocol/ports'
import type { Ledger } from './ledger.ts'
import type { VersionedStorage } from './versioned-storage.ts'

const nothing = (): void => {}

/** The ledger as group 1 of a node that is its only sealer. */
export function groupOf(ledger: Ledger, storage: VersionedStorage, self: NodeId): GroupService {
  const { chain, pool, executor, inspector } = ledger
  return {
    id: 1,
    chain,
    pool,
    inspector,
    call: (request) => executor.call(request),
    callAsync: (request) => executor.call(request),
    role: () => 'sealer',
    rowsOf: (table, from) => storage.rowsOf(table, from),
    segments: (number) => {
      const block = chain.block(number)
      return block && executor.segments(block)
    },
    sync: { ...syncWithoutPeers(chain), whenHeld: async () => true },
    consensus: {
      type: 'pbft',
      start: nothing,
      stop: nothing,
      onBlockCommitted: nothing,
      checkSyncedBlock: () => ({ refusal: 'a development chain has no peers' }),
      status: () => ({
        nodeCount: 1,
        index: 0,
        maxFaulty: 0,
        consensusNumber: chain.height() + 1,
        isSealer: true,
        view: 0,
        toView: 0,
        isLeaderFailed: false,
        sealers: [self],
        leader: self,
        views: [{ nodeId: self, view: 0 }],
      }),
    },
  }
}
