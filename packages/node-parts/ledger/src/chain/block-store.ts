import {
  assert,
  bytesToText,
  type ByteText,
  Emitter,
  equalBytes,
  fromHex,
  isBcosError,
  LruMap,
  messageOf,
  textToBytes,
  toHex,
} from '@bcos-ts/common/internal'
import {
  accountTable,
  type Address,
  type Block,
  type BlockHeader,
  type BlockSignature,
  type CryptoSuite,
  decodeBlock,
  type DecodedBlock,
  decodeList,
  DEFAULT_RULES,
  encodeHeader,
  encodeNonces,
  encodeSignatures,
  type HashText,
  SystemTableName as Name,
  type VersionRules,
} from '@bcos-ts/protocol/internal'
import { packedBatch, packedOf } from '@bcos-ts/protocol/internal/cells'
import {
  type BlockBytes,
  type BlockParts,
  EncodedParts,
  partsOfBlock,
  wholeBlockBytes,
} from '@bcos-ts/protocol/internal/codecs'
import { ETHEREUM_ACCOUNTS } from '@bcos-ts/protocol/internal/ethereum'
import type {
  AccountTotals,
  BlockCommitted,
  BlockStore,
  ExecutedBlock,
  Membership,
  MinedReceipt,
  MinedTransaction,
  OlderBlock,
  RowsOfKey,
  StateTables,
  SystemConfigValue,
  TableStorage,
  TransactionCount,
  WriteBatch,
} from '@bcos-ts/protocol/internal/ports'
import { addBlockRows } from './block-rows.ts'
import { BlockPendingError, CorruptChainError, NotNextBlockError } from './errors.ts'
import { headerInRow, type SignedHeader } from './header-row.ts'
import { readMembership } from './membership.ts'
import { FIRST_BLOCK, firstBlockRow } from './older-blocks.ts'
import { RowWriter } from './row-writer.ts'

/** Size of the cache of decoded blocks, in transactions. Pool, RPC and peers mostly request the latest blocks. */
const TRANSACTIONS_KEPT = 4096
/**
 * In the cache size, this many bytes of transactions and logs count as one more transaction. That limits the cache to
 * about 32 MiB.
 */
const BYTES_AS_TRANSACTION = 8192
const HASHES_KEPT = 4096
/** Size of the cache of blocks that a storage has only as a whole, of which clients read single receipts. */
const ENCODED_BYTES_KEPT = 4_194_304

const Counter = {
  number: 'current_number',
  total: 'total_transaction_count',
  failed: 'total_failed_transaction_count',
} as const

/**
 * Key of the row that stores the proof that the latest block was committed. The row is in the table
 * of the chain's counters, and C++ nodes lack it.
 */
const COMMIT_PROOF = 'commit_proof'
/** Fixed id of the commit proof's row. The id is below those that tables assign, so it collides with no other row. */
const COMMIT_PROOF_ID = 2

/** Where a chain is stored, and how its blocks are hashed and encoded. */
export interface BlockStoreComponents {
  readonly storage: TableStorage
  readonly suite: CryptoSuite
  /** Rules of the chain's format version. @default those of 2.9 */
  readonly rules?: VersionRules | undefined
  /**
   * A block store that was opened earlier on the same chain, when the chain was shorter. The new
   * store shares its cache of decoded blocks.
   */
  readonly earlier?: BlockStore | undefined
  /** `openBlock` of the storage engine. Without it, each read of an old receipt reads its whole block. */
  readonly openBlock?: ((hash: HashText) => BlockBytes | undefined) | undefined
}

/**
 * Opens the chain in a storage, which must contain block 0 (see `createGenesis`). Throws `LEDGER_CORRUPT` when the
 * storage does not contain a valid chain.
 */
export function openBlockStore(components: BlockStoreComponents): BlockStore {
  return new TableBlockStore(components)
}

interface Head {
  readonly header: BlockHeader
  readonly hash: Uint8Array
}

function weightOf({ block: { transactions, receipts } }: DecodedBlock): number {
  let bytes = 0
  for (const { raw } of transactions) bytes += raw.length
  for (const { logs, output } of receipts) {
    bytes += output.length
    for (const { data } of logs) bytes += data.length
  }
  return 1 + transactions.length + Math.floor(bytes / BYTES_AS_TRANSACTION)
}

