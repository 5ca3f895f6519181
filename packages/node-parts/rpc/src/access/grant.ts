import { RpcError } from '../errors.ts'
import type { Rates } from './rates.ts'
import { overRate } from './refusal.ts'
import { includesMethod, type Rights, setOf } from './rights.ts'

/** Bytes that a client may send for each request of its rate. Bytes are limited because parsing is work too. */
const BYTES_OF_A_REQUEST = 16_384
/** Minimum size that a message is charged for. The rate therefore also limits messages that are no requests. */
const MESSAGE_BYTES_MIN = 1024
/** Bytes of an answer that count as one further request against the rate of a client. */
const BYTES_OF_AN_ANSWER = 131_072
const MESSAGES_OF_A_REQUEST = BYTES_OF_A_REQUEST / MESSAGE_BYTES_MIN
/** Maximum number of messages per second that are still read from the WebSockets of a client that is over its rate. */
const EXCESS_RATE = 1000
/**
 * The part of a client's budget that is reserved for its requests, in seconds of its rate. While less than this is left, pushes get only
 * half of the rate.
 */
const RESERVE_SECONDS = 2

/** How many requests an answer or a push of this size counts as. */
export function requestsIn(bytes: number): number {
  return bytes / BYTES_OF_AN_ANSWER
}

/** The holder of a token, or an anonymous client, with its rights. */
export interface Holder extends Rights {
  /** The name of the client. Clients of the same name share a rate, and take turns as one. */
  readonly client: string
  /** An upper bound for `methods`: a method is allowed only if this list includes it too. */
  readonly methodsMax?: readonly string[]
  /** Why the token is no longer valid. Absent for anonymous clients. */
  readonly ended?: () => string | undefined
}

export type GrantRates = Readonly<Record<'requests' | 'bytes', Rates>>

/** Applies the rights of one client, and its rate: requests, answers and pushes are paid from one budget. */
export class Grant {
  readonly groups: ReadonlySet<number> | undefined
  readonly rate: number | undefined
  /** Charges the size of an answer to the client's rate. Never refuses, because the answer has already been built. */
  readonly chargeAnswer: ((bytes: number) => boolean) | undefined
  readonly #holder: Holder
  readonly #rates: GrantRates
  /** The method that was allowed last. It is cached because a batch usually repeats one method. */
  #lastAllowed: string | undefined

  constructor(holder: Holder, rates: GrantRates) {
    this.groups = holder.groups && new Set(holder.groups)
    this.#holder = holder
    this.#rates = rates
    const { client, rate } = holder
    this.rate = rate
    if (rate === undefined) return
    this.chargeAnswer = (bytes) => {
      const amount = Math.floor(requestsIn(bytes))
      if (amount > 0) rates.requests.charge(client, rate, amount)
      return true
    }
  }

  /** Whether the client's rights include a method, `amop` or `metrics`. */
  allows(method: string, groupId?: number): boolean {
    if (groupId !== undefined && this.groups?.has(groupId) === false) return false
    if (method === this.#lastAllowed) return true
    const { methods, methodsMax = methods } = this.#holder
    const isAllowed = includesMethod(methods, method) && includesMethod(methodsMax, method)
    if (isAllowed) this.#lastAllowed = method
    return isAllowed
  }

  /** Counts a request. Throws `RPC_OVER_LIMIT` or `RPC_ACCESS_DENIED`. */
  readonly admit = (method: string, groupId: number | undefined): void => {
    const { client, rate, ended } = this.#holder
    if (rate !== undefined && !this.#rates.requests.take(client, rate)) {
      throw overRate(
        `this client has ${rate} per second`,
        this.#rates.requests.waitMs(client, rate),
      )
    }
    if (this.allows(method, groupId)) return
    const who = ended === undefined ? 'a client without a token' : 'this token'
    const set = setOf(method)
    const what = this.allows(method)
      ? `use group ${groupId}`
      : `call ${method.slice(0, 80)}${set === undefined ? '' : `, of the set "${set}"`}`
    throw new RpcError('RPC_ACCESS_DENIED', `${who} may not ${what}`)
  }

  /** Counts a message before it is parsed. `false` when the client has sent too much. */
  takeBytes(count: number): boolean {
    const { client, rate } = this.#holder
    const amount = Math.max(1, count / MESSAGE_BYTES_MIN)
    return (
      rate === undefined || this.#rates.bytes.take(client, rate * MESSAGES_OF_A_REQUEST, amount)
    )
  }

  /** The time until {@link takeBytes} succeeds. */
  inputWaitMs(): number {
    const { client, rate } = this.#holder
    return rate === undefined ? 0 : this.#rates.bytes.waitMs(client, rate * MESSAGES_OF_A_REQUEST)
  }

  /** Counts messages for which {@link takeBytes} has failed. Returns how long no further one may be read, in ms. */
  chargeExcess(count: number): number {
    const key = `excess ${this.#holder.client}`
    this.#rates.bytes.charge(key, EXCESS_RATE, count)
    return this.#rates.bytes.waitMs(key, EXCESS_RATE)
  }

  /** Whether a push may be built now. When requests need the rate too, pushes get half of it, so that neither starves. */
  mayPush(): boolean {
    const [{ client, rate }, { requests }] = [this.#holder, this.#rates]
    if (rate === undefined) return true
    const left = requests.left(client, rate)
    if (left >= RESERVE_SECONDS * rate) return true
    return left >= 0 && requests.left(`pushes ${client}`, rate / 2) >= 0
  }

  chargePush(bytes: number): void {
    const [{ client, rate }, { requests }] = [this.#holder, this.#rates]
    if (rate === undefined) return
    if (requests.left(client, rate) < RESERVE_SECONDS * rate)
      requests.charge(`pushes ${client}`, rate / 2, requestsIn(bytes))
    requests.charge(client, rate, requestsIn(bytes))
  }

  /** Why the client's token is no longer valid; `undefined` while it is valid. */
  ended(): string | undefined {
    return this.#holder.ended?.()
  }
}
