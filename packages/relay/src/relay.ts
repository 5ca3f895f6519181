import { setMaxListeners } from 'node:events'
import {
  type Logger,
  messageOf,
  type Metrics,
  noMetrics,
  silentLogger,
  systemTimers,
  type Timers,
} from '@bcos-ts/common'
import { carry } from './carry.ts'
import { ChainPort, type RelayChain } from './chain-port.ts'
import { type EthereumChain, EthereumPort } from './ethereum/ethereum-port.ts'
import type { TargetPort } from './target-port.ts'
import { findWays, type Way } from './ways.ts'

export interface RelayInit {
  readonly chains: readonly RelayChain[]
  /** Chains that only receive. */
  readonly ethereumChains?: readonly EthereumChain[]
  /**
   * Pause when there is nothing to carry.
   * @default 1000
   */
  readonly pollMs?: number
  readonly logger?: Logger
  readonly metrics?: Metrics
  readonly timers?: Timers
}

const POLL_MS = 1000
const COUNTERS = ['messages', 'answers', 'transactions', 'refusals', 'errors']
/** Pause after an error, and between searches for new channels. */
const REST_MS = 5000

/**
 * Carries everything between its chains. It stores nothing: after a crash, or on another machine, a relay continues where
 * the chains are. Several relays can work at the same time.
 */
export class Relay {
  readonly #ports: readonly TargetPort[]
  readonly #pollMs: number
  readonly #logger: Logger
  readonly #metrics: Metrics
  readonly #timers: Timers

  constructor(init: RelayInit) {
    this.#ports = [
      ...init.chains.map((chain) => new ChainPort(chain)),
      ...(init.ethereumChains ?? []).map((chain) => new EthereumPort(chain, init.timers)),
    ]
    this.#pollMs = init.pollMs ?? POLL_MS
    this.#logger = init.logger ?? silentLogger
    this.#metrics = init.metrics ?? noMetrics
    this.#timers = init.timers ?? systemTimers
    for (const name of COUNTERS) this.#metrics.count(`relay_${name}_total`, 0)
  }

  /** Runs until the signal is aborted. */
  async run(signal: AbortSignal): Promise<void> {
    // Each way that pauses listens to it, and Node.js warns about more than ten.
    setMaxListeners(Infinity, signal)
    const known = new Map<string, Promise<void>>()
    while (!signal.aborted) {
      const ways = await this.#attempt('channels', () => findWays(this.#ports))
      for (const way of ways ?? []) {
        const name = nameOf(way)
        if (!known.has(name)) known.set(name, this.#serve(name, way, signal))
      }
      await this.#pause(REST_MS, signal)
    }
    await Promise.all(known.values())
  }

  async #serve(name: string, way: Way, signal: AbortSignal): Promise<void> {
    this.#logger.info('Carries messages', { way: name })
    while (!signal.aborted) {
      const carried = await this.#attempt(name, () => carry(way))
      if (carried === undefined) {
        await this.#pause(REST_MS, signal)
        continue
      }
      const { messages, answers, refusals } = carried
      if (messages + answers === 0) {
        await this.#pause(this.#pollMs, signal)
        continue
      }
      this.#metrics.count('relay_transactions_total')
      if (refusals.length > 0) {
        this.#metrics.count('relay_refusals_total', refusals.length)
        this.#logger.info('The chain refused calls', { way: name, reasons: refusals.join(', ') })
        await this.#pause(this.#pollMs, signal)
        continue
      }
      this.#metrics.count('relay_messages_total', messages)
      this.#metrics.count('relay_answers_total', answers)
      this.#logger.info('Carried', { way: name, messages, answers })
    }
  }

  async #attempt<T>(name: string, work: () => Promise<T>): Promise<T | undefined> {
    try {
      return await work()
    } catch (error) {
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
function nameOf({ source, target }: Way): string {
  return `${source.port.name}/${source.channel} → ${target.port.name}/${target.channel}`
}