class TableBlockStore implements BlockStore {
  readonly #storage: TableStorage
  readonly #suite: CryptoSuite
  readonly #rules: VersionRules
  readonly #blocks: LruMap<number, DecodedBlock>
  readonly #hashes: LruMap<number, Uint8Array>
  readonly #wholes = new LruMap<number, BlockBytes>(ENCODED_BYTES_KEPT, ({ length }) => length)
  readonly #openBlock: BlockStoreComponents['openBlock']
  readonly #commits = new Emitter<BlockCommitted>()
  #head: Head
  #membership: Membership
  /** The store has every block from this number on. Above 1 only after the node has joined from a snapshot. */
  #first = 1
  /**
   * The parent hash of block `#first`. The next older block that is downloaded must have this hash.
   * Set once older blocks have been added.
   */
  #hashBefore: Uint8Array | undefined
  /** Detects overlapping writes. The store has no queue of its own, because `BlockCommitter` serialises the writers. */
  #isWriting = false

  constructor({ storage, suite, rules = DEFAULT_RULES, earlier, openBlock }: BlockStoreComponents) {
    const isShared = earlier instanceof TableBlockStore
    this.#blocks = isShared ? earlier.#blocks : new LruMap(TRANSACTIONS_KEPT, weightOf)
    this.#hashes = isShared ? earlier.#hashes : new LruMap(HASHES_KEPT)
    this.#storage = storage
    this.#openBlock = openBlock
    this.#suite = suite
    this.#rules = rules
    this.#first = Number(this.#value(Name.currentState, FIRST_BLOCK) ?? 1)
    const number = Number(this.#value(Name.currentState, Counter.number) ?? Number.NaN)
    if (Number.isNaN(number)) throw new CorruptChainError('its height is missing')
    const decoded = this.#decoded(number)
    if (decoded === undefined) throw new CorruptChainError(`block ${number} is missing`)
    this.#head = { header: decoded.block.header, hash: decoded.hash }
    this.#membership = readMembership(storage, number, rules)
  }

  height(): number {
    return this.#head.header.number
  }

  head(): BlockHeader {
    return this.#head.header
  }

  headHash(): Uint8Array {
    return this.#head.hash
  }

  genesisHash(): Uint8Array {
    const hash = this.hashOf(0)
    assert(hash !== undefined, 'the chain has a block 0')
    return hash
  }

  hashOf(number: number): Uint8Array | undefined {
    const known = this.#hashes.get(number)
    if (known !== undefined) return known
    const text = this.#value(Name.numberToHash, String(number))
    if (text === undefined) {
      this.#assertArrived(number)
      return undefined
    }
    const hash = fromHex(text)
    this.#hashes.set(number, hash)
    return hash
  }

  header(number: number): BlockHeader | undefined {
    return this.#signedHeader(number)?.header
  }

  signatures(number: number): readonly BlockSignature[] {
    return this.#signedHeader(number)?.signatures ?? []
  }

  numberOf(hash: HashText): number | undefined {
    const listed = this.#listedHeader(hash)?.header.number
    if (listed !== undefined && listed >= this.#first) return listed
    const text = this.#value(Name.hashToBlock, hash)
    if (text === undefined) {
      if (this.#first > 1) throw new BlockPendingError(`block ${hash}, if it exists,`, this.#first)
      return undefined
    }
    return this.#decode(text).block.header.number
  }

  block(number: number): Block | undefined {
    return this.#decoded(number)?.block
  }

  parts(number: number): BlockParts | undefined {
    const known = this.#blocks.get(number)
    if (known !== undefined) return partsOfBlock(known.block, this.#suite, this.#rules)
    const bytes = this.#bytesOf(number)
    return bytes && new EncodedParts(bytes, this.#suite)
  }

  encodedBlock(number: number): Uint8Array | undefined {
    const text = this.#encoded(number)
    return text === undefined ? undefined : textToBytes(text)
  }

  transaction(hash: HashText): MinedTransaction | undefined {
    return this.#find(hash)?.mined
  }

  #find(hash: HashText): { mined: MinedTransaction; parts: BlockParts } | undefined {
    const row = this.#row(Name.txHashToBlock, hash)
    if (row === undefined) {
      if (this.#first > 1) {
        throw new BlockPendingError(`transaction ${hash}, if it exists,`, this.#first)
      }
      return undefined
    }
    const [blockNumber, index] = [Number(row.get('value')), Number(row.get('index'))]
    const [parts, blockHash] = [this.parts(blockNumber), this.hashOf(blockNumber)]
    const transaction = readable(() => parts?.transaction(index))
    if (parts === undefined || blockHash === undefined || transaction?.hashText !== hash) {
      throw new CorruptChainError(`transaction ${hash} is listed, but not in its block`)
    }
    return { mined: { transaction, blockNumber, blockHash, index }, parts }
  }

  receipt(hash: HashText): MinedReceipt | undefined {
    const found = this.#find(hash)
    if (found === undefined) return undefined
    const { mined, parts } = found
    const receipt = readable(() => parts.receipt(mined.index))
    const sender = mined.transaction.sender(this.#suite)
    if (receipt === undefined || sender === undefined) {
      throw new CorruptChainError(`transaction ${hash} has no receipt`)
    }
    return { ...mined, receipt, sender }
  }

  nonces(number: number): readonly string[] {
    const text = this.#value(Name.blockToNonces, String(number))
    if (text === undefined) return []
    const list = decodeList(textToBytes(text))
    return list.items.map((_, i) => toHex(list.bytes(i)))
  }

  membership(): Membership {
    return this.#membership
  }

  systemConfig(key: string): SystemConfigValue | undefined {
    const row = this.#row(Name.config, key)
    const enableNumber = Number(row?.get('enable_num'))
    if (row === undefined || enableNumber > this.height() + 1) return undefined
    return { value: row.get('value') ?? '', enableNumber }
  }

  transactionCount(): TransactionCount {
    return {
      blockNumber: this.height(),
      total: this.#counter(Counter.total),
      failed: this.#counter(Counter.failed),
    }
  }

  codeOf(address: Address): Uint8Array {
    const code = this.#value(accountTable(address, this.#rules), 'code') ?? ''
    return this.#rules.storesCodeAsHex ? fromHex(code) : textToBytes(code)
  }

  accountOf(address: Address): AccountTotals {
    const row = this.#row(ETHEREUM_ACCOUNTS.name, address)
    const nonce = row?.get('nonce') ?? this.#value(accountTable(address, this.#rules), 'nonce')
    // Ignores the balance in the account table of 2.x. An account that may grant gas to others (a
    // "charger") can set that balance to any value through a flaw of 2.x.
    return { nonce: BigInt(nonce ?? 0), balance: BigInt(row?.get('balance') ?? 0) }
  }

  commitProof(): Uint8Array | undefined {
    const text = this.#value(Name.currentState, COMMIT_PROOF) ?? ''
    return text === '' ? undefined : textToBytes(text)
  }

  async commit(
    executed: ExecutedBlock,
    signatures: readonly BlockSignature[],
    proof?: Uint8Array,
  ): Promise<void> {
    const block: Block = { ...executed.block, signatures }
    this.#assertNext(block.header)
    const { number } = block.header
    const batch = this.#batchOf(executed, block, proof)
    await this.#write(() => this.#storage.commit(batch))
    assert(this.height() === number - 1, 'the head stays the same while a block is written')
    this.#blocks.set(number, { block, hash: executed.hash })
    this.#hashes.set(number, executed.hash)
    this.#head = { header: block.header, hash: executed.hash }
    this.#membership = readMembership(this.#storage, number, this.#rules)
    this.#commits.emit({ block, hash: executed.hash })
  }

  firstBlock(): number {
    return this.#first
  }

  async addOlder(blocks: readonly OlderBlock[]): Promise<void> {
    assert(this.#storage.rewrite !== undefined, 'the storage was filled from a snapshot')
    let first = this.#first
    let expected = this.#hashBefore ?? this.header(first)?.parentHash ?? this.#head.hash
    for (const { number, hash, parentHash } of blocks) {
      if (number !== first - 1 || !equalBytes(hash, expected)) {
        throw new CorruptChainError(`block ${number} is not the parent of block ${first}`)
      }
      first = number
      expected = parentHash
    }
    const rows = blocks.flatMap((block) => block.rows)
    const [known] = this.#storage.select(Name.currentState, FIRST_BLOCK)
    rows.push(firstBlockRow(first, known?.blockNumber ?? 0))
    await this.#write(() => this.#storage.rewrite?.(rows))
    this.#first = first
    this.#hashBefore = expected
  }

  onCommit(listener: (event: BlockCommitted) => void): () => void {
    return this.#commits.on(listener)
  }

  async #write(write: () => Promise<void> | undefined): Promise<void> {
    assert(!this.#isWriting, 'the writers of a chain take turns')
    this.#isWriting = true
    try {
      await write()
    } finally {
      this.#isWriting = false
    }
  }

  #assertNext(header: BlockHeader): void {
    const head = this.height()
    const refuse = (reason: string) => new NotNextBlockError(header.number, head, reason)
    if (this.#isWriting) throw refuse('another block is being written')
    if (header.number !== head + 1) throw refuse(`block ${head + 1} is next`)
    if (!equalBytes(header.parentHash, this.#head.hash)) throw refuse('its parent is another block')
  }

  #batchOf({ tables, hash, notes }: ExecutedBlock, block: Block, proof?: Uint8Array): WriteBatch {
    const blockNumber = block.header.number
    this.#writeBookkeeping(tables, { block, hash })
    const blockWrite = addBlockRows(tables, { block, hash }, this.#suite, this.#rules)
    const batch = tables.finish(blockNumber)
    const { changes } = batch
    const packed = packedOf(batch)
    const rows = packed.rows.concat(this.#proofRow(blockNumber, proof))
    return packedBatch(
      { blockNumber, notes, ...(changes && { changes }) },
      { ...packed, rows, block: blockWrite() },
    )
  }

  /** Writes the header, the counters and the nonces of a block. These rows are not part of the state root. */
  #writeBookkeeping(tables: StateTables, { block, hash }: DecodedBlock): void {
    const rows = new RowWriter(tables)
    const { header, transactions, receipts, signatures } = block
    const number = String(header.number)
    const hashText = toHex(hash)
    const failed = receipts.filter(({ status }) => status !== 0).length
    rows.put(Name.numberToHash, number, { value: hashText })
    rows.put(Name.hashToHeader, hashText, {
      value: bytesToText(encodeHeader(header)),
      sigs: bytesToText(encodeSignatures(signatures)),
    })
    rows.set(Name.currentState, Counter.number, { value: number })
    rows.set(Name.currentState, Counter.total, {
      value: String(this.#counter(Counter.total) + transactions.length),
    })
    rows.set(Name.currentState, Counter.failed, {
      value: String(this.#counter(Counter.failed) + failed),
    })
    rows.putOnly(Name.blockToNonces, number, { value: bytesToText(encodeNonces(transactions)) })
  }

  /**
   * The row that stores the proof that the latest block was committed, or no row if no block has
   * had such a proof. The row has a fixed id, because the ids that tables assign must be equal on
   * all nodes, and not every node has a proof.
   */
  #proofRow(blockNumber: number, proof: Uint8Array | undefined): readonly RowsOfKey[] {
    if (proof === undefined && this.commitProof() === undefined) return []
    const value = proof === undefined ? '' : bytesToText(proof)
    const fields = new Map([
      ['key', COMMIT_PROOF],
      ['value', value],
    ])
    const row = { id: COMMIT_PROOF_ID, blockNumber, isRemoved: false, fields }
    return [{ table: Name.currentState, key: COMMIT_PROOF, rows: [row] }]
  }

  #counter(key: string): number {
    return Number(this.#value(Name.currentState, key) ?? 0)
  }

  #row(table: string, key: ByteText): ReadonlyMap<string, ByteText> | undefined {
    return this.#storage.select(table, key).find((row) => !row.isRemoved)?.fields
  }

  #value(table: string, key: ByteText): ByteText | undefined {
    return this.#row(table, key)?.get('value')
  }

  #encoded(number: number): ByteText | undefined {
    const hash = this.hashOf(number)
    const text = hash === undefined ? undefined : this.#value(Name.hashToBlock, toHex(hash))
    if (text === undefined) this.#assertArrived(number)
    return text
  }

  #assertArrived(number: number): void {
    if (number > 0 && number < this.#first) {
      throw new BlockPendingError(`block ${number}`, this.#first)
    }
  }

  #decoded(number: number): DecodedBlock | undefined {
    const known = this.#blocks.get(number)
    if (known !== undefined) return known
    const text = this.#encoded(number)
    if (text === undefined) return undefined
    const decoded = this.#decode(text)
    this.#blocks.set(number, decoded)
    return decoded
  }

  #decode(text: ByteText): DecodedBlock {
    return readable(() => decodeBlock(textToBytes(text), this.#suite))
  }

  #bytesOf(number: number): BlockBytes | undefined {
    const hash = this.hashOf(number)
    const known = hash && (this.#wholes.get(number) ?? this.#openBlock?.(toHex(hash)))
    const text = known === undefined ? this.#encoded(number) : undefined
    if (text === undefined) return known
    const whole = readable(() => wholeBlockBytes(textToBytes(text)))
    this.#wholes.set(number, whole)
    return whole
  }

  #signedHeader(number: number): SignedHeader | undefined {
    const known = this.#blocks.get(number)
    if (known !== undefined) return known.block
    const hash = number < this.#first ? undefined : this.hashOf(number)
    return (hash && this.#listedHeader(toHex(hash))) ?? this.#decoded(number)?.block
  }

  #listedHeader(hash: HashText): SignedHeader | undefined {
    const row = this.#row(Name.hashToHeader, hash)
    return row && readable(() => headerInRow(row, fromHex(hash), this.#suite))
  }
}

/** Reports bytes that are no block as a damaged chain. A failure of the storage keeps its own error. */
function readable<T>(decode: () => T): T {
  try {
    return decode()
  } catch (error) {
    if (isBcosError(error) && error.code.startsWith('STORAGE_')) throw error
    throw new CorruptChainError(`a block cannot be read (${messageOf(error)})`, error)
  }
}
