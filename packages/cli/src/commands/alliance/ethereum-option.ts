import { ETHEREUM_CHAIN_ID_MAX } from '@bcos-ts/protocol/internal/ethereum'
import { parseCount, UsageError } from '@bcos-ts/shell/internal'

export const ETHEREUM_OPTION = [
  '--ethereum <chain id>',
  "Ethereum's transactions and rules, with an id that no other chain has",
] as const

export interface EthereumFlags {
  readonly ethereum?: string
  readonly guomi?: boolean
  readonly cppNodes?: boolean
}

/** The chain id of `--ethereum`, if that is given. Throws `CLI_USAGE` for an invalid id, or a flag that conflicts with it. */
export function chainIdOf({ ethereum, guomi, cppNodes }: EthereumFlags): number | undefined {
  if (ethereum === undefined) return undefined
  if (guomi === true || cppNodes === true)
    throw new UsageError('--ethereum', 'it cannot go with --guomi or --cpp-nodes')
  return parseCount(ethereum, '--ethereum', { min: 1, max: ETHEREUM_CHAIN_ID_MAX })
}
