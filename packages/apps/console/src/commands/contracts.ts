/**
 * Commands for contracts, by source name and address.
 * @module
 */
import { isBcosError, to0x, utf8 } from '@bcos-ts/common'
import { type AbiItem, selectorOf, signatureOf, TOKEN_ABIS } from '@bcos-ts/protocol/internal/abi'
import { nativeAbi } from '@bcos-ts/sdk/internal'
import { errorsOf } from '@bcos-ts/solidity/internal'
import { isReadOnly } from '../abi-value.ts'
import type { ConsoleCommand } from '../command.ts'
import { callContract } from '../contract-call.ts'
import { deployContract, librariesField } from '../deploy.ts'
import type { Deployment } from '../deployments.ts'
import { ConsoleStateError } from '../errors.ts'
import { isOtherChain } from '../forms.ts'
import { otherCallOf } from '../other-chain.ts'
import { fields, type Output, table } from '../output.ts'
import type { Parameter } from '../parameter.ts'
import type { Session } from '../session.ts'

export const CONTRACT: Parameter = {
  name: 'contract',
  kind: 'contract',
  help: 'name of a contract in the contracts folder, or the path of a .sol file',
}
/** For commands that also call contracts of other chains. */
export const CONTRACT_OR_OTHER: Parameter = {
  ...CONTRACT,
  help: `${CONTRACT.help}; or chain.group.contract for a contract of another chain, without contractAddress`,
}
export const CALLABLE: Parameter = {
  name: 'contractAddress',
  kind: 'callable',
  help: 'address of the contract, or latest for the newest deployment by this console',
  isContainedIn: isOtherChain,
}
const PUBLISH: Parameter = {
  name: '--publish|--source',
  kind: 'publish',
  help: '--publish shows the name and the ABI to all members, for ever; --source the source too',
  isOptional: true,
}
/** For a command whose purpose is to publish the name and the ABI. */
export const SOURCE: Parameter = { ...PUBLISH, name: '--source', help: 'publishes the source too' }
export const FUNCTION: Parameter = {
  name: 'function',
  kind: 'function',
  help: 'name of the function, or its signature, such as "set(uint256)", if several have the same name',
}
export const ARGUMENTS: Parameter = {
  name: 'arguments',
  kind: 'text',
  help: 'values separated by spaces: 5, true, 0x…, "a text", [1,2,3], ["a","b"]',
  isOptional: true,
  isRest: true,
}
const RECORDS: Parameter = {
  name: 'count',
  kind: 'number',
  help: 'maximum number (default: 20)',
  isOptional: true,
}
const RECORDS_DEFAULT = 20

/**
 * The ABI of the named contract: as deployed at the address, otherwise from its current source. The address may be that
 * of a proxy with another ABI.
 */
export async function abiOf(
  session: Session,
  contract: string,
  address: string,
): Promise<readonly AbiItem[]> {
  const group = await session.chainGroup()
  const deployed = await session.deployments.abiAt(group, nameOf(contract), address)
  if (deployed !== undefined) return deployed
  try {
    return (await session.findContract(contract)).abi
  } catch (error) {
    // Without a source, for example on another machine, any known ABI of the address is used.
    if (!isBcosError(error, 'CLI_SOLIDITY_NOT_FOUND')) throw error
    const latest = await session.deployments.latest(group, nameOf(contract))
    const stored = await session.deployments.abi(group, latest?.address ?? address)
    const known = stored ?? nativeAbi(address) ?? (await publishedAbi(session, address))
    if (known === undefined) throw error
    return known
  }
}

/** The ABI that a member has published, or that of a standard token. */
export async function publishedAbi(
  session: Session,
  address: string,
): Promise<readonly AbiItem[] | undefined> {
  try {
    const { abi, token, proxy } = await session.client.index.address({ address })
    if (proxy !== undefined && proxy.abi.length > 0) return proxy.abi
    return abi ?? (token === null ? undefined : TOKEN_ABIS[token.standard])
  } catch (error) {
    // C++ nodes have no index.
    if (isBcosError(error, 'SDK_RPC_ERROR')) return undefined
    throw error
  }
}

/** The given address, or that of the latest deployment for `latest`. Throws `CONSOLE_STATE`. */
export async function addressOf(
  session: Session,
  contract: string,
  given: string,
): Promise<string> {
  if (given !== 'latest') return given
  const name = nameOf(contract)
  const latest = await session.deployments.latest(await session.chainGroup(), name)
  if (latest !== undefined) return latest.address
  throw new ConsoleStateError(
    'latest',
    `this console has not deployed ${name} in this group; deploy it, or use its address`,
  )
}

