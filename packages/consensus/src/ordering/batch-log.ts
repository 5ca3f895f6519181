import { EMPTY_BYTES, equalBytes, fromHex, SerialQueue } from '@bcos-ts/common/internal'
import {
  type Block,
  type BlockHeader,
  type DecodedBlock,
  decodeList,
  encodeBytes,
  encodeInteger,
  encodeList,
  hashHeader,
  type HashText,
  TX_COUNT_LIMIT_DEFAULT,
  ZERO_HASH,
} from '@bcos-ts/protocol/internal'
import { InvalidPacketError, StoreDamagedError } from '../errors.ts'
import { announcedHash, decodeProposal, encodeWholeProposal } from '../pbft/proposal.ts'
import { type Bundle, type Bundles, isBundle } from './bundle.ts'
import { type Context, otherLog } from './context.ts'
import { decodeStored, requireEnd } from './damage.ts'
import { afterBundles, firstState, type LogState } from './log-state.ts'
import { digestOfChange, encodeChange, type MemberHistory } from './member-history.ts'

export const BATCH_PREFIX = 'batch/'
/** The receipts root of a batch with bundles that changes no member. That of a batch with plain values is zero. */
const SAME_MEMBERS = new Uint8Array(32).fill(1)

/** A committed batch. With PBFT, the proof has the commit votes of a quorum. */
export interface ProvenBatch extends DecodedBlock {
  readonly proof: Uint8Array | undefined
}

/** The values of one transaction. The id is that of its bundle, or the hash of a plain value. */
export interface Submission extends Partial<Pick<Bundle, 'author' | 'metadata'>> {
  readonly id: HashText
  readonly values: readonly Uint8Array[]
}

/** A durable batch, and the states of the log around it. */
export interface AppliedBatch {
  readonly header: BlockHeader
  readonly submissions: readonly Submission[]
  readonly before: LogState
  readonly after: LogState
}

export interface BatchLogInit {
  readonly context: Context
  readonly bundles: Bundles
  readonly history: MemberHistory
  /** Gets each batch, in order. */
  readonly onBatch: (batch: AppliedBatch) => void
}

/** The committed batches, which the engine sees as a chain. A record is `[number, block, proof]`. */
export class BatchLog {
  readonly #init: BatchLogInit
  readonly #context: Context
  /** Runs the writes one after the other, because the engine and a peer may bring the same batch at once. */
  readonly #writes = new SerialQueue()
  #last: ProvenBatch
  #state: LogState
  /** The last batch whose write has begun. */
  #written = 0

  constructor(init: BatchLogInit) {
    this.#init = init
    this.#context = init.context
    this.#last = this.#withoutValues(init.context.firstHeader)
    this.#state = firstState(init.context)
  }

  /** The last batch. After a snapshot, it lacks its transactions and its proof. */
  get last(): ProvenBatch {
    return this.#last
  }

  /** The number of the last batch. */
  get head(): number {
    return this.#last.block.header.number
  }

