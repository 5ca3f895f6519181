/**
 * Reads the history of when a member has let its accounts write in a closed group. The state of the chain has only the present
 * rights.
 * @module
 */
import { GROUP_MEMBERS_ADDRESS } from '@bcos-ts/protocol/internal'
import { type Client, everyItem } from '@bcos-ts/sdk'
import { fail } from '../errors.ts'
import type { NamedMember } from '../host.ts'
import { textsIn } from './texts-in.ts'

export interface RightChange {
  readonly timeMs: number
  /** The addresses without `0x`, separated by commas. */
  readonly accounts: string
  readonly mayWrite: boolean
}

/** Returns the changes of write rights that any root key of a member has made, the oldest first. */
export async function rightChangesOf(
  client: Client,
  member: NamedMember,
): Promise<readonly RightChange[]> {
  const changes: RightChange[] = []
  for (const { address } of member.accounts.filter(({ group }) => group === undefined)) {
    for await (const { time, transactionHash } of everyItem(client.index.transactions, {
      sender: address,
      contract: `0x${GROUP_MEMBERS_ADDRESS}`,
      method: 'setAccounts(string,string)',
      outcome: 'success',
      order: 'oldest',
    })) {
      const { input } =
        (await client.getTransactionByHash(transactionHash)) ??
        fail('SERVICE_UNAVAILABLE', `the node does not have the transaction ${transactionHash}`)
      const [accounts = '', right] = textsIn(input.subarray(4), 2)
      changes.push({ timeMs: time, accounts, mayWrite: right !== 'none' })
    }
  }
  return changes
}
