import type { Synchronizer } from '@bcos-ts/protocol/ports'

/** Limits that synchronisation sets to consensus. */
export class SyncView {
  readonly #sync: Pick<Synchronizer, 'isSyncing' | 'isFarBehind' | 'status' | 'difference'>

  constructor(sync: Pick<Synchronizer, 'isSyncing' | 'isFarBehind' | 'status' | 'difference'>) {
    this.#sync = sync
  }

  isSyncing(): boolean {
    return this.#sync.isSyncing() || this.#sync.isFarBehind()
  }

  /** The height up to which synchronisation delivers the blocks. */
  deferUpTo(): number {
    const sync = this.#sync
    if (sync.isFarBehind()) return Infinity
    return sync.isSyncing() ? sync.status().knownHighestNumber : -1
  }

  /**
   * Whether the group has committed the next block with a result that differs from this node's. This node then does not vote until a block
   * of that height is added, because its votes would refer to another state.
   */
  isHalted(): boolean {
    return this.#sync.difference() !== undefined
  }
}
