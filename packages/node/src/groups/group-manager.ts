import { existsSync } from 'node:fs'
import { databaseOf } from '@bcos-ts/chain-data/internal'
import {
  asError,
  assert,
  type Clock,
  Emitter,
  InvariantViolation,
  type Logger,
  messageOf,
  monotonicClock,
  type Startable,
  systemTimers,
  type Timers,
} from '@bcos-ts/common/internal'
import type { Group } from '@bcos-ts/ledger/internal'
import {
  EXTENSION_KEYS,
  GroupCode,
  type NodeId,
  type Transaction,
} from '@bcos-ts/protocol/internal'
import type {
  GroupChange,
  GroupManagement,
  ManagementResult,
  NewGroup,
} from '@bcos-ts/protocol/internal/ports'
import type { GroupSettings } from '../config/group-settings.ts'
import { groupWithSameChainId } from './chain-ids.ts'
import {
  type GroupOperation,
  type GroupState,
  isGroupStatus,
  refusalOf,
  restingState,
  startsWithNode,
  successOf,
} from './group-life.ts'
import type { GroupRegistry } from './group-registry.ts'
import { isTakenOver, outageOf, whyNotReady } from './outage.ts'

export interface ManagedGroup extends Group {
  /** The pending transactions of a group on another thread. */
  readonly handOver?: () => Promise<readonly Transaction[]>
  /** Gives the transactions of `handOver` to the pool on the group's thread, after the group has opened again. */
  readonly takeOver?: (transactions: readonly Transaction[], from: NodeId) => void
}

/** Where a manager finds its groups, and how it opens one. */
export interface GroupManagerInit {
  readonly registry: GroupRegistry
  readonly self: NodeId
  readonly isConnected: (nodeId: NodeId) => boolean
  /** Opens a group without starting it. Throws a typed error, for example for its disk or genesis. */
  readonly open: (settings: GroupSettings) => Promise<ManagedGroup>
  /** @default systemTimers */
  readonly timers?: Timers
  /** Measures the time between the failures of a group. @default monotonicClock */
  readonly clock?: Clock
  /** Called when a group that was paused cannot continue. */
  readonly onFailure?: (error: Error) => void
  readonly logger: Logger
}

interface RunningGroup {
  readonly group: ManagedGroup
  readonly settings: GroupSettings
}

/** A group that waits for its disk or its database server. */
interface PausedGroup {
  readonly groupId: number
  readonly settings: GroupSettings
  /** The pending transactions of the group when it was closed. */
  readonly transactions: readonly Transaction[]
}

const POLL_MS = 2000
/** How often the wait of a group that fails repeatedly doubles, up to four minutes. */
const DOUBLINGS_MAX = 7
/** The time between two failures of a group after which they are not counted together. */
const CALM_MS = 600_000

/**
 * Runs the groups of a node, and creates, starts, stops, removes and recovers groups while the node runs. Operations on
 * one group run one after the other and do not affect other groups.
 */
export class GroupManager implements GroupManagement, Startable {
  readonly #init: GroupManagerInit
  readonly #log: Logger
  readonly #running = new Map<number, RunningGroup>()
  readonly #stopping = new Set<number>()
  readonly #turns = new Map<number, Promise<unknown>>()
  readonly #changes = new Emitter<GroupChange>()
  /** Groups whose data cannot be written at present, with a function to cancel the wait. */
  readonly #waiting = new Map<number, () => void>()
  /** Groups that are being opened again after a wait. A group stays here until it runs, or has to wait again. */
  readonly #reopening = new Set<number>()
  /** Latest failures of groups with their own thread. */
  readonly #failures = new Map<number, { readonly count: number; readonly atMs: number }>()
  #isOpen = true

  constructor(init: GroupManagerInit) {
    this.#init = init
    this.#log = init.logger.child('GROUP')
  }

