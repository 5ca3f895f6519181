import { setMaxListeners } from 'node:events'
import {
  type Clock,
  type Logger,
  type Metrics,
  noMetrics,
  silentLogger,
  sleep,
  systemClock,
  systemTimers,
  type Timers,
} from '@bcos-ts/common'
import { integerArgument } from '@bcos-ts/common/internal'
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

/**
 * Relays everything between its chains. It stores nothing: after a crash, or on another machine, a relay continues where
 * the chains are. Several relays can work at the same time. Each chain and each end of a channel is served alone.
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

  /** Runs until the signal is aborted. */
  async run(signal: AbortSignal): Promise<void> {
    // Each end that pauses listens to it, and Node.js warns about more than ten.
    setMaxListeners(Infinity, signal)
    const known = this.#ports.map((port): ChainChannels => ({ port, ends: undefined }))
    const reads = this.#ports.map((port) => this.#read(port, known))
    // A carrier that does not find its other chain rests, so the chains get a moment to answer together.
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

  /** Keeps the channels of one chain in `known`, and starts a carrier for each. */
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

  /** Warns of the contracts and the account of a chain, as soon as it answers. */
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
        // `#watch` reports a chain that cannot be read.
        await sleep(timers, REST_MS, signal)
      }
    }
  }
}
