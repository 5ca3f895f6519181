import {
  equalBytes,
  InvariantViolation,
  isBcosError,
  messageOf,
  toHex,
} from '@bcos-ts/common/internal'
import {
  type Block,
  type CryptoSuite,
  type DecodedBlock,
  type HashText,
  InvalidBlockError,
  recoverSenders,
  type SignatureBatches,
  transactionsRoot,
  TX_COUNT_LIMIT_DEFAULT,
  type VersionRules,
} from '@bcos-ts/protocol/internal'
import type {
  BlockExecutor,
  BlockStore,
  ExecutedBlock,
  SyncedBlockCheck,
  SyncedBlockEvidence,
} from '@bcos-ts/protocol/ports'
import type { BlockCommitter, CommitBlock } from '../../committer.ts'
import type { CommitEvidence, ImportOutcome } from './state.ts'
import { readSyncedBlock, successorOf } from './synced-block.ts'

export interface ImportComponents {
  readonly suite: CryptoSuite
  readonly chain: Pick<BlockStore, 'height' | 'headHash' | 'systemConfig'>
  readonly executor: Pick<BlockExecutor, 'execute'>
  readonly committer: Pick<BlockCommitter, 'exclusively'>
  readonly consensus: Pick<SyncedBlockCheck, 'checkSyncedBlock'>
  /** Verifies signatures on other cores. If absent, they are verified during execution. */
  readonly signatures?: SignatureBatches | undefined
  /** Rules of the chain's format version. @default those of 2.9 */
  readonly rules?: VersionRules | undefined
}

/** A block of a peer with signatures of a quorum, and its execution result on this node. */
export interface DifferingBlock {
  readonly bytes: Uint8Array
  readonly block: Block
  readonly hash: Uint8Array
  readonly own: ExecutedBlock
}

export interface ImportRules {
  /** Hashes of blocks whose result on this node is known to differ. Those blocks are not executed again. */
  readonly differing: readonly HashText[]
  /** Called when the execution result differs from the block's header, before another block can be committed. */
  readonly onDifference: (found: DifferingBlock) => void
  readonly evidence: CommitEvidence
  /**
   * Whether the wait for evidence that the block was committed has timed out. The block is then
   * accepted on its signatures alone.
   */
  readonly isOverdue: boolean
}

const refused = (reason: string): ImportOutcome => ({ type: 'refused', reason })
const NO_VERDICT =
  'checkSyncedBlock of the engine must return { refusal } or { signatures, isDecided }, and no promise'
const failed = (reason: string): ImportOutcome => ({ type: 'failed', reason })

/**
 * Adds a block of a peer to the chain after all checks (protocol/synchronisation §7): its hash, its transactions root, its parent, its
 * signatures, and whether execution gives the same header.
 */
export async function importBlock(
  bytes: Uint8Array,
  components: ImportComponents,
  rules: ImportRules,
): Promise<ImportOutcome> {
  const { suite, chain, committer, signatures, rules: format } = components
  let decoded: DecodedBlock
  try {
    decoded = readOnce(bytes, { suite, transactionsMax: transactionsMax(chain), format })
  } catch (error) {
    if (!isBcosError(error)) throw error
    return refused(messageOf(error))
  }
  const { transactions } = decoded.block
  const hashText = toHex(decoded.hash)
  if (rules.differing.includes(hashText)) {
    return { type: 'differs', hash: hashText, reason: 'as before' }
  }
  if (signatures?.isSharing === true) await recoverSenders(transactions, signatures)
  const { isOverdue, evidence } = rules
  return committer.exclusively((commit) =>
    addToChain(decoded, components, {
      commit,
      isOverdue,
      evidence: evidenceOf(evidence, suite),
      onDifference: (own) => rules.onDifference({ bytes, ...decoded, own }),
    }),
  )
}

/** Cache of decoded and checked blocks. A block that waits for evidence of its commit is imported more than once. */
const read = new WeakMap<Uint8Array, DecodedBlock>()

/** Decodes a block once and checks its transactions root. Throws the errors of `readSyncedBlock`, and `PROTOCOL_INVALID_BLOCK`. */
function readOnce(
  bytes: Uint8Array,
  terms: {
    readonly suite: CryptoSuite
    readonly transactionsMax: number
    readonly format: VersionRules | undefined
  },
): DecodedBlock {
  const known = read.get(bytes)
  if (known !== undefined) return known
  const decoded = readSyncedBlock(bytes, terms)
  const { header, transactions } = decoded.block
  const root = transactionsRoot(transactions, terms.suite, terms.format)
  if (!equalBytes(root, header.transactionsRoot)) {
    throw new InvalidBlockError('transactionsRoot', 'it is not that of its transactions')
  }
  read.set(bytes, decoded)
  return decoded
}

function evidenceOf(
  { claims, next, proof }: CommitEvidence,
  suite: Pick<CryptoSuite, 'hash'>,
): SyncedBlockEvidence {
  return { claims, proof, next: next && successorOf(next.bytes, suite) }
}

function transactionsMax(chain: Pick<BlockStore, 'systemConfig'>): number {
  return Number(chain.systemConfig('tx_count_limit')?.value ?? TX_COUNT_LIMIT_DEFAULT)
}

async function addToChain(
  { block, hash }: DecodedBlock,
  components: ImportComponents,
  rules: {
    readonly commit: CommitBlock
    readonly evidence: SyncedBlockEvidence
    readonly isOverdue: boolean
    readonly onDifference: (own: ExecutedBlock) => void
  },
): Promise<ImportOutcome> {
  const { chain, consensus } = components
  const { header } = block
  if (header.number !== chain.height() + 1) return { type: 'stale' }
  if (!equalBytes(header.parentHash, chain.headHash()))
    return refused('its parent is another block')
  try {
    const verdict = consensus.checkSyncedBlock(block, hash, rules.evidence)
    if (verdict?.refusal !== undefined) return refused(verdict.refusal)
    // A custom engine may be plain JavaScript. If it returns `false` or a promise, that must not count as acceptance.
    if (!Array.isArray(verdict?.signatures)) return failed(NO_VERDICT)
    if (!verdict.isDecided && !rules.isOverdue) return { type: 'undecided' }
    const executed = components.executor.execute(block)
    if (!equalBytes(executed.hash, hash)) {
      rules.onDifference(executed)
      const reason = differenceOf(executed, { block, hash })
      return { type: 'differs', hash: toHex(hash), reason }
    }
    await rules.commit(executed, verdict.signatures, verdict.proof)
    return { type: 'committed' }
  } catch (error) {
    if (error instanceof InvariantViolation) throw error
    return { type: 'failed', reason: messageOf(error), isOutage: isOutage(error) }
  }
}

/**
 * Whether an error, or its cause, says that the database server does not answer. A full disk does not count, because it
 * pauses and restarts the whole group.
 */
function isOutage(error: unknown): boolean {
  return (
    isBcosError(error, 'STORAGE_UNAVAILABLE') || (error instanceof Error && isOutage(error.cause))
  )
}

function differenceOf(executed: ExecutedBlock, { block, hash }: DecodedBlock): string {
  const { stateRoot, receiptsRoot } = executed.block.header
  const roots = [
    ...(equalBytes(stateRoot, block.header.stateRoot) ? [] : ['stateRoot']),
    ...(equalBytes(receiptsRoot, block.header.receiptsRoot) ? [] : ['receiptsRoot']),
  ]
  return (
    `execution gives the hash ${toHex(executed.hash)}, but the block is ${toHex(hash)}` +
    ` (different: ${roots.length === 0 ? 'other fields' : roots.join(', ')})`
  )
}
