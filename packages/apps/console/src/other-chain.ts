/**
 * Calls contracts of other chains, by addresses such as `shop.1.Orders`.
 * @module
 */
import type { AbiItem } from '@bcos-ts/protocol/abi'
import { type Client, type ContractPlace, nativeAbi } from '@bcos-ts/sdk/internal'
import type { Arguments } from './arguments.ts'
import type { ContractCall } from './contract-call.ts'
import { ConsoleStateError } from './errors.ts'
import { isOtherChain } from './forms.ts'
import type { Session } from './session.ts'

/** A call of a contract on another chain. */
export interface OtherCall {
  /** `chain.group.contract`. */
  readonly name: string
  readonly place: ContractPlace
  readonly call: ContractCall
}

/** The call in the arguments of a command; `undefined` when it is for the own chain. */
export async function otherCallOf(
  session: Session,
  args: Arguments,
): Promise<OtherCall | undefined> {
  const contract = args.get('contract')
  const given = args.optional('contractAddress')
  const name = given ?? contract
  if (!isOtherChain(name)) return undefined
  const place = await (await session.otherChains()).locate(name)
  const { client, address } = place
  const group = { groupId: client.groupId, genesisHash: await client.getBlockHashByNumber(0) }
  const { deployments } = session
  const known = place.abi ?? (await deployments.abi(group, `0x${address}`))
  const source = given === undefined ? undefined : contract
  return {
    name,
    place,
    call: {
      abi: known ?? (await abiOfSource(session, place, source)),
      address: `0x${address}`,
      function: args.get('function'),
      values: args,
      errors: await deployments.errors(group),
    },
  }
}

async function abiOfSource(
  session: Session,
  { address, account }: ContractPlace,
  source: string | undefined,
): Promise<readonly AbiItem[]> {
  if (source !== undefined) {
    return (await session.contracts.find(source, { suite: account.suite.name })).abi
  }
  const native = nativeAbi(address)
  if (native !== undefined) return native
  throw new ConsoleStateError(
    `0x${address}`,
    'its functions are unknown; write the name of the contract first, as in: call Orders shop.1.0x… count',
  )
}

/** The name of the current group in the settings. Throws `CONSOLE_STATE` when it has no channel to `target`. */
export async function ownNameFor(session: Session, target: string): Promise<string> {
  const { all } = await session.otherChains()
  for (const { name, client, remoteAccounts } of all) {
    if (remoteAccounts?.[target] === undefined || client.groupId !== session.groupId) continue
    if (await isSameChain(client, session.client)) return name
  }
  throw new ConsoleStateError(
    `group ${session.groupId} of this chain`,
    `it is not connected with ${target}; run bcos-ts relay connect`,
  )
}

/** Chains for development have the same first block, so the newest common one is compared. */
async function isSameChain(...clients: readonly [Client, Client]): Promise<boolean> {
  const heights = await Promise.all(clients.map((client) => client.getBlockNumber()))
  const height = Math.min(...heights)
  const [one, other] = await Promise.all(
    clients.map((client) => client.getBlockHashByNumber(height)),
  )
  return one === other
}
