/** Connection of a client to one or more nodes. */
export interface Transport {
  /**
   * The `result` of a JSON-RPC call. Throws `SDK_RPC_ERROR` with the code of the node for a refusal, and
   * `SDK_NO_CONNECTION` without an answer.
   */
  request(method: string, params: readonly unknown[]): Promise<unknown>
  /** Closes connections and ends pending requests. */
  close(): Promise<void>
  /** Messages that nodes push; absent where they cannot (HTTP). */
  readonly push?: PushTransport
}

/** A transport with push messages. */
export interface PushingTransport extends Transport {
  readonly push: PushTransport
}

/** The two methods that submit a transaction. */
export type SubmitMethod = 'sendRawTransaction' | 'sendRawTransactionAndGetProof'

/** A submitted transaction. */
export interface Submission {
  /** The transaction's hash, as `0x` text. */
  readonly hash: string
  /**
   * The receipt as JSON, also for a refused transaction, where everything except the status is zero. Rejects with
   * `SDK_NO_CONNECTION` when the connection ends first, because it is pushed only once.
   */
  readonly receipt: Promise<unknown>
}

/** Selects logs (protocol/pushes §3). */
export interface LogFilter {
  /** The contracts whose logs are wanted. By default every contract. */
  readonly addresses?: readonly string[]
  /** The wanted topics at up to four positions: `null` or an empty list matches everything, a list contains alternatives. */
  readonly topics?: readonly (string | readonly string[] | null)[]
}

/** A filter with its range of blocks. */
export interface EventRequest extends LogFilter {
  readonly groupId: number
  readonly fromBlock: number
  /** The last block. Default: no end. */
  readonly toBlock?: number | undefined
}

/** Receives the results of an accepted filter. */
export interface EventHandler {
  /** Receives logs as JSON, in chain order. */
  onLogs(logs: readonly unknown[]): void
  /** Called when all blocks up to `toBlock` were searched. */
  onCompleted(): void
  /** Called when the filter has ended: the connection was lost, or the node refuses it now. */
  onLost(error: Error): void
}

/** A message on a topic (protocol/amop). */
export interface TopicMessage {
  readonly topic: string
  readonly payload: Uint8Array
  /** The id of the message, which is equal for all its receivers. */
  readonly id: string
  /** Sends an answer; absent for messages to all subscribers. */
  readonly answer?: (payload: Uint8Array) => void
}

/** Whether an authorised subscriber of a private topic signed a challenge. */
export type VerifyChallenge = (challenge: Uint8Array, signature: Uint8Array) => boolean

/** Messages that nodes push. Subscriptions continue after a lost connection. */
export interface PushTransport {
  /** Submits a transaction. Its receipt is pushed. Throws the errors of {@link Transport.request}. */
  submit(method: SubmitMethod, params: readonly unknown[]): Promise<Submission>
  /** Reports heights of a group. Some may be missing or repeated. */
  onBlock(groupId: number, listener: (height: number) => void): () => void
  /** Lets a node search blocks. Throws `SDK_EVENT_REFUSED`. The returned function ends the search. */
  watchEvents(request: EventRequest, handler: EventHandler): Promise<() => void>
  /** Subscribes to a topic. */
  listen(topic: string, listener: (message: TopicMessage) => void): () => void
  /** Sends to one subscriber and returns its answer. Throws `SDK_AMOP_FAILED`. */
  ask(topic: string, payload: Uint8Array, timeoutMs: number): Promise<Uint8Array>
  /** Sends to all subscribers. */
  tell(topic: string, payload: Uint8Array): Promise<void>
  /** Verifies subscribers of a private topic on request of a node (protocol/amop §5). */
  verifySubscribers(topic: string, verify: VerifyChallenge): () => void
}
