/**
 * Owners and successors of accounts, in a closed group with the extension `ownership` (protocol/ownership).
 * @module
 */
import { bareHex, concatBytes } from '@bcos-ts/common/internal'
import { decodeAbi, encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import {
  type Address,
  decodeClosedGroup,
  GROUP_MEMBERS_ADDRESS,
  refusalOfSender,
  rightsKey,
  ZERO_ADDRESS,
} from '@bcos-ts/protocol/internal'
import { SUCCESSOR_CALL, SUCCESSORS_ADDRESS } from '@bcos-ts/protocol/internal/contracts'
import type { SigningAccount } from '../account.ts'
import { addressOf, type WithAddress0x } from '../address.ts'
import type { Client } from '../client/client.ts'
import { SuccessorDeploysError, UnusableAccountError } from '../errors.ts'
import {
  isContract,
  NativeContract,
  type NativeResult,
  type NativeUser,
} from './native-contract.ts'

/** Who owns an account, and whether it is retired. Addresses are `0x` text. */
export interface AccountOwnership {
  /** The owner of the account: a member, named by the member's own account. */
  readonly owner: string | undefined
  readonly isRetired: boolean
  readonly successor: string | undefined
}

/** The values that a view function returns; `undefined` in a group that lacks the function. */
async function readIfPresent(
  client: Client,
  [to, name, account]: readonly [to: Address, name: string, account: string | undefined],
  outputs: readonly string[],
): Promise<readonly string[] | undefined> {
  const [types, values] = account === undefined ? [[], []] : [['address'], [account]]
  const selector = selectorOf(`${name}(${types.join()})`, await client.suite())
  const data = concatBytes(selector, encodeAbi(types, values))
  const { status, output } = await client.call(ZERO_ADDRESS, to, data)
  // Too short an output means that the function is missing: GroupMembers answers an unknown function with one word.
  if (status !== 0 || output.length < 32 * outputs.length) return undefined
  return decodeAbi(outputs, output).map(String)
}

const named = (address: string | undefined): string | undefined =>
  address === `0x${ZERO_ADDRESS}` ? undefined : address

/** The owner of an account and whether it is retired; `undefined` in a group that is open, or lacks the extension `ownership`. */
export async function ownershipOf(
  client: Client,
  account: string,
): Promise<AccountOwnership | undefined> {
  const outputs = ['address', 'bool', 'address']
  const found = await readIfPresent(client, [GROUP_MEMBERS_ADDRESS, 'ownerOf', account], outputs)
  return (
    found && { owner: named(found[0]), isRetired: found[1] === 'true', successor: named(found[2]) }
  )
}

/**
 * Lets a member own the signing account, for good. That member can then retire the account, and **take all its assets**
 * through a successor. It must have registered the account. Throws the errors of `Client.send`.
 */
export function acceptOwner(user: NativeUser, member: string): Promise<NativeResult> {
  const call = { signature: 'setOwner(address)', values: [member] }
  return new NativeContract(user, GROUP_MEMBERS_ADDRESS).write(call)
}

/**
 * An account that has the address of `retired`, and whose transactions its successor signs and pays. Use it wherever an
 * account is needed, also for hidden assets. `sign` throws `SDK_SUCCESSOR_DEPLOYS` for the creation of a contract.
 */
export function accountOfSuccessor(
  successor: SigningAccount,
  retired: string,
): SigningAccount & WithAddress0x {
  const { publicKey, suite } = successor
  const address0x = addressOf(retired)
  return {
    address: bareHex(address0x),
    address0x,
    publicKey,
    suite,
    sign(fields) {
      const { to, value, data } = fields
      if (to === undefined) throw new SuccessorDeploysError(address0x)
      // A call that is wrapped already is signed as it is, because `Client.replace` signs the content of an earlier transaction again.
      if (to === SUCCESSORS_ADDRESS) return successor.sign(fields)
      const call = encodeAbi(['address', 'address', 'uint256', 'bytes'], [retired, to, value, data])
      const wrapped = concatBytes(selectorOf(SUCCESSOR_CALL, suite), call)
      return successor.sign({ ...fields, to: SUCCESSORS_ADDRESS, value: 0n, data: wrapped })
    },
  }
}

/** If the group is closed and does not let this account write: the rights that the group stores for the account, as text. Otherwise `undefined`. */
async function rightsIfRefused(client: Client, address: string): Promise<string | undefined> {
  const read = async (name: string, of?: string): Promise<string | undefined> =>
    (await readIfPresent(client, [GROUP_MEMBERS_ADDRESS, name, of], ['string']))?.[0]
  const group = decodeClosedGroup((await read('describe')) ?? '')
  if (group === undefined) return undefined
  const origin = bareHex(address)
  const rights = (await read('rightsOf', address)) ?? ''
  const config = (key: string) => (key === rightsKey(origin) ? rights : undefined)
  return refusalOfSender(group, { origin, to: undefined }, config) === undefined
    ? undefined
    : rights
}

/** Whether the group is closed, and does not let this account write. */
export async function isUnregistered(client: Client, account: string): Promise<boolean> {
  return (await rightsIfRefused(client, addressOf(account))) !== undefined
}

/** Throws `SDK_UNUSABLE_ACCOUNT` for an account of a closed group that is retired, or has lost its right to write. */
export async function assertPayable(client: Client, account: string): Promise<void> {
  const address = addressOf(account)
  const rights = await rightsIfRefused(client, address)
  if (rights === undefined) return
  const [acting = address] =
    (await readIfPresent(client, [SUCCESSORS_ADDRESS, 'actingAccount', address], ['address'])) ?? []
  if (acting !== address) throw new UnusableAccountError(address, true, named(acting))
  // An account that was never registered can be paid, because it may still be registered. A contract needs no registration.
  if (rights !== '' && !(await isContract(client, bareHex(address))))
    throw new UnusableAccountError(address, false)
}

/** The position of the receiver among the arguments of the functions that pay in a token. */
const PAYEES: Readonly<Record<string, number>> = {
  'transfer(address': 0,
  'transferFrom(address,address': 1,
  'safeTransferFrom(address,address': 1,
  'safeBatchTransferFrom(address,address': 1,
  'mint(address': 0,
}

/** {@link assertPayable} for the receiver of a call that pays in a token. Other calls cost no request. */
export async function assertPayableCall(
  client: Client,
  signature: string,
  values: readonly unknown[],
): Promise<void> {
  const [, at] = Object.entries(PAYEES).find(([start]) => signature.startsWith(`${start},`)) ?? []
  if (at !== undefined) await assertPayable(client, String(values[at]))
}
