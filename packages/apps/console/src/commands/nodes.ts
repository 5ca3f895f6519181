/**
 * Commands for the members and settings of the group.
 * @module
 */
import { Consensus, type ConsensusResult, SystemConfig } from '@bcos-ts/sdk'
import type { Arguments } from '../arguments.ts'
import type { ConsoleCommand } from '../command.ts'
import { NodeRefusalError } from '../errors.ts'
import { resultOutput } from '../native.ts'
import { json, type Output, value } from '../output.ts'
import type { Parameter } from '../parameter.ts'
import { lossOfSealer } from '../quorum.ts'
import type { Session } from '../session.ts'
import { NODE_ID_EXAMPLE, UNCHANGED } from './shared.ts'

const NODE_ID: Parameter = {
  name: 'nodeId',
  kind: 'nodeId',
  help: 'node id of 128 hexadecimal digits; getNodeIDList shows the connected nodes',
}

const KEY: Parameter = {
  name: 'key',
  kind: 'configKey',
  help: 'tx_count_limit, tx_gas_limit, consensus_timeout, rpbft_epoch_sealer_num, rpbft_epoch_block_num or enable_charge_mgr',
}

const PEERS: Parameter = {
  name: 'peers',
  kind: 'endpoint',
  help: 'P2P addresses HOST:PORT, separated by spaces',
  isRest: true,
}

const DETAILS_OF_LOSS =
  'The console asks for confirmation if the group would tolerate no failure or have too few votes. A script needs --yes for the latter.'

function member(
  name: string,
  summary: string,
  change: (consensus: Consensus, nodeId: string) => Promise<ConsensusResult>,
  { takesVote }: { readonly takesVote: boolean },
): ConsoleCommand {
  return {
    name,
    theme: 'nodes',
    summary,
    parameters: [NODE_ID],
    ...(takesVote && { details: DETAILS_OF_LOSS }),
    example: `${name} ${NODE_ID_EXAMPLE}`,
    run: async (session, args) => {
      const nodeId = args.get('nodeId')
      const loss = takesVote ? await lossOfSealer(session.client, nodeId) : undefined
      const inScripts = loss?.stopsGroup === true ? undefined : true
      if (loss !== undefined && !(await session.confirm(`${name}: ${loss.warning}.`, inScripts))) {
        return UNCHANGED
      }
      return resultOutput(name, await change(new Consensus(await session.administrator()), nodeId))
    },
  }
}

function peers(name: 'addPeers' | 'erasePeers', summary: string): ConsoleCommand {
  return {
    name,
    theme: 'nodes',
    summary,
    parameters: [PEERS],
    example: `${name} 127.0.0.1:30304 127.0.0.1:30305`,
    run: async (session, args) => changePeers(session, name, args),
  }
}

/** Gas with which a loop in a contract runs for about a minute. */
const GAS_OF_A_MINUTE = 30_000_000_000

/** Every node executes a transaction to its end, so the gas limit is the only limit on an endless loop. */
function warningOfGas(key: string, text: string): string | undefined {
  const minutes = Number(text) / GAS_OF_A_MINUTE
  if (key !== 'tx_gas_limit' || !(minutes >= 1)) return undefined
  return `one transaction with an endless loop will then stop the group for ${Math.round(minutes)} minutes or more`
}

async function changePeers(
  session: Session,
  name: 'addPeers' | 'erasePeers',
  args: Arguments,
): Promise<Output> {
  const answer = await session.client.node[name](args.rest.map(({ text }) => text))
  if (answer.code !== 0) throw new NodeRefusalError(name, String(answer.code), answer.message)
  return json({ code: answer.code, msg: answer.message })
}

export const NODE_COMMANDS: readonly ConsoleCommand[] = [
  member(
    'addSealer',
    'add a node as a sealer, or turn an observer into one',
    async (consensus, id) => consensus.addSealer(id),
    { takesVote: false },
  ),
  member(
    'addObserver',
    'add a node as an observer, or turn a sealer into one',
    async (consensus, id) => consensus.addObserver(id),
    { takesVote: true },
  ),
  member(
    'removeNode',
    'remove a node from the group',
    async (consensus, id) => consensus.removeNode(id),
    { takesVote: true },
  ),
  peers('addPeers', 'add peers to which this node connects'),
  peers('erasePeers', 'remove peers to which this node connects'),
  {
    name: 'setSystemConfigByKey',
    theme: 'system configuration',
    summary: 'set a parameter of the group',
    parameters: [KEY, { name: 'value', kind: 'text', help: 'the new value' }],
    details: 'The value takes effect in the next block.',
    example: 'setSystemConfigByKey tx_count_limit 100',
    run: async (session, args) => {
      const [key, newValue] = [args.get('key'), args.get('value')]
      const warning = warningOfGas(key, newValue)
      if (warning !== undefined && !(await session.confirm(`${key}: ${warning}.`))) {
        return UNCHANGED
      }
      const config = new SystemConfig(await session.administrator())
      const result = await config.setValueByKey(key, newValue)
      return resultOutput('setSystemConfigByKey', result)
    },
  },
  {
    name: 'getSystemConfigByKey',
    theme: 'system configuration',
    summary: 'show a parameter of the group',
    parameters: [KEY],
    example: 'getSystemConfigByKey tx_count_limit',
    run: async (session, args) =>
      value(String(await session.ask('getSystemConfigByKey', args.get('key')))),
  },
]