/** The contract name in a path. */
export function nameOf(contract: string): string {
  return contract.replace(/^.*\//, '').replace(/\.(?:sol|abi|bin)$/i, '')
}

function timeOf({ timeMs }: Deployment): string {
  return new Date(timeMs).toISOString().slice(0, 19).replace('T', ' ')
}

async function listAbi(session: Session, abi: readonly AbiItem[]): Promise<Output> {
  const suite = await session.suite()
  const functions = abi.filter(({ type }) => type === 'function')
  const events = abi.filter(({ type }) => type === 'event')
  const functionRows = functions.map((item) => [
    item.name ?? '',
    isReadOnly(item),
    to0x(selectorOf(signatureOf(item), suite)),
    signatureOf(item),
  ])
  const eventRows = events.map((item) => [
    item.name ?? '',
    to0x(suite.hash(utf8(signatureOf(item)))),
    signatureOf(item),
  ])
  const errorRows = errorsOf(abi).map(({ name, inputs = [] }) => {
    const signature = signatureOf({ type: 'function', name, inputs })
    return [name, to0x(selectorOf(signature, suite)), signature]
  })
  return {
    kind: 'sections',
    sections: [
      [
        'Method list',
        table(['name', 'constant', 'methodId', 'signature'], functionRows, 'There is none.'),
      ],
      ['Event list', table(['name', 'topic', 'signature'], eventRows, 'There is none.')],
      ...(errorRows.length === 0
        ? []
        : [['Error list', table(['name', 'selector', 'signature'], errorRows, '')] as const]),
    ],
  }
}

export const CONTRACT_COMMANDS: readonly ConsoleCommand[] = [
  {
    name: 'deploy',
    theme: 'contracts',
    summary: 'compile a contract and deploy it',
    parameters: [
      PUBLISH,
      CONTRACT,
      { ...ARGUMENTS, help: `${ARGUMENTS.help}, for the constructor` },
    ],
    example: 'deploy HelloWorld',
    run: async (session, args) => {
      const compiled = await session.findContract(args.get('contract'))
      const deployed = await deployContract(session, compiled, args, args.optional(PUBLISH.name))
      const account = await session.account()
      return fields([
        ['transaction hash', deployed.transactionHash],
        ['contract address', deployed.address],
        ['currentAccount', `0x${account.address}`],
        ...librariesField(deployed),
      ])
    },
  },
  {
    name: 'call',
    theme: 'contracts',
    summary: 'call a function of a contract; functions that change the state send a transaction',
    parameters: [CONTRACT_OR_OTHER, CALLABLE, FUNCTION, ARGUMENTS],
    details:
      'call shop.1.Orders count calls a contract of the chain shop in relay.json, in group 1, with the account of that chain there. Orders is a name in CNS, or an address.',
    example: 'call HelloWorld latest set "Hello, BCOS"',
    run: async (session, args) => {
      const other = await otherCallOf(session, args)
      if (other !== undefined) return callContract(other.place, other.call)
      const contract = args.get('contract')
      const address = await addressOf(session, contract, args.get('contractAddress'))
      return callContract(await session.user(), {
        abi: await abiOf(session, contract, address),
        address,
        function: args.get('function'),
        values: args,
        errors: await session.knownErrors(),
      })
    },
  },
  {
    name: 'listAbi',
    theme: 'contracts',
    summary: 'show the functions, events and errors of a contract',
    parameters: [
      CONTRACT,
      {
        name: 'contractName',
        kind: 'name',
        help: 'name of a contract in the file (default: the one with the name of the file)',
        isOptional: true,
      },
    ],
    example: 'listAbi HelloWorld',
    run: async (session, args) => {
      const { abi } = await session.findContract(
        args.get('contract'),
        args.optional('contractName'),
      )
      return listAbi(session, abi)
    },
  },
  {
    name: 'getDeployLog',
    theme: 'contracts',
    summary: 'list the contracts that this console deployed in this group, newest first',
    parameters: [RECORDS],
    details: 'Times are in UTC.',
    example: 'getDeployLog 5',
    run: async (session, args) => {
      const all = await session.deployments.list(await session.chainGroup())
      const rows = all
        .slice(0, args.optionalNumber('count', RECORDS_DEFAULT))
        .map((one) => [timeOf(one), one.groupId, one.name, one.address])
      return table(['time', 'group', 'contract', 'address'], rows, 'Nothing was deployed yet.')
    },
  },
  {
    name: 'listDeployContractAddress',
    theme: 'contracts',
    summary: 'list the deployments of a contract by this console in this group, newest first',
    parameters: [CONTRACT, RECORDS],
    details: 'Times are in UTC.',
    example: 'listDeployContractAddress HelloWorld 2',
    run: async (session, args) => {
      const name = nameOf(args.get('contract'))
      const all = await session.deployments.list(await session.chainGroup())
      const rows = all
        .filter((one) => one.name === name)
        .slice(0, args.optionalNumber('count', RECORDS_DEFAULT))
        .map((one) => [one.address, timeOf(one)])
      return table(['address', 'time'], rows, `This console has not deployed ${name} yet.`)
    },
  },
]
