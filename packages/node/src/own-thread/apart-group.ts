import { assert, isBcosError, type Startable } from '@bcos-ts/common'
import type { BlockCommitter } from '@bcos-ts/ledger'
import { decodeTransaction, type Transaction } from '@bcos-ts/protocol'
import type {
  ApartSender,
  ExecutionDifference,
  NodeRole,
  SubmissionOutcome,
  TxPool,
} from '@bcos-ts/protocol/ports'
import { createLevelReader } from '@bcos-ts/storage-crud/level'
import { applyMetricChanges } from '@bcos-ts/telemetry'
import { archiveOf } from '../archive/archive-of.ts'
import { backupsInThreads } from '../backup/backups-in-threads.ts'
import type { GroupBackups } from '../backup/group-backups.ts'
import { OwnThreadError } from '../errors.ts'
import type { ManagedGroup } from '../groups/group-manager.ts'
import type { GroupComponents } from '../groups/open-group.ts'
import { databaseOf } from '../lanes/thread-data.ts'
import { ApartRequests } from './apart-requests.ts'
import { consensusView, type GroupState, PASSED_ON, poolView, syncView } from './group-state.ts'
import { GroupThread } from './group-thread.ts'
import type { FromGroup, GroupThreadData, Post, ToGroup } from './messages.ts'
import { NetworkRelay } from './network-relay.ts'
import { errorOf } from './plain-error.ts'
import { SharedChain } from './shared-chain.ts'

interface Submitted {
  readonly transaction: Transaction
  readonly onOutcome: ((outcome: SubmissionOutcome) => void) | undefined
}

/**
 * A group on its own thread, for the other parts of its node. The thread answers requests of clients. This object shows
 * the last state that it has sent, and reads blocks from the shared database.
 */
export class ApartGroup implements ManagedGroup {
  readonly id: number
  readonly chain: SharedChain
  readonly #components: GroupComponents
  readonly #thread: GroupThread
  readonly #post: Post<ToGroup>
  readonly #network: NetworkRelay
  readonly #requests: ApartRequests
  readonly #submitted = new Map<number, Submitted>()
  readonly #backups: GroupBackups
  /** Stopped before the thread. */
  readonly #readers: Startable[]
  #submissions = 0
  #state: GroupState | undefined
  #difference: ExecutionDifference | undefined
  #isReplaced = false
  #isStarted = false

