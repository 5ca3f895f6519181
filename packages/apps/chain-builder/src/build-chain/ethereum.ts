/**
 * Parses, checks and writes the settings of the extension `ethereum` for a new chain.
 * @module
 */
import { to0x } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/crypto'
import {
  GENESIS_DEFAULTS,
  genesisHash,
  obstacleToExtension,
  versionRules,
} from '@bcos-ts/protocol/internal'
import { ETHEREUM_CHAIN_ID_MAX, type EthereumGenesis } from '@bcos-ts/protocol/internal/ethereum'
import { parseCount, UsageError } from '@bcos-ts/shell/internal'
import { parseAlloc } from './alloc.ts'

const DECIMALS = 18
/** A whole number of this length is more likely wei than coins. */
const DIGITS_OF_WEI = 16
const BALANCE = /^(?:0x)?([0-9a-f]{40}):(\d{1,50})(?:\.(\d{1,18})|(wei))?$/

/**
 * Parses `--ethereum`, `--balance`, and `alloc`, the content of the `--alloc` file. Amounts of `--balance` are coins of
 * 10^18 wei, unless they end with `wei`. Throws `CLI_USAGE`.
 */
export function parseEthereum(
  flags: {
    readonly ethereum?: string
    readonly balance?: readonly string[]
  },
  alloc?: string,
): { readonly ethereum?: EthereumGenesis } {
  const { ethereum, balance = [] } = flags
  if (ethereum === undefined) {
    if (balance.length > 0) throw new UsageError('--balance', 'balances need --ethereum')
    if (alloc !== undefined) throw new UsageError('--alloc', 'accounts need --ethereum')
    return {}
  }
  const chainId = parseCount(ethereum, '--ethereum', { min: 1, max: ETHEREUM_CHAIN_ID_MAX })
  const given = alloc === undefined ? [] : parseAlloc(alloc)
  const funded = given
    .filter((one) => one.balance > 0n)
    .map((one) => [one.address, one.balance] as const)
  const balances = new Map<string, bigint>()
  for (const [account, wei] of [...funded, ...balance.map(parseBalance)]) {
    if (balances.has(account)) throw new UsageError('--balance', `0x${account} is named twice`)
    balances.set(account, wei)
  }
  const accounts = given.filter(
    ({ nonce, code, storage }) => nonce > 0n || code.length + storage.length > 0,
  )
  const start = { chainId, balances: [...balances], ...(accounts.length > 0 && { accounts }) }
  // Compute a genesis hash only to validate the accounts, so that this command fails instead of every node at its
  // start.
  genesisHash(
    {
      ...GENESIS_DEFAULTS,
      groupId: 1,
      sealers: ['0'.repeat(128)],
      epochSealerCount: 1,
      ethereum: start,
    },
    standardSuite,
  )
  return { ethereum: start }
}

function parseBalance(text: string): readonly [string, bigint] {
  const [, account, units = '', fraction = '', wei] =
    BALANCE.exec(text.toLowerCase().replaceAll(' ', '')) ?? []
  if (account === undefined) {
    throw new UsageError(
      '--balance',
      `"${text}" is not an account, a colon and an amount such as 2.5 or 1000wei`,
    )
  }
  if (wei === undefined && fraction === '' && units.length >= DIGITS_OF_WEI) {
    throw new UsageError(
      '--balance',
      `${units} may be meant as wei; write ${units}wei, or ${units}.0 for so many coins of 10^18 wei`,
    )
  }
  return [account, BigInt(`${units}${wei === undefined ? fraction.padEnd(DECIMALS, '0') : ''}`)]
}

/** Throws `CLI_USAGE` if a chain with these settings cannot have the extension `ethereum`. */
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

/**
 * Returns the Ethereum settings of one group. Chain ids count up with the group id, so that no signed transaction is
 * valid in two groups. Throws `CLI_USAGE`.
 */
export function ethereumOfGroup(ethereum: EthereumGenesis, groupId: number): EthereumGenesis {
  const chainId = ethereum.chainId + groupId - 1
  if (chainId > ETHEREUM_CHAIN_ID_MAX) {
    throw new UsageError(
      '--ethereum',
      `the id of group ${groupId} would exceed ${ETHEREUM_CHAIN_ID_MAX}`,
    )
  }
  return { ...ethereum, chainId }
}

const numbered = (key: string, values: readonly string[]): readonly string[] =>
  values.map((value, index) => `${key}.${index}=${value}`)

/** Returns the lines for the extension `ethereum` in the section `[extensions]` of a genesis file. */
export function ethereumKeys({
  chainId,
  balances,
  accounts = [],
  hasCreate2Deployer = true,
}: EthereumGenesis): string {
  const slots = accounts.flatMap(({ address, storage }) =>
    storage.map(([slot, value]) => `0x${address}:0x${slot.toString(16)}:0x${value.toString(16)}`),
  )
  return [
    'ethereum=true',
    `ethereum_chain_id=${chainId}`,
    `create2_deployer=${hasCreate2Deployer}`,
    ...numbered(
      'balance',
      balances.map(([account, wei]) => `0x${account}:${wei}`),
    ),
    ...numbered(
      'account',
      accounts.map(({ address, nonce, code }) => `0x${address}:${nonce}:${to0x(code)}`),
    ),
    ...numbered('slot', slots),
  ]
    .map((line) => `    ${line}\n`)
    .join('')
}