  /** Running groups. */
  groups(): readonly Group[] {
    return Array.from(this.#running.values(), ({ group }) => group)
  }

  group(groupId: number): ManagedGroup | undefined {
    return this.#running.get(groupId)?.group
  }

  /** Groups that have failed or are paused, and will continue by themselves. */
  waiting(): readonly number[] {
    return [...new Set([...this.#waiting.keys(), ...this.#reopening])]
  }

  /** Settings with which a running group was opened. */
  settingsOf(groupId: number): GroupSettings | undefined {
    return this.#running.get(groupId)?.settings
  }

  onChange(listener: (change: GroupChange) => void): () => void {
    return this.#changes.on(listener)
  }

  async start(): Promise<void> {
    try {
      for (const groupId of this.#init.registry.ids()) await this.#startWithNode(groupId)
    } catch (error) {
      await this.stop()
      throw error
    }
  }

  /** Stops all groups. They keep their status and start again with the node. */
  async stop(): Promise<void> {
    this.#isOpen = false
    for (const cancel of this.#waiting.values()) cancel()
    this.#waiting.clear()
    await Promise.allSettled(this.#turns.values())
    const failures: unknown[] = []
    for (const [groupId, { group }] of [...this.#running].toReversed()) {
      this.#running.delete(groupId)
      try {
        await group.stop()
      } catch (error) {
        failures.push(error)
      }
    }
    if (failures.length > 0) throw failures[0]
  }

  /**
   * Handles the failure of a group. Usually the node cannot continue. When its disk is full or read-only, or its database server does not
   * answer, the group's data are intact. The group opens again, with its pending transactions, as soon as they can be written.
   */
  fail(settings: GroupSettings, error: Error): void {
    const { groupId } = settings.genesis
    const code = outageOf(error)
    if (code === undefined) {
      if (settings.config.execution.hasOwnThread === true && !isTakenOver(error))
        this.#openLater(settings, error)
      else this.#init.onFailure?.(error)
      return
    }
    if (!this.#isOpen || this.#waiting.has(groupId)) return
    const hasServer = settings.config.storage.database !== undefined
    this.#log.error(`The ${hasServer ? 'database' : 'disk'} refuses writes: the group is paused`, {
      groupID: groupId,
      folder: settings.dataFolder,
      code,
      reason: error.message,
    })
    this.#wait({ groupId, settings, transactions: [] })
  }

  /** Opens a failed group again after a wait. The failure of a group on its own thread does not affect the node. */
  #openLater(settings: GroupSettings, error: Error): void {
    const { groupId } = settings.genesis
    if (!this.#isOpen || this.#waiting.has(groupId)) return
    const { clock = monotonicClock } = this.#init
    const atMs = clock.nowMs()
    const last = this.#failures.get(groupId)
    const count = last === undefined || atMs - last.atMs > CALM_MS ? 0 : last.count + 1
    this.#failures.set(groupId, { count, atMs })
    const delayMs = POLL_MS * 2 ** Math.min(count, DOUBLINGS_MAX)
    this.#log.error('The group has failed and starts again', {
      groupID: groupId,
      reason: error.message,
      seconds: delayMs / 1000,
    })
    this.#wait({ groupId, settings, transactions: [] }, delayMs)
    void this.#inTurn(groupId, async () => {
      await this.#close(groupId)
      return { code: GroupCode.success, message: 'The failed group is closed' }
    })
  }

  async #close(groupId: number): Promise<void> {
    const group = this.group(groupId)
    if (group === undefined) return
    this.#running.delete(groupId)
    try {
      this.#changes.emit({ group, isRunning: false })
    } finally {
      await group.stop()
    }
  }

  #wait(paused: PausedGroup, delayMs = POLL_MS): void {
    const { groupId, settings } = paused
    if (!this.#isOpen) return
    const cancel = (this.#init.timers ?? systemTimers).after(delayMs, () => {
      void whyNotReady(settings).then((refusal) => {
        if (this.#waiting.get(groupId) !== cancel) return undefined
        return refusal === undefined ? this.#goOn(paused) : this.#wait(paused)
      })
    })
    this.#waiting.set(groupId, cancel)
  }

  async #goOn(paused: PausedGroup): Promise<void> {
    const { groupId } = paused
    let { transactions } = paused
    await this.#inTurn(groupId, async () => {
      this.#waiting.delete(groupId)
      // An operator may have stopped the group in the meantime.
      if (this.#init.registry.status(groupId) !== 'RUNNING') return successOf('stop', groupId)
      this.#reopening.add(groupId)
      try {
        const group = this.group(groupId)
        if (group !== undefined) {
          transactions = (await group.handOver?.()) ?? group.pool.pending()
          await this.#close(groupId)
          // The last writes of the closed group may have failed meanwhile, which says nothing about the group that opens now.
          this.#waiting.get(groupId)?.()
          this.#waiting.delete(groupId)
          this.#log.info('The paused group is closed, and opens again', { groupID: groupId })
        }
        await this.#run(groupId)
      } catch (error) {
        if (outageOf(error) === undefined) this.fail(paused.settings, asError(error))
        else this.#wait({ ...paused, transactions })
        throw error
      } finally {
        this.#reopening.delete(groupId)
      }
      const next = this.group(groupId)
      if (next?.takeOver !== undefined) next.takeOver(transactions, this.#init.self)
      else for (const transaction of transactions) next?.pool.import(transaction, this.#init.self)
      return {
        code: GroupCode.success,
        message: 'The data can be written again: the group continues',
      }
    })
  }

  /** Stops a running group, replaces its data, and starts it again. */
  async replaceData(groupId: number, replace: () => void | Promise<void>): Promise<void> {
    await this.#inTurn(groupId, async () => {
      const settings = this.settingsOf(groupId)
      if (settings === undefined) return successOf('stop', groupId)
      await this.#close(groupId)
      try {
        await replace()
        await this.#run(groupId)
      } catch (error) {
        this.fail(settings, asError(error))
        throw error
      }
      return { code: GroupCode.success, message: 'The group continues from a snapshot' }
    })
  }

