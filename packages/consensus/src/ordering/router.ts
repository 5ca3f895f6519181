import { isBcosError, messageOf } from '@bcos-ts/common/internal'
import { decodeList, decodeTransaction, type NodeId } from '@bcos-ts/protocol'
import type { Context } from './context.ts'
import { decodeHeartbeat, type Heartbeat } from './heartbeat.ts'
import type { MemberName } from './init.ts'
import { type Message, OrdererMessage } from './messages.ts'
import type { Parts } from './parts.ts'

/** The most records that are decoded from one message: more batches than fit into a range. */
const RECORDS_MAX = 4096
/** The messages that count from a learner too, besides its requests. */
const FROM_LEARNERS: ReadonlySet<number> = new Set([
  OrdererMessage.snapshotVote,
  OrdererMessage.part,
])
const ABOUT_RESULTS: ReadonlySet<number> = new Set([
  OrdererMessage.resultQuestion,
  OrdererMessage.resultAnswer,
])

function heartbeatIn({ type, payload }: Message): Heartbeat | undefined {
  return type === OrdererMessage.heartbeat ? decodeHeartbeat(payload) : undefined
}

/** Decides which part gets a message, and whose messages count. */
export class Router {
  readonly #context: Context
  readonly #parts: Parts

  constructor(context: Context, parts: Parts) {
    this.#context = context
    this.#parts = parts
  }

  /** Passes a message to the part that handles it. Never throws: a message that cannot be handled counts as lost. */
  receive(bytes: Uint8Array, from: MemberName): void {
    try {
      if (bytes.length > 0) this.#route(bytes, from)
    } catch (error) {
      if (isBcosError(error)) return
      this.#context.warnOnce('A message could not be handled, and counts as lost', messageOf(error))
    }
  }

  #route(bytes: Uint8Array, from: MemberName): void {
    const { transport, links, catchUp, guard } = this.#parts
    const id = this.#context.keyring.find(from)?.id
    const message = id === this.#context.self ? undefined : transport.read(bytes, id)
    if (message === undefined) return
    if (message.type === OrdererMessage.change) return catchUp.onChange(message.payload, from)
    if (id !== undefined && catchUp.isPeer(id)) {
      const isNew = !links.isConnected(id)
      const whole = links.accept(message, id)
      if (isNew) catchUp.tell(id)
      return whole && this.#fromPeer(whole, id)
    }
    const heartbeat = heartbeatIn(message)
    if (heartbeat === undefined) return
    guard.noteCandidate(from)
    if (id === undefined) catchUp.answerStranger(heartbeat, from)
    else catchUp.answer(heartbeat, id)
  }

  #fromPeer(message: Message, from: NodeId): void {
    const { catchUp, changes, download, history, historyCheck, links, progress } = this.#parts
    const { resultCheck } = this.#parts
    const heartbeat = heartbeatIn(message)
    if (heartbeat !== undefined) {
      historyCheck.compare(heartbeat, from)
      progress.note(from, heartbeat)
      if (catchUp.isVoter(from)) download.noteHead(from, heartbeat.head)
      catchUp.answer(heartbeat, from)
      changes.update()
      if (!historyCheck.differs(from)) resultCheck.note(from, heartbeat)
      return
    }
    if (historyCheck.differs(from)) return
    if (ABOUT_RESULTS.has(message.type)) return resultCheck.onMessage(message, from)
    // A learner is only served, apart from a few types of messages. It need not be trustworthy, and with Raft a batch that it sent would
    // have no proof.
    if (!catchUp.isVoter(from) && !FROM_LEARNERS.has(message.type))
      return this.#serve(message, from)
    if (message.type >= OrdererMessage.value) {
      if (!history.isRemoved(from)) this.#serve(message, from)
      return this.#take(message, from)
    }
    links.dispatch(message, from)
  }

  #serve({ type, payload }: Message, from: NodeId): void {
    const { catchUp, outbox, reads, snapshots } = this.#parts
    if (type === OrdererMessage.rangeRequest) catchUp.onRangeRequest(payload, from)
    else if (type === OrdererMessage.partRequest) snapshots.onPartRequest(payload, from)
    else if (type === OrdererMessage.valueRequest) outbox.onRequest(payload, from)
    else if (type === OrdererMessage.readQuestion) reads.onQuestion(payload, from)
  }

  #take({ type, payload }: Message, from: NodeId): void {
    const { changes, download, outbox, pool, reads, snapshots } = this.#parts
    switch (type) {
      case OrdererMessage.value:
        return pool.add(decodeTransaction(payload, this.#context.keyring.suite), from)
      case OrdererMessage.valueOffer:
        return outbox.onOffer(payload, from)
      case OrdererMessage.batch:
        return download.onRange([payload], from)
      case OrdererMessage.range: {
        const range = decodeList(payload, RECORDS_MAX)
        return download.onRange(
          range.items.map((_, i) => range.raw(i)),
          from,
        )
      }
      case OrdererMessage.readAnswer:
        return reads.onAnswer(payload, from)
      case OrdererMessage.farewell:
        return changes.onFarewell(payload, from)
      case OrdererMessage.snapshotVote:
        return snapshots.onVote(payload, from)
      case OrdererMessage.snapshotOffer:
        return snapshots.onOffer(payload)
      case OrdererMessage.part:
        return snapshots.onPart(payload, from)
    }
  }
}
