/**
 * Names for completion, from the session and the chain.
 * @module
 */
import { readdir } from 'node:fs/promises'
import type { ConsoleCommand } from './command.ts'
import type { CompletionSource } from './completion.ts'
import { namesOf } from './interpreter.ts'
import type { ParameterKind } from './parameter.ts'
import type { Session } from './session.ts'

const CONFIG_KEYS: readonly string[] = [
  'consensus_timeout',
  'enable_charge_mgr',
  'rpbft_epoch_block_num',
  'rpbft_epoch_sealer_num',
  'tx_count_limit',
  'tx_gas_limit',
]

type Lookup = (session: Session, words: readonly string[]) => Promise<readonly string[]>

const LOOKUPS: Readonly<Partial<Record<ParameterKind, Lookup>>> = {
  contract: async (session) => session.contracts.names(),
  function: functionNames,
  deployed: async (session, words) => ['latest', ...(await deployedAddresses(session, words[1]))],
  address: async (session) => (await session.accounts()).addresses(),
  callable: async (session, words) => ['latest', ...(await deployedAddresses(session, words[1]))],
  member: async (session) => (await session.organisations()).map(({ name }) => name),
  contractAddress: async (session) => deployedAddresses(session, undefined),
  account: async (session) => (await session.accounts()).addresses(),
  table: async (session) => [...session.tables],
  nodeId: async (session) => session.client.node.getNodeIDList(),
  group: async (session) => (await session.client.node.getGroupList()).map(String),
  endpoint: async (session) => [session.connection.endpoint],
  configKey: async () => CONFIG_KEYS,
  boolean: async () => ['false', 'true'],
  file: filesNear,
}

export function sessionNames(
  session: Session,
  commands: readonly ConsoleCommand[],
): CompletionSource {
  return {
    names: async (kind, words) => {
      if (kind === 'command') return commands.flatMap(namesOf)
      return (await LOOKUPS[kind]?.(session, words)) ?? []
    },
  }
}

/** Functions of deployed contracts only, because compiling would take too long for completion. */
async function functionNames(
  session: Session,
  [, contract = '', given]: readonly string[],
): Promise<readonly string[]> {
  const group = await session.chainGroup()
  const [name = ''] = contract.split(':')
  const { deployments } = session
  const latest = await deployments.latest(group, name)
  const abi =
    (await deployments.abiAt(group, name, given ?? '')) ??
    (latest && (await deployments.abi(group, latest.address)))
  return (abi ?? []).filter(({ type }) => type === 'function').map((item) => item.name ?? '')
}

async function deployedAddresses(
  session: Session,
  name: string | undefined,
): Promise<readonly string[]> {
  const all = await session.deployments.list(await session.chainGroup())
  const wanted = name === undefined ? all : all.filter((one) => one.name === name)
  return [...new Set(wanted.map(({ address }) => address))]
}

/** Files of the working folder. */
async function filesNear(): Promise<readonly string[]> {
  return readdir('.')
}
