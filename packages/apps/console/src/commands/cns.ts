/**
 * Commands for contracts with a registered name (CNS).
 * @module
 */
import { parseAbi } from '@bcos-ts/protocol/abi'
import { Cns, type CnsEntry, registerContract } from '@bcos-ts/sdk'
import { disputeOfName } from '@bcos-ts/sdk/internal'
import type { ConsoleCommand } from '../command.ts'
import { callContract } from '../contract-call.ts'
import { deployContract, librariesField } from '../deploy.ts'
import { ConsoleStateError, NotFoundError } from '../errors.ts'
import { accepted, resultOutput } from '../native.ts'
import { fields, table } from '../output.ts'
import type { Parameter } from '../parameter.ts'
import type { Session } from '../session.ts'
import { abiOf, ARGUMENTS, CONTRACT, FUNCTION, nameOf, SOURCE } from './contracts.ts'
import { CONTRACT_ADDRESS } from './shared.ts'

const VERSION: Parameter = {
  name: 'version',
  kind: 'name',
  help: 'version of the contract, such as 1.0',
}

async function cns(session: Session): Promise<Cns> {
  return new Cns(await session.user())
}

async function entriesOf(session: Session, name: string, version?: string) {
  const registry = await cns(session)
  if (version === undefined) return registry.selectByName(name)
  return registry.selectByNameAndVersion(name, version)
}

/** The contract of `NAME:VERSION`. Without a version, the one registered last. */
async function entryOf(session: Session, nameAndVersion: string): Promise<CnsEntry> {
  const [name = '', version] = nameAndVersion.split(':')
  const entries = await entriesOf(session, name, version)
  const dispute = await disputeOfName(
    session.client,
    entries.length > 1 ? await session.organisations() : [],
    entries,
  )
  if (dispute !== undefined)
    throw new ConsoleStateError(name, `${dispute}; name one as NAME:VERSION`)
  const last = entries.at(-1)
  if (last !== undefined) return last
  throw new NotFoundError(
    `contract ${nameAndVersion} in CNS`,
    'deployByCNS and registerCNS register contracts, queryCNS NAME shows the versions',
  )
}

export const CNS_COMMANDS: readonly ConsoleCommand[] = [
  {
    name: 'deployByCNS',
    theme: 'contracts',
    summary: 'compile and deploy a contract, and register its name (CNS)',
    parameters: [
      SOURCE,
      CONTRACT,
      VERSION,
      { ...ARGUMENTS, help: `${ARGUMENTS.help}, for the constructor` },
    ],
    example: 'deployByCNS HelloWorld 1.0',
    run: async (session, args) => {
      const compiled = await session.findContract(args.get('contract'))
      const { name, abi } = compiled
      const version = args.get('version')
      const option = args.optional(SOURCE.name)
      const registry = await cns(session)
      const [taken] = await registry.selectByNameAndVersion(name, version)
      if (taken !== undefined) {
        // Checked before the deployment, because the name could otherwise not be registered.
        const refusal = { code: -51_200, message: `${name}:${version} is registered already` }
        accepted('deployByCNS', refusal)
      }
      const deployed = await deployContract(session, compiled, args, option)
      const { address, transactionHash } = deployed
      const entry = { name, version, address, abi: JSON.stringify(abi) }
      // The latest registration of the deployer counts, so it must repeat the source.
      const registered =
        option === '--source'
          ? await registerContract(await session.user(), { ...entry, abi, source: compiled.source })
          : await registry.registerCns(entry)
      const { code, message } = registered
      return fields([
        ['transaction hash', transactionHash],
        ['contract address', address],
        ['code', code],
        ['msg', message],
        ...librariesField(deployed),
      ])
    },
  },
  {
    name: 'registerCNS',
    theme: 'contracts',
    summary: 'register the name of a deployed contract (CNS)',
    parameters: [CONTRACT, CONTRACT_ADDRESS, VERSION],
    example: 'registerCNS HelloWorld 0xf19a7ec01f0b1adb16a033f0a30fb321ec6edcbf v1.0.0',
    run: async (session, args) => {
      const [contract, address] = [args.get('contract'), args.get('contractAddress')]
      const abi = JSON.stringify(await abiOf(session, contract, address))
      const entry = { name: nameOf(contract), version: args.get('version'), address, abi }
      return resultOutput('registerCNS', await (await cns(session)).registerCns(entry))
    },
  },
  {
    name: 'queryCNS',
    theme: 'contracts',
    summary: 'show the versions and addresses of a name (CNS)',
    parameters: [CONTRACT, { ...VERSION, isOptional: true }],
    example: 'queryCNS HelloWorld',
    run: async (session, args) => {
      const name = nameOf(args.get('contract'))
      const version = args.optional('version')
      const entries = await entriesOf(session, name, version)
      const rows = entries.map((entry) => [entry.version, entry.address])
      return table(['version', 'address'], rows, `${name} is not registered.`)
    },
  },
  {
    name: 'callByCNS',
    theme: 'contracts',
    summary: 'call a function of a contract by its registered name (CNS)',
    parameters: [
      {
        name: 'contractAndVersion',
        kind: 'contract',
        help: 'NAME:VERSION, or NAME for the latest version',
      },
      FUNCTION,
      ARGUMENTS,
    ],
    example: 'callByCNS HelloWorld:1.0 set "Hello, CNS"',
    run: async (session, args) => {
      const { address, abi } = await entryOf(session, args.get('contractAndVersion'))
      return callContract(await session.user(), {
        abi: parseAbi(abi),
        address,
        function: args.get('function'),
        values: args,
        errors: await session.knownErrors(),
      })
    },
  },
]
