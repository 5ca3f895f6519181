/**
 * Transactions of a proposal: finds the missing ones, and answers peers that miss some (protocol/pbft §6).
 * @module
 */
import type { Block, Transaction } from '@bcos-ts/protocol'
import { recoverSendersNow } from '@bcos-ts/protocol/internal/codecs'
import type { BlockStore, CryptoSuite, Synchronizer, TxPool } from '@bcos-ts/protocol/ports'
import type {
  MissingTransaction,
  Proposal,
  TransactionsAnswer,
  TransactionsRequest,
} from '../pbft/messages.ts'
import type { CompleteProposal } from '../pbft/proposal.ts'
import type { PbftState } from '../pbft/state.ts'

/** The number of signatures that are checked together. An invalid signature wastes at most the checks of its batch. */
const SIGNATURE_BATCH = 64

type Chain = Pick<BlockStore, 'head' | 'block'>

interface Found {
  readonly missing: readonly MissingTransaction[]
  readonly whole: CompleteProposal | undefined
}

/** The complete proposal if the pool has all its transactions, decoded or not. */
export function lookUp(
  proposal: Proposal,
  {
    pool,
    sync,
  }: {
    readonly pool: Pick<TxPool, 'get'>
    readonly sync: Pick<Synchronizer, 'prioritize'>
  },
): CompleteProposal | undefined {
  const found = lookInPool(proposal, pool)
  if (found.whole !== undefined) return found.whole
  const missing = found.missing.map(({ hash }) => hash)
  sync.prioritize(missing)
  return lookInPool(proposal, pool).whole
}

/** The missing transactions of a proposal, or the complete proposal if none is missing. */
export function lookInPool(proposal: Proposal, pool: Pick<TxPool, 'get'>): Found {
  const transactions: Transaction[] = []
  const missing: MissingTransaction[] = []
  proposal.transactionHashes.forEach((hash, position) => {
    const transaction = pool.get(hash)
    if (transaction === undefined) missing.push({ hash, position })
    else transactions.push(transaction)
  })
  return { missing, whole: missing.length === 0 ? withBlock(proposal, transactions) : undefined }
}

function withBlock(proposal: Proposal, transactions: readonly Transaction[]): CompleteProposal {
  const block: Block = { header: proposal.header, transactions, receipts: [], signatures: [] }
  return { ...proposal, block }
}

/** The answer to a peer, if this node has the block and the request matches it. */
export function answerRequest(
  state: PbftState,
  request: TransactionsRequest,
  chain: Chain,
): TransactionsAnswer | undefined {
  const block = requestedBlock(state, request, chain)
  if (block?.header.number !== request.height) return undefined
  // With repeated positions, a short request would cause an answer of any size.
  const positions = new Set(request.missing.map(({ position }) => position))
  if (positions.size < request.missing.length) return undefined
  const transactions: Uint8Array[] = []
  for (const { hash, position } of request.missing) {
    const transaction = block.transactions[position]
    if (transaction?.hashText !== hash) return undefined
    transactions.push(transaction.raw)
  }
  return { height: request.height, hash: request.hash, transactions }
}

/**
 * The block whose transactions a peer requests, also if it is committed. A quorum can commit a block before the request of a slower sealer
 * arrives. Its transactions have then left all pools, so without an answer that sealer would wait for synchronisation, and the group with
 * it if it leads next.
 */
function requestedBlock(
  { round, lock, early }: PbftState,
  { height, hash }: TransactionsRequest,
  chain: Chain,
): Block | undefined {
  if (height === chain.head().number) return chain.block(height)
  const held = [round?.proposal, lock?.proposal, early]
  return held.find((one) => one?.hash === hash && one.block !== undefined)?.block
}

/**
 * The number of transactions before the first invalid signature. The pool applies the same check. A transaction it
 * refuses cannot be in a block of this node.
 */
export function countWellSigned(transactions: readonly Transaction[], suite: CryptoSuite): number {
  for (let at = 0; at < transactions.length; at++) {
    const one = transactions[at]!
    if (!one.isWellFormed(suite)) return at
    if (!one.isSenderKnown) recoverSendersNow(transactions.slice(at, at + SIGNATURE_BATCH), suite)
    if (one.sender(suite) === undefined) return at
  }
  return transactions.length
}
