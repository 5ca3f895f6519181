/**
 * Finds the hidden assets in which an account may have a balance. The balances themselves need the account's viewing
 * keys.
 * @module
 */
import { concatBytes, isBcosError } from '@bcos-ts/common'
import { type AbiValue, decodeAbi, encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { HIDDEN_ASSET_ADDRESS } from '@bcos-ts/protocol/internal/hidden'
import { type Client, everyItem } from '@bcos-ts/sdk'

const ASSETS_MAX = 1000
const PAYMENTS_MAX = 20_000

/**
 * Lists the names of the hidden assets that `holder` uses. The chain lists those opened since the extension `ownership`
 * was enabled. For older ones, the index is searched for payments to `holder`.
 */
export async function hiddenAssetsOf(client: Client, holder: string): Promise<readonly string[]> {
  const suite = await client.suite()
  const call = (name: string, types: readonly string[], ...values: readonly AbiValue[]) => {
    const data = concatBytes(
      selectorOf(`${name}(${types.join()})`, suite),
      encodeAbi(types, values),
    )
    return client.call(ZERO_ADDRESS, HIDDEN_ASSET_ADDRESS, data)
  }
  const { status, output } = await call('assetCount', ['address'], holder)
  if (status !== 0) return []
  const count = output.length === 0 ? 0 : Number(decodeAbi(['uint256'], output)[0])
  const names = new Set<string>()
  for (let index = 0; index < Math.min(count, ASSETS_MAX); index++) {
    const found = await call('assetAt', ['address', 'uint256'], holder, index)
    names.add(String(decodeAbi(['string'], found.output)[0]))
  }
  try {
    let left = PAYMENTS_MAX
    for await (const { asset } of everyItem(client.index.transfers, {
      token: HIDDEN_ASSET_ADDRESS,
      to: holder,
    })) {
      if (asset !== undefined) names.add(asset)
      if (--left === 0) break
    }
  } catch (error) {
    // The node has no index, so only the assets that the chain lists are returned.
    if (!isBcosError(error, 'SDK_RPC_ERROR')) throw error
  }
  return [...names]
}
