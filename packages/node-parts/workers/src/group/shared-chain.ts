import { assert, Emitter, isBcosError, type Startable } from '@bcos-ts/common/internal'
import { openBlockStore } from '@bcos-ts/ledger'
import {
  type Address,
  type Block,
  type BlockHeader,
  type BlockSignature,
  type CryptoSuite,
  decodeHeader,
  decodeList,
  encodeHeader,
  type HashText,
  type VersionRules,
} from '@bcos-ts/protocol/internal'
import type {
  AccountTotals,
  BlockCommitted,
  BlockStore,
  Membership,
  MinedReceipt,
  MinedTransaction,
  StorageReader,
  SystemConfigValue,
  TableStorage,
  TransactionCount,
} from '@bcos-ts/protocol/internal/ports'
import { readOnlyStorage } from '@bcos-ts/storage-crud/internal'
import { archivedSnapshot, type BlockArchive } from '@bcos-ts/storage-crud/internal/archive'
import { OwnThreadError } from '../errors.ts'

/** The latest block, sent by the thread that commits blocks. */
export interface ChainState {
  /** Encoded. */
  readonly header: Uint8Array
  readonly hash: Uint8Array
  readonly membership: Membership
  readonly count: TransactionCount
  readonly firstBlock: number
}

export function chainStateOf(chain: BlockStore): ChainState {
  return {
    header: encodeHeader(chain.head()),
    hash: new Uint8Array(chain.headHash()),
    membership: chain.membership(),
    count: chain.transactionCount(),
    firstBlock: chain.firstBlock(),
  }
}

export interface SharedChainInit {
  readonly groupId: number
  readonly reader: StorageReader
  readonly archive: BlockArchive
  readonly suite: CryptoSuite
  readonly rules: VersionRules | undefined
}

/** The chain of a group that commits its blocks on another thread. Reads its database. */
export class SharedChain implements BlockStore, Startable {
  readonly #init: SharedChainInit
  readonly #onUnreadable: (error: Error) => void
  readonly #storage: TableStorage
  readonly #commits = new Emitter<BlockCommitted>()
  /** Listeners can read blocks. */
  #isOpen = false
  #state: ChainState | undefined
  #head: BlockHeader | undefined
  /** Opened for the first read. It contains the blocks up to that time. */
  #store: BlockStore | undefined

  /** `onUnreadable` gets the error of a listener that could not read its block. */
  constructor(init: SharedChainInit, onUnreadable: (error: Error) => void) {
    this.#onUnreadable = onUnreadable
    const { reader, archive } = init
    this.#init = init
    // A view for each read: one that stays open would keep replaced values on the disk.
    this.#storage = readOnlyStorage({
      select: (table, key) => {
        const view = archivedSnapshot(reader.latest(), archive)
        try {
          return view.select(table, key)
        } finally {
          void view.close()
        }
      },
      committedBlock: () => this.height(),
    })
  }

  async start(): Promise<void> {
    await this.#init.reader.start()
    this.#isOpen = true
  }

  async stop(): Promise<void> {
    this.#isOpen = false
    this.#init.archive.close()
    await this.#init.reader.stop()
  }

  /** A block was committed, or the chain was opened. */
  advance(state: ChainState): void {
    const header = decodeHeader(decodeList(state.header))
    // The group has started again, and its database may have lost blocks.
    if (header.number <= (this.#head?.number ?? -1)) this.#store = undefined
    this.#state = state
    this.#head = header
    if (this.#isOpen) this.#commits.emit({ block: this.blockOf(header), hash: state.hash })
  }

  /** Most listeners only use the header, so the rest is read on demand. */
  blockOf(header: BlockHeader): Block {
    let block: Block | undefined
    const read = (): Block => {
      block ??= this.block(header.number)
      assert(block !== undefined, 'a committed block is in the database')
      return block
    }
    return {
      header,
      get transactions() {
        return read().transactions
      },
      get receipts() {
        return read().receipts
      },
      get signatures() {
        return read().signatures
      },
    }
  }

  get #latest(): ChainState {
    assert(this.#state !== undefined, 'the group is open')
    return this.#state
  }

  /** A chain that contains this block; by default the latest one. */
  #upTo(number = this.height()): BlockStore {
    if (this.#store === undefined || this.#store.height() < Math.min(number, this.height())) {
      const { suite, rules, reader } = this.#init
      const [storage, earlier, openBlock] = [
        this.#storage,
        this.#store,
        reader.openBlock?.bind(reader),
      ]
      this.#store = openBlockStore({ storage, suite, rules, earlier, openBlock })
    }
    return this.#store
  }

  height(): number {
    return this.head().number
  }

  head(): BlockHeader {
    assert(this.#head !== undefined, 'the group is open')
    return this.#head
  }

  headHash(): Uint8Array {
    return this.#latest.hash
  }

  membership(): Membership {
    return this.#latest.membership
  }

  transactionCount(): TransactionCount {
    return this.#latest.count
  }

  firstBlock(): number {
    return this.#latest.firstBlock
  }

  genesisHash(): Uint8Array {
    return this.#upTo(0).genesisHash()
  }

  hashOf(number: number): Uint8Array | undefined {
    return this.#upTo(number).hashOf(number)
  }

  header(number: number): BlockHeader | undefined {
    return this.#upTo(number).header(number)
  }

  signatures(number: number): readonly BlockSignature[] {
    return this.#upTo(number).signatures(number)
  }

  block(number: number): Block | undefined {
    return this.#upTo(number).block(number)
  }

  parts(number: number): ReturnType<BlockStore['parts']> {
    return this.#upTo(number).parts(number)
  }

  encodedBlock(number: number): Uint8Array | undefined {
    return this.#upTo(number).encodedBlock(number)
  }

  nonces(number: number): readonly string[] {
    return this.#upTo(number).nonces(number)
  }

  numberOf(hash: HashText): number | undefined {
    return this.#upTo().numberOf(hash)
  }

  transaction(hash: HashText): MinedTransaction | undefined {
    return this.#upTo().transaction(hash)
  }

  receipt(hash: HashText): MinedReceipt | undefined {
    return this.#upTo().receipt(hash)
  }

  systemConfig(key: string): SystemConfigValue | undefined {
    return this.#upTo().systemConfig(key)
  }

  /** The rows of a key after the last block, also removed ones. */
  readonly rowsOfKey: TableStorage['select'] = (table, key) => this.#storage.select(table, key)

  codeOf(address: Address): Uint8Array {
    return this.#upTo().codeOf(address)
  }

  accountOf(address: Address): AccountTotals {
    return this.#upTo().accountOf(address)
  }

  commitProof(): Uint8Array | undefined {
    return this.#upTo().commitProof()
  }

  commit(): Promise<void> {
    return Promise.reject(new OwnThreadError(this.#init.groupId, 'only its thread commits blocks'))
  }

  addOlder(): Promise<void> {
    return this.commit()
  }

  onCommit(listener: (event: BlockCommitted) => void): () => void {
    return this.#commits.on((event) => {
      try {
        listener(event)
      } catch (error) {
        if (!isBcosError(error, 'STORAGE_UNAVAILABLE')) throw error
        this.#onUnreadable(error)
      }
    })
  }
}
