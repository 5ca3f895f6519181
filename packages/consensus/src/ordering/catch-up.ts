import { decodeList, encodeInteger, encodeList, type NodeId } from '@bcos-ts/protocol/internal'
import { SEQUEL } from './batch-download.ts'
import type { AppliedBatch, BatchLog } from './batch-log.ts'
import type { Background, Context } from './context.ts'
import type { Delivery } from './delivery.ts'
import { encodeHeartbeat, type Heartbeat } from './heartbeat.ts'
import type { HistoryCheck } from './history-check.ts'
import type { MemberName } from './init.ts'
import type { Links } from './links.ts'
import { LOG_FORMAT } from './log-state.ts'
import type { MemberHistory } from './member-history.ts'
import { learnersOf } from './member-votes.ts'
import { OrdererMessage } from './messages.ts'
import type { ResultCheck } from './result-check.ts'
import type { Snapshots } from './snapshots.ts'
import type { Transport } from './transport.ts'

/** The size limit of a range of batches. A single larger batch is still sent. */
const RANGE_BYTES_MAX = 1 << 20

export interface CatchUpInit {
  readonly context: Context
  readonly log: BatchLog
  readonly history: MemberHistory
  readonly historyCheck: HistoryCheck
  readonly resultCheck: ResultCheck
  readonly snapshots: Snapshots
  readonly delivery: Delivery
  readonly transport: Transport
  readonly links: Links
  readonly background: Background
  readonly onChange: () => void
}

/**
 * Sends this member's log position to the other members. A member that lags gets the next change of the members, else
 * batches, else the offer of a snapshot. Handlers throw a typed error for malformed bytes.
 */
export class CatchUp {
  readonly #init: CatchUpInit
  /** For each member, the batch after the last range of batches that it has got from this one. */
  readonly #sequels = new Map<NodeId, number>()

  constructor(init: CatchUpInit) {
    this.#init = init
  }

  /** Whether the node is a voter after the last batch of this log, or after the last known change. */
  isVoter(id: NodeId): boolean {
    const { log, history } = this.#init
    return log.state.members.has(id) || history.latest().includes(id)
  }

  /** Whether the node is a voter, or a learner after the last known change. */
  isPeer(id: NodeId): boolean {
    return this.isVoter(id) || this.#init.history.everyone().includes(id)
  }

  onHeartbeat(): void {
    this.tellAll()
  }

  tellAll(): void {
    const { log, history } = this.#init
    for (const id of new Set([...log.state.members.keys(), ...history.everyone()])) this.tell(id)
  }

  /**
   * Spreads a batch that has changed the members, because they all wait for it. A Raft leader leaves its office with
   * that batch, so it sends the batch itself in place of its next heartbeat.
   */
  spreadChange({ header, before, after }: AppliedBatch, isRaftLeader: boolean): void {
    const { log, history, links } = this.#init
    const former = [...before.members.keys(), ...learnersOf(before).map(([id]) => id)]
    const [change, batch] = [history.record(after.changes), log.record(header.number)]
    if (isRaftLeader && change !== undefined && batch !== undefined) {
      links.post(
        former.filter((id) => !before.members.has(id)),
        OrdererMessage.change,
        change,
      )
      links.post(former, OrdererMessage.batch, batch)
    }
    for (const id of former) this.#sayFarewell(id)
    this.tellAll()
  }

  /** Tells a removed member that this one no longer needs it for the batch of the removal. */
  #sayFarewell(id: NodeId): void {
    const { log, history, links } = this.#init
    const change = history.changesFor(id)
    if (history.isRemoved(id) && log.state.changes >= change)
      links.post([id], OrdererMessage.farewell, encodeList([encodeInteger(change)]))
  }

  /** Sends a heartbeat to a member. */
  tell(id: NodeId): void {
    if (id !== this.#init.context.self) this.#init.links.postEncoded(id, this.#heartbeatFor(id))
  }

  /** Answers the heartbeat of a current or former member. */
  answer(heartbeat: Heartbeat, from: NodeId): void {
    const { history, snapshots, transport, links } = this.#init
    const { changes } = heartbeat
    if (changes < history.changesFor(from)) {
      const change = history.record(changes + 1)
      if (change !== undefined) links.post([from], OrdererMessage.change, change)
    } else if (changes > history.changes) {
      // A removed sender may have been added again.
      if (!this.isPeer(from)) this.#askForChanges(transport.nameOf(from)!)
    } else if (history.isRemoved(from)) {
      this.#sayFarewell(from)
    } else {
      snapshots.onRequest(from, heartbeat)
    }
  }

  /** Asks an unknown sender for the changes of the members that it claims to know, because one of them may add it. */
  answerStranger({ changes }: Heartbeat, from: MemberName): void {
    if (changes > this.#init.history.changes) this.#askForChanges(from)
  }

  /** Stores the next change of the members. The record contains its proof, so it is accepted from any sender. */
  onChange(record: Uint8Array, from: MemberName): void {
    const { history, background, onChange } = this.#init
    if (!history.isNext(record)) return
    const items = decodeList(record)
    background('storing a change of the members', async () => {
      if (!(await history.add(items.raw(0), items.bytes(1)))) return
      onChange()
      this.#askForChanges(from)
    })
  }

  /** Answers a range request, `[first batch]` or `[SEQUEL]`, with `[record, …]`. */
  onRangeRequest(payload: Uint8Array, from: NodeId): void {
    const { log, links } = this.#init
    const asked = decodeList(payload, 1).number(0)
    const first = asked === SEQUEL ? this.#sequels.get(from) : asked
    this.#sequels.delete(from)
    if (first === undefined || !links.hasRoomFor(from)) return
    const records: Uint8Array[] = []
    for (let next = first, bytes = 0; next <= log.head; next++) {
      const record = bytes < RANGE_BYTES_MAX ? log.record(next) : undefined
      if (record === undefined) break
      bytes += record.length
      if (records.length === 0 || bytes <= RANGE_BYTES_MAX) records.push(record)
    }
    this.#sequels.set(from, first + records.length)
    links.post([from], OrdererMessage.range, encodeList(records))
  }

  /** Requests the next change of the members. Works without knowing the key of the receiver. */
  #askForChanges(name: MemberName): void {
    const { context, transport } = this.#init
    transport.send(name, this.#heartbeatFor(context.keyring.find(name)?.id ?? ''))
  }

  #heartbeatFor(id: NodeId): Uint8Array {
    const { log, history, historyCheck, snapshots, transport, delivery } = this.#init
    const heartbeat = encodeHeartbeat({
      next: snapshots.isNeeded ? 0 : log.head + 1,
      changes: history.changes,
      downloading: snapshots.downloading,
      head: log.head,
      headHash: log.last.hash,
      seesOtherHistory: historyCheck.hasSeenDifference(id),
      logFormat: LOG_FORMAT,
      position: delivery.position,
      life: this.#init.resultCheck.life,
    })
    return transport.encode(OrdererMessage.heartbeat, heartbeat)
  }
}
