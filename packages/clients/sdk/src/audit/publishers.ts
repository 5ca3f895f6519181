import { bareHex, isBcosError, isHex } from '@bcos-ts/common/internal'
import type { Client } from '../client/client.ts'
import type { CnsEntry } from '../services/cns.ts'
import { type Organisation, ownersIn } from './names.ts'

/**
 * Why a name of the CNS is ambiguous, if it is. Any member of an alliance can add a version to any name, so the latest version has the name
 * only if the member that has published the first one has published it too.
 */
export async function disputeOfName(
  client: Client,
  organisations: readonly Organisation[],
  entries: readonly CnsEntry[],
): Promise<string | undefined> {
  const [first, last] = [entries[0], entries.slice(1).at(-1)]
  if (first === undefined || last === undefined || organisations.length < 2) return undefined
  const owners = ownersIn(organisations, client.groupId)
  const publisherOf = async ({ name, address }: CnsEntry): Promise<string | undefined> => {
    if (!isHex(bareHex(address), 20)) return undefined
    const found = await client.index
      .address({ address: `0x${bareHex(address)}` })
      .catch((error: unknown) => {
        // An RPC error means that the node has no index, and leaves the publisher unknown.
        if (!isBcosError(error, 'SDK_RPC_ERROR')) throw error
      })
    const { sender = '', name: published } = found?.registration ?? {}
    return published === name ? (owners.get(sender)?.names[0] ?? sender) : undefined
  }
  const [ofFirst, ofLast] = [await publisherOf(first), await publisherOf(last)]
  if (ofFirst !== undefined && ofFirst === ofLast) return undefined
  return `${versionText(first, ofFirst)}, and ${versionText(last, ofLast)}`
}

const versionText = ({ version }: CnsEntry, publisher = 'an unknown account'): string =>
  `${publisher} has published version ${JSON.stringify(version)}`
