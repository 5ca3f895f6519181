/**
 * Finds the key with which the console administers a group when its user has chosen no account.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { accountOf, type Client, generateAccount, Governance } from '@bcos-ts/sdk'
import { openAccountFile } from '@bcos-ts/shell/internal'
import type { AccountStore, LoadedAccount } from './account-store.ts'

/** Keys that may be those of the owner: files, and the public secret keys of development chains. */
export type OwnerKeys = (suite: CryptoSuite) => Promise<readonly (string | Uint8Array)[]>

/** The first of the keys whose account is in the committee of the client's group, or without one its owner. */
export async function ownerAmong(
  keys: OwnerKeys,
  client: Client,
  store: AccountStore,
  say: (line: string) => void,
): Promise<LoadedAccount | undefined> {
  const suite = await client.suite()
  const governance = new Governance({ client, account: generateAccount(suite) })
  // A group before 2.5 has no contract for a committee.
  const members = await governance.listCommitteeMembers().catch(nothingIf('SDK_CALL_FAILED'))
  const accounts = members?.length
    ? members.map(({ address }) => address)
    : [await client.getOwner()]
  if (accounts[0] === undefined) return undefined
  const skipped: string[] = []
  for (const key of await plainFirst(await keys(suite))) {
    // A file of another chain may be for the other suite, of another user, or have another password.
    const loaded =
      typeof key === 'string'
        ? await store.load(key).catch((error: unknown) => {
            if (!isBcosError(error)) throw error
            skipped.push(`the console cannot sign with ${key}: ${error.message}`)
          })
        : { account: accountOf(key, suite), file: 'the first key of the development chain' }
    if (loaded && accounts.includes(`0x${loaded.account.address}`)) return loaded
  }
  for (const line of skipped) say(line)
  return undefined
}

/** The user is asked for a password only if no other key fits. */
async function plainFirst(keys: readonly (string | Uint8Array)[]): Promise<typeof keys> {
  const asks = await Promise.all(
    keys.map(
      async (key) =>
        typeof key === 'string' &&
        openAccountFile(key).then(
          ({ isEncrypted }) => isEncrypted,
          () => false,
        ),
    ),
  )
  return [...keys.filter((_, at) => !asks[at]), ...keys.filter((_, at) => asks[at])]
}

/** For `catch`: turns an error with this code into `undefined`. */
export function nothingIf(code: string): (error: unknown) => undefined {
  return (error) => {
    if (isBcosError(error, code)) return undefined
    throw error
  }
}
