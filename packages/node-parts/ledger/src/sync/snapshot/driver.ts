import {
  type Clock,
  every,
  inBackground,
  isBcosError,
  type Logger,
  messageOf,
  type Timers,
  unreachable,
} from '@bcos-ts/common/internal'
import {
  type CryptoSuite,
  DEFAULT_RULES,
  type HashText,
  type NodeId,
  type VersionRules,
} from '@bcos-ts/protocol/internal'
import type { BlockStore } from '@bcos-ts/protocol/ports'
import { FalseSnapshotError } from '../errors.ts'
import type { EventWithout } from '../event.ts'
import type { SnapshotPoint, SyncPacket } from '../packet.ts'
import { ChainProof } from './chain-proof.ts'
import type { SnapshotDraft, StoredBlock } from './draft.ts'
import { HeaderChain, headerPieces } from './header-chain.ts'
import { decodePieceList } from './piece-list.ts'
import { rangesOf } from './ranges.ts'
import {
  type JoinEffect,
  type JoinEvent,
  type JoinReport,
  type JoinState,
  startJoin,
  type Work,
} from './state.ts'
import { stepJoin } from './step.ts'

const TICK_MS = 500
const PROGRESS_MS = 10_000

export interface JoinComponents {
  readonly suite: CryptoSuite
  readonly rules?: VersionRules | undefined
  /** The chain of the new node, which contains only block 0. */
  readonly chain: Pick<BlockStore, 'genesisHash' | 'membership'>
  readonly draft: SnapshotDraft
  readonly clock: Clock
  readonly timers: Timers
  readonly logger: Logger
  readonly send: (to: readonly NodeId[], packet: SyncPacket) => void
  /** Called when no snapshot can be used, so that the node must download and execute all blocks. */
  readonly onGivenUp: () => void
}

type DriverEvent = EventWithout<JoinEvent, 'nowMs'>

/** Holds the state of joining from a snapshot and executes the effects of its steps. */
export class JoinDriver {
  readonly #parts: JoinComponents
  /** Hashes of the blocks that have been downloaded and stored for the snapshot so far. */
  readonly #stored = new Set<HashText>()
  #pieces: readonly HashText[] = []
  #proof: ChainProof | undefined
  #state: JoinState
  /** The end of the job queue that stores the data of peers, one packet after the other. */
  #work: Promise<void> = Promise.resolve()
  #isRunning = false
  #isOpen = false
  #stopTicks = (): void => {}
  #progressMs = 0

  constructor(blocksMin: number, parts: JoinComponents) {
    this.#parts = parts
    const genesisSealers = parts.chain.membership().workingSealers
    this.#state = startJoin({ blocksMin, genesisSealers }, parts.clock.nowMs())
  }

  get isActive(): boolean {
    return this.#isRunning && this.#state.phase !== 'ended'
  }

  start(): void {
    this.#isRunning = true
    this.#stopTicks = every(this.#parts.timers, TICK_MS, () => this.submit({ type: 'tick' }))
  }

  /**
   * Opens the store of downloaded snapshot parts, and reads what an earlier attempt has left there.
   * Done lazily, because most new nodes never use a snapshot.
   */
  async #open(): Promise<void> {
    if (this.#isOpen) return
    this.#isOpen = true
    const { draft } = this.#parts
    await draft.start()
    for await (const { hash } of draft.blocks()) this.#stored.add(hash)
  }

  async stop(): Promise<void> {
    this.#isRunning = false
    this.#stopTicks()
    await this.#work
    await this.#parts.draft.stop()
  }

