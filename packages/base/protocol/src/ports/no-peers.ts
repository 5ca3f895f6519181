import type { BlockStore } from './block-store.ts'
import type { Synchronizer } from './synchronizer.ts'

/** The synchroniser of a chain that exchanges no blocks or transactions with peers. */
export function syncWithoutPeers(chain: Pick<BlockStore, 'height' | 'headHash'>): Synchronizer {
  return {
    start: () => {},
    stop: () => {},
    status: () => ({
      isSyncing: false,
      knownHighestNumber: chain.height(),
      knownLatestHash: chain.headHash(),
      peers: [],
    }),
    isSyncing: () => false,
    isFarBehind: () => false,
    hasCppMembers: () => false,
    cppSealers: () => 'none',
    isHeadInDoubt: () => false,
    difference: () => undefined,
    commitProof: () => undefined,
    prioritize: () => {},
    yieldTo: (write) => write,
    whenHeld: async () => false,
  }
}
