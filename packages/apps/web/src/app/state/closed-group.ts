/**
 * The members of a closed group and the rights of accounts, as its chain has them.
 * @module
 */
import { bareHex } from '@bcos-ts/common/internal'
import {
  type AccountRight,
  type ClosedGroup,
  decodeClosedGroup,
  GROUP_MEMBERS_ADDRESS,
  refusalOfSender,
  rightsKey,
} from '@bcos-ts/protocol/internal'
import { GroupSignature } from '@bcos-ts/protocol/internal/hidden'
import { NativeContract } from '@bcos-ts/sdk'
import { isFailedRequest } from '../net/node-errors.ts'
import { useChain } from './chain.ts'
import { useReader } from './signer.tsx'
import { type Answer, useAnswer, useRepeatedAnswer } from './use-answer.ts'

const REFRESH_MS = 10_000

function useRead(): (signature: string, ...values: readonly string[]) => Promise<string> {
  const user = { client: useChain().client, account: useReader() }
  return async (signature, ...values) => {
    const contract = new NativeContract(user, GROUP_MEMBERS_ADDRESS)
    const [text] = await contract.read({ signature, values, outputs: ['string'] })
    return String(text)
  }
}

/**
 * Reads the description of the selected closed group. The value is `null` for a group that is not closed, which lacks the contract that
 * describes it.
 */
export function useClosedGroup(): Answer<ClosedGroup | null> {
  const read = useRead()
  const load = async (): Promise<ClosedGroup | null> => {
    try {
      return decodeClosedGroup(await read(GroupSignature.describe)) ?? null
    } catch (error) {
      if (isFailedRequest(error)) throw error
      return null
    }
  }
  return useRepeatedAnswer(load, [], REFRESH_MS)
}

/** The right of an account in a closed group. A right counts only while the member that has given it has that right itself. */
export function useAccountRight(group: ClosedGroup, address: string): AccountRight | undefined {
  const read = useRead()
  const { value: rights } = useAnswer(() => read('rightsOf(address)', address), [address], [group])
  if (rights === undefined) return undefined
  const origin = bareHex(address)
  const config = (key: string) => (key === rightsKey(origin) ? rights : undefined)
  if (refusalOfSender(group, { origin, to: undefined }, config) !== undefined) return 'none'
  const votes = group.members.some(
    ({ member, role }) =>
      role === 'sealer' && (member === origin || rights.includes(`${member}:vote`)),
  )
  return votes ? 'vote' : 'write'
}
