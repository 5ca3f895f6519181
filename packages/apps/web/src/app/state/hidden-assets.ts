/**
 * The decimals of hidden assets, and the offers that wait for this organisation. Neither needs a key.
 * @module
 */
import { systemClock } from '@bcos-ts/common'
import { NativeContract } from '@bcos-ts/sdk'
import { useMemo } from 'preact/hooks'
import { HIDDEN_ADDRESS } from '../hidden/read-hidden.ts'
import { isUnknownMethod } from '../net/node-errors.ts'
import { useChain } from './chain.ts'
import { useReader } from './signer.tsx'
import { useAnswer, useRepeatedAnswer } from './use-answer.ts'

const OFFERS_MS = 10_000
const ASSETS_MAX = 200

const known = new WeakMap<object, Map<string, Promise<number | undefined>>>()

function useHiddenContract(): NativeContract {
  const [{ client }, account] = [useChain(), useReader()]
  return useMemo(() => new NativeContract({ client, account }, HIDDEN_ADDRESS.slice(2)), [client])
}

/**
 * Returns a function that reads the decimals of a hidden asset, once for each asset of the group. It gives `undefined` if the asset's
 * contract is frozen.
 */
export function useDecimalsReader(): (asset: string) => Promise<number | undefined> {
  const contract = useHiddenContract()
  return (asset) => {
    const ofGroup = known.get(contract.client) ?? new Map<string, Promise<number | undefined>>()
    known.set(contract.client, ofGroup)
    const found =
      ofGroup.get(asset) ??
      import('../hidden/public-facts.ts').then(({ decimalsOf }) => decimalsOf(contract, asset))
    ofGroup.set(asset, found)
    found.catch(() => ofGroup.delete(asset))
    return found
  }
}

/** The decimals of a hidden asset; `undefined` until the node has answered, and without an asset. */
export function useHiddenDecimals(asset: string | undefined) {
  const read = useDecimalsReader()
  const load = async (name: string) => {
    const decimals = await read(name)
    return { decimals: decimals ?? 0, hasUnknownDecimals: decimals === undefined }
  }
  return useAnswer(async () => (asset === undefined ? undefined : load(asset)), [asset]).value
}

/** The number of open offers to any account of this organisation, wherever its key is. */
export function useOpenOffers(): number | undefined {
  const { client, names, groupId } = useChain()
  const contract = useHiddenContract()
  const ended = useMemo(() => new Map<string, number>(), [client])
  const count = async (): Promise<number> => {
    const { items } = await client.index.tokens({ token: HIDDEN_ADDRESS, limit: ASSETS_MAX })
    if (items.length === 0) return 0
    const { countOpenOffers } = await import('../hidden/public-facts.ts')
    const accounts = names.organisations.flatMap((one) => (one.isSelf ? one.accounts : []))
    const owners = new Set(accounts.flatMap((one) => (one.group === groupId ? one.address : [])))
    const nowMs = systemClock.nowMs()
    let sum = 0
    for (const { asset = '' } of items) {
      const counts = [...owners].map((owner) =>
        countOpenOffers(contract, { asset, owner, nowMs }, ended),
      )
      for (const one of await Promise.all(counts)) sum += one
    }
    return sum
  }
  const { value, error } = useRepeatedAnswer(count, [client], OFFERS_MS)
  // Without an index the count is 0. Other panels of the page say that the index is missing.
  return isUnknownMethod(error) ? 0 : value
}
