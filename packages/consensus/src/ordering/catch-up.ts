import { equalBytes } from '@bcos-ts/common'
import { decodeList, encodeBytes, encodeInteger, encodeList, type NodeId } from '@bcos-ts/protocol'
import type { BatchLog } from './batch-log.ts'
import type { Context } from './context.ts'
import type { MemberName } from './init.ts'
import { type Links, OrdererMessage } from './links.ts'
import type { MemberHistory } from './member-history.ts'
import type { Snapshots, SnapshotsInit } from './snapshots.ts'

export interface CatchUpInit extends Pick<SnapshotsInit, 'background'> {
  readonly context: Context
  readonly log: BatchLog
  readonly history: MemberHistory
  readonly snapshots: Snapshots
  readonly links: Links
  readonly onBatch: () => void
  readonly onChange: () => void
}

/** `[next batch, known changes of the members, batch of the snapshot in download, log id]`. Release 0.3.0 sends the first item only. */
interface Request {
  readonly next: number
  readonly changes: number
  readonly downloading: number
  readonly isOfThisLog: boolean
}

/**
 * Brings a member that lags up to date. Every heartbeat asks for what comes next. The answer is the next change of the
 * members, else the next batch, else the offer of a snapshot. Handlers throw a typed error for malformed bytes.
 */
export class CatchUp {
  readonly #init: CatchUpInit
  readonly #ofOtherLog = new Set<NodeId>()
  #isStoring = false

  constructor(init: CatchUpInit) {
    this.#init = init
  }

  /** Whether this is a member after the last batch of this log, or after the last known change. */
  isPeer(id: NodeId): boolean {
    const { log, history } = this.#init
    return log.state.members.has(id) || history.latest().includes(id)
  }

  isOfThisLog(request: Uint8Array): boolean {
    return this.#read(request).isOfThisLog
  }

  requestFromAll(): void {
    const { log, history, links } = this.#init
    const peers = new Set([...log.state.members.keys(), ...history.latest()])
    links.post(peers, OrdererMessage.request, this.#request())
  }

  onRequest(payload: Uint8Array, from: NodeId): void {
    const { log, history, snapshots, links } = this.#init
    const request = this.#read(payload)
    if (!request.isOfThisLog) return this.#warnOfOtherLog(from)
    if (request.changes < history.changesFor(from)) {
      const change = history.record(request.changes + 1)
      if (change !== undefined) links.post([from], OrdererMessage.change, change)
    } else if (request.changes > history.changes && !this.isPeer(from)) {
      // The sender may have been added again.
      links.post([from], OrdererMessage.request, this.#request())
    } else if (!history.isRemoved(from)) {
      const batch = request.next <= log.head ? log.record(request.next) : undefined
      if (batch !== undefined) links.post([from], OrdererMessage.batch, batch)
      snapshots.onRequest(from, { ...request, isServed: batch !== undefined })
    }
  }

  /** The sender may be a member that was added later, so it is asked for the changes that it claims to know. */
  onRequestOfStranger(payload: Uint8Array, from: MemberName): void {
    const { changes, isOfThisLog } = this.#read(payload)
    if (isOfThisLog && changes > this.#init.history.changes) this.#ask(from)
  }

  /** A change proves itself, so anybody may bring it. */
  onChange(record: Uint8Array, from: MemberName): void {
    const { history, background, onChange } = this.#init
    if (!history.isNext(record)) return
    const items = decodeList(record)
    background('storing a change of the members', async () => {
      if (!(await history.add(items.raw(0), items.bytes(1)))) return
      onChange()
      this.#ask(from)
    })
  }

  onBatch(record: Uint8Array, from: NodeId): void {
    const { log, links, background, onBatch } = this.#init
    const batch = this.#isStoring ? undefined : log.verify(record)
    if (batch === undefined) return
    this.#isStoring = true
    background('storing a batch', async () => {
      await log.append(batch)
      this.#isStoring = false
      onBatch()
      links.post([from], OrdererMessage.request, this.#request())
    })
  }

  #ask(name: MemberName): void {
    this.#init.links.reply(name, OrdererMessage.request, this.#request())
  }

  #request(): Uint8Array {
    const { context, log, history, snapshots } = this.#init
    const numbers = [log.head + 1, history.changes, snapshots.downloading].map(encodeInteger)
    return encodeList([...numbers, encodeBytes(context.logId)])
  }

  #read(payload: Uint8Array): Request {
    const items = decodeList(payload, 16)
    const next = items.number(0)
    if (items.length === 1) return { next, changes: 0, downloading: 0, isOfThisLog: true }
    const isOfThisLog = equalBytes(items.bytes(3), this.#init.context.logId)
    return { next, changes: items.number(1), downloading: items.number(2), isOfThisLog }
  }

  #warnOfOtherLog(id: NodeId): void {
    if (this.#ofOtherLog.has(id)) return
    this.#ofOtherLog.add(id)
    const { context } = this.#init
    context.warn(
      `Member ${context.keyring.get(id)?.position} runs another log. Give all the same members in the same order, and the same name, protocol and hash`,
    )
  }
}
