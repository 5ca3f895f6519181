import { setMaxListeners } from 'node:events'
import {
  type Clock,
  integerArgument,
  type Logger,
  type Metrics,
  noMetrics,
  silentLogger,
  sleep,
  systemClock,
  systemTimers,
  type Timers,
} from '@bcos-ts/common/internal'
import { Carrier, gaugeOf, type RelayParts, REST_MS } from './carrier.ts'
import { ChainPort, type RelayChain } from './chain-port.ts'
import { asProblem } from './channel-problems.ts'
import { type EthereumChain, EthereumPort } from './ethereum/ethereum-port.ts'
import { findUnsafeContracts } from './old-contracts.ts'
import { isManagerOf } from './rights.ts'
import { type ChainChannels, readChannels } from './routes.ts'
import type { TargetPort } from './target-port.ts'

/** The connected chains that a relay serves, and how it runs. */
export interface RelayInit {
  readonly chains: readonly RelayChain[]
  /** Ethereum chains, which receive messages but send none. */
  readonly ethereumChains?: readonly EthereumChain[]
  /**
   * The pause in milliseconds between polls when there is nothing to relay.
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

/**
 * Relays messages and answers on all channels between its chains. A relay stores nothing: after a crash, or on another
 * machine, it resumes from the state of the chains. Several relays can run at the same time. Each chain and each
 * channel end is served independently, so one failure does not stop the others.
 */
export class Relay {
  readonly #ports: readonly TargetPort[]
  readonly #chains: readonly (RelayChain | EthereumChain)[]
  readonly #parts: RelayParts

  constructor(init: RelayInit) {
    const { chains, ethereumChains = [], metrics = noMetrics } = init
    this.#ports = [
      ...chains.map((chain) => new ChainPort(chain)),
      ...ethereumChains.map((chain) => new EthereumPort(chain, init.timers)),
    ]
    this.#chains = [...chains, ...ethereumChains]
    this.#parts = {
      clock: init.clock ?? systemClock,
      pollMs: integerArgument(Math.ceil(init.pollMs ?? POLL_MS), 'pollMs', 0, 2 ** 31 - 1),
      logger: init.logger ?? silentLogger,
      metrics,
      timers: init.timers ?? systemTimers,
    }
    for (const name of COUNTERS) metrics.count(`relay_${name}_total`, 0)
  }

  /** Relays until `signal` is aborted. */
  async run(signal: AbortSignal): Promise<void> {
    // The loop of every channel end listens to this signal while it sleeps, and Node.js would warn about more than ten
    // listeners.
    setMaxListeners(Infinity, signal)
    const known = this.#ports.map((port): ChainChannels => ({ port, ends: undefined }))
    const reads = this.#ports.map((port) => this.#read(port, known))
    // Give all chains a moment to answer before starting. If the loop for a channel end (`Carrier`) cannot find the other
    // chain at first, it sleeps for seconds.
    const together = Promise.race([Promise.all(reads), sleep(this.#parts.timers, POLL_MS, signal)])
    await Promise.all([
      ...this.#chains.map((chain) => this.#warn(chain, signal)),
      ...reads.map(async (read) => {
        await together
        await this.#watch(await read, known, signal)
      }),
    ])
  }

  async #read(port: TargetPort, known: ChainChannels[]): Promise<ChainChannels> {
    const found = await readChannels(port)
    known[this.#ports.indexOf(port)] = found
    return found
  }

  /** Polls one chain's channels, stores them in `known`, and starts a `Carrier` for each new channel. */
  async #watch(first: ChainChannels, known: ChainChannels[], signal: AbortSignal): Promise<void> {
    const { port } = first
    const { logger, metrics, timers } = this.#parts
    const carriers = new Map<number, Promise<void>>()
    const recordUp = gaugeOf(metrics, 'relay_chain_up', { chain: port.name })
    let lastCode: string | undefined
    for (let found = first; !signal.aborted;) {
      const problem = found.error === undefined ? undefined : asProblem(port, found.error)
      recordUp(problem === undefined ? 1 : 0)
      if (problem !== undefined) metrics.count('relay_errors_total')
      if (problem?.code !== lastCode) {
        if (problem === undefined) logger.info('The chain answers again', { chain: port.name })
        else
          logger.error('Serves the other chains', { reason: problem.message, code: problem.code })
      }
      lastCode = problem?.code
      for (const { channel } of found.ends ?? []) {
        if (carriers.has(channel)) continue
        const end = { port, channel, isWatched: this.#isWatched(port, channel) }
        carriers.set(channel, new Carrier(end, known, this.#parts).run(signal))
      }
      await sleep(timers, REST_MS, signal)
      if (!signal.aborted) found = await this.#read(port, known)
    }
    await Promise.all(carriers.values())
  }

  #isWatched(port: TargetPort, channel: number): boolean {
    const chain = this.#chains[this.#ports.indexOf(port)]
    return !(chain && 'channels' in chain) || chain.channels?.includes(channel) !== false
  }

  /**
   * Logs a warning if a chain has unsafe contracts, or if the relay's account is allowed to freeze the messenger
   * contract. Retries until the chain is reachable.
   */
  async #warn(chain: RelayChain | EthereumChain, signal: AbortSignal): Promise<void> {
    const { logger, timers } = this.#parts
    while (!signal.aborted) {
      try {
        const unsafe = await findUnsafeContracts([chain])
        const isManager = 'client' in chain && (await isManagerOf(chain, chain.messenger))
        for (const { message, code } of unsafe) {
          logger.warn('The contracts are unsafe', { reason: message, code })
        }
        if (!isManager) return
        logger.warn('Relay with another account', {
          chain: chain.name,
          reason: 'this one manages the messenger, so every receiver of a message can freeze it',
        })
        return
      } catch {
        // Retry silently, because `#watch` already reports an unreachable chain.
        await sleep(timers, REST_MS, signal)
      }
    }
  }
}
