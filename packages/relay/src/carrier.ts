/**
 * The work of a relay for one end of a channel: it compares the two chains, and brings messages, answers and headers.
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
} from '@bcos-ts/common'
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

/** Pause after an error, and between looks at the channels. */
export const REST_MS = 5000
/** The pause doubles with each round that is refused, up to this. */
const REFUSED_MS_MAX = 30_000
/** Time between two looks at the age of the headers in a light client. */
const LOOK_MS = 60_000

const LOG_TEXTS: Readonly<Record<string, string>> = {
  RELAY_CLIENT_EXPIRES: 'The channel expires soon',
  RELAY_CLIENT_EXPIRED: 'The channel has expired',
  RELAY_CLIENT_STOPPED: 'The channel has stopped',
}

const clientsOf = ({ end, other }: Link): string => `${end.client} ${other?.client}`

export class Carrier {
  readonly #end: ChannelEnd
  /** The relay keeps it up to date. */
  readonly #chains: readonly ChainChannels[]
  readonly #parts: RelayParts
  readonly #record: Readonly<Record<'stopped' | 'expiry' | 'expiring', (value: number) => void>>
  /** `bank/0 → shop/0`, once the other end is known. */
  #way: string
  #route: Route | undefined
  /** The light clients with which the contents of both ends were found to agree. An error may hide a restore, and clears it. */
  #agreedWith: string | undefined
  /** The latest texts in the log, so that each change is logged once. */
  readonly #logged = { state: '', problems: '' }
  #checkAt = 0
  #lookAt = 0
  #refusedRounds = 0

  /** An end that is not watched has no gauges. */
  constructor(
    end: ChannelEnd & { readonly isWatched: boolean },
    chains: readonly ChainChannels[],
    parts: RelayParts,
  ) {
    this.#end = end
    this.#chains = chains
    this.#parts = parts
    this.#way = nameOf(end)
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
          logger.warn('Tries again later', { way: this.#way, reason: messageOf(error) })
        }
        // Another try would repeat the effects of the delivery.
        if (isBcosError(error, 'RELAY_DELIVERY_UNDONE')) return
      }
      if (pauseMs >= 0) await sleep(timers, pauseMs, signal)
    }
  }

  #stop({ message, code }: ContradictionError | DeliveryUndoneError): void {
    this.#record.stopped(1)
    if (!this.#isNew('state', code)) return
    this.#parts.logger.error('Stops carrying', { way: this.#way, reason: message, code })
  }

  /** Returns the pause before the next round, or -1 for none. */
  async #round(): Promise<number> {
    const { clock, pollMs } = this.#parts
    if (this.#route === undefined || clock.nowMs() >= this.#checkAt) {
      this.#checkAt = clock.nowMs() + REST_MS
      this.#route = await this.#checkedRoute()
    }
    if (this.#route === undefined) return REST_MS
    if (clock.nowMs() >= this.#lookAt) await this.#refresh(this.#route)
    const { messages, answers, refusals } = await this.#relay(this.#route)
    if (messages + answers > 0) {
      this.#refusedRounds = 0
      return -1
    }
    const longerMs = Math.min(pollMs * 2 ** this.#refusedRounds, REFUSED_MS_MAX)
    this.#refusedRounds = refusals.length > 0 ? this.#refusedRounds + 1 : 0
    return Math.max(pollMs, refusals.length > 0 ? longerMs : 0)
  }

  /** `undefined` when nothing can be carried to this end now. Throws `RELAY_CONTRADICTION`. */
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
    if (link !== undefined) this.#way = `${link.peer.name}/${end.remoteChannel} → ${nameOf(end)}`
    this.#report(verdict)
    // `Relay` reports a whole chain that is away.
    const obstacle = problems.find(
      ({ code, details }) => code === 'RELAY_CONTRADICTION' || details['name'] === nameOf(end),
    )
    if (obstacle !== undefined) throw obstacle
    if (link === undefined) return undefined
    // What a stopped light client has verified before can still be delivered.
    if (problems.every(({ code }) => code !== 'RELAY_CLIENT_STOPPED'))
      this.#agreedWith = clientsOf(link)
    const route = (await tipOf(end)) && routeOf(link)
    if (route !== undefined && this.#isNew('state', 'carries')) {
      this.#parts.logger.info('Carries messages', { way: this.#way })
    }
    return route
  }

  #report({ faults, problems, trust }: Verdict): void {
    const { clock, logger } = this.#parts
    const states = faults.map(({ state }) => state)
    // A chain that does not answer ends no alert.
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

  /** A failure must not hold up the messages, so the next look is set first. */
  async #refresh(route: Route): Promise<void> {
    const nowMs = this.#parts.clock.nowMs()
    this.#lookAt = nowMs + LOOK_MS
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
    logger.info('Carried', { way: this.#way, messages, answers })
    return result
  }

  #noteRefusals(refusals: readonly string[]): void {
    if (refusals.length === 0) return
    const { logger, metrics } = this.#parts
    metrics.count('relay_refusals_total', refusals.length)
    if (refusals.includes('LIGHT_SEALERS_REPLACED')) this.#agreedWith = undefined
    logger.info('The chain refused calls', { way: this.#way, reasons: refusals.join(', ') })
  }

  #isNew(topic: 'state' | 'problems', text: string): boolean {
    const isNew = this.#logged[topic] !== text
    this.#logged[topic] = text
    return isNew
  }
}

/** The next step is on the chain of a partner, whose own relay takes it. */
function restIfReadOnly(error: unknown): number {
  if (isBcosError(error, 'RELAY_READ_ONLY')) return REST_MS
  throw error
}

/** Metrics without labels get them in the key, as Prometheus writes them. */
export function gaugeOf(
  metrics: Metrics,
  name: string,
  labels: Readonly<Record<string, string>>,
): (value: number) => void {
  const pairs = Object.entries(labels).map(([key, value]) => `${key}=${JSON.stringify(value)}`)
  return recorderOf(metrics, { name, type: 'gauge', labels, keys: [`${name}{${pairs.join()}}`] })
}
