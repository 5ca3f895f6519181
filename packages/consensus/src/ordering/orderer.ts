import { every, isBcosError, systemRandom, toHex } from '@bcos-ts/common'
import { copyOfArgument, InvalidArgumentError, SerialQueue } from '@bcos-ts/common/internal'
import { decodeTransaction, type NodeId } from '@bcos-ts/protocol'
import type { ConsensusEngine } from '@bcos-ts/protocol/ports'
import {
  ConsensusError,
  HostFailedError,
  OutcomeUnknownError,
  ValueRefusedError,
} from '../errors.ts'
import { Application } from './application.ts'
import { AwaitedValues, type Settle } from './awaited-values.ts'
import { BatchLog, type Submission } from './batch-log.ts'
import { Bundles, encodeVote, KEY_BYTES_MAX, type MemberVote, VALUE_BYTES_MAX } from './bundle.ts'
import { CatchUp } from './catch-up.ts'
import { type Context, contextOf } from './context.ts'
import { createEngine } from './engine-host.ts'
import type {
  MemberChangeOptions,
  MemberChangeResult,
  MemberName,
  OrdererInit,
  OrderOptions,
  Replica,
  ReplicaStatus,
} from './init.ts'
import { isYes } from './keyring.ts'
import { HEARTBEAT_MS, Links, OrdererMessage, USES_BUNDLES } from './links.ts'
import { countVotes, hasBundles, type LogState } from './log-state.ts'
import { MemberHistory } from './member-history.ts'
import { Outbox } from './outbox.ts'
import { QuorumGuard } from './quorum-guard.ts'
import { Snapshots } from './snapshots.ts'
import { ValuePool } from './value-pool.ts'

/**
 * One member of a replicated state machine. It orders any values with the PBFT or the Raft of the chain, and with any
 * signature scheme. Throws `CONSENSUS_INVALID_ORDERER`.
 */
export function createOrderer(init: OrdererInit<Uint8Array>): Replica<Uint8Array>
export function createOrderer(init: OrdererInit): Replica
export function createOrderer(init: OrdererInit<MemberName>): Replica<MemberName> {
  return new Member(init, contextOf(init))
}

/** The time from a call of `start` to the next call of `stop`. */
interface Run {
  readonly started: Promise<void>
  /** Defined when the stored log has been delivered. */
  stopHeartbeat?: () => void
}

/** Connects the parts of a member, and starts and stops them. */
class Member implements Replica<MemberName> {
  readonly #init: OrdererInit<MemberName>
  readonly #context: Context
  readonly #application: Application
  readonly #history: MemberHistory
  readonly #log: BatchLog
  readonly #links: Links
  readonly #pool: ValuePool
  readonly #outbox: Outbox
  readonly #snapshots: Snapshots
  readonly #catchUp: CatchUp
  readonly #engine: ConsensusEngine
  readonly #awaited: AwaitedValues
  readonly #guard: QuorumGuard
  /** The writes of one run must end before the next run reads its records. */
  readonly #lifecycle = new SerialQueue()
  readonly #tasks = new Set<Promise<void>>()
  #run: Run | undefined
  #isFlushDue = false
  #failure: Error | undefined

