/**
 * Finds a change of sealers that a light client cannot follow. It applies the light client contract's rule locally, so
 * it needs no running relay, and can look beyond the headers that fit into one transaction.
 * @module
 */
import {
  type SignedHeader,
  step,
  trustedBlock,
  type TrustLevel,
} from '@bcos-ts/light-client/internal'
import type { Client } from '@bcos-ts/sdk'
import type { ChainPort } from './chain-port.ts'
import { headersAfter, sealersOf, trustsSealersOf } from './follow.ts'
import { tipOf, trustOf } from './light-client-tip.ts'
import type { KnownChannel } from './routes.ts'

/**
 * How many changes of sealers one search examines. A limit is needed because rPBFT changes its sealers in every epoch.
 * Later changes are examined once a relay has caught up.
 */
const CHANGES_MAX = 8

/**
 * Returns the number of the first block of `source` that the light client of `end` would refuse because too many
 * sealers have changed, if any. It finds changes by binary search, which misses sealers that left and later returned.
 * With `readsAll`, it also reads each header, up to the number that fits into one relay transaction.
 */
export async function refusedBlockOf(
  end: KnownChannel,
  source: ChainPort,
  readsAll: boolean,
): Promise<number | undefined> {
  const tip = await tipOf(end)
  if (tip === undefined) return undefined
  const newest = await source.client.getBlockNumber()
  const next = await source.header(Math.min(tip.height + 1, newest))
  const first = (await trustsSealersOf(source, end, next)) ? next : await source.header(tip.height)
  const refusedAmong = async (changes: readonly Change[]): Promise<number | undefined> => {
    if (changes.length === 0) return undefined
    const trustLevel: TrustLevel = (await trustOf(end))?.needsQuorum ? 'quorum' : 'third'
    const config = { suite: await source.client.suite(), trustLevel }
    const refused = changes.find(([before, { header, signatures }]) => {
      const state = { config, trusted: trustedBlock(before.header, config.suite) }
      const { effects } = step(state, { type: 'headers', headers: [header], signatures })
      return effects.some(({ type }) => type === 'refused')
    })
    return refused?.[1].header.number
  }
  const refused = await refusedAmong(await bisect(source, first, await source.header(newest)))
  if (refused !== undefined) return refused
  if (await hasJustReplacedSealers(source.client)) return newest + 1
  if (!readsAll) return undefined
  const { number } = first.header
  const run = await headersAfter(source, number, Math.min(newest - number, source.limits.headers))
  const pairs = run.map((one, at): Change => [run[at - 1] ?? first, one])
  return refusedAmong(pairs.filter(([before, after]) => sealersOf(before) !== sealersOf(after)))
}

/**
 * Whether the newest block has replaced all sealers of the group. No header shows this until the next block is made.
 */
export async function hasJustReplacedSealers(client: Client): Promise<boolean> {
  const newest = await client.getBlockNumber()
  const [{ sealerList }, next] = await Promise.all([
    client.getBlockHeaderByNumber(newest),
    client.getSealerList(),
  ])
  const isReplaced = sealerList.length > 0 && !sealerList.some((id) => next.includes(id))
  return isReplaced && (await client.getBlockNumber()) === newest
}

/** Two consecutive headers with different sealers. */
type Change = readonly [before: SignedHeader, after: SignedHeader]

async function bisect(
  source: ChainPort,
  first: SignedHeader,
  last: SignedHeader,
  most = CHANGES_MAX,
): Promise<readonly Change[]> {
  if (most === 0 || sealersOf(first) === sealersOf(last)) return []
  const [from, to] = [first.header.number, last.header.number]
  if (to === from + 1) return [[first, last]]
  const middle = await source.header(Math.floor((from + to) / 2))
  const early = await bisect(source, first, middle, most)
  return [...early, ...(await bisect(source, middle, last, most - early.length))]
}