  /** Checks and stores the blocks that this peer was asked for. Other blocks are ignored. */
  onBlocks(from: NodeId, blocks: readonly Uint8Array[]): void {
    this.#do(async () => {
      const task = this.#state.tasks.get(from)
      const proof = this.#proof
      if (task === undefined || proof === undefined || this.#state.work !== 'blocks') return
      let stored: readonly StoredBlock[]
      try {
        stored = blocks.slice(0, task.count).map((one, i) => proof.read(one, task.from + i))
      } catch (error) {
        if (!isBcosError(error)) throw error
        return this.submit({ type: 'false', from, reason: messageOf(error) })
      }
      await this.#parts.draft.addBlocks(stored)
      for (const { hash } of stored) this.#stored.add(hash)
      const size = stored.reduce((sum, { bytes }) => sum + bytes.length, 0)
      const range = { first: task.from, count: stored.length, bytes: size }
      this.submit({ type: 'stored', from, ...range })
    })
  }

  /** Handles offers and pieces of snapshots. The sender may be a member that this node does not know yet. */
  onPacket(from: NodeId, packet: SyncPacket): void {
    if (packet.type === 'snapshots') {
      this.submit({ type: 'offers', from, points: packet.points })
    } else if (packet.type === 'piece') {
      this.#onPiece(from, packet.hash, packet.bytes)
    }
  }

  #onPiece(from: NodeId, hash: HashText, bytes: Uint8Array): void {
    this.#do(async () => {
      const { tasks, work, target } = this.#state
      const task = tasks.get(from)
      if (task === undefined || work === 'blocks') return
      if (this.#hashOf(work, task.from, target) !== hash) return
      if (bytes.length === 0) return this.submit({ type: 'gone', from })
      try {
        await this.#parts.draft.addPiece(hash, bytes)
      } catch (error) {
        if (!isBcosError(error, 'SYNC_FALSE_SNAPSHOT')) throw error
        return this.submit({ type: 'false', from, reason: messageOf(error) })
      }
      this.submit({ type: 'stored', from, first: task.from, count: 1, bytes: bytes.length })
    })
  }

  submit(event: DriverEvent): void {
    if (!this.#isRunning) return
    const nowMs = this.#parts.clock.nowMs()
    const { state, effects } = stepJoin(this.#state, { ...event, nowMs })
    this.#state = state
    this.#logProgress(nowMs)
    for (const effect of effects) this.#runEffect(effect)
  }

  #runEffect(effect: JoinEffect): void {
    const { send } = this.#parts
    switch (effect.type) {
      case 'askOffers':
        return send(effect.to, { type: 'snapshotsRequest' })
      case 'request': {
        const { to, work, from, count } = effect
        if (work === 'blocks') return send([to], { type: 'blocksRequest', from, count })
        const hash = this.#hashOf(work, from, this.#state.target)
        return hash === undefined ? undefined : send([to], { type: 'pieceRequest', hash })
      }
      case 'prepare':
        return this.#do(() => this.#prepare(effect.work, effect.target))
      case 'check':
        return this.#do(async () =>
          this.submit({ type: 'checked', sealers: this.#proof?.sealers ?? [] }),
        )
      case 'install':
        return this.#do(async () => {
          this.#parts.logger.info('Snapshot complete: the database is created', {
            number: effect.target.height,
          })
          const state = this.#pieces.slice(headerPieces(effect.target.height))
          await this.#parts.draft.install(effect.target, state)
          this.submit({ type: 'installed' })
        })
      case 'report':
        return this.#report(effect.report)
      case 'giveUp': {
        this.#parts.logger.info('No snapshot is used: blocks are executed', {
          reason: effect.reason,
        })
        this.#do(() => this.#parts.draft.discard())
        return this.#parts.onGivenUp()
      }
      default:
        return unreachable(effect)
    }
  }

  /** Queues a job after the earlier ones. A failed job ends the attempt to join, but never crashes the node. */
  #do(job: () => Promise<void>): void {
    this.#work = inBackground(this.#parts.timers, this.#after(this.#work, job))
  }

  async #after(earlier: Promise<void>, job: () => Promise<void>): Promise<void> {
    await earlier
    if (!this.#isRunning) return
    try {
      await job()
    } catch (error) {
      const isFalse =
        isBcosError(error, 'SYNC_FALSE_SNAPSHOT') || isBcosError(error, 'LEDGER_CORRUPT')
      this.submit({ type: isFalse ? 'refuted' : 'failed', reason: messageOf(error) })
    }
  }

  #hashOf(work: Work, unit: number, target: SnapshotPoint | undefined): HashText | undefined {
    return work === 'list' ? target?.digest : this.#pieces[unit]
  }

  async #prepare(work: Work, target: SnapshotPoint): Promise<void> {
    const { draft } = this.#parts
    await this.#open()
    const headers = headerPieces(target.height)
    if (work === 'headers') {
      this.#pieces = decodePieceList(target, draft.piece(target.digest))
      if (this.#pieces.length < headers) throw new FalseSnapshotError('its list has no headers')
    }
    if (work === 'blocks') await this.#readHeaders(target)
    const isMissing = (position: number): boolean => !draft.hasPiece(this.#pieces[position] ?? '')
    const missing = {
      list: () => rangesOf(0, 0, () => !draft.hasPiece(target.digest)),
      headers: () => rangesOf(0, headers - 1, isMissing),
      blocks: () => rangesOf(1, target.height, (number) => this.#isBlockMissing(number)),
      pieces: () => rangesOf(headers, this.#pieces.length - 1, isMissing),
    }
    this.submit({ type: 'missing', left: missing[work]() })
  }

  #isBlockMissing(number: number): boolean {
    const hash = this.#proof?.hashOf(number)
    return hash !== undefined && !this.#stored.has(hash)
  }

  /** Follows all headers from the genesis block, and finds the blocks that prove the sealers. */
  async #readHeaders(target: SnapshotPoint): Promise<void> {
    const { suite, rules = DEFAULT_RULES, chain, draft, timers } = this.#parts
    const genesis = { hash: chain.genesisHash(), sealers: chain.membership().workingSealers }
    const headers = new HeaderChain(genesis, suite)
    for (const piece of this.#pieces.slice(0, headerPieces(target.height))) {
      headers.add(draft.piece(piece))
      // Yields between two pieces, so that the other groups of the node keep running.
      await new Promise<void>((resolve) => timers.after(0, resolve))
    }
    this.#proof = new ChainProof(headers, target, { suite, rules })
  }

  #logProgress(nowMs: number): void {
    const { phase, work, left, tasks } = this.#state
    if (phase !== 'downloading' || work === 'list') return
    if (nowMs - this.#progressMs < PROGRESS_MS) return
    this.#progressMs = nowMs
    let missing = 0
    for (const { count } of [...left, ...tasks.values()]) missing += count
    const total = work === 'blocks' ? (this.#proof?.size ?? 0) : this.#pieces.length
    this.#parts.logger.info('Snapshot progress', { part: work, missing, total })
  }

  #report(report: JoinReport): void {
    const { logger } = this.#parts
    switch (report.type) {
      case 'chosen': {
        const { target, by } = report
        return logger.info('Snapshot start', { ...numberOf(target), offeredBy: shortened(by) })
      }
      case 'confirmed': {
        const { target, by } = report
        const sealers = shortened(by)
        return logger.info('Snapshot confirmed by sealers', { ...numberOf(target), sealers })
      }
      case 'refused':
        return logger.warn('False snapshot: the peer is not asked again', {
          peer: report.peer,
          reason: report.reason,
        })
      case 'silent':
        return logger.info('Snapshot: no answer in time', { peer: report.peer })
      default:
        return unreachable(report)
    }
  }
}

const numberOf = ({ height, hash, digest }: SnapshotPoint) => ({ number: height, hash, digest })
const shortened = (ids: readonly NodeId[]): string => ids.map((id) => `${id.slice(0, 8)}…`).join()
