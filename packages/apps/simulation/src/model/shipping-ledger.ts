import { InvalidArgumentError } from '@bcos-ts/common/internal'
import {
  type BlockCommitter,
  type CommitBlock,
  createBlockCommitter,
  createGroupClock,
  createSynchronizer,
  createTxPool,
  type PeerClock,
  type RunningTxPool,
} from '@bcos-ts/ledger/internal'
import type { Transaction } from '@bcos-ts/protocol'
import type { Synchronizer } from '@bcos-ts/protocol/ports'
import type { Companion, CompanionInit } from './companion.ts'

const IMPORTED = 0
const CHAIN_ID = 1

/** The real pool, committer and synchronisation on the model's chain. */
export class ShippingLedger implements Companion {
  readonly pool: RunningTxPool
  readonly sync: Synchronizer
  readonly blockClock: PeerClock
  readonly commit: CommitBlock
  readonly #committer: BlockCommitter

  constructor(init: CompanionInit) {
    const { environment, suite, chain, network, groupId, logger, isRaft = false } = init
    const { clock, timers, prng } = environment
    const shared = { suite, chain, clock, timers, logger }
    this.pool = createTxPool({ chainId: CHAIN_ID, groupId, shares: {} }, shared)
    this.#committer = createBlockCommitter({
      chain,
      pool: this.pool,
      onCommitted: () => init.engine().onBlockCommitted(),
    })
    this.commit = this.#committer.commit
    const sealers = () => chain.membership().sealers
    this.blockClock = createGroupClock({ clock, self: network.self, sealers })
    this.sync = createSynchronizer(
      // Every node that commits here can prove it, so no block is accepted without evidence.
      {
        groupId,
        trustsSealers: isRaft,
        blocks: { undecidedWaitMs: Infinity, isStatusByTree: !isRaft },
        transactions: { isByTree: !isRaft },
      },
      {
        ...shared,
        executor: {
          execute: (block) => init.execute(block),
          trace: () => {
            throw new InvalidArgumentError('block', 'must have rows, which a simulated one lacks')
          },
        },
        pool: this.pool,
        committer: this.#committer,
        consensus: {
          checkSyncedBlock: (block, hash, evidence) =>
            init.engine().checkSyncedBlock(block, hash, evidence),
          commitProof: (hash) => init.engine().commitProof?.(hash),
          isBcosTsPeer: (nodeId) => init.engine().isBcosTsPeer?.(nodeId) ?? false,
        },
        peerClock: this.blockClock,
        network,
        random: prng,
      },
    )
  }

  async start(): Promise<void> {
    await this.pool.start()
    await this.sync.start()
  }

  submit(transaction: Transaction, onDropped?: (status?: number) => void): boolean {
    const { status } = this.pool.submit(transaction, (outcome) => {
      if (outcome.type === 'dropped') onDropped?.(outcome.status)
    })
    return status === IMPORTED
  }

  isWaiting({ hashText }: Transaction): boolean {
    return this.pool.has(hashText)
  }

  receive(): void {}

  onCommitted(): void {}
}
