import { LruMap, recordOf } from '@bcos-ts/common/internal'
import { isOfHaltedNode, pushedRefusal } from '../client/refusal.ts'
import { NoPushError } from '../errors.ts'
import type {
  EventHandler,
  EventRequest,
  PushTransport,
  Submission,
  SubmitMethod,
  TopicMessage,
  VerifyChallenge,
} from '../transport.ts'
import type { Member } from './member.ts'

/** Runs an operation on the first suitable node. */
export type TryEach = <T>(
  groupId: number | undefined,
  isChange: boolean,
  run: (member: Member) => Promise<T>,
) => Promise<T>

/** Number of received messages to remember, because several nodes may deliver the same one. */
const MESSAGES_MAX = 10_000

/** Push messages of several nodes. Subscriptions exist on all of them; other operations use one. */
export class FailoverPush implements PushTransport {
  readonly #members: readonly Member[]
  readonly #tryEach: TryEach

  constructor(members: readonly Member[], tryEach: TryEach) {
    this.#members = members
    this.#tryEach = tryEach
  }

  submit(method: SubmitMethod, params: readonly unknown[]): Promise<Submission> {
    return this.#submit(method, params, this.#members.length - 1)
  }

  /** A halted node pushes its refusal in place of the receipt. The next node then gets the same signed bytes, which a chain executes only once. */
  #submit(method: SubmitMethod, params: readonly unknown[], spares: number): Promise<Submission> {
    const [first] = params
    const groupId = typeof first === 'number' ? first : undefined
    return this.#tryEach(groupId, true, async (member) => {
      const submission = await pushOf(member).submit(method, params)
      const receipt = submission.receipt.then(async (json) => {
        const isHalted =
          isOfHaltedNode(recordOf(json)['statusMsg']) && pushedRefusal(method, json) !== undefined
        if (!isHalted || groupId === undefined) return json
        member.haltedGroups.add(groupId)
        return spares === 0 ? json : (await this.#submit(method, params, spares - 1)).receipt
      })
      // The connection can end before the caller waits for the receipt.
      receipt.catch(() => {})
      return { ...submission, receipt }
    })
  }

  onBlock(groupId: number, listener: (height: number) => void): () => void {
    return this.#onAll((member) =>
      pushOf(member).onBlock(groupId, (height) => {
        member.learnHeight(groupId, height)
        listener(height)
      }),
    )
  }

  watchEvents(request: EventRequest, handler: EventHandler): Promise<() => void> {
    return this.#tryEach(request.groupId, false, (member) =>
      pushOf(member).watchEvents(request, handler),
    )
  }

  /** Subscribes to a topic on all nodes. Each of them delivers a broadcast, so repetitions are dropped. */
  listen(topic: string, listener: (message: TopicMessage) => void): () => void {
    const seen = new LruMap<string, true>(MESSAGES_MAX)
    return this.#onAll((member) =>
      pushOf(member).listen(topic, (message) => {
        if (message.answer === undefined) {
          if (seen.get(message.id) === true) return
          seen.set(message.id, true)
        }
        listener(message)
      }),
    )
  }

  ask(topic: string, payload: Uint8Array, timeoutMs: number): Promise<Uint8Array> {
    return this.#tryEach(undefined, true, (member) => pushOf(member).ask(topic, payload, timeoutMs))
  }

  tell(topic: string, payload: Uint8Array): Promise<void> {
    return this.#tryEach(undefined, true, (member) => pushOf(member).tell(topic, payload))
  }

  verifySubscribers(topic: string, verify: VerifyChallenge): () => void {
    return this.#onAll((member) => pushOf(member).verifySubscribers(topic, verify))
  }

  #onAll(subscribe: (member: Member) => () => void): () => void {
    const stops = this.#members.map(subscribe)
    return () => {
      for (const stop of stops) stop()
    }
  }
}

function pushOf({ transport }: Member): PushTransport {
  if (transport.push === undefined) throw new NoPushError('a subscription')
  return transport.push
}
