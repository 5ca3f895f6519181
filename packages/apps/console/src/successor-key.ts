/**
 * Keeps the console from choosing a retired key by itself.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import { type Client, ownershipOf } from '@bcos-ts/sdk'
import type { AccountStore, LoadedAccount } from './account-store.ts'

const SUCCESSORS_MAX = 256

/** The last successor of a retired account, if the store has its key. Otherwise the account itself, which can still read. */
export async function presentAccount(
  loaded: LoadedAccount,
  { client, store, say }: { client: Client; store: AccountStore; say: (line: string) => void },
): Promise<LoadedAccount> {
  const first = `0x${loaded.account.address}`
  // The command itself reports a node that does not answer.
  const last = await lastInLine(client, first).catch((error: unknown) => {
    if (!isBcosError(error)) throw error
    return first
  })
  if (last === first) return loaded
  const retired = `the account ${first} is retired in group ${client.groupId}`
  if (last === undefined) {
    say(`${retired}, and has no successor; choose another one with loadAccount or --account`)
    return loaded
  }
  try {
    const next = await store.load(last)
    say(`${retired}; signing with its successor ${last}`)
    return next
  } catch (error) {
    if (!isBcosError(error)) throw error
    say(`${retired}; load the key of its successor ${last} with loadAccount or --account`)
    return loaded
  }
}

/** The first account in the line of successors that is not retired. */
async function lastInLine(client: Client, first: string): Promise<string | undefined> {
  let address: string | undefined = first
  for (let step = 0; address !== undefined && step <= SUCCESSORS_MAX; step++) {
    const found = await ownershipOf(client, address)
    if (found?.isRetired !== true) return address
    address = found.successor
  }
  return undefined
}
