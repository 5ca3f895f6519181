import type { BlockStore } from './ports/block-store.ts'

const CONSENSUS_TIMEOUT_SECONDS_DEFAULT = 3

type Configured = Pick<BlockStore, 'systemConfig'>

/** A system parameter that is a positive whole number, or `fallback` if the chain has none. */
export function settingOf(chain: Configured, key: string, fallback: number): number {
  const value = Number(chain.systemConfig(key)?.value)
  return Number.isInteger(value) && value > 0 ? value : fallback
}

/** `consensus_timeout`: the time in which a sealer should execute a block. */
export function consensusTimeoutMsOf(chain: Configured): number {
  return 1000 * settingOf(chain, 'consensus_timeout', CONSENSUS_TIMEOUT_SECONDS_DEFAULT)
}
