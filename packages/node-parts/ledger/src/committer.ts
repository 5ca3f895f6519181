import type { Startable } from '@bcos-ts/common'
import type { Block, BlockSignature } from '@bcos-ts/protocol'
import type { BlockStore, ExecutedBlock, TxPool } from '@bcos-ts/protocol/ports'
import { GroupStoppedError } from './errors.ts'
import type { WrittenBlocks } from './sync/difference/written-blocks.ts'

/** Adds an executed block to the chain, with the evidence that it was decided. */
export type CommitBlock = (
  executed: ExecutedBlock,
  signatures: readonly BlockSignature[],
  proof?: Uint8Array,
) => Promise<void>

/**
 * Adds blocks to the chain of a group, one at a time. Consensus and synchronisation both use it. The second block with
 * the same number fails with `LEDGER_NOT_NEXT_BLOCK`.
 */
export interface BlockCommitter extends Startable {
  /**
   * Persists a block, removes its transactions from the pool, and notifies the engine, in this order. Resolves
   * afterwards. Throws `LEDGER_NOT_NEXT_BLOCK`, `LEDGER_GROUP_STOPPED`, and errors of the storage.
   */
  readonly commit: CommitBlock
  /**
   * Runs `job` while no other block is committed, so that the head of the chain does not change. `job` can commit a
   * block with the function that it receives.
   */
  exclusively<T>(job: (commit: CommitBlock) => Promise<T>): Promise<T>
}

/** The parts of a group that must learn of each decided block. */
export interface BlockCommitterComponents {
  readonly chain: Pick<BlockStore, 'commit'>
  readonly pool: Pick<TxPool, 'removeMined'>
  /** Called after each block: `onBlockCommitted` of the engine. */
  readonly onCommitted: () => void
  /** Keeps the rows that the latest blocks wrote, for peers whose execution result differs. */
  readonly written?: Pick<WrittenBlocks, 'note'>
}

/** Creates the committer of a group. Its `stop` waits for the commit in progress, and nothing is committed afterwards. */
export function createBlockCommitter(components: BlockCommitterComponents): BlockCommitter {
  return new SerialCommitter(components)
}

class SerialCommitter implements BlockCommitter {
  readonly #components: BlockCommitterComponents
  /** Resolves when the last job has ended, also after a failure. */
  #tail: Promise<unknown> = Promise.resolve()
  #isStopped = false

  constructor(components: BlockCommitterComponents) {
    this.#components = components
  }

  start(): void {
    this.#isStopped = false
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    await this.#tail
  }

  readonly commit: CommitBlock = (executed, signatures, proof) =>
    this.exclusively((commit) => commit(executed, signatures, proof))

  exclusively<T>(job: (commit: CommitBlock) => Promise<T>): Promise<T> {
    const result = this.#tail.then(() => job(this.#commit))
    this.#tail = result.catch(() => {})
    return result
  }

  readonly #commit: CommitBlock = async (executed, signatures, proof) => {
    const { chain, pool, onCommitted, written } = this.#components
    const block: Block = { ...executed.block, signatures }
    if (this.#isStopped) throw new GroupStoppedError(block.header.number)
    await chain.commit(executed, signatures, proof)
    written?.note(executed)
    pool.removeMined(block, executed.hash)
    onCommitted()
  }
}
