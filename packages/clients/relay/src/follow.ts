import { fromHex, isBcosError, to0x } from '@bcos-ts/common'
import { type SignedHeader, trustedBlock } from '@bcos-ts/light-client'
import type { Address } from '@bcos-ts/protocol'
import { TRUST_ABI } from './abi.ts'
import type { ChainPort } from './chain-port.ts'
import { encodeHeaders, encodeSigners } from './encode.ts'
import { unlessRefused } from './light-client-tip.ts'
import type { ChannelEnd, KnownChannel, Route } from './routes.ts'
import type { ContractCall, Limits, TargetPort } from './target-port.ts'

/** The parts of a route that are needed to send the source's headers to the target's light client. */
type HeaderRoute = Omit<Route, 'source'> & { readonly source: ChannelEnd<ChainPort> }

const REQUESTS_MAX = 20
/** A light client gets new headers this often, so that it does not expire on a quiet channel. */
const REFRESH_MS = 86_400_000

export async function limitsOf({ source, target }: HeaderRoute): Promise<Limits> {
  return target.port.limitsFor(await source.port.client.suite())
}

/** Reads the number of the newest source block that the target's light client has verified. */
export async function verifiedHeight({ target, client }: HeaderRoute): Promise<number> {
  const [height] = await target.port.lightClient(client).call('height')
  return Number(height)
}

/**
 * Builds the calls that advance the target's light client from `height` to `block`, or as far as fits into one
 * transaction. Block `block + 1` must exist, because its header proves `block`.
 */
export async function followCalls(
  { source, target, client }: HeaderRoute,
  height: number,
  block: number,
): Promise<readonly ContractCall[]> {
  const suite = await source.port.client.suite()
  const count = Math.min(block + 1 - height, target.port.limitsFor(suite).headers)
  const headers = await headersAfter(source.port, height, count)
  // If the sealers change among these headers, also read the header at `height`, to detect a change in the very first one. A
  // newly deployed light client knows only the sealers of that block, so it must not skip such a change.
  const hasChanges = height > 0 && new Set(headers.map(sealersOf)).size > 1
  const known = hasChanges ? await source.port.header(height) : undefined
  let first = 0
  return headers.flatMap((last, index) => {
    // Split the headers into calls of the light client's `update`. A call ends at each header with a new list of sealers,
    // because only a call's last header carries signatures, which prove the change. The next call starts with that same
    // header.
    const isChange = sealersOf(last) !== sealersOf(headers[index - 1] ?? known ?? last)
    if (!isChange && index < headers.length - 1) return []
    const run = headers.slice(first, index + 1).map(({ header }) => header)
    first = index
    return target.port.updateCall(client, encodeHeaders(run), encodeSigners(last, suite))
  })
}

export async function headersAfter(
  port: ChainPort,
  height: number,
  count: number,
): Promise<readonly SignedHeader[]> {
  const headers: SignedHeader[] = []
  for (let at = 0; at < count; at += REQUESTS_MAX) {
    const numbers = Array.from(
      { length: Math.min(REQUESTS_MAX, count - at) },
      (_, index) => height + 1 + at + index,
    )
    headers.push(...(await Promise.all(numbers.map((number) => port.header(number)))))
  }
  return headers
}

/** Either the calls that the caller must still send, or the reasons why the target refused earlier calls. */
export type HeaderUpdate =
  | { readonly calls: readonly ContractCall[] }
  | { readonly refusals: readonly string[] }

/**
 * Advances the target's light client towards `block`. Sends all transactions but the last, and returns the last one's
 * calls, so that the caller can combine them with its own.
 */
export async function followUpTo(route: HeaderRoute, block: number): Promise<HeaderUpdate> {
  const { source, target } = route
  let height = await verifiedHeight(route)
  if (height < block && (await source.port.client.getBlockNumber()) <= block) {
    await source.port.makeBlock()
  }
  // If the light client is far behind, the missing headers need several transactions.
  const { headers } = await limitsOf(route)
  while (block - height >= headers) {
    const refusals = await target.port.run(await followCalls(route, height, block))
    const reached = await verifiedHeight(route)
    if (reached === height) return { refusals }
    height = reached
  }
  return { calls: height < block ? await followCalls(route, height, block) : [] }
}

/**
 * Updates the target's light client even though no message is waiting, if the source's sealers have changed or the
 * client's newest header is a day old. Otherwise the client would go on trusting sealers that have left, or expire.
 * Returns the reasons of refused calls. Throws `RELAY_ACCOUNT_HAS_RIGHTS` if the relay's account has permissions on the
 * target.
 */
export async function refresh(route: HeaderRoute, nowMs: number): Promise<readonly string[]> {
  const { port } = route.source
  const height = await verifiedHeight(route)
  const newest = await port.client.getBlockNumber()
  const [known, last] = await Promise.all([
    port.header(Math.min(height + 1, newest)),
    port.header(newest),
  ])
  const isStale = nowMs - Number(known.header.timestamp) > REFRESH_MS
  if (!isStale && sealersOf(known) === sealersOf(last)) return []
  // Make sure first that the relay's account has no permissions. Anybody can open a channel and name any contract as its
  // light client, and that contract would run with them.
  if (!(await route.target.port.isOld())) await route.target.port.checkAccount()
  const update = await followUpTo(route, newest).catch((error: unknown) => {
    // A block is proven by the next one, and we may not send a transaction to a partner's chain to make it produce that. So
    // advance only to the block before the newest.
    if (isBcosError(error, 'RELAY_READ_ONLY')) return followUpTo(route, newest - 1)
    throw error
  })
  return 'calls' in update ? route.target.port.run(update.calls) : update.refusals
}

/**
 * Whether the light client `client` on `target` follows `source`: its newest block must be a block of `source`, and it
 * must trust the sealers of that block or of the next one.
 */
export async function isFollowedBy(
  source: ChainPort,
  target: TargetPort,
  client: Address,
): Promise<boolean> {
  try {
    const reader = target.lightClient(client)
    const read = () =>
      Promise.all([
        reader.call('height'),
        reader.call('hash'),
        target.reader(client, TRUST_ABI).call('currentSealers'),
      ])
    const [[before], first] = [await reader.call('height'), await read()]
    // Read again if the height has changed, because a relay may have sent headers between the reads.
    const isSteady = (await reader.call('height'))[0] === before
    const [[height], [hash], [sealers]] = isSteady ? first : await read()
    const number = Number(height)
    if ((await source.client.getBlockHashByNumber(number)) !== hash) return false
    for (const at of [number, number + 1]) {
      if ((await addressesOf(source, await source.header(at))) === String(sealers)) return true
    }
    return false
  } catch (error) {
    // Anybody can open a channel and name any address as its light client, so any call to it can fail. Treat every failure
    // except a lost connection as "does not follow".
    if (isBcosError(error, 'SDK_NO_CONNECTION')) throw error
    return false
  }
}

/** Whether an end's light client trusts exactly the sealers that `header` lists. */
export async function trustsSealersOf(
  source: ChainPort,
  { port, client }: KnownChannel,
  header: SignedHeader,
): Promise<boolean> {
  const found = await unlessRefused(port.reader(client, TRUST_ABI).call('currentSealers'))
  return String(found?.[0]) === (await addressesOf(source, header))
}

async function addressesOf({ client }: ChainPort, { header }: SignedHeader): Promise<string> {
  const suite = await client.suite()
  return trustedBlock(header, suite)
    .sealers.map((id) => to0x(suite.address(fromHex(id))))
    .join()
}

export function sealersOf({ header }: SignedHeader): string {
  return header.sealerList.join()
}
