/**
 * The documents of one group on one node (protocol/documents). It answers clients and peers, and runs the background work
 * in *passes*: one after each block, and one every half second. In a group without the extension `documents`, it only
 * watches for the vote that switches the extension on.
 *
 * Invariants:
 * - One pass runs at a time.
 * - A peer gets a piece only if the latest block names it as the node of a party, or after an erasure as that of a regulator.
 * - A failure of the folder is reported and tried again. It never stops the chain.
 * @module
 */
import { assert, messageOf, type Startable } from '@bcos-ts/common/internal'
import {
  type Address,
  EXTENSION_KEYS,
  GROUP_MEMBERS_ADDRESS,
  type HashText,
  type NodeId,
} from '@bcos-ts/protocol/internal'
import {
  type DocumentCheck,
  type DocumentCopy,
  DocumentError,
  type DocumentRecord,
  type DocumentService,
} from '@bcos-ts/protocol/internal/documents'
import { ChainView } from './chain-view.ts'
import { Exchange } from './exchange.ts'
import type { DocumentsInit } from './init.ts'
import { DocumentReconciler } from './reconciler.ts'
import { Uploads } from './uploads.ts'

const PASS_PERIOD_MS = 500
/** A check of the stored files answers after this time. The next check continues with the remaining files. */
const CHECK_MS = 1500
/** The node checks its stored files this often without being asked. */
const CHECK_PERIOD_MS = 600_000

const REFUSALS: Readonly<Record<Exclude<DocumentCopy, 'here'>, string>> = {
  none: 'the member of this node is no party to such a document',
  missing: 'the document has not reached this node yet',
  damaged: 'the copy on this node is damaged; the node asks the other parties for theirs',
  erased: 'the document has been erased',
  restored: 'this node was restored, and shows documents when it has caught up with its group',
}

const NO_SEAT = `${REFUSALS.none}, or another of its nodes holds its seat, such as the standby; ask that one`

/** Serves clients and peers, and follows the chain. It can be started and stopped once. */
export class GroupDocuments implements DocumentService, Startable {
  readonly #init: DocumentsInit
  readonly #view: ChainView
  readonly #exchange: Exchange
  readonly #reconciler: DocumentReconciler
  readonly #uploads: Uploads
  /** The documents of this member about which a recipient has complained. */
  readonly #undelivered = new Set<HashText>()
  readonly #unreleased = new Set<HashText>()
  #state: 'off' | 'opening' | 'open' | 'stopped' = 'off'
  #fault: string | undefined
  #followedHeight = -1
  #unchecked: HashText[] = []
  #checkedMs: number
  #checking: { count: number; isOver: boolean; done?: Promise<void> } | undefined
  #pass: Promise<void> | undefined
  /** Whether another pass should follow the running one at once. */
  #isPassWanted = false
  #cancel: (() => void) | undefined
  #unwatch: (() => void) | undefined

  constructor(init: DocumentsInit) {
    this.#init = init
    this.#view = new ChainView(init)
    this.#exchange = new Exchange(init, (id, index, to) => this.#serve(id, index, to))
    this.#reconciler = new DocumentReconciler(init, this.#view, this.#exchange, () => this.#wake())
    this.#uploads = new Uploads(init, this.#view)
    this.#checkedMs = init.clock.nowMs()
  }

