/**
 * The contracts that the service deploys.
 * @module
 */
import { Buffer } from 'node:buffer'
import { bareHex, concatBytes, fromHex, isHex, to0x } from '@bcos-ts/common'
import { type AbiItem, type AbiValue, encodeAbi } from '@bcos-ts/protocol/abi'
import { Cns, registerContract, type SigningAccount } from '@bcos-ts/sdk'
import { fail } from '../errors.ts'
import type { Group } from './group.ts'
import { SHIPPED } from './shipped-data.ts'

/** One of each serves a whole group. */
type SharedName = 'Receivables' | 'HiddenNftSale'
type ShippedName = SharedName | 'HiddenIssuer' | 'PublicAsset' | 'SharedContractMaker'

const FOUND = new WeakMap<Group, Map<SharedName, string>>()

export const abiOf = (name: ShippedName): readonly AbiItem[] =>
  JSON.parse(SHIPPED[`${name} abi`] ?? '[]')

export function creationOf(
  { suite }: Group,
  name: ShippedName,
  values: readonly AbiValue[] = [],
): Uint8Array {
  const inputs = abiOf(name).find(({ type }) => type === 'constructor')?.inputs ?? []
  return concatBytes(
    Buffer.from(SHIPPED[`${name} ${suite.name}`] ?? '', 'base64'),
    encodeAbi(inputs, values),
  )
}

function addressBy(group: Group, maker: string, name: SharedName): string {
  const { suite } = group
  const code = suite.hash(creationOf(group, name))
  return to0x(
    suite
      .hash(concatBytes(Uint8Array.of(0xff), fromHex(maker), new Uint8Array(32), code))
      .subarray(12),
  )
}

/**
 * The first contract with this name in the CNS whose version is the address of its maker. That proves its code and its
 * constructor, so all members find the same one, and need not trust who has deployed it.
 */
export async function findShared(group: Group, name: SharedName): Promise<string | undefined> {
  const known = FOUND.get(group) ?? new Map<SharedName, string>()
  FOUND.set(group, known)
  if (known.has(name)) return known.get(name)
  for (const { version } of await new Cns(group.hidden).selectByName(name)) {
    const maker = bareHex(version)
    const address = isHex(maker, 20) ? addressBy(group, maker, name) : undefined
    if (address === undefined || !(await group.hidden.at(address).hasCode())) continue
    known.set(name, address)
    return address
  }
  return undefined
}

/** Deploys and publishes the contract unless the group has it. */
export async function ensureShared(
  group: Group,
  name: SharedName,
  account: SigningAccount,
): Promise<string> {
  const known = await findShared(group, name)
  if (known !== undefined) return known
  const { client } = group
  const data = creationOf(group, 'SharedContractMaker', [creationOf(group, name)])
  const { contractAddress: maker } = await client.send(account, { data })
  const address = addressBy(group, maker, name)
  const { message } = await registerContract(
    { client, account },
    { name, address, abi: abiOf(name), version: maker },
  )
  return (
    (await findShared(group, name)) ??
    fail('SERVICE_REFUSED', `the group does not publish ${name}: ${message}`)
  )
}