  constructor(entry: URL, data: GroupThreadData, components: GroupComponents) {
    const { settings } = data
    const { groupId, rules } = settings.genesis
    const { suite, encryption, timers, network } = components
    const cipher = encryption?.entries
    this.id = groupId
    this.#components = components
    this.chain = new SharedChain({
      groupId,
      reader: createLevelReader({ path: databaseOf(settings.dataFolder), cipher }),
      archive: archiveOf(settings, cipher),
      suite,
      rules,
    })
    this.#readers = [this.chain]
    this.#backups = backupsInThreads(settings, components, this.#readers)
    this.#thread = new GroupThread(entry, data, {
      timers,
      onMessage: (message) => this.#onMessage(message),
      onLost: (reason) => this.#onLost(reason),
    })
    this.#post = this.#thread.post
    this.#network = new NetworkRelay(network, this.#post)
    this.#requests = new ApartRequests(this.#post)
  }

  /** Opens the data of the group. After a failure, nothing remains open. */
  async open(): Promise<void> {
    try {
      await this.#thread.do('open')
      await this.chain.start()
    } catch (error) {
      await this.stop()
      throw error
    }
  }

  async start(): Promise<void> {
    await this.#thread.do('start')
    this.#isStarted = true
  }

  async stop(): Promise<void> {
    this.#isStarted = false
    this.#submitted.clear()
    for (const reader of this.#readers.toReversed()) await reader.stop()
    try {
      await this.#thread.stopGroup()
    } catch (error) {
      // The thread has ended, so there is nothing to stop.
      if (!isBcosError(error, 'NODE_OWN_THREAD')) throw error
    } finally {
      this.#network.close()
      if (!this.#isReplaced) await this.#end()
    }
  }

  async #end(): Promise<void> {
    this.#requests.close(new OwnThreadError(this.id, 'the group is stopped'))
    await this.#thread.end()
  }

  /** After a failure of the thread, other nodes still have the transactions. */
  async handOver(): Promise<readonly Transaction[]> {
    const pending = await this.#thread.do('pending').catch(() => [])
    return pending.map((raw) => decodeTransaction(raw, this.#components.suite))
  }

  answerApart(request: string, sender: ApartSender): Promise<string> {
    return this.#requests.ask(request, sender)
  }

  role(): NodeRole {
    const { self } = this.#components
    const { sealers, observers } = this.chain.membership()
    if (sealers.includes(self)) return 'sealer'
    return observers.includes(self) ? 'observer' : 'free'
  }

  call(): never {
    throw new OwnThreadError(this.id, 'calls are answered through JSON-RPC')
  }

  clockOffsetMs(): number | undefined {
    return this.#latest.clockOffsetMs
  }

  backup(since?: number): AsyncIterable<Uint8Array> | undefined {
    return this.#backups.read(since)
  }

  get #latest(): GroupState {
    assert(this.#state !== undefined, 'the group is open')
    return this.#state
  }

  readonly consensus: ManagedGroup['consensus'] = consensusView(() => this.#latest)
  readonly sync: ManagedGroup['sync'] = syncView(
    () => this.#latest,
    () => this.#difference,
  )
  readonly pool: TxPool = poolView(() => this.#latest, {
    submit: (transaction, onOutcome) => {
      const id = (this.#submissions += 1)
      if (onOutcome !== undefined) this.#submitted.set(id, { transaction, onOutcome })
      this.#post({ type: 'submit', id, raw: new Uint8Array(transaction.raw) })
      return PASSED_ON
    },
    import: (transaction, from) => {
      this.#post({ type: 'import', raw: new Uint8Array(transaction.raw), from })
      return PASSED_ON
    },
  })
  readonly committer: BlockCommitter = {
    start: () => {},
    stop: () => {},
    commit: () => this.chain.commit(),
    exclusively: () =>
      Promise.reject(new OwnThreadError(this.id, 'only its thread commits blocks')),
  }

  #onMessage(message: FromGroup): void {
    switch (message.type) {
      case 'answer':
      case 'receipts':
        this.#requests.onMessage(message)
        break
      case 'register':
      case 'unregister':
      case 'send':
        this.#network.onMessage(message)
        break
      case 'chain':
        this.chain.advance(message.state)
        break
      case 'state':
        this.#state = message.state
        break
      case 'difference':
        this.#difference = message.difference
        break
      case 'outcome':
        this.#onOutcome(message)
        break
      default:
        this.#serve(message)
    }
  }

  /** Services of the node for the group. */
  #serve(message: FromGroup): void {
    const { logger, metrics, mayServe, onFailure } = this.#components
    switch (message.type) {
      case 'log': {
        const { badges, level, fields } = message
        logger.child(...badges).log(level, message.message, fields)
        break
      }
      case 'metrics':
        if (metrics !== undefined) applyMetricChanges(metrics, message.changes)
        break
      case 'askPermits':
        this.#post({ type: 'permits', bytes: mayServe(message.bytes) ? message.bytes : 0 })
        break
      case 'reopen':
        void this.#reopen()
        break
      case 'failure':
        onFailure(errorOf(message.error))
        break
      default:
    }
  }

  /** The thread replaces the data after its group has stopped, and then ends. */
  async #reopen(): Promise<void> {
    this.#isReplaced = true
    try {
      await this.#components.reopen?.(async () => {
        await this.#thread.do('replace')
        await this.#end()
      })
    } finally {
      this.#isReplaced = false
      await this.#end()
    }
  }

  #onOutcome({ id, hash, status }: Extract<FromGroup, { readonly type: 'outcome' }>): void {
    const submitted = this.#submitted.get(id)
    this.#submitted.delete(id)
    if (submitted === undefined) return
    const { transaction, onOutcome } = submitted
    if (status !== undefined) {
      onOutcome?.({ type: 'dropped', status })
      return
    }
    const mined = this.chain.receipt(hash)
    const block = mined && this.chain.block(mined.blockNumber)
    assert(mined !== undefined && block !== undefined, 'a mined transaction is in the database')
    onOutcome?.({ ...mined, type: 'mined', transaction, block })
  }

  #onLost(reason: Error): void {
    this.#network.close()
    this.#requests.close(reason)
    // A failure during the start is reported by `start`.
    if (this.#isStarted) this.#components.onFailure(reason)
  }
}
