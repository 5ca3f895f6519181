/**
 * Commands with one JSON-RPC method each.
 * @module
 */
import type { ConsoleCommand } from '../command.ts'
import { json, type Output, toJson, value } from '../output.ts'
import type { Parameter } from '../parameter.ts'
import type { Session } from '../session.ts'
import { CONTRACT_ADDRESS } from './shared.ts'

const NODE: Parameter = {
  name: 'endPoint',
  kind: 'endpoint',
  help: 'another node than that of the console',
  isOptional: true,
}

/** A command without arguments that shows the answer unchanged. */
function question(
  name: string,
  summary: string,
  more: Partial<Pick<ConsoleCommand, 'theme' | 'aliases'>> = {},
  ask = async (session: Session): Promise<Output> => json(toJson(await session.ask(name))),
): ConsoleCommand {
  return { name, theme: 'chain', summary, parameters: [], example: name, ...more, run: ask }
}

/** A request about a node and not a group. */
function nodeQuestion(
  name: string,
  summary: string,
  more: Partial<Pick<ConsoleCommand, 'theme' | 'aliases'>> & { readonly method?: string } = {},
): ConsoleCommand {
  const { method = name, ...rest } = more
  return {
    name,
    theme: 'nodes',
    summary,
    parameters: [NODE],
    example: name,
    ...rest,
    run: async (session, args) =>
      session.withNode(args.optional('endPoint'), async ({ transport }) =>
        json(toJson(await transport.request(method, [session.groupId]))),
      ),
  }
}

/** JSON-RPC returns hexadecimal quantities, which are shown as decimal numbers. */
function numberQuestion(
  name: 'getBlockNumber' | 'getPbftView' | 'getPendingTxSize',
  summary: string,
  more: Partial<Pick<ConsoleCommand, 'theme'>> = {},
): ConsoleCommand {
  return question(name, summary, more, async ({ client }) => value(await client[name]()))
}

export const QUERY_COMMANDS: readonly ConsoleCommand[] = [
  numberQuestion('getBlockNumber', 'show the number of the last block'),
  numberQuestion('getPbftView', 'show the view of this node'),
  question('getConsensusStatus', 'show the state of consensus on this node'),
  question('getConsensusProgress', 'show what is missing for the next block, as this node sees it'),
  question(
    'getExecutionDifference',
    'show where the execution of this node differs from its group',
  ),
  question('getSyncStatus', 'show the last block of this node and its peers'),
  question(
    'getTotalTransactionCount',
    'show the number of transactions and blocks',
    {},
    async (session) => {
      const counts = Object.entries(Object(await session.ask('getTotalTransactionCount')))
      return json(Object.fromEntries(counts.map(([name, count]) => [name, Number(count)])))
    },
  ),
  question('getSealerList', 'list the node ids of the sealers', { aliases: ['getMinerList'] }),
  question('getObserverList', 'list the node ids of the observers'),
  question('getEpochSealersList', 'list the node ids of the rPBFT committee'),
  question('getGroupPeers', 'list the node ids of all members'),
  question('getPendingTransactions', 'list the transactions in the pool of this node', {
    theme: 'blocks and transactions',
  }),
  numberQuestion('getPendingTxSize', 'show the number of transactions in the pool of this node', {
    theme: 'blocks and transactions',
  }),
  nodeQuestion('getNodeVersion', 'show the release of the node and the format of the chain', {
    method: 'getClientVersion',
    aliases: ['getClientVersion'],
  }),
  nodeQuestion('getNodeInfo', 'show the name, agency, address and topics of the node'),
  nodeQuestion('getPeers', 'list the nodes to which this node is connected'),
  nodeQuestion('getNodeIDList', 'list the node ids of this node and of the connected ones'),
  nodeQuestion('queryPeers', 'list the addresses to which this node connects'),
  nodeQuestion('getGroupList', 'list the groups of this node', { theme: 'groups' }),
  {
    name: 'getCode',
    theme: 'contracts',
    summary: 'show the bytecode of a contract',
    parameters: [CONTRACT_ADDRESS],
    example: 'getCode 0x97b8c19598fd781aaeb53a1957ef9c8acc59f705',
    run: async (session, args) =>
      value(String(await session.ask('getCode', args.get('contractAddress')))),
  },
]
