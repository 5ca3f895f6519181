import {
  catchRejection,
  copyOfArgument,
  equalBytes,
  every,
  InvalidArgumentError,
  messageOf,
  saysYes,
  SerialQueue,
} from '@bcos-ts/common/internal'
import {
  ConsensusError,
  HistoryDiffersError,
  HostFailedError,
  OutcomeUnknownError,
  ReadFailedError,
  ValueRefusedError,
} from '../errors.ts'
import { AwaitedValues } from './awaited-values.ts'
import { encodeBackup, type Origin, originOf } from './backup.ts'
import type { AppliedBatch } from './batch-log.ts'
import { KEY_BYTES_MAX, VALUE_BYTES_MAX } from './bundle.ts'
import { call } from './calls.ts'
import { type Context, contextOf } from './context.ts'
import { isAbstaining, LOST_VOTES } from './engine-host.ts'
import { HEARTBEAT_MS } from './heartbeat.ts'
import type {
  CallOptions,
  MemberChangeOptions,
  MemberChangeResult,
  MemberName,
  OrdererOptions,
  OrdererMember,
  OrderOptions,
} from './init.ts'
import { type Goal, goalOf, tallyVotes } from './member-votes.ts'
import type { Entry } from './outbox.ts'
import { createParts, type Parts } from './parts.ts'
import { Router } from './router.ts'
import { DAMAGED_SNAPSHOT } from './snapshots.ts'
import type { MemberStatus } from './status.ts'

/**
 * One member of a replicated state machine. It orders any values with the PBFT or the Raft of the chain, and with any
 * signature scheme. Throws `CONSENSUS_INVALID_ORDERER`.
 */
export function createOrderer<TResult = void>(
  init: OrdererOptions<Uint8Array, TResult>,
): OrdererMember<Uint8Array, TResult>
export function createOrderer<TResult = void>(
  init: OrdererOptions<number, TResult>,
): OrdererMember<number, TResult>
export function createOrderer(
  init: OrdererOptions<MemberName, unknown>,
): OrdererMember<MemberName, unknown> {
  return new Member(init, contextOf(init))
}

/** The time from a call of `start` to the next call of `stop`. */
interface Run {
  readonly started: Promise<void>
  /** Stops the heartbeat timer. It is defined once the stored log has been delivered. */
  stopHeartbeat?: () => void
}

/** The methods of a member. Starts and stops its parts. */
class Member implements OrdererMember<MemberName, unknown> {
  readonly #init: OrdererOptions<MemberName, unknown>
  readonly #context: Context
  readonly #parts: Parts
  readonly #router: Router
  readonly #awaited: AwaitedValues
  /** Runs starts and stops one after the other: the writes of one run must end before the next run reads its records. */
  readonly #lifecycle = new SerialQueue()
  readonly #tasks = new Set<Promise<void>>()
  /** The backup that this log begins with, until it is loaded. */
  #origin: Origin | undefined
  #run: Run | undefined
  #isFlushDue = false
  /** Whether `start` is reading the store. Meanwhile `start` reports a failure, and not `onFailure`. */
  #isReadingStore = false
  #failure: Error | undefined