  /** Starts groups with a new genesis file that have no status yet (protocol/groups §3). */
  async startNew(): Promise<void> {
    const { registry } = this.#init
    const isNew = (id: number) => !this.#running.has(id) && registry.status(id) === undefined
    for (const groupId of registry.ids().filter(isNew)) await this.startGroup(groupId)
  }

  async generateGroup(group: NewGroup): Promise<ManagementResult> {
    return this.#inTurn(group.groupId, async () => {
      const refusal = this.#refusalOfGeneration(group)
      if (refusal !== undefined) return refusal
      const { registry } = this.#init
      // Writes the status first, because a genesis file without a status would start with the node.
      await registry.setStatus(group.groupId, 'STOPPED')
      await registry.create(group, (name) =>
        this.groups().some(({ chain }) => chain.systemConfig(EXTENSION_KEYS[name]) !== undefined),
      )
      return successOf('generate', group.groupId)
    })
  }

  async startGroup(groupId: number): Promise<ManagementResult> {
    return this.#operate('start', groupId, async () => {
      if (!this.#init.registry.has(groupId).settings) {
        const message = `Group config file for group ${groupId} not found`
        return { code: GroupCode.settingsMissing, message }
      }
      const other = this.#withSameChainId(groupId)
      if (other !== undefined && this.#isNew(groupId)) {
        const message = `Group ${other} has the same ethereum_chain_id, so each signed transaction would run in both: choose another id in group.${groupId}.genesis`
        return { code: GroupCode.invalidParameter, message }
      }
      await this.#run(groupId)
      return undefined
    })
  }

  #withSameChainId(groupId: number): number | undefined {
    return groupWithSameChainId(groupId, this.#init.registry, (id) => this.group(id))
  }

  #isNew(groupId: number): boolean {
    const { registry } = this.#init
    const { config, dataFolder } = registry.read(groupId)
    if (config.storage.database === undefined) return !existsSync(databaseOf(dataFolder))
    return registry.status(groupId) === undefined
  }

  async stopGroup(groupId: number): Promise<ManagementResult> {
    return this.#operate('stop', groupId, async () => {
      const { registry } = this.#init
      assert(this.#running.has(groupId), 'a group in state RUNNING runs')
      await registry.setStatus(groupId, 'STOPPING')
      this.#stopping.add(groupId)
      try {
        await this.#close(groupId)
      } finally {
        await registry.setStatus(groupId, 'STOPPED')
        this.#stopping.delete(groupId)
      }
      return undefined
    })
  }

  async removeGroup(groupId: number): Promise<ManagementResult> {
    return this.#operate('remove', groupId, async () => {
      await this.#init.registry.setStatus(groupId, 'DELETED')
      return undefined
    })
  }

  async recoverGroup(groupId: number): Promise<ManagementResult> {
    return this.#operate('recover', groupId, async () => {
      await this.#init.registry.setStatus(groupId, 'STOPPED')
      return undefined
    })
  }

  async queryGroupStatus(groupId: number): Promise<ManagementResult> {
    const status = this.#stateOf(groupId)
    if (status !== 'UNKNOWN') return { code: GroupCode.success, message: '', status }
    const message = 'Please check `.group_status` file of the group'
    return { code: GroupCode.internalError, message, status }
  }

  /**
   * Runs an operation and returns its result. The return value of `carryOut` replaces the success message. While the
   * group stops, other operations are refused immediately.
   */
  async #operate(
    operation: GroupOperation,
    groupId: number,
    carryOut: () => Promise<ManagementResult | undefined>,
  ): Promise<ManagementResult> {
    const early = this.#stopping.has(groupId) && refusalOf(operation, 'STOPPING', groupId)
    if (early) return early
    return this.#inTurn(groupId, async () => {
      const refusal = refusalOf(operation, this.#stateOf(groupId), groupId)
      if (refusal !== undefined) return refusal
      return (await carryOut()) ?? successOf(operation, groupId)
    })
  }

  /** Runs operations on a group one after the other. */
  async #inTurn(
    groupId: number,
    operate: () => Promise<ManagementResult>,
  ): Promise<ManagementResult> {
    if (!this.#isOpen) return { code: GroupCode.internalError, message: 'the node is stopping' }
    const turn = (this.#turns.get(groupId) ?? Promise.resolve()).then(async () =>
      this.#reported(groupId, operate),
    )
    this.#turns.set(groupId, turn)
    try {
      return await turn
    } finally {
      if (this.#turns.get(groupId) === turn) this.#turns.delete(groupId)
    }
  }

  /** Runs an operation and logs its result. A failure is returned to the caller and logged. */
  async #reported(
    groupId: number,
    operate: () => Promise<ManagementResult>,
  ): Promise<ManagementResult> {
    try {
      const result = await operate()
      this.#log.info(result.message, { groupID: groupId, code: result.code })
      return result
    } catch (error) {
      if (error instanceof InvariantViolation) throw error
      const message = messageOf(error)
      this.#log.error('The group could not be changed', { groupID: groupId, reason: message })
      return { code: GroupCode.internalError, message }
    }
  }

  #refusalOfGeneration({ groupId, sealers }: NewGroup): ManagementResult | undefined {
    const { registry, self, isConnected } = this.#init
    const absent = new Set(sealers.filter((id) => id !== self && !isConnected(id)))
    if (absent.size > 0) {
      const message = `Peer(s) not connected: ${[...absent].toSorted().join(', ')}`
      return { code: GroupCode.peersNotConnected, message }
    }
    const word = registry.status(groupId)
    const has = registry.has(groupId)
    if (has.genesis) {
      return word === undefined && !this.#running.has(groupId)
        ? {
            code: GroupCode.genesisExists,
            message: `Genesis config file for group ${groupId} already exists`,
          }
        : { code: GroupCode.exists, message: `Group ${groupId} already exists` }
    }
    // A settings file is an obstacle only if the group has no status. A status without a genesis is left by a crash during an earlier
    // attempt to create the group, whose settings file can be replaced.
    if (has.settings && word === undefined) {
      const message = `Group config file for group ${groupId} already exists`
      return { code: GroupCode.settingsExist, message }
    }
    return undefined
  }

  #stateOf(groupId: number): GroupState {
    if (this.#stopping.has(groupId)) return 'STOPPING'
    if (this.#running.has(groupId)) return 'RUNNING'
    const { registry } = this.#init
    return restingState(registry.status(groupId), registry.has(groupId).genesis)
  }

  async #startWithNode(groupId: number): Promise<void> {
    const { registry } = this.#init
    const word = registry.status(groupId)
    if (startsWithNode(word)) return this.#run(groupId)
    if (word === 'STOPPING') {
      await registry.setStatus(groupId, 'STOPPED')
    } else if (word !== undefined && !isGroupStatus(word)) {
      this.#log.error('Group skipped: unknown text in its .group_status', {
        groupID: groupId,
        word,
      })
    }
  }

  async #run(groupId: number): Promise<void> {
    const { registry, open } = this.#init
    const settings = registry.read(groupId)
    for (const warning of settings.config.warnings) this.#log.warn(warning)
    const group = await open(settings)
    try {
      await group.start()
      if (registry.status(groupId) !== 'RUNNING') await registry.setStatus(groupId, 'RUNNING')
    } catch (error) {
      await group.stop()
      throw error
    }
    this.#running.set(groupId, { group, settings })
    const other = this.#withSameChainId(groupId)
    if (other !== undefined) {
      const fields = { groupID: groupId, other }
      this.#log.warn('Two groups have one Ethereum chain id: transactions can run in both', fields)
    }
    this.#changes.emit({ group, isRunning: true })
  }
}
