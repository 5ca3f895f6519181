import {
  BcosError,
  concatBytes,
  EMPTY_BYTES,
  Emitter,
  equalBytes,
  toHex,
} from '@bcos-ts/common/internal'
import {
  type Block,
  type BlockHeader,
  type BlockSignature,
  decodeBlock,
  type DecodedBlock,
  decodeList,
  encodeBlock,
  encodeBytes,
  encodeList,
  genesisHeader,
  hashHeader,
  type HashText,
  type NodeId,
  type Receipt,
  ZERO_ADDRESS,
} from '@bcos-ts/protocol/internal'
import { type BlockParts, partsOfBlock } from '@bcos-ts/protocol/internal/codecs'
import {
  type AccountTotals,
  type BlockCommitted,
  type BlockStore,
  type CryptoSuite,
  type ExecutedBlock,
  type ExecutionOptions,
  type Membership,
  NO_TABLES,
  type SystemConfigValue,
  type TransactionCount,
} from '@bcos-ts/protocol/internal/ports'
import type { NodeDisk } from '@bcos-ts/testing/simulator'
import { DIFFERING_GAS, ENDLESS_GAS } from './transaction.ts'

/** Members for the block after this height. */
export type MembershipSchedule = (height: number) => {
  readonly sealers: readonly NodeId[]
  readonly observers?: readonly NodeId[]
  /** rPBFT: the working sealers; otherwise all. */
  readonly workingSealers?: readonly NodeId[]
}

/** Committee settings of an rPBFT chain. */
export interface ModelEpoch {
  readonly workers: number
  readonly blocks: number
}

const NONE: never[] = []

/** Shared by all transactions, because the model does not execute them. */
const RECEIPT: Receipt = {
  stateRoot: new Uint8Array(32),
  gasUsed: 1n,
  contractAddress: ZERO_ADDRESS,
  logBloom: new Uint8Array(256),
  status: 0,
  output: new Uint8Array(0),
  remainGas: 0n,
  logs: NONE,
}

/** Simulated execution: the new state is a hash of the old state and the block. */
export function executeModel(
  parent: BlockHeader,
  block: Block,
  suite: CryptoSuite,
  machine = 0,
): ExecutedBlock {
  const { header, transactions } = block
  if (header.number !== parent.number + 1) {
    throw new BcosError('EXECUTOR_WRONG_PARENT', `block ${header.number}`, { details: {} })
  }
  const stateRoot = suite.hash(
    concatBytes(
      parent.stateRoot,
      ...transactions.map(({ gas, hash }) =>
        gas === DIFFERING_GAS ? Uint8Array.of(machine) : hash,
      ),
    ),
  )
  const executed: BlockHeader = {
    ...header,
    stateRoot,
    dbHash: stateRoot,
    receiptsRoot: suite.hash(stateRoot),
    gasUsed: BigInt(transactions.length),
  }
  return {
    block: {
      header: executed,
      transactions,
      receipts: transactions.map(() => RECEIPT),
      signatures: [],
    },
    hash: hashHeader(executed, suite),
    tables: NO_TABLES,
  }
}

/** The disk and the members of one simulated node's chain. */
export interface ModelChainInit {
  /** The number of the machine, on which the result of a defective transaction depends. @default 0 */
  readonly machine?: number
  readonly disk: NodeDisk
  readonly suite: CryptoSuite
  readonly membering: MembershipSchedule
  readonly epoch?: ModelEpoch | undefined
  /** Distinguishes groups by their genesis blocks and file names. Default 1. */
  readonly groupId?: number
  /** Reports blocks before they are durable: a deliberate bug to test the checker. */
  readonly isHasty?: boolean
  /** Called when a block is durable. */
  readonly onCommitted?: (block: Block, hash: Uint8Array) => void
}

/** Blocks by their bytes on disk, so that a restarted node does not have to decode them again. */
const decoded = new WeakMap<Uint8Array, DecodedBlock>()
/** A starting node requests the nonces of a thousand blocks. */
const nonceTexts = new WeakMap<Block, readonly string[]>()

