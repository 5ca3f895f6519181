/**
 * Commands that publish contracts for all members, and check what others have published.
 * @module
 */
import { isDeepStrictEqual } from 'node:util'
import type { ContractFilter, ContractRegistration } from '@bcos-ts/protocol/internal/ports'
import { type AnyAbi, everyItem, registerContract } from '@bcos-ts/sdk'
import { readText } from '@bcos-ts/shell'
import {
  type MatchingSource,
  type PublishedSource,
  readPublishedContract,
  sourceOfBuildInfo,
  type VerifyRequest,
} from '@bcos-ts/solidity/internal'
import type { Arguments } from '../arguments.ts'
import type { ConsoleCommand } from '../command.ts'
import { sourceFor } from '../deploy.ts'
import { ArgumentError, ConsoleStateError } from '../errors.ts'
import { resultOutput } from '../native.ts'
import { fields, type Json, message, type Output, table } from '../output.ts'
import type { Parameter } from '../parameter.ts'
import type { Session } from '../session.ts'
import { serveVerifier } from '../verifier-server.ts'
import { CONTRACT, SOURCE } from './contracts.ts'
import { CONTRACT_ADDRESS } from './shared.ts'

type Field = readonly [name: string, value: Json]

const BUILD_INFO: Parameter = {
  name: 'buildInfo',
  kind: 'file',
  help: 'a file in build-info of Hardhat or Foundry, which contains the source and its settings',
  isOptional: true,
}
const PORT_MAX = 65_535
const LISTED_MAX = 1000

const MATCHES = {
  exact: 'it compiles to the code at this address, and comments and names are the original ones',
  code: 'it compiles to the code at this address; comments and names may differ from the original',
} as const
const CREATIONS = {
  same: 'the deployment ran that of this source',
  different: 'the deployment ran another one, which may have stored anything',
  unknown: 'not compared, because no transaction is known that deployed the contract directly',
} as const

async function matching(
  session: Session,
  request: VerifyRequest,
  by = '',
): Promise<MatchingSource> {
  const { address, code } = request
  if (code.length === 0) throw new ConsoleStateError(address, 'this group has no contract there')
  const found = await session.verify(request)
  if (!('reason' in found)) return found
  const verdict = found.match === 'different' ? 'is not that of this contract' : 'cannot be checked'
  throw new ConsoleStateError(address, `the source${by} ${verdict}: ${found.reason}`)
}

/** The contract of the user's files. The ABI of build information is known only after compiling. */
async function ownContract(
  session: Session,
  contract: string,
  file: string | undefined,
): Promise<{ readonly name: string; readonly abi: AnyAbi; readonly source?: unknown }> {
  if (file !== undefined) {
    const source = sourceOfBuildInfo(await readText(file), contract)
    return { name: source.contract, abi: [], source }
  }
  const { name, abi, errors = [], source } = await session.findContract(contract)
  return { name, abi: [...abi, ...errors], source }
}

async function register(session: Session, args: Arguments): Promise<Output> {
  const [option, file] = [args.optional(SOURCE.name), args.optional(BUILD_INFO.name)]
  const own = await ownContract(session, args.get('contract'), file)
  const source = sourceFor(own, option)
  const { registration, request } = await readPublishedContract(
    session.client,
    args.get('contractAddress'),
  )
  const isCompared = source !== undefined || file !== undefined
  const found = isCompared ? await matching(session, { ...request, ...own }) : undefined
  const abi = file === undefined ? own.abi : (found?.abi ?? [])
  const user = await session.user()
  const init = { name: own.name, address: request.address, abi, source }
  const result = await registerContract(user, init)
  const isOfOther =
    registration !== undefined && registration.sender !== `0x${user.account.address}`
  const isFirst = registration === undefined || (!isOfOther && registration.isByDeployer)
  const note = 'the contract was registered before; only its deployer replaces a registration'
  return resultOutput('registerContract', result, isFirst ? {} : { note })
}

/** Succeeds only if the source is, or becomes, the one that members see. */
async function publishVerified(
  session: Session,
  address: string,
  source: PublishedSource,
): Promise<void> {
  const { registration, request } = await readPublishedContract(session.client, address)
  const found = await matching(session, { ...request, source })
  if (found.creation === 'different')
    throw new ConsoleStateError(address, `constructor: ${CREATIONS.different}`)
  const user = await session.user()
  if (registration !== undefined) {
    if (isDeepStrictEqual(request.source, source) && abiFaults(found).length === 0) return
    const { creation } = await session.client.index.address({ address: request.address })
    if (creation?.sender !== `0x${user.account.address}`) {
      throw new ConsoleStateError(
        address,
        `the source matches, but ${publisherOf(registration)} has registered the contract, and only its deployer replaces that`,
      )
    }
  }
  await registerContract(user, { name: source.contract, address, abi: found.abi, source })
  session.say(`Published ${source.contract} at ${request.address}.`)
}

async function serve(session: Session, args: Arguments): Promise<Output> {
  const port = args.optionalNumber('port', 0)
  if (port > PORT_MAX) throw new ArgumentError('serveVerifier', 'port', `it is at most ${PORT_MAX}`)
  // A password is asked now, and not during a request.
  await session.user()
  const { url, stop } = await serveVerifier(port, (address, source) =>
    publishVerified(session, address, source),
  )
  session.announce(
    'serveVerifier',
    message(`forge verify-contract --verifier custom --verifier-url ${url} ADDRESS CONTRACT`, {
      url,
    }),
  )
  session.say('Each source that matches is published for ever. Press Ctrl-C to end.')
  await session.waitFor(new Promise(() => {}))
  stop()
  return message('')
}

