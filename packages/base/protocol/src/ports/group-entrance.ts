import type { JsonValue } from '../json.ts'
import type { HashText } from '../primitives.ts'
import type { Transaction } from '../transaction.ts'
import type { BlockCommitted, NodeRole } from './block-store.ts'
import type { ImportResult, SubmissionOutcome } from './tx-pool.ts'

/**
 * How transports and programs reach a group. It behaves the same on whichever thread the group runs. Each function sees
 * the transactions of every earlier `submit`, also of one that has not resolved yet.
 */
export interface GroupEntrance {
  /** Passes transactions of clients to the pool, in order. An `Error` stands for one that the pool could not examine. */
  submit(submissions: readonly GroupSubmission[]): Promise<readonly (ImportResult | Error)[]>
  /** Runs JSON-RPC methods about the group, in order. Resolves with the text of each answer. */
  answer(requests: readonly ParsedRequest[], terms?: AnswerTerms): Promise<readonly string[]>
  status(): Promise<EntranceStatus>
  /** Whether enough nodes have a submitted transaction within this time. */
  whenHeld(hash: HashText, timeoutMs: number): Promise<boolean>
  /** The returned function removes the listener. */
  onCommit(listener: (event: BlockCommitted) => void): () => void
}

/** A transaction of either kind for {@link GroupEntrance.submit}. */
export interface GroupSubmission {
  readonly transaction: Transaction
  /** Called at most once, and only for a transaction that the pool has accepted. */
  readonly onOutcome?: ((outcome: SubmissionOutcome) => void) | undefined
}

/** A JSON-RPC request whose form and rights have been checked. */
export interface ParsedRequest {
  /** Decides the meaning of `method`, and the form of the answer. */
  readonly dialect: '2.x' | 'ethereum'
  readonly id: JsonValue
  readonly method: string
  readonly params: readonly JsonValue[]
}

/** For whom {@link GroupEntrance.answer} works. */
export interface AnswerTerms {
  /** A token or an address. The calls of different clients take turns. */
  readonly client?: string | undefined
  /** The requests per second of that client, which large answers use up. @default no limit */
  readonly rate?: number | undefined
  /** Characters of earlier answers to the same batch, which count towards its limit. @default 0 */
  readonly answered?: number | undefined
  /** That limit. Later requests are refused. @default 100 MiB */
  readonly answeredMax?: number | undefined
}

/** The state of a group at the time of the question. */
export interface EntranceStatus {
  readonly height: number
  readonly pendingCount: number
  readonly role: NodeRole
}
