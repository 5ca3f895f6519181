import { EMPTY_BYTES, equalBytes, fromHex, utf8 } from '@bcos-ts/common'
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
  type Transaction,
  ZERO_HASH,
} from '@bcos-ts/protocol'
import type { CryptoSuite, Membership } from '@bcos-ts/protocol/ports'
import { InvalidOrdererError } from '../errors.ts'
import { provesCommit } from '../pbft/commit-proof.ts'
import { announcedHash, decodeProposal, encodeWholeProposal } from '../pbft/proposal.ts'
import { syncedBlockTerms } from '../synced-blocks/check-synced-block.ts'
import type { OrdererInit, OrdererStore } from './init.ts'
import { idOf } from './suite.ts'

export interface BatchLogInit extends Pick<OrdererInit, 'members' | 'self' | 'name'> {
  readonly suite: CryptoSuite
  readonly store: OrdererStore
  /** Gets the values of each durable batch, in order. */
  readonly onBatch: (values: readonly Transaction[]) => void
}

/** A committed batch with the commit votes of a quorum. */
export interface ProvenBatch extends DecodedBlock {
  readonly proof: Uint8Array | undefined
}

/** The committed batches, which the engine sees as a chain. A record is `[number, block, proof]`. */
export class BatchLog {
  readonly #init: BatchLogInit
  readonly #membership: Membership
  #last: ProvenBatch
  #tail: Promise<unknown> = Promise.resolve()

  constructor(init: BatchLogInit) {
    this.#init = init
    const sealers = init.members.map((_, member) => idOf(member))
    this.#membership = {
      sealers,
      workingSealers: sealers,
      sealersInRowOrder: sealers,
      observers: [],
    }
    const header = firstHeader([utf8(init.name ?? ''), ...init.members])
    const block = { header, transactions: [], receipts: [], signatures: [] }
    this.#last = { block, hash: hashHeader(header, init.suite), proof: undefined }
  }

  head(): BlockHeader {
    return this.#last.block.header
  }

  headHash(): Uint8Array {
    return this.#last.hash
  }

  commitProof(): Uint8Array | undefined {
    return this.#last.proof
  }

  /** The engine asks only for the last one. */
  block(number: number): Block | undefined {
    return number === this.head().number ? this.#last.block : undefined
  }

  membership(): Membership {
    return this.#membership
  }

  systemConfig(): undefined {
    return undefined
  }

  record(number: number): Uint8Array | undefined {
    return this.#init.store.get(`batch/${number}`)
  }

  /** Advances through the stored batches. */
  replay(): void {
    for (let record; (record = this.record(this.head().number + 1));) {
      const items = decodeList(record)
      const batch = { ...decodeBlock(items.bytes(1), this.#init.suite), proof: items.bytes(2) }
      if (!equalBytes(batch.block.header.parentHash, this.headHash())) {
        throw new InvalidOrdererError('its store belongs to other members or another name')
      }
      this.#advance(batch)
    }
  }

  /** The batch in the record of a peer, if it is the next one and committed. Throws a typed error for malformed bytes. */
  verify(record: Uint8Array): ProvenBatch | undefined {
    const { suite, self } = this.#init
    const items = decodeList(record)
    const height = items.number(0)
    if (height !== this.head().number + 1) return undefined
    const [bytes, proof] = [items.bytes(1), items.bytes(2)]
    const hash = announcedHash(bytes)
    const terms = syncedBlockTerms({ chain: this, self: idOf(self), suite })
    if (!provesCommit(proof, { height, hash }, terms)) return undefined
    const { block } = decodeProposal(bytes, { hash, txCountLimit: terms.txCountLimit }, suite)
    // The same members may have committed it in a log of another name.
    if (block === undefined || !equalBytes(block.header.parentHash, this.headHash()))
      return undefined
    return { block, hash: fromHex(hash), proof }
  }

  /** One after the other, because the engine and a peer may bring the same batch. */
  async append(batch: ProvenBatch): Promise<void> {
    const turn = this.#tail.then(() => this.#write(batch))
    this.#tail = turn.catch(() => {})
    await turn
  }

  /** Resolves when no write is in progress. */
  async idle(): Promise<void> {
    await this.#tail
  }

  async #write(batch: ProvenBatch): Promise<void> {
    const { suite, store } = this.#init
    const { number } = batch.block.header
    if (number !== this.head().number + 1) return
    const parts = [encodeWholeProposal(batch.block, suite), batch.proof ?? EMPTY_BYTES]
    const record = encodeList([encodeInteger(number), ...parts.map(encodeBytes)])
    await store.put(`batch/${number}`, record)
    this.#advance(batch)
  }

  #advance(batch: ProvenBatch): void {
    this.#last = batch
    this.#init.onBatch(batch.block.transactions)
  }
}

/** Every vote depends on its hash, and so on the name and the keys of the log. */
function firstHeader(extraData: readonly Uint8Array[]): BlockHeader {
  return {
    parentHash: ZERO_HASH,
    stateRoot: ZERO_HASH,
    transactionsRoot: ZERO_HASH,
    receiptsRoot: ZERO_HASH,
    dbHash: ZERO_HASH,
    logBloom: new Uint8Array(256),
    number: 0,
    gasLimit: 0n,
    gasUsed: 0n,
    timestamp: 0n,
    extraData,
    sealer: 0n,
    sealerList: [],
  }
}
