/**
 * The parts of a group with all their methods, and what stands in for a method that an older part lacks.
 * @module
 */
import type {
  BlockExecutor,
  BlockStore,
  P2pNetwork,
  SyncedBlockCheck,
  Synchronizer,
  TxPool,
} from '../ports/index.ts'
import { type Complete, type Completer, completer, missing } from './with-defaults.ts'

const POOL = [
  'prefetch',
  'dueBytes',
  'nextNonce',
  'checkProposal',
  'dropForWork',
  'hasCppMembers',
  'noteHazard',
  'disputedHazards',
  'onDroppedForWork',
  'workRefusalOf',
] as const

/** A pool inside the node. */
export type CompletePool = Complete<TxPool, (typeof POOL)[number]>

const acceptsAll = (): undefined => undefined
const dropsNothing = (): void => {}

/** An older pool checks no proposal, drops nothing for its work, holds nothing back, and has no Ethereum transactions. */
export const completePool: Completer<
  Partial<TxPool>,
  CompletePool,
  (typeof POOL)[number]
> = /* @__PURE__ */ completer(POOL, (pool: Partial<TxPool>) => ({
  prefetch: () => {},
  dueBytes: () => pool.size?.() ?? 0,
  nextNonce: () => 0n,
  checkProposal: acceptsAll,
  dropForWork: dropsNothing,
  hasCppMembers: () => false,
  noteHazard: () => {},
  disputedHazards: () => [],
  onDroppedForWork: () => () => {},
  workRefusalOf: () => undefined,
}))

/** Whether the pool itself checks proposals, and not a default of {@link completePool}. */
export function checksProposals(pool: Pick<CompletePool, 'checkProposal'>): boolean {
  return pool.checkProposal !== acceptsAll
}

/** Whether the pool itself drops transactions for their work. Otherwise such a transaction would spoil every proposal. */
export function dropsForWork(pool: Pick<CompletePool, 'dropForWork'>): boolean {
  return pool.dropForWork !== dropsNothing
}

const SYNC = [
  'hasCppMembers',
  'difference',
  'prioritize',
  'whenHeld',
  'yieldTo',
  'commitProof',
] as const

/** A synchroniser inside the node. */
export type CompleteSync = Complete<Synchronizer, (typeof SYNC)[number]>

/** An older synchroniser reports no difference of execution, and never confirms that peers hold a transaction. */
export const completeSync: Completer<
  Pick<Synchronizer, 'hasten'>,
  CompleteSync,
  (typeof SYNC)[number]
> = /* @__PURE__ */ completer(SYNC, (sync: Pick<Synchronizer, 'hasten'>) => ({
  hasCppMembers: () => false,
  difference: () => undefined,
  prioritize: (transactions: readonly string[]) => sync.hasten(transactions),
  whenHeld: async () => false,
  commitProof: () => undefined,
  yieldTo: (write: Promise<void>) => write,
}))

/** A network inside the node. */
export type CompleteNetwork = Complete<P2pNetwork, 'isReceiving'>

/** An older network cannot tell a slow peer from a silent one. */
export const completeNetwork: Completer<
  Partial<P2pNetwork>,
  CompleteNetwork,
  'isReceiving'
> = /* @__PURE__ */ completer(['isReceiving'], () => ({ isReceiving: (_peer: string) => false }))

const CHAIN = ['firstBlock', 'addOlder'] as const

/** A block store inside the node. */
export type CompleteChain = Complete<BlockStore, (typeof CHAIN)[number]>

/** An older block store has all blocks, because it cannot start from a snapshot. */
export const completeChain: Completer<
  Partial<BlockStore>,
  CompleteChain,
  (typeof CHAIN)[number]
> = /* @__PURE__ */ completer(CHAIN, () => ({
  firstBlock: () => 1,
  addOlder: missing('chain', 'addOlder'),
}))

const CHECK = ['commitProof', 'isBcosTsPeer'] as const

/** The check of synchronised blocks inside the node. A consensus engine is one. */
export type CompleteBlockCheck = Complete<SyncedBlockCheck, (typeof CHECK)[number]>

/** An older engine has no proofs of commits, and may know peers by the former name of the method. */
export const completeBlockCheck: Completer<
  SyncedBlockCheck,
  CompleteBlockCheck,
  (typeof CHECK)[number]
> = /* @__PURE__ */ completer(CHECK, (check: SyncedBlockCheck) => ({
  commitProof: () => undefined,
  isBcosTsPeer: (nodeId: string) => check.isKin?.(nodeId) ?? false,
}))

const EXECUTOR = ['standingOf', 'trace', 'segments', 'openCalls'] as const

/** A block executor inside the node. */
export type CompleteExecutor = Complete<BlockExecutor, (typeof EXECUTOR)[number]>

/** An older executor admits every sender, and runs all transactions of a block one after the other. */
export const completeExecutor: Completer<
  Partial<BlockExecutor>,
  CompleteExecutor,
  (typeof EXECUTOR)[number]
> = /* @__PURE__ */ completer(
  EXECUTOR,
  (executor: Partial<BlockExecutor>): Pick<CompleteExecutor, (typeof EXECUTOR)[number]> => ({
    standingOf: () => ({}),
    trace: missing('executor', 'trace'),
    segments: ({ transactions: { length } }) =>
      length === 0 ? [] : [{ start: 0, end: length, units: undefined }],
    openCalls: (deadline) => (request) =>
      executor.call?.(request, deadline) ?? missing('executor', 'call')(),
  }),
)