  constructor(init: OrdererOptions<MemberName, unknown>, context: Context) {
    this.#init = init
    this.#context = context
    this.#origin = init.backup === undefined ? undefined : originOf(init.backup, context)
    this.#awaited = new AwaitedValues(context.timeouts, () => this.#obstacle())
    this.#parts = createParts(init, context, {
      awaited: this.#awaited,
      propose: (entry) => this.#propose(entry),
      attempt: (action, task) => this.#attempt(action, task),
      isValid: (value) => this.#isValid(value),
      onFailure: (error) => this.#fail(this.#failureOf('ordering values', error)),
      onAdvanced: (batch) => this.#onAdvanced(batch),
      onChange: () => this.#onMembers(),
    })
    this.#router = new Router(context, this.#parts)
  }

  async start(): Promise<void> {
    // A failed member cannot start again, because a part of a batch may not have been delivered.
    if (this.#failure !== undefined) throw this.#failure
    const run: Run = (this.#run ??= { started: this.#lifecycle.run(() => this.#start(run)) })
    try {
      await run.started
    } catch (error) {
      if (this.#run === run) await this.stop()
      throw error
    }
  }

  async #start(run: Run): Promise<void> {
    if (this.#run === run) await this.#readStore()
    if (this.#failure !== undefined) throw this.#failure
    if (this.#run !== run) return
    run.stopHeartbeat = every(
      this.#context.timers,
      HEARTBEAT_MS,
      () => void this.#attempt('sending a heartbeat', async () => this.#onHeartbeat()),
    )
    this.#onMembers()
    await this.#parts.engine.start()
    if (this.#run !== run) return
    this.#parts.catchUp.tellAll()
    this.#flushSoon()
  }

  async #readStore(): Promise<void> {
    const { votes, history, snapshots, log, delivery, application } = this.#parts
    const delivered = async (): Promise<void> => {
      await delivery.idle()
      if (this.#failure !== undefined) throw this.#failure
    }
    this.#isReadingStore = true
    try {
      delivery.resume()
      history.open(votes.open())
      await snapshots.open()
      if (this.#origin !== undefined) await snapshots.beginWith(this.#origin)
      this.#origin = undefined
      this.#onAdvanced()
      await delivered()
      await log.replay(delivered)
      votes.check()
    } catch (error) {
      // The failure is permanent if the application has got only a part of the log.
      if (application.isStarted) {
        this.#failure ??= this.#failureOf('delivering the stored log', error)
      }
      throw this.#failure ?? error
    } finally {
      this.#isReadingStore = false
    }
  }

  async stop(): Promise<void> {
    const wasReady = this.#isReady
    if (wasReady) this.#parts.delivery.pause()
    this.#run?.stopHeartbeat?.()
    this.#run = undefined
    const stopped = this.#parts.engine.stop()
    // A member with another history must see the difference for long enough to report it too.
    if (wasReady && !(this.#failure instanceof HistoryDiffersError)) this.#parts.links.sayGoodbye()
    const waiting = this.#awaited.take()
    await this.#lifecycle.run(async () => {
      await stopped
      await this.#parts.log.idle()
      while (this.#tasks.size > 0) await Promise.all(this.#tasks)
      for (const settle of waiting) settle(new OutcomeUnknownError('stop', this.#failure))
    })
  }

  submit(value: Uint8Array): boolean {
    const bytes = copyOfArgument(value, 'value')
    return this.#propose({ bytes, isVote: false, settle: undefined }) === undefined
  }

  async order(value: Uint8Array, options: OrderOptions = {}): Promise<number> {
    const bytes = copyOfArgument(value, 'value')
    this.#requireRun()
    return this.#awaited.wait(options, (settle) => {
      const refusal = this.#propose({ bytes, isVote: false, settle })
      if (refusal !== undefined) throw new ValueRefusedError(refusal)
    })
  }

  async call(value: Uint8Array, options: CallOptions = {}): Promise<unknown> {
    const bytes = copyOfArgument(value, 'value')
    this.#requireRun()
    // A call with an idempotency key waits for the start, because only the store tells which keys are used.
    if (options.key !== undefined && !this.#isReady) await this.#started()
    return call(this.#parts, bytes, options)
  }

  async read<T>(query: () => T, options: OrderOptions = {}): Promise<Awaited<T>> {
    if (typeof query !== 'function')
      throw new InvalidArgumentError('query', 'must be a function that reads the state')
    const { reads, history } = this.#parts
    if (history.isRemoved(this.#context.self))
      throw new ReadFailedError('this member has been removed')
    await this.#whenReadable()
    return this.#awaited.waitToRead(
      options,
      (settle) => reads.add(settle),
      () => Promise.resolve(query()),
    )
  }

  async backup(options: OrderOptions = {}): Promise<Uint8Array> {
    const { application, delivery, kept } = this.#parts
    application.requireSnapshots()
    await this.#whenReadable()
    let bytes: Uint8Array = new Uint8Array()
    await this.#awaited.waitToRead(
      options,
      (settle) =>
        delivery.afterwards(async () => {
          const { position } = delivery
          const format = Math.max(delivery.snapshotFormat, application.formats[0]!)
          const about = { position, format, hasLastingKeys: kept.time !== undefined }
          bytes = encodeBackup(await application.save(format), about, this.#context)
          settle(position)
        }),
      () => {},
    )
    return bytes
  }

  addMember(publicKey: Uint8Array, options?: MemberChangeOptions): Promise<MemberChangeResult> {
    return this.#vote(publicKey, 'voter', options)
  }

  addLearner(publicKey: Uint8Array, options?: MemberChangeOptions): Promise<MemberChangeResult> {
    return this.#vote(publicKey, 'learner', options)
  }

  removeMember(publicKey: Uint8Array, options?: MemberChangeOptions): Promise<MemberChangeResult> {
    return this.#vote(publicKey, 'none', options)
  }

  status(): MemberStatus {
    return this.#parts.report.status()
  }

  receive(bytes: Uint8Array, sender: MemberName): void {
    // Copies the message, because parts of it are kept, and a socket may use its buffer again.
    const message = copyOfArgument(bytes, 'message')
    const from = this.#senderArgument(sender)
    if (this.#isReady) this.#router.receive(message, from)
  }

  get #isReady(): boolean {
    return this.#run?.stopHeartbeat !== undefined
  }

  #senderArgument(from: MemberName): MemberName {
    if (typeof this.#init.self !== 'number') return copyOfArgument(from, 'from')
    if (typeof from === 'number') return from
    throw new InvalidArgumentError('from', 'must be the position of a member, as self is')
  }

  #onHeartbeat(): void {
    const { links, historyCheck, guard, progress, snapshots, download, catchUp } = this.#parts
    const { outbox, reads, changes, report, resultCheck, timekeeper, votes } = this.#parts
    for (const part of [
      links,
      historyCheck,
      guard,
      progress,
      snapshots,
      download,
      catchUp,
      outbox,
      reads,
      timekeeper,
      resultCheck,
    ])
      part.onHeartbeat()
    changes.update()
    report.recordMetrics()
    votes.flush()
    if (isAbstaining(this.#parts.engine)) this.#context.warnOnce(LOST_VOTES)
    if (this.#parts.delivery.isBehind)
      this.#context.warnOnce(
        '32 MiB wait for deliver or save, so this member proposes nothing until they return',
      )
  }

  /** Why this member cannot order values now, as far as it can tell. */
  #obstacle(): string | undefined {
    const { guard, delivery, engine, changes } = this.#parts
    if (isAbstaining(engine)) return LOST_VOTES
    if (delivery.lacksState) return DAMAGED_SNAPSHOT
    const hasLeader = engine.standing()?.leader !== undefined
    const ofLeader = hasLeader
      ? undefined
      : 'This member hears no leader: connect it to every other voter'
    return guard.obstacle() ?? changes.obstacle() ?? ofLeader
  }

  async #vote(
    publicKey: Uint8Array,
    goal: Goal,
    options: MemberChangeOptions = {},
  ): Promise<MemberChangeResult> {
    const key = keyArgument(publicKey)
    const { keyring } = this.#context
    const { members } = this.#parts.log.state
    if (goal !== 'voter' && members.size === 1 && members.has(keyring.idOf(key)))
      throw new ValueRefusedError('the last member cannot be removed')
    // The removal of an unknown key is refused. For a mistyped key, `isDone` would say that the real member is gone.
    const isKnown =
      keyring.find(key) !== undefined || tallyVotes(members).some((one) => equalBytes(one.key, key))
    if (goal === 'none' && !isKnown)
      throw new ValueRefusedError('this key has never been a member, and has no vote')
    this.#requireRun()
    if (!this.#isReady) await this.#started()
    return this.#parts.changes.vote({ key, goal }, options)
  }

  #requireRun(): void {
    if (this.#run === undefined)
      throw new ValueRefusedError('this member does not run', this.#failure)
  }

  /** Waits for a start that is still delivering the stored log. Its failure is reported to its own caller. */
  async #started(): Promise<void> {
    await this.#run?.started.catch(() => {})
  }

  async #whenReadable(): Promise<void> {
    if (!this.#isReady) await this.#started()
    if (!this.#isReady) throw new ReadFailedError('this member does not run', this.#failure)
  }

  /** Adds a value or a vote to the outbox, or returns the reason for a refusal. */
  #propose(entry: Entry): string | undefined {
    const { bytes, isVote, settle } = entry
    const { outbox } = this.#parts
    if (this.#failure !== undefined) return 'this member has failed'
    // Nothing would end the wait of a call whose member has stopped meanwhile.
    if (settle !== undefined && this.#run === undefined) return 'this member does not run'
    const refusal = this.#whyNoVote()
    if (refusal !== undefined) return refusal
    if (bytes.length > VALUE_BYTES_MAX) return 'it is longer than 1 MiB'
    if (!isVote && !this.#isValid(bytes)) return 'isValid refuses it'
    if (!outbox.add(entry)) return 'too many values are waiting'
    this.#flushSoon()
    return undefined
  }

  /** Why this member has no vote, and will get none. */
  #whyNoVote(): string | undefined {
    const { self } = this.#context
    const { history, log, catchUp } = this.#parts
    if (history.isRemoved(self)) return 'this member has been removed'
    const isLearner = !catchUp.isVoter(self) && goalOf(log.state, self) === 'learner'
    return isLearner ? 'this member is a learner, and can only read' : undefined
  }

  #isValid(value: Uint8Array): boolean {
    const init = this.#init
    return (
      init.isValid === undefined || saysYes(() => init.isValid?.(new Uint8Array(value)) ?? true)
    )
  }

  /** Sends the outbox after this turn of the event loop, so that the values which the program submits in one turn share a bundle. */
  #flushSoon(): void {
    if (this.#isFlushDue || !this.#isReady) return
    this.#isFlushDue = true
    this.#context.timers.after(0, () => {
      this.#isFlushDue = false
      if (this.#isReady)
        void this.#attempt('sending values', async () => this.#parts.outbox.flush())
    })
  }

  #onAdvanced(batch?: AppliedBatch): void {
    const { pool, outbox, catchUp, engine, reads, changes } = this.#parts
    const { protocol, self } = this.#context
    pool.update(batch?.submissions ?? [])
    outbox.update()
    if (this.#isReady && batch !== undefined && batch.after.changes > batch.before.changes)
      catchUp.spreadChange(batch, protocol.hasOneLeader && engine.standing()?.leader === self)
    this.#onMembers()
    if (!this.#isReady) return
    reads.update()
    changes.update()
    this.#flushSoon()
  }

  /** Called when the members may have changed. */
  #onMembers(): void {
    if (this.#whyNoVote() !== undefined) this.#parts.outbox.abandon()
    if (this.#isReady) this.#parts.report.announceMembers()
  }

  /** Runs a task that `stop` waits for. Its failure stops this member. */
  #attempt(action: string, task: () => Promise<void>): Promise<void> {
    const attempt: Promise<void> = task()
      .catch((error: unknown) => this.#fail(this.#failureOf(action, error)))
      .finally(() => this.#tasks.delete(attempt))
    this.#tasks.add(attempt)
    return attempt
  }

  #failureOf(action: string, error: unknown): Error {
    return error instanceof ConsensusError
      ? error
      : new HostFailedError(action, this.#parts.log.head, error)
  }

  #fail(failure: Error): void {
    if (this.#failure !== undefined) return
    this.#failure = failure
    void this.stop()
    if (this.#isReadingStore) return
    const warn = (error: unknown): void =>
      this.#context.warn(`onFailure has thrown: ${messageOf(error)}`)
    try {
      if (this.#init.onFailure === undefined) void Promise.reject(failure)
      else catchRejection(this.#init.onFailure(failure), warn)
    } catch (error) {
      warn(error)
    }
  }
}

function keyArgument(publicKey: Uint8Array): Uint8Array {
  const key = copyOfArgument(publicKey, 'publicKey')
  if (key.length > 0 && key.length <= KEY_BYTES_MAX) return key
  throw new InvalidArgumentError('publicKey', `must have 1 to ${KEY_BYTES_MAX} bytes`)
}
