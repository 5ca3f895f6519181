/**
 * The relay's loop for one end of a channel. It checks that the two chains agree, and delivers messages, answers and
 * block headers to that end.
 * @module
 */
import {
  type Clock,
  isBcosError,
  type Logger,
  messageOf,
  type Metrics,
  recorderOf,
  sleep,
  type Timers,
} from '@bcos-ts/common/internal'
import { isBroken, type Verdict, verdictOf } from './channel-problems.ts'
import { ContradictionError, DeliveryUndoneError } from './errors.ts'
import { refresh } from './follow.ts'
import { tipOf } from './light-client-tip.ts'
import { type RelayResult, relay } from './relay-round.ts'
import {
  type ChainChannels,
  type ChannelEnd,
  type Link,
  nameOf,
  type Route,
  routeOf,
} from './routes.ts'

export interface RelayParts {
  readonly pollMs: number
  readonly logger: Logger
  readonly metrics: Metrics
  readonly timers: Timers
  readonly clock: Clock
}

/** The pause after an error, and the interval at which channels are read and checked again. */
export const REST_MS = 5000
/** The longest pause between rounds. The pause doubles after each round in which the chain refuses a call. */
const REFUSED_MS_MAX = 30_000
/** How often to check whether the light client needs newer headers. */
const HEADER_POLL_MS = 60_000

const LOG_TEXTS: Readonly<Record<string, string>> = {
  RELAY_CLIENT_EXPIRES: 'The channel expires soon',
  RELAY_CLIENT_EXPIRED: 'The channel has expired',
  RELAY_CLIENT_STOPPED: 'The channel has stopped',
}

const clientsOf = ({ end, other }: Link): string => `${end.client} ${other?.client}`

export class Carrier {
  readonly #end: ChannelEnd
  /** The channels of all chains. `Relay` updates this shared array whenever it polls a chain. */
  readonly #chains: readonly ChainChannels[]
  readonly #parts: RelayParts
  readonly #record: Readonly<Record<'stopped' | 'expiry' | 'expiring', (value: number) => void>>
  /**
   * The direction of this channel as shown in the log, such as `bank/0 → shop/0`. It has only this end's name until the
   * other end is found.
   */
  #direction: string
  #route: Route | undefined
  /**
   * The addresses of the channel's two light clients when the two chains were last found to agree on all messages.
   * While the addresses are unchanged, that expensive comparison is skipped. Any error clears this field, because a
   * chain may have been restored from a backup during the outage.
   */
  #agreedWith: string | undefined
  /** The state and the problems that were last logged, so that each change is logged once. */
  readonly #logged = { state: '', problems: '' }
  #checkAt = 0
  #headerPollAt = 0
  #refusedRounds = 0

