/**
 * The extension `ethereum` in a new chain.
 * @module
 */
import { obstacleToExtension, versionRules } from '@bcos-ts/protocol'
import { ETHEREUM_CHAIN_ID_MAX, type EthereumGenesis } from '@bcos-ts/protocol/ethereum'
import { parseCount, UsageError } from '@bcos-ts/shell'

const DECIMALS = 18
const BALANCE = /^(?:0x)?([0-9a-f]{40}):(\d{1,50})(?:\.(\d{1,18}))?$/

/** Reads `--ethereum` and `--balance`, whose amounts are whole units of 10^18 wei. Throws `CLI_USAGE`. */
export function parseEthereum(flags: {
  readonly ethereum?: string
  readonly balance?: readonly string[]
}): { readonly ethereum?: EthereumGenesis } {
  const { ethereum, balance = [] } = flags
  if (ethereum === undefined) {
    if (balance.length > 0) throw new UsageError('--balance', 'balances need --ethereum')
    return {}
  }
  const chainId = parseCount(ethereum, '--ethereum', { min: 1, max: ETHEREUM_CHAIN_ID_MAX })
  const balances = new Map<string, bigint>()
  for (const text of balance) {
    const [, account, units, fraction = ''] =
      BALANCE.exec(text.toLowerCase().replaceAll(' ', '')) ?? []
    if (account === undefined) {
      throw new UsageError(
        '--balance',
        `"${text}" is not an account, a colon and an amount such as 2.5`,
      )
    }
    if (balances.has(account)) throw new UsageError('--balance', `0x${account} is named twice`)
    balances.set(account, BigInt(`${units}${fraction.padEnd(DECIMALS, '0')}`))
  }
  return { ethereum: { chainId, balances: [...balances] } }
}

/** Throws `CLI_USAGE` for a chain that cannot have the extension. */
export function assertFitsEthereum(chain: {
  readonly isGuomi: boolean
  readonly isFreeStorage: boolean
  readonly supportedVersion: string
}): void {
  const rules = { ...versionRules(chain.supportedVersion), hasCommittee: true }
  const suite = { name: chain.isGuomi ? 'guomi' : 'standard' } as const
  const obstacle = obstacleToExtension('ethereum', {
    ...chain,
    suite,
    rules,
    config: () => undefined,
  })
  if (obstacle !== undefined) throw new UsageError('ethereum', obstacle)
}

/** The end of `group.N.genesis`. Each group has its own chain id, so that no signature is valid in two. */
export function ethereumSection(ethereum: EthereumGenesis | undefined, groupId: number): string {
  if (ethereum === undefined) return ''
  const chainId = ethereum.chainId + groupId - 1
  if (chainId > ETHEREUM_CHAIN_ID_MAX) {
    throw new UsageError(
      '--ethereum',
      `the id of group ${groupId} would exceed ${ETHEREUM_CHAIN_ID_MAX}`,
    )
  }
  const balances = ethereum.balances.map(
    ([account, wei], index) => `    balance.${index}=0x${account}:${wei}\n`,
  )
  return `\n[extensions]\n    ethereum=true\n    ethereum_chain_id=${chainId}\n${balances.join('')}`
}
