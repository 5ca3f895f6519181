import { EMPTY_BYTES, equalBytes, fromHex } from '@bcos-ts/common'
import { SerialQueue } from '@bcos-ts/common/internal'
import {
  type Block,
  type BlockHeader,
  decodeBlock,
  type DecodedBlock,
  decodeList,
  encodeBytes,
  encodeInteger,
  encodeList,
  hashHeader,
  type HashText,
  TX_COUNT_LIMIT_DEFAULT,
  ZERO_HASH,
} from '@bcos-ts/protocol'
import { InvalidPacketError } from '../errors.ts'
import { announcedHash, decodeProposal, encodeWholeProposal } from '../pbft/proposal.ts'
import { type Bundles, isBundle } from './bundle.ts'
import { type Context, otherLog } from './context.ts'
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
export interface Submission {
  readonly id: HashText
  readonly values: readonly Uint8Array[]
}

export interface BatchLogInit {
  readonly context: Context
  readonly bundles: Bundles
  readonly history: MemberHistory
  /** Gets each durable batch, in order. The next one waits for it. */
  readonly onBatch: (submissions: readonly Submission[], before: LogState) => Promise<void>
}

/** The committed batches, which the engine sees as a chain. A record is `[number, block, proof]`. */
export class BatchLog {
  readonly #init: BatchLogInit
  readonly #context: Context
  /** The engine and a peer may bring the same batch at once. */
  readonly #writes = new SerialQueue()
  #last: ProvenBatch
  #state: LogState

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

  get state(): LogState {
    return this.#state
  }

  record(number: number): Uint8Array | undefined {
    return this.#context.store.get(`${BATCH_PREFIX}${number}`)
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

  /** Advances through the stored batches. */
  replay(): Promise<void> {
    return this.#writes.run(async () => {
      for (let record; (record = this.record(this.head + 1));) {
        const items = decodeList(record)
        const decoded = decodeBlock(items.bytes(1), this.#context.keyring.suite)
        if (!equalBytes(decoded.block.header.parentHash, this.#last.hash)) throw otherLog()
        await this.#advance({ ...decoded, proof: items.bytes(2) })
      }
    })
  }

  /** The batch in the record of a peer, if it is the next one and committed. Throws a typed error for malformed bytes. */
  verify(record: Uint8Array): ProvenBatch | undefined {
    const { keyring, protocol } = this.#context
    const items = decodeList(record)
    if (items.number(0) !== this.head + 1) return undefined
    const bytes = items.bytes(1)
    const proof = items.bytes(2)
    const hash = announcedHash(bytes)
    const terms = { hash, txCountLimit: TX_COUNT_LIMIT_DEFAULT }
    const { block, header } = decodeProposal(bytes, terms, keyring.suite)
    // The same members may have committed it in a log of another name.
    if (block === undefined || !equalBytes(header.parentHash, this.#last.hash)) return undefined
    const members = [...this.#state.members.keys()]
    if (!protocol.isCommitted({ header, proof }, members, keyring)) return undefined
    return { block, hash: fromHex(hash), proof }
  }

  /** Stores and delivers the batch, unless the log has it. */
  append(batch: ProvenBatch): Promise<void> {
    return this.#writes.run(async () => {
      const { keyring, store } = this.#context
      const { number } = batch.block.header
      if (number !== this.head + 1) return
      const parts = [encodeWholeProposal(batch.block, keyring.suite), batch.proof ?? EMPTY_BYTES]
      const record = encodeList([encodeInteger(number), ...parts.map(encodeBytes)])
      await store.put(`${BATCH_PREFIX}${number}`, record)
      await this.#advance(batch)
    })
  }

  /** Continues after the batch of a snapshot, unless the log has reached it. No batch is added while `load` runs. */
  skipTo(
    { header, state }: { readonly header: BlockHeader; readonly state: LogState },
    load: () => Promise<void>,
  ): Promise<void> {
    return this.#writes.run(async () => {
      if (header.number <= this.head) return
      await load()
      this.#last = this.#withoutValues(header)
      this.#state = state
    })
  }

  /** Resolves when no write is in progress. */
  idle(): Promise<void> {
    return this.#writes.settled()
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
    await this.#init.onBatch(submissions, before)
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
