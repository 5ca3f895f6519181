/**
 * Connects the parts of a member.
 * @module
 */
import type { NodeId } from '@bcos-ts/protocol'
import type { ConsensusEngine } from '@bcos-ts/protocol/ports'
import { Application } from './application.ts'
import { BatchDownload } from './batch-download.ts'
import { type AppliedBatch, BatchLog, type Submission } from './batch-log.ts'
import { Bundles } from './bundle.ts'
import { CatchUp } from './catch-up.ts'
import type { Background, Context } from './context.ts'
import { Delivery } from './delivery.ts'
import { createEngine } from './engine-host.ts'
import { HistoryCheck } from './history-check.ts'
import type { MemberName, OrdererInit } from './init.ts'
import { Links } from './links.ts'
import type { LogState } from './log-state.ts'
import { MemberHistory } from './member-history.ts'
import { Outbox } from './outbox.ts'
import { QuorumGuard } from './quorum-guard.ts'
import { Snapshots } from './snapshots.ts'
import { StoredVotes } from './stored-votes.ts'
import { Transport } from './transport.ts'
import { ValuePool } from './value-pool.ts'

/** What the parts need from their member. */
export interface Owner {
  /** Runs a task that `stop` waits for. Its failure stops the member. */
  readonly attempt: (action: string, task: () => Promise<void>) => Promise<void>
  readonly isValid: (value: Uint8Array) => boolean
  readonly onFailure: (error: Error) => void
  /** The log has a further batch, or continues after a snapshot. */
  readonly onAdvanced: (submissions: readonly Submission[]) => void
  /** Another member has brought a change of the members. */
  readonly onChange: () => void
}

export interface Parts {
  readonly application: Application
  readonly catchUp: CatchUp
  readonly delivery: Delivery
  readonly download: BatchDownload
  readonly engine: ConsensusEngine
  readonly guard: QuorumGuard
  readonly history: MemberHistory
  readonly historyCheck: HistoryCheck
  readonly links: Links
  readonly log: BatchLog
  readonly outbox: Outbox
  readonly pool: ValuePool
  readonly snapshots: Snapshots
  readonly transport: Transport
  readonly votes: StoredVotes
}

export function createParts(init: OrdererInit<MemberName>, context: Context, owner: Owner): Parts {
  const { attempt, isValid, onFailure, onAdvanced, onChange } = owner
  const background: Background = (action, task) => void attempt(action, task)
  const state = (): LogState => log.state
  const bundles = new Bundles(context)
  const history = new MemberHistory(context)
  const transport = new Transport(init, context)
  const links = new Links(transport, context)
  const onBatch = (batch: AppliedBatch): void => {
    const callers = batch.submissions.map(({ id }) => outbox.take(id))
    delivery.addBatch(batch, callers)
    onAdvanced(batch.submissions)
  }
  const log = new BatchLog({ context, bundles, history, onBatch })
  const application = new Application({ init, head: () => log.head, onFailure })
  const afterBatch = (batch: AppliedBatch): Promise<void> => snapshots.afterBatch(batch)
  const delivery = new Delivery({ application, background, afterBatch })
  const isHeld = (): boolean => delivery.isBehind
  const pool = new ValuePool({ keyring: context.keyring, bundles, state, isValid, isHeld })
  const historyCheck = new HistoryCheck(context, log, links)
  const shared = { context, log, history, historyCheck, transport, links, delivery, background }
  const votes = new StoredVotes(shared)
  const proposers = (): NodeId[] =>
    context.protocol.hasOneLeader
      ? [engine.status().leader ?? []].flat()
      : [...state().members.keys()]
  const outbox = new Outbox({ ...shared, bundles, pool, proposers, state })
  const onInstalled = (): void => {
    onAdvanced([])
    engine.onBlockCommitted()
    catchUp.tellAll()
  }
  const options = init.snapshots
  const snapshots = new Snapshots({ ...shared, application, options, onFailure, onInstalled })
  const download: BatchDownload = new BatchDownload({
    ...shared,
    isHeld: () => delivery.isBehind || snapshots.replacesLog,
    isEngineBusy: () => votes.isWriting,
    requestBatch: (from, batch) => catchUp.requestBatch(from, batch),
    onBatch: () => engine.onBlockCommitted(),
  })
  const catchUp = new CatchUp({ ...shared, snapshots, download, onChange })
  const engine = createEngine(init, {
    ...shared,
    pool,
    votes,
    isHeld,
    onFailure,
    commit: (batch) =>
      attempt('storing a batch', () => delivery.room().then(() => log.append(batch))),
  })
  const guard = new QuorumGuard(context, links, state)
  const own = { application, catchUp, download, engine, guard, outbox, pool, snapshots }
  return { ...shared, ...own, votes }
}
