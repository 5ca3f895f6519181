/**
 * Connects the parts of a member.
 * @module
 */
import type { NodeId } from '@bcos-ts/protocol'
import type { BuiltInEngine, Standing } from '../driver/standing.ts'
import { Application } from './application.ts'
import type { AwaitedValues } from './awaited-values.ts'
import { BatchDownload } from './batch-download.ts'
import { type AppliedBatch, BatchLog } from './batch-log.ts'
import { Bundles } from './bundle.ts'
import { CatchUp } from './catch-up.ts'
import type { Background, Context } from './context.ts'
import { Delivery } from './delivery.ts'
import { createEngine } from './engine-host.ts'
import { HistoryCheck } from './history-check.ts'
import type { MemberName, OrdererOptions } from './init.ts'
import { KeptCalls } from './kept-calls.ts'
import { Links } from './links.ts'
import type { LogState } from './log-state.ts'
import { MemberChanges } from './member-changes.ts'
import { MemberHistory } from './member-history.ts'
import { Outbox, type Propose } from './outbox.ts'
import { Progress } from './progress.ts'
import { QuorumGuard } from './quorum-guard.ts'
import { Reads } from './reads.ts'
import { Report } from './report.ts'
import { ResultCheck } from './result-check.ts'
import { ResultChecksums } from './result-checksums.ts'
import { Snapshots } from './snapshots.ts'
import { StoredVotes } from './stored-votes.ts'
import { Timekeeper } from './timekeeper.ts'
import { Transport } from './transport.ts'
import { ValuePool } from './value-pool.ts'

/** What the parts need from their member. */
export interface Owner {
  /** Runs a task that `stop` waits for. Its failure stops the member. */
  readonly attempt: (action: string, task: () => Promise<void>) => Promise<void>
  readonly awaited: AwaitedValues
  readonly propose: Propose
  readonly isValid: (value: Uint8Array) => boolean
  readonly onFailure: (error: Error) => void
  /** Called when the log has a further batch. Without a batch, the log continues after a snapshot. */
  readonly onAdvanced: (batch?: AppliedBatch) => void
  /** Called when another member has brought a change of the members. */
  readonly onChange: () => void
}

export interface Parts extends Pick<Owner, 'awaited' | 'propose'> {
  readonly application: Application
  readonly catchUp: CatchUp
  readonly changes: MemberChanges
  readonly delivery: Delivery
  readonly download: BatchDownload
  readonly engine: BuiltInEngine
  readonly guard: QuorumGuard
  readonly history: MemberHistory
  readonly historyCheck: HistoryCheck
  readonly kept: KeptCalls
  readonly links: Links
  readonly log: BatchLog
  readonly outbox: Outbox
  readonly pool: ValuePool
  readonly progress: Progress
  readonly reads: Reads
  readonly report: Report
  readonly resultCheck: ResultCheck
  readonly snapshots: Snapshots
  readonly timekeeper: Timekeeper
  readonly transport: Transport
  readonly votes: StoredVotes
}

/** The parts that hold the log and deliver it. `later` returns the parts that build on them. */
function createLogParts(
  init: OrdererOptions<MemberName, unknown>,
  context: Context,
  { attempt, awaited, propose, onFailure, onAdvanced }: Owner,
  later: () => Parts,
) {
  const background: Background = (action, task) => void attempt(action, task)
  const state = (): LogState => log.state
  const bundles = new Bundles(context)
  const history = new MemberHistory(context)
  const transport = new Transport(init, context)
  const links = new Links(transport, context)
  const onBatch = (batch: AppliedBatch): void => {
    const callers = batch.submissions.map(({ id }) => later().outbox.take(id))
    delivery.addBatch(batch, callers)
    onAdvanced(batch)
  }
  const log = new BatchLog({ context, bundles, history, onBatch })
  const kept = new KeptCalls(context)
  const application = new Application({ init, kept, head: () => log.head, onFailure })
  const checksums = new ResultChecksums()
  const delivery = new Delivery({
    application,
    kept,
    checksums,
    background,
    nameOf: (id) => transport.copyOfName(id),
    afterBatch: (batch) => later().snapshots.afterBatch(batch),
  })
  const historyCheck = new HistoryCheck(context, log, links)
  const resultCheck = new ResultCheck({
    context,
    checksums,
    delivery,
    history,
    links,
    state,
    onFailure,
  })
  const progress = new Progress(context, links, state)
  const standing = (): Standing | undefined => later().engine.standing()
  const snapshotFormat = application.formats.at(-1)!
  const ofLog = { log, state, bundles, history, historyCheck, resultCheck }
  const ofGroup = { transport, links, progress, standing }
  const ofProgram = { init, application, delivery, kept, snapshotFormat, awaited, propose }
  return { context, background, ...ofLog, ...ofGroup, ...ofProgram }
}

export function createParts(
  init: OrdererOptions<MemberName, unknown>,
  context: Context,
  owner: Owner,
): Parts {
  const { attempt, isValid, onFailure, onAdvanced, onChange } = owner
  const shared = createLogParts(init, context, owner, () => parts)
  const { log, state, delivery, standing } = shared
  const isHeld = (): boolean => delivery.isBehind
  const isVoter = (): boolean => state().members.has(context.self)
  const pool = new ValuePool({ ...shared, keyring: context.keyring, isValid, isHeld })
  const votes = new StoredVotes(shared)
  const proposers = (): NodeId[] =>
    context.protocol.hasOneLeader ? [standing()?.leader ?? []].flat() : [...state().members.keys()]
  const timekeeper = new Timekeeper(shared)
  const outbox = new Outbox({ ...shared, pool, proposers, times: () => timekeeper.times() })
  const onInstalled = (): void => {
    onAdvanced()
    engine.onBlockCommitted()
    catchUp.tellAll()
  }
  const snapshots = new Snapshots({ ...shared, options: init.snapshots, onInstalled })
  const download: BatchDownload = new BatchDownload({
    ...shared,
    isVoter,
    isHeld: () => delivery.isBehind || snapshots.replacesLog,
    isEngineBusy: () => votes.isWriting,
    onBatch: () => engine.onBlockCommitted(),
  })
  const catchUp = new CatchUp({ ...shared, snapshots, onChange })
  const engine = createEngine(init, {
    ...shared,
    pool,
    votes,
    isHeld,
    onLeader: () => outbox.onHeartbeat(),
    onFailure,
    commit: (batch) =>
      attempt('storing a batch', () => delivery.room().then(() => log.append(batch))),
  })
  const guard = new QuorumGuard(shared)
  const changes = new MemberChanges({ ...shared, guard })
  const reads = new Reads({
    ...shared,
    onHead: (from, head) => void (isVoter() || download.noteHead(from, head)),
  })
  const report = new Report({ ...shared, snapshots })
  const own = { catchUp, changes, download, engine, guard, outbox, pool, reads, report }
  const parts: Parts = { ...shared, ...own, snapshots, timekeeper, votes }
  return parts
}
