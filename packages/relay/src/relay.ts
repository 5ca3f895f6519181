import { setMaxListeners } from 'node:events'
import {
  type Clock,
  isBcosError,
  type Logger,
  messageOf,
  type Metrics,
  noMetrics,
  silentLogger,
  systemClock,
  systemTimers,
  type Timers,
} from '@bcos-ts/common'
import { integerArgument } from '@bcos-ts/common/internal'
import { ChainPort, type RelayChain } from './chain-port.ts'
import { type EthereumChain, EthereumPort } from './ethereum/ethereum-port.ts'
import { refresh } from './follow.ts'
import { findUnsafeContracts } from './old-contracts.ts'
import { type RelayResult, relay } from './relay-round.ts'
import { isManagerOf } from './rights.ts'
import { findRoutes, type Route } from './routes.ts'
import type { TargetPort } from './target-port.ts'

/** The connected chains that a relay serves, and how it runs. */
export interface RelayInit {
  readonly chains: readonly RelayChain[]
  /** Chains that only receive. */
  readonly ethereumChains?: readonly EthereumChain[]
  /**
   * Pause when there is nothing to relay.
   * @default 1000
   */
  readonly pollMs?: number
  readonly logger?: Logger
  readonly metrics?: Metrics
  readonly timers?: Timers
  readonly clock?: Clock
}

const POLL_MS = 1000
const COUNTERS = ['messages', 'answers', 'transactions', 'refusals', 'errors']
/** Pause after an error, and between searches for new channels. */
const REST_MS = 5000
/** The pause doubles with each round that is refused, up to this. */
const REFUSED_MS_MAX = 30_000
/** Time between two looks at the age of a light client. */
const LOOK_MS = 60_000

/**
 * Relays everything between its chains. It stores nothing: after a crash, or on another machine, a relay continues where
 * the chains are. Several relays can work at the same time.
 */
export class Relay {
  readonly #ports: readonly TargetPort[]
  readonly #chains: readonly RelayChain[]
  /** By name. A route changes when its light client is replaced, and is missing when that follows another chain. */
  #routes: ReadonlyMap<string, Route> = new Map()
  readonly #pollMs: number
  readonly #logger: Logger
  readonly #metrics: Metrics
  readonly #ethereumChains: readonly EthereumChain[]
  readonly #timers: Timers
  readonly #clock: Clock