/** A chain on a simulated disk. Committed blocks still exist after a restart. */
export class ModelChain implements BlockStore {
  readonly #init: ModelChainInit
  readonly #genesis: DecodedBlock
  readonly #committed = new Emitter<BlockCommitted>()
  /** Blocks of this run. Others are read when requested. */
  readonly #blocks = new Map<number, DecodedBlock>()
  #height: number
  #proof: Uint8Array
  #tail: Promise<unknown> = Promise.resolve()

  constructor(init: ModelChainInit) {
    this.#init = init
    const { suite, membering, groupId = 1 } = init
    const header = genesisHeader({
      groupId,
      sealers: membering(0).sealers,
      consensusType: 'pbft',
      timestamp: 1_600_000_000_000n,
      txCountLimit: 1000,
      txGasLimit: 300_000_000,
      consensusTimeout: 3,
      epochSealerCount: 0,
      epochBlockCount: 0,
      isFreeStorage: false,
    })
    const block = { header, transactions: [], receipts: [], signatures: [] }
    this.#genesis = { block, hash: hashHeader(header, suite) }
    this.#height = this.#heightOnDisk()
    this.#proof = this.#proofOnDisk()
  }

  /** Blocks become durable in order, so binary search finds the highest. */
  #heightOnDisk(): number {
    let low = 0
    let high = 1
    while (this.#read(high) !== undefined) {
      low = high
      high *= 2
    }
    while (high - low > 1) {
      const middle = (low + high) >> 1
      if (this.#read(middle) === undefined) high = middle
      else low = middle
    }
    return low
  }

  #proofOnDisk(): Uint8Array {
    for (const bytes of this.#init.disk.read(blockName(this.#height))) {
      const content = unseal(bytes, this.#init.suite)
      if (content !== undefined) return decodeList(content).bytes(1)
    }
    return EMPTY_BYTES
  }

  #read(number: number): DecodedBlock | undefined {
    for (const bytes of this.#init.disk.read(blockName(number))) {
      const known = decoded.get(bytes)
      if (known !== undefined) return known
      const content = unseal(bytes, this.#init.suite)
      if (content === undefined) continue
      const block = decodeBlock(decodeList(content).bytes(0), this.#init.suite)
      decoded.set(bytes, block)
      return block
    }
    return undefined
  }

  #find(number: number): DecodedBlock | undefined {
    if (number === 0) return this.#genesis
    if (number < 0 || number > this.#height) return undefined
    const known = this.#blocks.get(number)
    if (known !== undefined) return known
    const block = this.#read(number)
    if (block !== undefined) this.#blocks.set(number, block)
    return block
  }

  #at(number: number): DecodedBlock {
    const found = this.#find(number)
    if (found === undefined) throw new RangeError(`no block ${number}`)
    return found
  }

  height(): number {
    return this.#height
  }

  head(): BlockHeader {
    return this.#at(this.#height).block.header
  }

  headHash(): Uint8Array {
    return this.#at(this.#height).hash
  }

  genesisHash(): Uint8Array {
    return this.#genesis.hash
  }

  hashOf(number: number): Uint8Array | undefined {
    return this.#find(number)?.hash
  }

