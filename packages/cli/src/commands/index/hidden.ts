/**
 * The amounts of hidden payments in the lists of the index.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import {
  auditedAmounts,
  earlierAuditorKeys,
  HIDDEN_ASSET_ADDRESS,
  hiddenAssetDecimals,
} from '@bcos-ts/privacy'
import { partyAmounts } from '@bcos-ts/privacy/internal'
import type { ChainIndex } from '@bcos-ts/protocol/ports'
import { type Client, generateAccount, NativeContract } from '@bcos-ts/sdk'
import { withHiddenAmounts } from '@bcos-ts/sdk/audit'

/** No vote can have frozen a new account. */
const contractOf = async (client: Client): Promise<NativeContract> =>
  new NativeContract(
    { client, account: generateAccount(await client.suite()) },
    HIDDEN_ASSET_ADDRESS,
  )

/** "index serve" answers no calls, and has no receipts. */
function unlessUnanswered(error: unknown): undefined {
  if (isBcosError(error, 'SDK_RPC_ERROR') || isBcosError(error, 'SDK_CALL_FAILED')) return undefined
  throw error
}

/** Asks once for each asset. */
export function decimalsReader(
  client: Client,
  warn: (text: string) => void,
): (asset: string) => Promise<number> {
  const known = new Map<string, Promise<number>>()
  const read = async (asset: string): Promise<number> => {
    const decimals = await contractOf(client)
      .then((contract) => hiddenAssetDecimals(contract, asset))
      .catch(unlessUnanswered)
    if (decimals === undefined)
      warn(`Warning: the decimals of ${asset} are not known, so its amounts count smallest units.`)
    return decimals ?? 0
  }
  return (asset) => {
    const found = known.get(asset) ?? read(asset)
    known.set(asset, found)
    return found
  }
}

/** The payments with the amounts that this key reads as auditor, payer or receiver. A gap tells of the others. */
export function transfersFor(client: Client, viewingKey: Uint8Array): ChainIndex['transfers'] {
  return async (filter) => {
    const page = await client.index.transfers(filter)
    const hidden = page.items.filter((one) => one.encryptedAmount !== undefined)
    return withHiddenAmounts(
      async () => page,
      async (listed) => {
        const contract = await contractOf(client).catch(unlessUnanswered)
        const assets = listed.map(({ asset }) => asset)
        const earlier =
          contract &&
          (await earlierAuditorKeys(contract, assets, viewingKey).catch(unlessUnanswered))
        const audited = auditedAmounts(listed, viewingKey, earlier)
        const others = hidden.filter((_, at) => audited[at] === undefined)
        const receiptOf = (hash: string) => client.getTransactionReceipt(hash)
        const own =
          contract &&
          (await partyAmounts(contract, others, { viewingKey, receiptOf }).catch(unlessUnanswered))
        return hidden.map((one, at) => audited[at] ?? own?.get(one))
      },
    )(filter)
  }
}
