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
import { nameOfListed, partyAmounts } from '@bcos-ts/privacy/internal'
import type { ChainIndex, IndexedTransfer } from '@bcos-ts/protocol/internal/ports'
import { type Client, generateAccount, NativeContract } from '@bcos-ts/sdk'
import { withHiddenAmounts } from '@bcos-ts/sdk/audit'
import { type Readings, readingsOfUser } from '@bcos-ts/shell/internal/sealed'

/** The contract of hidden assets, called from a new account, which no vote can have frozen. */
const contractOf = async (client: Client): Promise<NativeContract> =>
  new NativeContract(
    { client, account: generateAccount(await client.suite()) },
    HIDDEN_ASSET_ADDRESS,
  )

/** Turns a refused request into `undefined`, because "index serve" answers no calls, and has no receipts. */
function unlessUnanswered(error: unknown): undefined {
  if (isBcosError(error, 'SDK_RPC_ERROR') || isBcosError(error, 'SDK_CALL_FAILED')) return undefined
  throw error
}

/** Returns a function that reads the decimals of a hidden asset, once for each asset. It gives `undefined` if they cannot be read. */
export function decimalsReader(
  client: Client,
  warn: (text: string) => void,
): (asset: string) => Promise<number | undefined> {
  const known = new Map<string, Promise<number | undefined>>()
  const read = async (asset: string): Promise<number | undefined> => {
    const decimals = await contractOf(client)
      .then((contract) => hiddenAssetDecimals(contract, asset))
      .catch(unlessUnanswered)
    if (decimals === undefined)
      warn(
        `Warning: the decimals of ${asset} are not known, so its amounts are unknown. --csv and --json have them in smallest units.`,
      )
    return decimals
  }
  return (asset) => {
    const found = known.get(asset) ?? read(asset)
    known.set(asset, found)
    return found
  }
}

/**
 * A query of payments that decrypts the amounts which this viewing key can read as auditor, payer or receiver. The amounts that stay hidden
 * are reported as a gap of the page.
 */
export function transfersFor(client: Client, viewingKey: Uint8Array): ChainIndex['transfers'] {
  let readings: Readings | undefined
  return async (filter) => {
    const page = await client.index.transfers(filter)
    const hidden = page.items.filter((one) => one.encryptedAmount !== undefined)
    return withHiddenAmounts(
      async () => page,
      async () => {
        readings ??= readingsOfUser(
          (await client.suite().catch(unlessUnanswered))?.name ?? 'standard',
          client.groupId,
          viewingKey,
        )
        const amounts = new Map<IndexedTransfer, bigint>()
        for (const one of hidden) {
          const kept = readings.find(one.blockNumber, nameOfListed(one))
          if (kept !== undefined) amounts.set(one, BigInt(kept))
        }
        for (const [one, amount] of await decrypt(
          client,
          viewingKey,
          hidden.filter((it) => !amounts.has(it)),
        )) {
          if (amount === undefined) continue
          amounts.set(one, amount)
          readings.keep(one.blockNumber, nameOfListed(one), String(amount))
        }
        return hidden.map((one) => amounts.get(one))
      },
    )(filter)
  }
}

async function decrypt(
  client: Client,
  viewingKey: Uint8Array,
  hidden: readonly IndexedTransfer[],
): Promise<ReadonlyMap<IndexedTransfer, bigint | undefined>> {
  if (hidden.length === 0) return new Map()
  const listed = hidden.map(({ asset = '', encryptedAmount = '' }) => ({ asset, encryptedAmount }))
  const contract = await contractOf(client).catch(unlessUnanswered)
  const assets = listed.map(({ asset }) => asset)
  const earlier =
    contract && (await earlierAuditorKeys(contract, assets, viewingKey).catch(unlessUnanswered))
  const audited = auditedAmounts(listed, viewingKey, earlier)
  const others = hidden.filter((_, at) => audited[at] === undefined)
  const receiptOf = (hash: string) => client.getTransactionReceipt(hash)
  const own =
    contract &&
    (await partyAmounts(contract, others, { viewingKey, receiptOf }).catch(unlessUnanswered))
  return new Map(hidden.map((one, at) => [one, audited[at] ?? own?.get(one)]))
}