  constructor(init: RelayInit) {
    this.#ports = [
      ...init.chains.map((chain) => new ChainPort(chain)),
      ...(init.ethereumChains ?? []).map((chain) => new EthereumPort(chain, init.timers)),
    ]
    this.#chains = [...init.chains]
    this.#ethereumChains = [...(init.ethereumChains ?? [])]
    this.#clock = init.clock ?? systemClock
    this.#pollMs = integerArgument(Math.ceil(init.pollMs ?? POLL_MS), 'pollMs', 0, 2 ** 31 - 1)
    this.#logger = init.logger ?? silentLogger
    this.#metrics = init.metrics ?? noMetrics
    this.#timers = init.timers ?? systemTimers
    for (const name of COUNTERS) this.#metrics.count(`relay_${name}_total`, 0)
  }

  /** Runs until the signal is aborted. */
  async run(signal: AbortSignal): Promise<void> {
    // Each route that pauses listens to it, and Node.js warns about more than ten.
    setMaxListeners(Infinity, signal)
    const served = new Map<string, Promise<void>>()
    let hasWarned = false
    while (!signal.aborted) {
      hasWarned ||= (await this.#attempt('contracts', () => this.#warn())) === true
      const routes = await this.#attempt('channels', () => findRoutes(this.#ports))
      if (routes !== undefined) this.#update(routes)
      for (const name of this.#routes.keys()) {
        if (!served.has(name)) served.set(name, this.#serve(name, signal))
      }
      await this.#pause(REST_MS, signal)
    }
    await Promise.all(served.values())
  }

  async #warn(): Promise<true> {
    const unsafe = await findUnsafeContracts([...this.#chains, ...this.#ethereumChains])
    for (const { message, code } of unsafe) {
      this.#logger.warn('The contracts are unsafe', { reason: message, code })
    }
    for (const chain of this.#chains) {
      if (!(await isManagerOf(chain, chain.messenger))) continue
      this.#logger.warn('Relay with another account', {
        chain: chain.name,
        reason: 'this one manages the messenger, so every receiver of a message can freeze it',
      })
    }
    return true
  }

  #update(routes: readonly Route[]): void {
    const found = new Map(routes.map((route) => [nameOf(route), route]))
    for (const route of this.#routes.keys()) {
      if (found.has(route)) continue
      this.#logger.warn('The light client no longer follows its chain', { way: route })
    }
    this.#routes = found
  }

  async #serve(name: string, signal: AbortSignal): Promise<void> {
    this.#logger.info('Carries messages', { way: name })
    let refusedRounds = 0
    let lookAt = 0
    while (!signal.aborted) {
      const route = this.#routes.get(name)
      if (route !== undefined && this.#clock.nowMs() >= lookAt) {
        lookAt = this.#clock.nowMs() + LOOK_MS
        this.#noteRefusals(
          name,
          await this.#attempt(name, () => refresh(route, this.#clock.nowMs())),
        )
      }
      const result = route && (await this.#attempt(name, () => this.#relay(name, route)))
      if (result === 'stopped') return
      if (result === undefined) {
        await this.#pause(REST_MS, signal)
      } else if (result.messages + result.answers > 0) {
        refusedRounds = 0
      } else {
        const longerMs = Math.min(this.#pollMs * 2 ** refusedRounds, REFUSED_MS_MAX)
        refusedRounds = result.refusals.length > 0 ? refusedRounds + 1 : 0
        await this.#pause(Math.max(this.#pollMs, refusedRounds > 0 ? longerMs : 0), signal)
      }
    }
  }

  /** Returns 'stopped' when another try would do harm. */
  async #relay(name: string, route: Route): Promise<RelayResult | 'stopped'> {
    let result: RelayResult
    try {
      result = await relay(route)
    } catch (error) {
      if (!isBcosError(error, 'RELAY_DELIVERY_UNDONE')) throw error
      this.#metrics.count('relay_errors_total')
      this.#logger.error('Stops carrying', { way: name, reason: error.message, code: error.code })
      return 'stopped'
    }
    const { messages, answers, refusals } = result
    if (messages + answers + refusals.length > 0) this.#metrics.count('relay_transactions_total')
    this.#noteRefusals(name, refusals)
    if (messages + answers === 0) return result
    this.#metrics.count('relay_messages_total', messages)
    this.#metrics.count('relay_answers_total', answers)
    this.#logger.info('Carried', { way: name, messages, answers })
    return result
  }

  #noteRefusals(name: string, refusals: readonly string[] = []): void {
    if (refusals.length === 0) return
    this.#metrics.count('relay_refusals_total', refusals.length)
    this.#logger.info('The chain refused calls', { way: name, reasons: refusals.join(', ') })
  }

  async #attempt<T>(name: string, work: () => Promise<T>): Promise<T | undefined> {
    try {
      return await work()
    } catch (error) {
      // The next step is on the chain of a partner, whose own relay takes it.
      if (isBcosError(error, 'RELAY_READ_ONLY')) return undefined
      this.#metrics.count('relay_errors_total')
      this.#logger.warn('Tries again later', { way: name, reason: messageOf(error) })
      return undefined
    }
  }

  #pause(ms: number, signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      if (signal.aborted) {
        resolve()
        return
      }
      const end = (): void => {
        cancel()
        signal.removeEventListener('abort', end)
        resolve()
      }
      const cancel = this.#timers.after(ms, end)
      signal.addEventListener('abort', end)
    })
  }
}

/** `bank/0 → shop/0`. */
function nameOf({ source, target }: Route): string {
  return `${source.port.name}/${source.channel} → ${target.port.name}/${target.channel}`
}