  /**
   * Creates the loop for one end of a channel. With `isWatched` false, the end is still served, but its health is not
   * recorded in the metrics.
   */
  constructor(
    end: ChannelEnd & { readonly isWatched: boolean },
    chains: readonly ChainChannels[],
    parts: RelayParts,
  ) {
    this.#end = end
    this.#chains = chains
    this.#parts = parts
    this.#direction = nameOf(end)
    const gauge = (name: string) =>
      end.isWatched ? gaugeOf(parts.metrics, name, { channel: nameOf(end) }) : () => {}
    this.#record = {
      stopped: gauge('relay_channel_stopped'),
      expiry: gauge('relay_client_expiry_timestamp_seconds'),
      expiring: gauge('relay_client_expiring'),
    }
  }

  async run(signal: AbortSignal): Promise<void> {
    const { logger, metrics, timers } = this.#parts
    while (!signal.aborted) {
      let pauseMs = REST_MS
      try {
        pauseMs = await this.#round().catch(restIfReadOnly)
      } catch (error) {
        metrics.count('relay_errors_total')
        this.#route = undefined
        this.#agreedWith = undefined
        if (error instanceof ContradictionError || error instanceof DeliveryUndoneError) {
          this.#stop(error)
        } else {
          logger.warn('Tries again later', { way: this.#direction, reason: messageOf(error) })
        }
        // The old messenger contract has not recorded a delivery that took effect. Stop serving this end of the channel,
        // because delivering again would repeat the effects.
        if (isBcosError(error, 'RELAY_DELIVERY_UNDONE')) return
      }
      if (pauseMs >= 0) await sleep(timers, pauseMs, signal)
    }
  }

  #stop({ message, code }: ContradictionError | DeliveryUndoneError): void {
    this.#record.stopped(1)
    if (!this.#isNew('state', code)) return
    this.#parts.logger.error('Stops carrying', { way: this.#direction, reason: message, code })
  }

  /** Relays one batch. Returns the pause before the next round in milliseconds, or -1 to continue at once. */
  async #round(): Promise<number> {
    const { clock, pollMs } = this.#parts
    if (this.#route === undefined || clock.nowMs() >= this.#checkAt) {
      this.#checkAt = clock.nowMs() + REST_MS
      this.#route = await this.#checkedRoute()
    }
    if (this.#route === undefined) return REST_MS
    if (clock.nowMs() >= this.#headerPollAt) await this.#refresh(this.#route)
    const { messages, answers, refusals } = await this.#relay(this.#route)
    if (messages + answers > 0) {
      this.#refusedRounds = 0
      return -1
    }
    const longerMs = Math.min(pollMs * 2 ** this.#refusedRounds, REFUSED_MS_MAX)
    this.#refusedRounds = refusals.length > 0 ? this.#refusedRounds + 1 : 0
    return Math.max(pollMs, refusals.length > 0 ? longerMs : 0)
  }

  /**
   * Checks the channel's health, and returns the route on which to deliver to this end, or `undefined` if nothing can
   * be delivered now. Throws `RELAY_CONTRADICTION` if the two chains disagree, and `RELAY_CHAIN_AWAY` if this end
   * cannot be read.
   */
  async #checkedRoute(): Promise<Route | undefined> {
    const { port, channel } = this.#end
    const ends = this.#chains.find((one) => one.port === port)?.ends
    const end = ends?.find((one) => one.channel === channel)
    const agreedWith = this.#agreedWith
    this.#agreedWith = undefined
    if (end === undefined) return undefined
    const verdict = await verdictOf(
      end,
      this.#chains,
      this.#parts.clock.nowMs(),
      (link) => agreedWith === clientsOf(link),
    )
    const { link, problems } = verdict
    if (link !== undefined)
      this.#direction = `${link.peer.name}/${end.remoteChannel} → ${nameOf(end)}`
    this.#report(verdict)
    // Throw only if the two chains contradict each other, or if this end of the channel cannot be read. A whole chain that
    // is unreachable is reported by `Relay` instead.
    const obstacle = problems.find(
      ({ code, details }) => code === 'RELAY_CONTRADICTION' || details['name'] === nameOf(end),
    )
    if (obstacle !== undefined) throw obstacle
    if (link === undefined) return undefined
    // Keep delivering even if a light client cannot follow the other chain any more, because it can still accept the
    // messages in blocks that it has verified. But do not cache the result, so that the next check compares the two chains
    // in full again.
    if (problems.every(({ code }) => code !== 'RELAY_CLIENT_STOPPED'))
      this.#agreedWith = clientsOf(link)
    const route = (await tipOf(end)) && routeOf(link)
    if (route !== undefined && this.#isNew('state', 'carries')) {
      this.#parts.logger.info('Carries messages', { way: this.#direction })
    }
    return route
  }

  #report({ faults, problems, trust }: Verdict): void {
    const { clock, logger } = this.#parts
    const states = faults.map(({ state }) => state)
    // While a chain is unreachable, its health is unknown. So do not reset a gauge that has raised an alert.
    const isUnknown = states.includes('unreachable')
    if (states.some(isBroken)) this.#record.stopped(1)
    else if (!isUnknown) this.#record.stopped(0)
    if (trust !== undefined) this.#record.expiry(Math.floor(trust.expiresAt / 1000))
    if (trust !== undefined || !isUnknown)
      this.#record.expiring(Number(trust !== undefined && clock.nowMs() >= trust.warnsAt))
    const logged = problems.filter(({ code }) => code in LOG_TEXTS)
    if (!this.#isNew('problems', logged.map(({ code }) => code).join())) return
    for (const { code, message } of logged) {
      const level = code === 'RELAY_CLIENT_EXPIRES' ? 'warn' : 'error'
      logger[level](LOG_TEXTS[code] ?? '', { reason: message, code })
    }
  }

  /**
   * Sends newer headers to the light client if it needs them. The next poll is scheduled first, so that a failure here
   * is not repeated in every round and does not hold up messages.
   */
  async #refresh(route: Route): Promise<void> {
    const nowMs = this.#parts.clock.nowMs()
    this.#headerPollAt = nowMs + HEADER_POLL_MS
    this.#noteRefusals(await refresh(route, nowMs))
  }

  async #relay(route: Route): Promise<RelayResult> {
    const { logger, metrics } = this.#parts
    const result = await relay(route)
    const { messages, answers, refusals } = result
    if (messages + answers + refusals.length > 0) metrics.count('relay_transactions_total')
    this.#noteRefusals(refusals)
    if (messages + answers === 0) return result
    metrics.count('relay_messages_total', messages)
    metrics.count('relay_answers_total', answers)
    logger.info('Carried', { way: this.#direction, messages, answers })
    return result
  }

  #noteRefusals(refusals: readonly string[]): void {
    if (refusals.length === 0) return
    const { logger, metrics } = this.#parts
    metrics.count('relay_refusals_total', refusals.length)
    if (refusals.includes('LIGHT_SEALERS_REPLACED')) this.#agreedWith = undefined
    logger.info('The chain refused calls', { way: this.#direction, reasons: refusals.join(', ') })
  }

  #isNew(topic: 'state' | 'problems', text: string): boolean {
    const isNew = this.#logged[topic] !== text
    this.#logged[topic] = text
    return isNew
  }
}

/**
 * Turns `RELAY_READ_ONLY` into a pause, and rethrows other errors. That error means that the next step needs a
 * transaction on a partner's chain, which the partner's own relay will send.
 */
function restIfReadOnly(error: unknown): number {
  if (isBcosError(error, 'RELAY_READ_ONLY')) return REST_MS
  throw error
}

/**
 * Returns a function that sets a gauge with labels. For a `Metrics` without label support, the labels become part of
 * the key in Prometheus syntax: `name{label="value"}`.
 */
export function gaugeOf(
  metrics: Metrics,
  name: string,
  labels: Readonly<Record<string, string>>,
): (value: number) => void {
  const pairs = Object.entries(labels).map(([key, value]) => `${key}=${JSON.stringify(value)}`)
  return recorderOf(metrics, { name, type: 'gauge', labels, keys: [`${name}{${pairs.join()}}`] })
}
