/**
 * Detects deployed messenger contracts of unsafe versions. Version 1 wrongly assumes that FISCO BCOS 2.x follows
 * Ethereum's rules (protocol/contracts-on-2x). Version 2 assumes that accounts run no code, which EIP-7702 has changed.
 * @module
 */
import { bareHex, bytesToBigInt, isBcosError, to0x } from '@bcos-ts/common/internal'
import { standardSuite } from '@bcos-ts/crypto'
import { encodeCall } from '@bcos-ts/protocol/abi'
import { type Address, TransactionStatus, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import type { Client, Transport } from '@bcos-ts/sdk'
import { CONTROL_ABI } from './abi.ts'
import { OldContractsError, ReentrantContractsError } from './errors.ts'
import { functionOf } from './target-port.ts'

/** A chain and the address of its messenger contract, for read-only checks that need no account. */
export interface DeployedMessenger {
  readonly name: string
  readonly client: Client
  readonly messenger?: Address | undefined
}

/** Returns one `RELAY_OLD_CONTRACTS` error for each chain whose messenger contract has the unsafe version 1 and is not frozen. */
export async function findOldContracts(
  chains: readonly DeployedMessenger[],
): Promise<readonly OldContractsError[]> {
  const found: OldContractsError[] = []
  for (const { name, client, messenger = '' } of chains) {
    if (messenger === '' || !(await isOldMessenger(client, messenger))) continue
    found.push(new OldContractsError(name, messenger))
  }
  return found
}

/** An Ethereum chain and its messenger. */
export interface MessengerOnEthereum {
  readonly name: string
  readonly transport: Transport
  readonly messenger: Address
}

/**
 * Like {@link findOldContracts}, but also returns `RELAY_REENTRANT_CONTRACTS` for each messenger contract of version 2
 * on a chain with Ethereum's rules, where an account with code can re-enter it.
 */
export async function findUnsafeContracts(
  chains: readonly (DeployedMessenger | MessengerOnEthereum)[],
): Promise<readonly (OldContractsError | ReentrantContractsError)[]> {
  const found: (OldContractsError | ReentrantContractsError)[] = []
  for (const chain of chains) {
    const { name, messenger = '' } = chain
    if (messenger === '') continue
    const isGroup = 'client' in chain
    const version = await (isGroup ? versionOf(chain.client, messenger) : versionOnEthereum(chain))
    if (version === 1) found.push(new OldContractsError(name, messenger))
    if (version !== 2) continue
    const runsAccounts = !isGroup || (await chain.client.getEthereumChainId()) !== undefined
    if (runsAccounts) found.push(new ReentrantContractsError(name, messenger))
  }
  return found
}

export async function isOldMessenger(client: Client, messenger: Address): Promise<boolean> {
  return (await versionOf(client, messenger)) === 1
}

const VERSION = functionOf(CONTROL_ABI, 'contractVersion')

/**
 * Reads the version of a messenger contract. Version 1 lacks the function `contractVersion`, so a revert means 1.
 * Returns `undefined` if the contract is frozen.
 */
async function versionOf(client: Client, messenger: Address): Promise<number | undefined> {
  const data = encodeCall(VERSION, [], await client.suite())
  const { status, output } = await client.call(ZERO_ADDRESS, messenger, data)
  if (status === TransactionStatus.revertInstruction) return 1
  return status === TransactionStatus.none ? Number(bytesToBigInt(output)) : undefined
}

/**
 * Reads a messenger's version on Ethereum. Any RPC error counts as version 1, because nodes have no standard error for
 * a missing function.
 */
async function versionOnEthereum({ transport, messenger }: MessengerOnEthereum): Promise<number> {
  const call = { to: `0x${bareHex(messenger)}`, data: to0x(encodeCall(VERSION, [], standardSuite)) }
  try {
    return Number(await transport.request('eth_call', [call, 'latest']))
  } catch (error) {
    if (isBcosError(error, 'SDK_RPC_ERROR')) return 1
    throw error
  }
}
