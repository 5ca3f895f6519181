/**
 * The contracts that the service deploys.
 * @module
 */
import { Buffer } from 'node:buffer'
import { bareHex, concatBytes, EMPTY_BYTES, fromHex, isHex, to0x } from '@bcos-ts/common/internal'
import { type AbiItem, type AbiValue, encodeAbi } from '@bcos-ts/protocol/abi'
import { addressOfNative } from '@bcos-ts/protocol/internal/contracts'
import type { ChainPosition } from '@bcos-ts/protocol/internal/ports'
import { everyItem, registerContract, type SigningAccount } from '@bcos-ts/sdk'
import { heightSoon, withRefusalAsCode } from '@bcos-ts/sdk/internal'
import { fail, refuse } from '../errors.ts'
import type { AssetContract, SharedName } from './group-memory.ts'
import type { Group } from './group.ts'
import { SHIPPED } from './shipped-data.ts'
import { textsIn } from './texts-in.ts'

type ShippedName = SharedName | AssetContract | 'SharedContractMaker' | 'AssetLink'

export const abiOf = (name: ShippedName): readonly AbiItem[] =>
  JSON.parse(SHIPPED[`${name} abi`] ?? '[]')

/** Returns the creation code of one of our contracts, followed by the constructor arguments if `values` are given. */
export function creationOf(
  { suite }: Group,
  name: ShippedName,
  values?: readonly AbiValue[],
): Uint8Array {
  const inputs = abiOf(name).find(({ type }) => type === 'constructor')?.inputs ?? []
  return concatBytes(
    Buffer.from(SHIPPED[`${name} ${suite.name}`] ?? '', 'base64'),
    values === undefined ? EMPTY_BYTES : encodeAbi(inputs, values),
  )
}

/**
 * Returns the creation code of a contract of which all members share one instance. That of `InvoiceBook` includes the
 * address of the group's `Receivables`.
 */
async function sharedCode(group: Group, name: SharedName): Promise<Uint8Array> {
  if (name !== 'InvoiceBook') return creationOf(group, name)
  const register = await findShared(group, 'Receivables')
  return creationOf(group, name, [register ?? refuse('noInvoices')])
}

async function addressBy(group: Group, maker: string, name: SharedName): Promise<string> {
  const { suite } = group
  const code = suite.hash(await sharedCode(group, name))
  return to0x(
    suite
      .hash(concatBytes(Uint8Array.of(0xff), fromHex(maker), new Uint8Array(32), code))
      .subarray(12),
  )
}

/** Reads the input data of a transaction. Throws `SERVICE_UNAVAILABLE` if the node lacks it. */
export async function inputOf(
  { client }: Group,
  { transactionHash }: ChainPosition,
): Promise<Buffer> {
  const found = await client.getTransactionByHash(transactionHash)
  return Buffer.from(
    found?.input ??
      fail('SERVICE_UNAVAILABLE', `the node does not have the transaction ${transactionHash}`),
  )
}

/**
 * Returns the first block with an event `SharedContractCreated`. No contract that all members share, such as
 * `Receivables`, is older. Any contract can emit that event, so this is only a lower bound.
 */
export async function firstSharedBlock({ client }: Group): Promise<number | undefined> {
  const filter = { event: 'SharedContractCreated(address)', order: 'oldest', limit: 1 } as const
  for await (const { blockNumber } of everyItem(client.index.events, filter)) return blockNumber
  return undefined
}

/**
 * Finds the address of a contract of which all members share one instance, or `undefined` if the group had none in
 * `block` (by default the latest). The instance is the first one registered under this name in the name service (CNS)
 * whose version field is the address of a `SharedContractMaker` that had already created it. That proves the contract's
 * code and constructor arguments. No later transaction changes the answer, so all members always find the same
 * contract, and need not trust its deployer.
 */
export async function findShared(
  group: Group,
  name: SharedName,
  block?: number,
): Promise<string | undefined> {
  const known = group.shipped.shared
  const found = known.get(name)
  if (typeof found === 'string') return found
  if (name === 'InvoiceBook' && (await findShared(group, 'Receivables', block)) === undefined)
    return undefined
  const height = block ?? (await group.client.getBlockNumber())
  if (found !== undefined && found > height) return undefined
  const { index, timers } = group.client
  const toBlock = await heightSoon(height, async () => (await index.status()).indexedBlock, timers)
  const fromBlock = found ?? (await firstSharedBlock(group)) ?? Infinity
  const filter = {
    contract: `0x${addressOfNative('cns')}`,
    method: 'insert(string,string,string,string)',
    outcome: 'success',
    order: 'oldest',
    fromBlock,
    toBlock,
  } as const
  for await (const entry of fromBlock > toBlock ? [] : everyItem(index.transactions, filter)) {
    const address = await sharedIn(group, name, entry)
    if (address === undefined) continue
    known.set(name, address)
    return address
  }
  if (toBlock < height)
    fail('SERVICE_UNAVAILABLE', `the index has reached block ${toBlock} of ${height}`)
  known.set(name, toBlock + 1)
  return undefined
}

/**
 * Returns the creation code of the `SharedContractMaker` that deploys a shared contract. Existing groups identify their
 * shared contracts by comparing with exactly this code, so changing it would make them unfindable.
 */
const makerOf = async (group: Group, name: SharedName): Promise<Uint8Array> =>
  creationOf(group, 'SharedContractMaker', [await sharedCode(group, name)])

async function sharedIn(
  group: Group,
  name: SharedName,
  entry: ChainPosition,
): Promise<string | undefined> {
  const [entered, version = ''] = textsIn((await inputOf(group, entry)).subarray(4), 2)
  const maker = bareHex(version)
  if (entered !== name || !isHex(maker, 20)) return undefined
  const { creation } = await group.client.index.address({ address: `0x${maker}` })
  if (creation === null || creation.blockNumber > entry.blockNumber) return undefined
  const isMaker = (await inputOf(group, creation)).equals(await makerOf(group, name))
  return isMaker ? addressBy(group, maker, name) : undefined
}

/**
 * Returns the address of a contract of which all members share one instance, and first deploys and publishes it if the
 * group has none.
 */
export async function ensureShared(
  group: Group,
  name: SharedName,
  account: SigningAccount,
): Promise<string> {
  const known = await findShared(group, name)
  if (known !== undefined) return known
  const { client } = group
  const data = await makerOf(group, name)
  const { contractAddress: maker } = await client.send(account, { data })
  const address = await addressBy(group, maker, name)
  const { message } = await withRefusalAsCode(
    registerContract({ client, account }, { name, address, abi: abiOf(name), version: maker }),
  )
  return (
    (await findShared(group, name)) ??
    refuse('forOperator', { message: `the group does not publish ${name}: ${message}` })
  )
}
