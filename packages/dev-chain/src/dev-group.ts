import type { NodeId } from '@bcos-ts/protocol'
import { completeExecutor } from '@bcos-ts/protocol/internal/parts'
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
    role: () => 'sealer',
    rowsOf: (table, from) => storage.rowsOf(table, from),
    segments: (number) => {
      const block = chain.block(number)
      return block && completeExecutor(executor).segments(block)
    },
    sync: {
      start: nothing,
      stop: nothing,
      hasten: nothing,
      status: () => ({
        isSyncing: false,
        knownHighestNumber: chain.height(),
        knownLatestHash: chain.headHash(),
        peers: [],
      }),
      isSyncing: () => false,
      isFarBehind: () => false,
      whenHeld: async () => true,
    },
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