  constructor(init: OrdererInit<MemberName>, context: Context) {
    this.#init = init
    this.#context = context
    const onFailure = (error: Error): void => this.#fail(error)
    const background = (action: string, task: () => Promise<void>): void =>
      void this.#attempt(action, task)
    const bundles = new Bundles(context)
    const history = (this.#history = new MemberHistory(context))
    const links = (this.#links = new Links(init, context))
    const onBatch = (submissions: readonly Submission[], before: LogState): Promise<void> =>
      this.#onBatch(submissions, before)
    const log = (this.#log = new BatchLog({ context, bundles, history, onBatch }))
    const state = (): LogState => log.state
    const application = new Application({ init, head: () => log.head, onFailure })
    const isValid = (value: Uint8Array): boolean => this.#isValid(value)
    const pool = (this.#pool = new ValuePool({ keyring: context.keyring, bundles, state, isValid }))
    const parts = { context, log, history, links, background, onFailure }
    const random = init.random ?? systemRandom
    this.#application = application
    this.#awaited = new AwaitedValues(context.timers, () => this.#guard.obstacle())
    this.#guard = new QuorumGuard(context, links, state)
    this.#outbox = new Outbox({ context, bundles, links, pool, random, state })
    this.#snapshots = new Snapshots({
      ...parts,
      application,
      options: init.snapshots,
      onInstalled: () => {
        this.#onAdvanced([])
        this.#engine.onBlockCommitted()
        this.#catchUp.requestFromAll()
      },
    })
    this.#catchUp = new CatchUp({
      ...parts,
      snapshots: this.#snapshots,
      onBatch: () => this.#engine.onBlockCommitted(),
      onChange: () => this.#checkRemoval(),
    })
    this.#engine = createEngine(init, {
      ...parts,
      pool,
      commit: (batch) => this.#attempt('storing a batch', () => log.append(batch)),
    })
  }

  async start(): Promise<void> {
    // A part of a batch may not have been delivered.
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
    run.stopHeartbeat = every(this.#context.timers, HEARTBEAT_MS, () => this.#onHeartbeat())
    await this.#engine.start()
    if (this.#run !== run) return
    this.#catchUp.requestFromAll()
    this.#flushSoon()
  }

  async #readStore(): Promise<void> {
    try {
      this.#history.open()
      await this.#snapshots.open()
      this.#onAdvanced([])
      await this.#log.replay()
    } catch (error) {
      // The application has got only a part of the log.
      if (this.#application.isStarted) {
        this.#failure ??= this.#failureOf('delivering the stored log', error)
      }
      throw this.#failure ?? error
    }
  }

  async stop(): Promise<void> {
    this.#run?.stopHeartbeat?.()
    this.#run = undefined
    const stopped = this.#engine.stop()
    const waiting = this.#awaited.take()
    await this.#lifecycle.run(async () => {
      await stopped
      await this.#log.idle()
      while (this.#tasks.size > 0) await Promise.all(this.#tasks)
      for (const settle of waiting) settle(new OutcomeUnknownError('stop', this.#failure))
    })
  }

  submit(value: Uint8Array): boolean {
    return this.#propose(copyOfArgument(value, 'value'), false, undefined) === undefined
  }

  async order(value: Uint8Array, options: OrderOptions = {}): Promise<number> {
    return this.#order(copyOfArgument(value, 'value'), false, options)
  }

  async addMember(
    publicKey: Uint8Array,
    options: MemberChangeOptions = {},
  ): Promise<MemberChangeResult> {
    return this.#vote({ key: keyArgument(publicKey), shouldBeMember: true }, options)
  }

  async removeMember(
    publicKey: Uint8Array,
    options: MemberChangeOptions = {},
  ): Promise<MemberChangeResult> {
    const key = keyArgument(publicKey)
    const { keyring } = this.#context
    const { members } = this.#log.state
    if (members.size === 1 && members.has(keyring.idOf(key))) {
      throw new ValueRefusedError('the last member cannot be removed')
    }
    // For a mistyped key, `isDone` would say that the real member is gone.
    const isKnown = keyring.find(key) !== undefined || countVotes(members).has(toHex(key))
    if (!isKnown) throw new ValueRefusedError('this key has never been a member, and has no vote')
    return this.#vote({ key, shouldBeMember: false }, options)
  }

  status(): ReplicaStatus {
    const { self } = this.#context
    const { position, members } = this.#log.state
    const isRemoved = this.#history.isRemoved(self)
    return {
      position,
      ...this.#snapshots.status(),
      isMember: members.has(self) && !isRemoved,
      members: [...members].map(([id, { key }]) => ({
        publicKey: new Uint8Array(key),
        isConnected: id === self || this.#links.isConnected(id),
      })),
    }
  }

  receive(bytes: Uint8Array, sender: MemberName): void {
    // Parts of the message are kept, and a socket may use its buffer again.
    const message = copyOfArgument(bytes, 'message')
    const from = this.#senderArgument(sender)
    const id = this.#context.keyring.find(from)?.id
    const [marked] = message
    if (!this.#isReady || marked === undefined || id === this.#context.self) return
    const type = marked & ~USES_BUNDLES
    const payload = message.subarray(1)
    try {
      if (type === OrdererMessage.change) {
        this.#catchUp.onChange(payload, from)
      } else if (id !== undefined && this.#catchUp.isPeer(id)) {
        this.#links.noteMessage(id, marked)
        this.#handle(type, payload, id)
      } else if (type === OrdererMessage.request) {
        if (this.#catchUp.isOfThisLog(payload)) this.#guard.noteCandidate(from)
        if (id === undefined) this.#catchUp.onRequestOfStranger(payload, from)
        else this.#catchUp.onRequest(payload, id)
      }
    } catch (error) {
      if (!isBcosError(error)) throw error
    }
  }

  get #isReady(): boolean {
    return this.#run?.stopHeartbeat !== undefined
  }

  #senderArgument(from: MemberName): MemberName {
    if (typeof this.#init.self !== 'number') return copyOfArgument(from, 'from')
    if (typeof from === 'number') return from
    throw new InvalidArgumentError('from', 'must be the position of a member, as self is')
  }

  #handle(type: number, payload: Uint8Array, from: NodeId): void {
    const isRemoved = this.#history.isRemoved(from)
    switch (type) {
      case OrdererMessage.value:
        return this.#pool.add(decodeTransaction(payload, this.#context.keyring.suite), from)
      case OrdererMessage.request:
        return this.#catchUp.onRequest(payload, from)
      case OrdererMessage.batch:
        return this.#catchUp.onBatch(payload, from)
      case OrdererMessage.snapshotVote:
        return this.#snapshots.onVote(payload, from)
      case OrdererMessage.snapshotOffer:
        return this.#snapshots.onOffer(payload)
      case OrdererMessage.partRequest:
        return isRemoved ? undefined : this.#snapshots.onPartRequest(payload, from)
      case OrdererMessage.part:
        return this.#snapshots.onPart(payload, from)
      default:
        return this.#links.dispatch(type, payload, from)
    }
  }

  #onHeartbeat(): void {
    this.#links.noteHeartbeat()
    this.#guard.onHeartbeat()
    this.#snapshots.onHeartbeat()
    this.#catchUp.requestFromAll()
    this.#outbox.onHeartbeat()
  }

  async #vote(vote: MemberVote, options: MemberChangeOptions): Promise<MemberChangeResult> {
    const { keyring, protocol, self } = this.#context
    const id = keyring.idOf(vote.key)
    const isRisky = options.force !== true && this.#guard.objectionTo(vote) !== undefined
    if (isRisky && this.#run !== undefined) await this.#guard.awaitQuorum(vote)
    try {
      await this.#order(encodeVote(vote), true, options)
    } catch (error) {
      // A member may learn of its removal without the batch that has its vote.
      if (vote.shouldBeMember || id !== self || !this.#history.isRemoved(self)) throw error
      return { isDone: true, missingVotes: 0 }
    }
    const { members } = this.#log.state
    if (members.has(id) === vote.shouldBeMember) return { isDone: true, missingVotes: 0 }
    const votes = countVotes(members).get(toHex(vote.key)) ?? 0
    return {
      isDone: false,
      missingVotes: Math.max(1, protocol.votesForChange(members.size) - votes),
    }
  }

  #order(bytes: Uint8Array, isVote: boolean, options: OrderOptions): Promise<number> {
    if (this.#run === undefined)
      throw new ValueRefusedError('this member does not run', this.#failure)
    return this.#awaited.wait(options, (settle) => {
      const refusal = this.#propose(bytes, isVote, settle)
      if (refusal !== undefined) throw new ValueRefusedError(refusal)
    })
  }

  /** Returns the reason for a refusal. */
  #propose(bytes: Uint8Array, isVote: boolean, settle: Settle | undefined): string | undefined {
    if (this.#failure !== undefined) return 'this member has failed'
    if (this.#history.isRemoved(this.#context.self)) return 'this member has been removed'
    if (bytes.length > VALUE_BYTES_MAX) return 'it is longer than 1 MiB'
    if (!isVote && !this.#isValid(bytes)) return 'isValid refuses it'
    if (!this.#outbox.add({ bytes, isVote, settle })) return 'too many values are waiting'
    if (isVote) this.#links.usesBundles = true
    this.#flushSoon()
    return undefined
  }

  #isValid(value: Uint8Array): boolean {
    return isYes(this.#init.isValid?.(new Uint8Array(value)) ?? true)
  }

  /** The values that the program submits in one turn of the event loop share a bundle. */
  #flushSoon(): void {
    if (this.#isFlushDue || !this.#isReady) return
    this.#isFlushDue = true
    this.#context.timers.after(0, () => {
      this.#isFlushDue = false
      if (this.#isReady) void this.#attempt('sending values', async () => this.#outbox.flush())
    })
  }

  async #onBatch(submissions: readonly Submission[], before: LogState): Promise<void> {
    // No value may follow one that was not delivered.
    if (this.#failure !== undefined) throw this.#failure
    let { position } = before
    for (const { id, values } of submissions) {
      const own = this.#outbox.take(id)
      for (let i = 0; i < values.length; i++) {
        const pending = this.#application.deliver(values[i]!, position)
        if (pending !== undefined) await pending
        own[i]?.settle?.(position)
        position++
      }
      for (const vote of own.slice(values.length)) vote.settle?.(position)
    }
    this.#onAdvanced(submissions)
    await this.#snapshots.afterBatch(before)
  }

  #onAdvanced(submissions: readonly Submission[]): void {
    if (hasBundles(this.#log.state)) this.#links.usesBundles = true
    this.#pool.update(submissions)
    this.#outbox.update()
    this.#checkRemoval()
    this.#flushSoon()
  }

  #checkRemoval(): void {
    if (this.#history.isRemoved(this.#context.self)) this.#outbox.abandon()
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
      : new HostFailedError(action, this.#log.head, error)
  }

  #fail(failure: Error): void {
    if (this.#failure !== undefined) return
    this.#failure = failure
    void this.stop()
    if (this.#init.onFailure === undefined) void Promise.reject(failure)
    else this.#init.onFailure(failure)
  }
}

function keyArgument(publicKey: Uint8Array): Uint8Array {
  const key = copyOfArgument(publicKey, 'publicKey')
  if (key.length > 0 && key.length <= KEY_BYTES_MAX) return key
  throw new InvalidArgumentError('publicKey', `must have 1 to ${KEY_BYTES_MAX} bytes`)
}
