/**
 * Keeps a wallet from paying an account of a closed group that could not spend the money. The chain itself refuses only
 * retired accounts, because an account can get its registration back.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import {
  decodeClosedGroup,
  GROUP_MEMBERS_ADDRESS,
  refusalOfSender,
  rightsKey,
} from '@bcos-ts/protocol/internal'
import { addressOfNative } from '@bcos-ts/protocol/internal/contracts'
import { GroupSignature } from '@bcos-ts/protocol/internal/hidden'
import { refuse } from '../settlement/settlement-account.ts'
import { bareAddress, contractAt, type HiddenAssetContract, readIfKnown } from './contract.ts'

/** It costs one request in an open group, and two in a closed one. Throws `PRIVACY_REFUSED`. */
export async function assertUsable(contract: HiddenAssetContract, account: string): Promise<void> {
  if (contract.hasCode === undefined) return
  const origin = bareAddress(account)
  const read = async (at: string, signature: string, output: string): Promise<string> => {
    const call = { signature, values: signature.endsWith('()') ? [] : [origin], outputs: [output] }
    const found = await readIfKnown(contractAt(contract, at), call).catch((error: unknown) => {
      // The group lacks this native contract.
      if (!isBcosError(error, 'SDK_CALL_FAILED')) throw error
    })
    return String(found?.[0] ?? '')
  }
  const rights = await read(GROUP_MEMBERS_ADDRESS, 'rightsOf(address)', 'string')
  if (rights === '') return
  const group = decodeClosedGroup(
    await read(GROUP_MEMBERS_ADDRESS, GroupSignature.describe, 'string'),
  )
  const config = (key: string) => (key === rightsKey(origin) ? rights : undefined)
  if (
    group === undefined ||
    refusalOfSender(group, { origin, to: undefined }, config) === undefined
  )
    return
  // A contract needs no registration.
  if (await contractAt(contract, origin).hasCode?.()) return
  const acting = await read(addressOfNative('successors'), GroupSignature.actingAccount, 'address')
  if (acting === '' || bareAddress(acting) === origin)
    refuse(
      `0x${origin} may no longer write, so it could not use the money: it was replaced or unregistered`,
    )
  const successor = BigInt(acting) === 0n ? 'it has no successor' : `pay its successor ${acting}`
  refuse(`0x${origin} was replaced and is retired; ${successor}`)
}
