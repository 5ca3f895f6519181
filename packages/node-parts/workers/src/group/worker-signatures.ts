import type { WorkerChannel } from '@bcos-ts/common/internal'
import type {
  SignatureBatch,
  SignatureBatches,
  SignedBatch,
  Signers,
} from '@bcos-ts/common/internal/crypto'
import type { GroupOwner } from './messages.ts'

/** Fewer signatures are not worth the way through two threads. */
const SHARED_MIN = 4

/** The signature threads of a node for a group on another thread, so that groups need none of their own. */
export class WorkerSignatures implements SignatureBatches {
  /** As the node has last told them. */
  threads = 0
  isSharing = false
  readonly #inline: SignatureBatches
  readonly #owner: WorkerChannel<GroupOwner>

  /** `inline` computes on this thread. */
  constructor(inline: SignatureBatches, owner: WorkerChannel<GroupOwner>) {
    this.#inline = inline
    this.#owner = owner
  }

  async recover(batch: SignatureBatch): Promise<Signers> {
    if (!this.#isShared(batch)) return this.recoverInline(batch)
    const own = copyOf(batch)
    return (await this.#owner.call('recover', own)) ?? this.recoverInline(own)
  }

  async verify(batch: SignedBatch): Promise<Uint8Array> {
    if (!this.#isShared(batch)) return this.verifyInline(batch)
    const own = { ...copyOf(batch), publicKeys: new Uint8Array(batch.publicKeys) }
    return (await this.#owner.call('verify', own)) ?? this.verifyInline(own)
  }

  recoverInline(batch: SignatureBatch): Signers {
    return this.#inline.recoverInline(batch)
  }

  verifyInline(batch: SignedBatch): Uint8Array {
    return this.#inline.verifyInline(batch)
  }

  async close(): Promise<void> {}

  #isShared({ count }: SignatureBatch): boolean {
    return this.isSharing && count >= SHARED_MIN
  }
}

/** The caller may reuse its buffers, and a view would take its whole memory to the other thread. */
function copyOf({ count, digests, signatures }: SignatureBatch): SignatureBatch {
  return { count, digests: new Uint8Array(digests), signatures: new Uint8Array(signatures) }
}