  async start(): Promise<void> {
    this.#unwatch = this.#init.chain.onCommit(({ block }) => {
      if (
        this.#state !== 'off' ||
        block.transactions.some(({ to }) => to === GROUP_MEMBERS_ADDRESS)
      )
        this.#wake()
    })
    await (this.#pass = this.#runPass())
  }

  async stop(): Promise<void> {
    this.#state = 'stopped'
    this.#unwatch?.()
    this.#cancel?.()
    this.#exchange.stop()
    await Promise.all([this.#pass, this.#checking?.done, this.#reconciler.whenIdle()])
  }

  member(): Address | undefined {
    return this.#view.memberOf()
  }

  copyOf(id: HashText): DocumentCopy {
    const { store } = this.#init
    const record = this.#view.record(id)
    if (store.erased.has(id)) return 'erased'
    if (record === undefined) return 'none'
    const isOver = this.#view.isOver(record)
    if (!store.held.has(id) && !store.uploads.has(id)) {
      if (this.#view.mayFetch(record)) return 'missing'
      return isOver ? 'erased' : 'none'
    }
    if (isOver && !this.#view.readsAsRegulator(record)) return 'erased'
    if (store.isRestored) return 'restored'
    return this.#reconciler.damaged.has(id) ? 'damaged' : 'here'
  }

  async begin(account: Address, manifest: Uint8Array, client = ''): Promise<HashText> {
    this.#requireOpen()
    return this.#uploads.begin(account, manifest, client)
  }

  put(id: HashText, index: number, piece: Uint8Array): Promise<void> {
    return this.#uploads.put(id, index, piece)
  }

  async piece(id: HashText, index: number): Promise<Uint8Array> {
    this.#requireOpen()
    const copy = this.copyOf(id)
    if (copy === 'none' && this.member() === undefined) throw new DocumentError(NO_SEAT)
    if (copy !== 'here') throw new DocumentError(REFUSALS[copy])
    return this.#read(id, index)
  }

  async #read(id: HashText, index: number): Promise<Uint8Array> {
    const piece = await this.#init.store.read(id, index)
    if (piece?.length === 0) throw new DocumentError(`the document has no piece ${index}`)
    if (piece !== undefined) return piece
    this.#reconciler.noteDamage(id)
    throw new DocumentError(REFUSALS[this.#init.store.erased.has(id) ? 'erased' : 'damaged'])
  }

  async check(): Promise<DocumentCheck> {
    if (this.#state === 'off') this.#requireOpen()
    const { held } = this.#init.store
    const checked = await this.#checkSome()
    const { fault, ...problems } = this.#reconciler.problems()
    const present = (ids: Iterable<HashText>) => [...ids].filter((id) => held.has(id))
    const [damaged, undelivered] = [present(this.#reconciler.damaged), present(this.#undelivered)]
    return {
      held: held.size,
      checked,
      ...problems,
      damaged,
      undelivered,
      unreleased: present(this.#unreleased),
      fault: this.#fault ?? fault,
    }
  }

  #requireOpen(): void {
    if (this.#state === 'open') return
    throw new DocumentError(
      this.#state === 'off'
        ? 'this group lacks the extension documents'
        : (this.#fault ?? 'the group starts or stops; try again'),
    )
  }

  /** Answers a peer. A node that is far behind serves nothing, because it may trust a node key that has been replaced. */
  async #serve(id: HashText, index: number, to: NodeId): Promise<Uint8Array | undefined> {
    const { store, sync } = this.#init
    if (!(store.held.has(id) || store.uploads.has(id)) || sync.isFarBehind()) return undefined
    // The node of a former member gets no more blocks, so it cannot know who is still a member.
    if (this.member() === undefined) return undefined
    if (store.isRestored || store.erased.has(id) || this.#reconciler.damaged.has(id))
      return undefined
    this.#requireOpen()
    const record = this.#view.record(id)
    return record && this.#view.mayFetch(record, to) ? this.#read(id, index) : undefined
  }

  #wake(delayMs = 0): void {
    this.#isPassWanted = true
    if (this.#pass !== undefined || this.#state === 'stopped') return
    this.#cancel?.()
    this.#cancel = this.#init.timers.after(delayMs, () => void (this.#pass = this.#runPass()))
  }

  async #runPass(): Promise<void> {
    assert(this.#pass === undefined, 'one pass over the documents runs at a time')
    this.#isPassWanted = false
    try {
      await this.#open()
      if (this.#state === 'open') await this.#work()
      this.#fault = undefined
    } catch (error) {
      const reason = messageOf(error)
      if (reason !== this.#fault)
        this.#init.logger.error('Documents are not kept up to date', { reason })
      this.#fault = reason
    }
    this.#pass = undefined
    if (this.#isPassWanted) this.#wake()
    else if (this.#state !== 'off' || this.#fault !== undefined) this.#wake(PASS_PERIOD_MS)
  }

  async #open(): Promise<void> {
    if (this.#state === 'off' && this.#view.value(EXTENSION_KEYS.documents) !== '') {
      this.#state = 'opening'
      this.#exchange.start()
    }
    if (this.#state === 'opening') await this.#init.store.open()
    if (this.#state === 'opening') this.#state = 'open'
  }

  async #work(): Promise<void> {
    const { store, chain, sync, clock } = this.#init
    const height = chain.height()
    if (height === this.#followedHeight || (await this.#reconciler.follow()))
      this.#followedHeight = height
    else this.#isPassWanted = true
    if (store.isRestored && this.#view.hasCaughtUp()) await store.endRestore()
    await this.#uploads.sweep()
    if (this.#state !== 'open' || sync.isFarBehind()) return
    this.#reconciler.startTasks()
    if (Math.abs(clock.nowMs() - this.#checkedMs) >= CHECK_PERIOD_MS) void this.#checkSome()
    const member = this.member()
    if (member !== undefined && store.held.size > 0) await store.addMember(member)
  }

  /** Resolves with the number of files that have been read in time. The file that is being read then is finished in the background. */
  async #checkSome(): Promise<number> {
    const { timers, clock, logger } = this.#init
    this.#checkedMs = clock.nowMs()
    const run = (this.#checking ??= { count: 0, isOver: false })
    run.done ??= this.#checkFiles(run)
      .catch((error: unknown) =>
        logger.warn('Documents cannot be checked', { reason: messageOf(error) }),
      )
      .finally(() => (this.#checking = undefined))
    let cancel: (() => void) | undefined
    await Promise.race([
      run.done,
      new Promise<void>((resolve) => (cancel = timers.after(CHECK_MS, resolve))),
    ])
    cancel?.()
    run.isOver = true
    return run.count
  }

  async #checkFiles(run: { count: number; readonly isOver: boolean }): Promise<void> {
    const { store } = this.#init
    while (!run.isOver && run.count < store.held.size && this.#state === 'open') {
      if (this.#unchecked.length === 0) this.#unchecked = [...store.held]
      const id = this.#unchecked.pop()!
      if (!store.held.has(id)) continue
      const record = this.#view.record(id)
      if (record !== undefined) this.#noteDelivery(record)
      if (await store.isIntact(id)) this.#reconciler.damaged.delete(id)
      else this.#reconciler.noteDamage(id)
      run.count += 1
    }
  }

  #noteDelivery(record: DocumentRecord): void {
    const { id, recipients, erasedBlock, sender, presentSender = sender } = record
    const isLacking = recipients.some(
      ({ status, note, isRegulator }) =>
        (isRegulator || erasedBlock === undefined) &&
        (note === undefined ? status === 'missing' || status === 'wrong' : note === 'lost'),
    )
    if (isLacking && presentSender === this.member()) this.#undelivered.add(id)
    else this.#undelivered.delete(id)
    if (this.#view.awaitsFormerRegulator(record)) this.#unreleased.add(id)
    else this.#unreleased.delete(id)
  }
}
