/**
 * Deploys contracts with typed arguments, and their libraries.
 * @module
 */
import { createHash } from 'node:crypto'
import { concatBytes, fromHex } from '@bcos-ts/common'
import { encodeAbi } from '@bcos-ts/protocol/abi'
import { assertTimeUnitsFit, publishedData, timeMarkOf } from '@bcos-ts/sdk/internal'
import { type CompiledContract, linkCode } from '@bcos-ts/solidity'
import { parseAbiValues } from './abi-value.ts'
import { ConsoleStateError } from './errors.ts'
import type { TypedValues } from './line.ts'
import type { Json, JsonObject } from './output.ts'
import type { Session } from './session.ts'

export interface DeployedContract {
  /** 0x hex. */
  readonly address: string
  readonly transactionHash: string
  /** Addresses of the used libraries, by name. Libraries that share a name have their full names. */
  readonly libraries: ReadonlyMap<string, string>
}

/** `--publish` publishes the name and the ABI, and `--source` the source too. Without an option, nothing is published. */
export type PublishOption = string | undefined

/** The source of a contract, if the option asks for it. Throws `CONSOLE_STATE`. */
export function sourceFor(
  { name, source }: Pick<CompiledContract, 'name' | 'source'>,
  option: PublishOption,
): unknown {
  if (option !== '--source') return undefined
  if (source !== undefined) return source
  throw new ConsoleStateError(name, 'compiled files have no source to publish; name the .sol file')
}

/** Deploys and records a contract. Throws `CONSOLE_ABI_VALUE` and errors of `Client.send`. */
export async function deployContract(
  session: Session,
  compiled: CompiledContract,
  typed: TypedValues,
  option?: PublishOption,
): Promise<DeployedContract> {
  const { name, abi, code } = compiled
  if (code.length === 0) {
    throw new ConsoleStateError(
      name,
      'it has functions without a body and cannot be deployed, or its file has only the ABI',
    )
  }
  const inputs = abi.find(({ type }) => type === 'constructor')?.inputs ?? []
  const values = parseAbiValues(`constructor of ${name}`, inputs, typed)
  await assertTimeUnitsFit((await session.user()).client, compiled)
  const used: UsedLibraries = new Map()
  const linked = await withLibraries(session, compiled, used, option)
  const data = concatBytes(linked, encodeAbi(inputs, values))
  const sent = await send(session, compiled, { data, option })
  return { ...sent, libraries: byShortestName(used) }
}

/** By full name. */
type UsedLibraries = Map<string, { readonly name: string; readonly address: string }>

function byShortestName(used: UsedLibraries): ReadonlyMap<string, string> {
  const isShared = (name: string) =>
    [...used.values()].filter((one) => one.name === name).length > 1
  return new Map(
    Array.from(used, ([fullName, { name, address }]) => [
      isShared(name) ? fullName : name,
      address,
    ]),
  )
}

/** The libraries of a deployed contract for the result; empty when it has none. */
export function librariesField({
  libraries,
}: DeployedContract): readonly (readonly [name: string, value: Json])[] {
  const all: JsonObject = Object.fromEntries(libraries)
  return libraries.size === 0 ? [] : [['libraries', all]]
}

/** The code with library addresses. Libraries that the group does not have yet are deployed first. */
async function withLibraries(
  session: Session,
  compiled: CompiledContract,
  deployed: UsedLibraries,
  option: PublishOption,
): Promise<Uint8Array> {
  const addresses: Uint8Array[] = []
  for (const { library: linked, sourceName = '' } of compiled.libraries ?? []) {
    // The check of a contract's time units has covered the functions of its libraries.
    const library = compiled.countsMilliseconds ? { ...linked, countsMilliseconds: true } : linked
    const code = await withLibraries(session, library, deployed, option)
    const address =
      (await knownLibrary(session, code)) ?? (await deployLibrary(session, library, code, option))
    deployed.set(`${sourceName}:${library.name}`, { name: library.name, address })
    addresses.push(fromHex(address))
  }
  return linkCode(compiled, addresses)
}

async function deployLibrary(
  session: Session,
  library: CompiledContract,
  code: Uint8Array,
  option: PublishOption,
): Promise<string> {
  const { address } = await session.whileShowing(
    `deploying the library ${library.name}`,
    async () => send(session, library, { data: code, option }, hashOf(code)),
  )
  return address
}

/** The address of an earlier deployment of the same library, if it still exists. */
async function knownLibrary(session: Session, code: Uint8Array): Promise<string | undefined> {
  const all = await session.deployments.list(await session.chainGroup())
  const known = all.find(({ codeHash }) => codeHash === hashOf(code))
  if (known === undefined) return undefined
  return (await session.ask('getCode', known.address)) === '0x' ? undefined : known.address
}

function hashOf(code: Uint8Array): string {
  return createHash('sha256').update(code).digest('hex')
}

async function send(
  session: Session,
  compiled: CompiledContract,
  { data, option }: { readonly data: Uint8Array; readonly option: PublishOption },
  codeHash?: string,
): Promise<{ readonly address: string; readonly transactionHash: string }> {
  const { client, account } = await session.user()
  const group = await session.chainGroup()
  const { name, abi, errors = [] } = compiled
  const known = [...abi, ...errors]
  const extraData =
    option === undefined
      ? timeMarkOf(compiled)
      : publishedData({ name, source: sourceFor(compiled, option) }, known)
  const { contractAddress: address, transactionHash } = await client.send(
    account,
    { data, extraData },
    known,
  )
  const deployment = { ...group, name, address, timeMs: session.clock.nowMs() }
  await session.deployments.add(
    codeHash === undefined ? deployment : { ...deployment, codeHash },
    known,
  )
  return { address, transactionHash }
}