function publisherOf({ sender, isByDeployer }: ContractRegistration): string {
  return `${sender} (${isByDeployer ? 'the deployer' : 'not the deployer'})`
}

async function verify(session: Session, args: Arguments): Promise<Output> {
  const { registration, request } = await readPublishedContract(
    session.client,
    args.get('contractAddress'),
  )
  const contract = args.optional('contract')
  const own =
    contract === undefined
      ? undefined
      : await ownContract(session, contract, args.optional(BUILD_INFO.name))
  const source = own === undefined ? request.source : sourceFor(own, '--source')
  if (source === undefined && request.code.length > 0) {
    const reason = 'this node knows no published source; name your copy after the address'
    throw new ConsoleStateError(request.address, reason)
  }
  const by =
    own === undefined && registration !== undefined
      ? ` published by ${publisherOf(registration)}`
      : ''
  const found = await matching(session, { ...request, source }, by)
  const faults = [
    ...(found.creation === 'different' ? [`constructor: ${CREATIONS.different}`] : []),
    ...(registration === undefined ? [] : abiFaults(found)),
  ]
  if (faults.length > 0) {
    throw new ConsoleStateError(
      request.address,
      `the source${by} compiles to its code, but ${faults.join('; ')}`,
    )
  }
  return fields([
    ...provenFields(found),
    ...(registration === undefined ? [] : claimedFields(registration)),
  ])
}

function abiFaults({ addedToAbi, missingInAbi }: MatchingSource): readonly string[] {
  return [
    ...addedToAbi.map((one) => `the published ABI adds ${JSON.stringify(one)}`),
    ...missingInAbi.map((one) => `the published ABI lacks ${JSON.stringify(one)}`),
  ]
}

function provenFields(found: MatchingSource): readonly Field[] {
  const { libraries, immutables, constructorArguments = '0x' } = found
  const all: readonly (Field | false)[] = [
    ['source', MATCHES[found.match]],
    ['contract', `${found.unit}:${found.contract}`],
    ['compiler', found.compiler],
    ['constructor', CREATIONS[found.creation]],
    constructorArguments !== '0x' && ['constructor arguments', constructorArguments],
    immutables.length > 0 && ['immutable values', immutables],
    libraries.length > 0 && [
      'libraries, to verify separately',
      Object.fromEntries(libraries.map(({ name, address }) => [name, address])),
    ],
  ]
  return all.filter((one) => one !== false)
}

function claimedFields(registration: ContractRegistration): readonly Field[] {
  return [
    ['published ABI', 'that of the source'],
    ['published by', publisherOf(registration)],
    ['published name', `${registration.name} (anybody can choose any name)`],
  ]
}

export const PUBLISHING_COMMANDS: readonly ConsoleCommand[] = [
  {
    name: 'registerContract',
    theme: 'contracts',
    summary: 'publish the name and the ABI of a deployed contract for all members',
    parameters: [SOURCE, CONTRACT, CONTRACT_ADDRESS, BUILD_INFO],
    details:
      'It adds an entry to the CNS. A source is published only if it compiles to the code at the address.',
    example: 'registerContract HelloWorld 0xf19a7ec01f0b1adb16a033f0a30fb321ec6edcbf',
    run: register,
  },
  {
    name: 'verifyContract',
    theme: 'contracts',
    summary: 'compile the source of a contract, and compare it with the code on the chain',
    parameters: [
      CONTRACT_ADDRESS,
      {
        ...CONTRACT,
        help: 'your copy of the source (default: the published one)',
        isOptional: true,
      },
      BUILD_INFO,
    ],
    details:
      'It fails when the code, the constructor or the published ABI is not that of the source.',
    example: 'verifyContract 0xf19a7ec01f0b1adb16a033f0a30fb321ec6edcbf',
    run: verify,
  },
  {
    name: 'serveVerifier',
    theme: 'contracts',
    summary: 'take sources from forge verify-contract, and publish those that match',
    parameters: [
      {
        name: 'port',
        kind: 'number',
        help: 'on 127.0.0.1 (default: a free one)',
        isOptional: true,
      },
    ],
    details:
      'It prints a secret address with the interface of Etherscan, and runs until Ctrl-C. Your account signs the registrations.',
    example: 'serveVerifier',
    run: serve,
  },
  {
    name: 'listContracts',
    theme: 'contracts',
    summary: `list the published contracts of this group, at most ${LISTED_MAX}`,
    parameters: [{ name: 'name', kind: 'name', help: 'part of the name', isOptional: true }],
    example: 'listContracts Hello',
    run: async ({ client }, args) => {
      const rows: Json[][] = []
      const query = (filter?: ContractFilter) => client.index.contracts(filter)
      for await (const one of everyItem(query, { name: args.optional('name') })) {
        if (rows.push([one.name, one.address, publisherOf(one), one.hasSource]) === LISTED_MAX)
          break
      }
      return table(['name', 'address', 'published by', 'has a source'], rows, 'There is none.')
    },
  },
]