  /** The first batch that is neither stored nor being written. */
  get next(): number {
    return Math.max(this.head, this.#written) + 1
  }

  get state(): LogState {
    return this.#state
  }

  record(number: number): Uint8Array | undefined {
    return this.#context.store.get(`${BATCH_PREFIX}${number}`)
  }

  /** The hash of a stored batch, or `undefined` if this member does not have it. Throws a typed error for a damaged record. */
  hashOf(number: number): Uint8Array | undefined {
    if (number === this.head) return this.#last.hash
    if (number === this.head - 1) return this.#last.block.header.parentHash
    const record = number < this.head ? this.record(number) : undefined
    if (record === undefined) return undefined
    // The hash that the record names protects against a damaged header, and the header against a damaged hash.
    const block = decodeList(decodeList(record).bytes(1))
    const hash = this.#context.keyring.suite.hash(block.raw(0))
    return equalBytes(hash, block.bytes(2)) ? hash : undefined
  }

  /** The next batch with its result in the receipts root, so that its commit votes prove a change of the members. */
  execute(proposed: Block): DecodedBlock {
    const { number } = proposed.header
    if (number !== this.head + 1) throw new InvalidPacketError('batch', 'it is not the next one')
    let receiptsRoot = ZERO_HASH
    if (proposed.transactions.some(isBundle)) {
      const change = this.#changeTo(this.#applyBundles(proposed).state, number)
      receiptsRoot = change === undefined ? SAME_MEMBERS : digestOfChange(change, this.#context)
    }
    const block = { ...proposed, header: { ...proposed.header, receiptsRoot } }
    return { block, hash: hashHeader(block.header, this.#context.keyring.suite) }
  }

  /** Advances through the stored batches, and awaits `pace` after each. Throws for a damaged store. */
  replay(pace: () => Promise<void>): Promise<void> {
    return this.#writes.run(async () => {
      for (let record = this.record(this.head + 1); record !== undefined;) {
        const [key, bytes] = [`${BATCH_PREFIX}${this.head + 1}`, record]
        record = this.record(this.head + 2)
        const batch = decodeStored(key, () => this.#decode(bytes))
        if (this.head === 0 && !this.isContinuedBy(batch)) throw otherLog()
        if (!this.isContinuedBy(batch)) throw new StoreDamagedError(key, 'damaged')
        // The hash of a batch is the parent of the next one, so the last proof covers them all.
        if (record === undefined) decodeStored(key, () => this.verify(bytes))
        await this.#advance(batch)
        await pace()
      }
      requireEnd(this.#context, BATCH_PREFIX, this.head + 1)
    })
  }

  /** The batch in a record, if it has the next number and is committed. Throws a typed error for malformed bytes. */
  verify(record: Uint8Array): ProvenBatch | undefined {
    const { keyring, protocol } = this.#context
    const batch = this.#decode(record)
    if (batch === undefined) return undefined
    const commit = { header: batch.block.header, proof: batch.proof ?? EMPTY_BYTES }
    return protocol.isCommitted(commit, [...this.#state.members.keys()], keyring)
      ? batch
      : undefined
  }

  /**
   * Whether the batch has this log's last batch as its parent. A committed batch may have another: the same members can commit one in a log
   * of another name.
   */
  isContinuedBy({ block }: ProvenBatch): boolean {
    return equalBytes(block.header.parentHash, this.#last.hash)
  }

  /** Whether this member must get the proof of a change from a voter before it can store the batch. */
  lacksProofFor({ block }: ProvenBatch): boolean {
    const { protocol, self } = this.#context
    if (!protocol.signsChanges || this.#state.members.has(self)) return false
    const isChange = !equalBytes(block.header.receiptsRoot, SAME_MEMBERS)
    return isChange && this.#init.history.changes <= this.#state.changes
  }

  /** Stores the batch, unless the log has it. */
  append(batch: ProvenBatch): Promise<void> {
    return this.#writes.run(async () => {
      const { keyring, store } = this.#context
      const { number } = batch.block.header
      if (number !== this.head + 1) return
      this.#written = number
      const parts = [encodeWholeProposal(batch.block, keyring.suite), batch.proof ?? EMPTY_BYTES]
      const record = encodeList([encodeInteger(number), ...parts.map(encodeBytes)])
      await store.put(`${BATCH_PREFIX}${number}`, record)
      await this.#advance(batch)
    })
  }

  /** Awaits `prepare`, while no batch is added. Then continues after the batch of a snapshot, unless the log has it. */
  skipTo(
    { header, state }: { readonly header: BlockHeader; readonly state: LogState },
    prepare: () => Promise<void>,
  ): Promise<void> {
    return this.#writes.run(async () => {
      await prepare()
      if (header.number <= this.head) return
      this.#last = this.#withoutValues(header)
      this.#state = state
    })
  }

  /** Resolves when no write is in progress. */
  idle(): Promise<void> {
    return this.#writes.settled()
  }

  #decode(record: Uint8Array): ProvenBatch | undefined {
    const items = decodeList(record)
    const bytes = items.bytes(1)
    const hash = announcedHash(bytes)
    const terms = { hash, txCountLimit: TX_COUNT_LIMIT_DEFAULT }
    const { block, header } = decodeProposal(bytes, terms, this.#context.keyring.suite)
    const isNext = header.number === this.head + 1 && items.number(0) === header.number
    return block && isNext ? { block, hash: fromHex(hash), proof: items.bytes(2) } : undefined
  }

  async #advance(batch: ProvenBatch): Promise<void> {
    const { protocol, self, keyring } = this.#context
    const { block, proof = EMPTY_BYTES } = batch
    const { header } = block
    const before = this.#state
    const isPlain = equalBytes(header.receiptsRoot, ZERO_HASH)
    const { state, submissions } = isPlain ? this.#applyPlain(block) : this.#applyBundles(block)
    const change = this.#changeTo(state, header.number)
    if (change !== undefined) {
      await this.#init.history.add(change, protocol.proveChange({ header, proof }, self, keyring))
    }
    this.#last = batch
    this.#state = state
    this.#init.onBatch({ header, submissions, before, after: state })
  }

  #applyPlain({ transactions }: Block): { state: LogState; submissions: Submission[] } {
    return {
      state: { ...this.#state, position: this.#state.position + transactions.length },
      submissions: transactions.map(({ hashText, data }) => ({ id: hashText, values: [data] })),
    }
  }

  #applyBundles({ header, transactions }: Block): { state: LogState; submissions: Submission[] } {
    const bundles = transactions.map((transaction) => this.#init.bundles.read(transaction))
    const state = afterBundles(this.#state, { number: header.number, bundles }, this.#context)
    return { state, submissions: bundles }
  }

  #changeTo(state: LogState, batch: number): Uint8Array | undefined {
    return state.changes > this.#state.changes ? encodeChange(state, batch) : undefined
  }

  #withoutValues(header: BlockHeader): ProvenBatch {
    const block = { header, transactions: [], receipts: [], signatures: [] }
    return { block, hash: hashHeader(header, this.#context.keyring.suite), proof: undefined }
  }
}
