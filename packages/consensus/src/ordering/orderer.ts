import { every, messageOf, toHex } from '@bcos-ts/common'
import {
  catchRejection,
  copyOfArgument,
  InvalidArgumentError,
  saysYes,
  SerialQueue,
} from '@bcos-ts/common/internal'
import {
  ConsensusError,
  HostFailedError,
  OutcomeUnknownError,
  ValueRefusedError,
} from '../errors.ts'
import { AwaitedValues, type Settle } from './awaited-values.ts'
import type { Submission } from './batch-log.ts'
import { encodeVote, KEY_BYTES_MAX, type MemberVote, VALUE_BYTES_MAX } from './bundle.ts'
import { type Context, contextOf } from './context.ts'
import { isAbstaining, LOST_VOTES } from './engine-host.ts'
import { HEARTBEAT_MS } from './heartbeat.ts'
import type {
  MemberChangeOptions,
  MemberChangeResult,
  MemberName,
  OrdererInit,
  OrderOptions,
  Replica,
  ReplicaStatus,
} from './init.ts'
import { countVotes, hasBundles } from './log-state.ts'
import { createParts, type Parts } from './parts.ts'
import { Router } from './router.ts'
import { DAMAGED_SNAPSHOT } from './snapshots.ts'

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

/** The methods of a member. Starts and stops its parts. */
class Member implements Replica<MemberName> {
  readonly #init: OrdererInit<MemberName>
  readonly #context: Context
  readonly #parts: Parts
  readonly #router: Router
  readonly #awaited: AwaitedValues
  /** The writes of one run must end before the next run reads its records. */
  readonly #lifecycle = new SerialQueue()
  readonly #tasks = new Set<Promise<void>>()
  #run: Run | undefined
  #isFlushDue = false
  /** Meanwhile `start` reports a failure, and not `onFailure`. */
  #isReadingStore = false
  #failure: Error | undefined

  constructor(init: OrdererInit<MemberName>, context: Context) {
    this.#init = init
    this.#context = context
    this.#parts = createParts(init, context, {
      attempt: (action, task) => this.#attempt(action, task),
      isValid: (value) => this.#isValid(value),
      onFailure: (error) => this.#fail(this.#failureOf('ordering values', error)),
      onAdvanced: (submissions) => this.#onAdvanced(submissions),
      onChange: () => this.#checkRemoval(),
    })
    this.#router = new Router(context, this.#parts)
    this.#awaited = new AwaitedValues(context.timers, () => this.#obstacle())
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
    run.stopHeartbeat = every(
      this.#context.timers,
      HEARTBEAT_MS,
      () => void this.#attempt('sending a heartbeat', async () => this.#onHeartbeat()),
    )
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
      this.#onAdvanced([])
      await delivered()
      await log.replay(delivered)
      votes.check()
    } catch (error) {
      // The application has got only a part of the log.
      if (application.isStarted) {
        this.#failure ??= this.#failureOf('delivering the stored log', error)
      }
      throw this.#failure ?? error
    } finally {
      this.#isReadingStore = false
    }
  }

  async stop(): Promise<void> {
    if (this.#isReady) this.#parts.delivery.pause()
    this.#run?.stopHeartbeat?.()
    this.#run = undefined
    const stopped = this.#parts.engine.stop()
    const waiting = this.#awaited.take()
    await this.#lifecycle.run(async () => {
      await stopped
      await this.#parts.log.idle()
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
    const { members } = this.#parts.log.state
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
    const { members } = this.#parts.log.state
    const isRemoved = this.#parts.history.isRemoved(self)
    return {
      position: this.#parts.delivery.position,
      ...this.#parts.snapshots.status(),
      isMember: members.has(self) && !isRemoved,
      members: [...members].map(([id, { key }]) => ({
        publicKey: new Uint8Array(key),
        isConnected: id === self || this.#parts.links.isConnected(id),
      })),
    }
  }

  receive(bytes: Uint8Array, sender: MemberName): void {
    // Parts of the message are kept, and a socket may use its buffer again.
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
    const { links, historyCheck, guard, votes, snapshots, download, catchUp, outbox } = this.#parts
    for (const part of [links, historyCheck, guard, snapshots, download, catchUp, outbox])
      part.onHeartbeat()
    votes.flush()
    if (isAbstaining(this.#parts.engine)) this.#context.warnOnce(LOST_VOTES)
    if (this.#parts.delivery.isBehind)
      this.#context.warnOnce(
        '32 MiB wait for deliver or save, so this member proposes nothing until they return',
      )
  }

  /** Why this member cannot order values now, as far as it can tell. */
  #obstacle(): string | undefined {
    const { guard, delivery, engine } = this.#parts
    if (isAbstaining(engine)) return LOST_VOTES
    return delivery.lacksState ? DAMAGED_SNAPSHOT : guard.obstacle()
  }

  async #vote(vote: MemberVote, options: MemberChangeOptions): Promise<MemberChangeResult> {
    const { keyring, protocol, self } = this.#context
    const id = keyring.idOf(vote.key)
    const isRisky = options.force !== true && this.#parts.guard.objectionTo(vote) !== undefined
    if (isRisky && this.#run !== undefined) await this.#parts.guard.awaitQuorum(vote)
    try {
      await this.#order(encodeVote(vote), true, options)
    } catch (error) {
      // A member may learn of its removal without the batch that has its vote.
      if (vote.shouldBeMember || id !== self || !this.#parts.history.isRemoved(self)) throw error
      return { isDone: true, missingVotes: 0 }
    }
    const { members } = this.#parts.log.state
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
    if (this.#parts.history.isRemoved(this.#context.self)) return 'this member has been removed'
    if (bytes.length > VALUE_BYTES_MAX) return 'it is longer than 1 MiB'
    if (!isVote && !this.#isValid(bytes)) return 'isValid refuses it'
    if (!this.#parts.outbox.add({ bytes, isVote, settle })) return 'too many values are waiting'
    if (isVote) this.#parts.transport.usesBundles = true
    this.#flushSoon()
    return undefined
  }

  #isValid(value: Uint8Array): boolean {
    const init = this.#init
    return (
      init.isValid === undefined || saysYes(() => init.isValid?.(new Uint8Array(value)) ?? true)
    )
  }

  /** The values that the program submits in one turn of the event loop share a bundle. */
  #flushSoon(): void {
    if (this.#isFlushDue || !this.#isReady) return
    this.#isFlushDue = true
    this.#context.timers.after(0, () => {
      this.#isFlushDue = false
      if (this.#isReady)
        void this.#attempt('sending values', async () => this.#parts.outbox.flush())
    })
  }

  #onAdvanced(submissions: readonly Submission[]): void {
    if (hasBundles(this.#parts.log.state)) this.#parts.transport.usesBundles = true
    this.#parts.pool.update(submissions)
    this.#parts.outbox.update()
    this.#checkRemoval()
    this.#flushSoon()
  }

  #checkRemoval(): void {
    if (this.#parts.history.isRemoved(this.#context.self)) this.#parts.outbox.abandon()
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