  /** As hexadecimal text. The block must exist. */
  hashTextOf(number: number): HashText {
    return toHex(this.#at(number).hash)
  }

  block(number: number): Block | undefined {
    return this.#find(number)?.block
  }

  parts(number: number): BlockParts | undefined {
    const block = this.block(number)
    return block && partsOfBlock(block, this.#init.suite)
  }

  header(number: number): BlockHeader | undefined {
    return this.block(number)?.header
  }

  signatures(number: number): readonly BlockSignature[] {
    return this.block(number)?.signatures ?? []
  }

  encodedBlock(number: number): Uint8Array | undefined {
    const block = this.block(number)
    return block && encodeBlock(withoutReceipts(block), this.#init.suite)
  }

  nonces(number: number): readonly string[] {
    const block = this.block(number)
    if (block === undefined) return NONE
    const known = nonceTexts.get(block)
    if (known !== undefined) return known
    const texts = block.transactions.map(({ nonceText }) => nonceText)
    nonceTexts.set(block, texts)
    return texts
  }

  membership(): Membership {
    const { sealers, observers = [], workingSealers = sealers } = this.#init.membering(this.#height)
    return { sealers, workingSealers, observers, sealersInRowOrder: sealers }
  }

  systemConfig(key: string): SystemConfigValue | undefined {
    const { epoch } = this.#init
    if (epoch === undefined) return undefined
    const values = new Map([
      ['rpbft_epoch_sealer_num', epoch.workers],
      ['rpbft_epoch_block_num', epoch.blocks],
      ['notify_rotate', 0],
    ])
    const value = values.get(key)
    return value === undefined ? undefined : { value: String(value), enableNumber: 0 }
  }

  numberOf(hash: string): number | undefined {
    for (let number = this.#height; number >= 0; number--) {
      const own = this.hashOf(number)
      if (own !== undefined && toHex(own) === hash) return number
    }
    return undefined
  }

  // Only clients use these methods.

  transaction(): undefined {
    return undefined
  }

  receipt(): undefined {
    return undefined
  }

  transactionCount(): TransactionCount {
    return { blockNumber: this.#height, total: 0, failed: 0 }
  }

  codeOf(): Uint8Array {
    return new Uint8Array(0)
  }

  onCommit(listener: (event: BlockCommitted) => void): () => void {
    return this.#committed.on(listener)
  }

  execute(block: Block, options?: ExecutionOptions): ExecutedBlock {
    const index = block.transactions.findIndex(({ gas }) => gas === ENDLESS_GAS)
    if (index >= 0 && options?.isWorkLimited === true) {
      const details = { scope: 'transaction', index, limit: 0 }
      throw new BcosError('EXECUTOR_WORK_LIMIT', `transaction ${index} never ends`, { details })
    }
    return executeModel(this.head(), block, this.#init.suite, this.#init.machine)
  }

  accountOf(): AccountTotals {
    return { nonce: 0n, balance: 0n }
  }

  firstBlock(): number {
    return 1
  }

  addOlder(): Promise<void> {
    return Promise.reject(new RangeError('this chain has all of its blocks'))
  }

  commitProof(): Uint8Array | undefined {
    return this.#proof.length === 0 ? undefined : this.#proof
  }

  /** One after the other, because consensus and synchronisation may both commit. */
  async commit(
    executed: ExecutedBlock,
    signatures: readonly BlockSignature[],
    proof?: Uint8Array,
  ): Promise<void> {
    const turn = this.#tail.then(() => this.#commit(executed, signatures, proof))
    this.#tail = turn.catch(() => {})
    await turn
  }

  async #commit(
    executed: ExecutedBlock,
    signatures: readonly BlockSignature[],
    proof: Uint8Array = EMPTY_BYTES,
  ): Promise<void> {
    const { suite, disk, isHasty = false, onCommitted } = this.#init
    const { header } = executed.block
    const isNext =
      header.number === this.#height + 1 && equalBytes(header.parentHash, this.headHash())
    if (!isNext) {
      throw new BcosError('LEDGER_NOT_NEXT_BLOCK', `block ${header.number}`, { details: {} })
    }
    const block = { ...executed.block, signatures }
    const encoded = encodeBlock(withoutReceipts(block), suite)
    const bytes = seal(encodeList([encodeBytes(encoded), encodeBytes(proof)]), suite)
    const written = disk.write(blockName(header.number), bytes)
    if (!isHasty) await written
    const { hash } = executed
    this.#blocks.set(header.number, { block, hash })
    this.#height = header.number
    this.#proof = proof
    onCommitted?.(block, hash)
    this.#committed.emit({ block, hash })
  }
}

function withoutReceipts(block: Block): Block {
  return { ...block, receipts: [] }
}

function blockName(number: number): string {
  return `block/${number}`
}

function seal(bytes: Uint8Array, suite: CryptoSuite): Uint8Array {
  return concatBytes(suite.hash(bytes), bytes)
}

function unseal(bytes: Uint8Array, suite: CryptoSuite): Uint8Array | undefined {
  const content = bytes.subarray(32)
  return equalBytes(suite.hash(content), bytes.subarray(0, 32)) ? content : undefined
}
