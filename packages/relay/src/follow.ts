import type { SignedHeader } from '@bcos-ts/light-client'
import { encodeHeaders, encodeSigners } from './encode.ts'
import type { ContractCall, Limits } from './target-port.ts'
import type { Way } from './ways.ts'

const REQUESTS_MAX = 20

export async function limitsOf({ source, target }: Way): Promise<Limits> {
  return target.port.limitsFor(await source.port.client.suite())
}

/** The newest block of the source that the target has verified. */
export async function verifiedHeight({ target, client }: Way): Promise<number> {
  const [height] = await target.port.lightClient(client).call('height')
  return Number(height)
}

/**
 * Calls that let the target verify blocks after `height`, up to `block` or as far as one transaction allows. The block
 * after the last one must exist.
 */
export async function followCalls(
  { source, target, client }: Way,
  height: number,
  block: number,
): Promise<readonly ContractCall[]> {
  const suite = await source.port.client.suite()
  const headers: SignedHeader[] = []
  const count = Math.min(block + 1 - height, target.port.limitsFor(suite).headers)
  for (let at = 0; at < count; at += REQUESTS_MAX) {
    const numbers = Array.from(
      { length: Math.min(REQUESTS_MAX, count - at) },
      (_, index) => height + 1 + at + index,
    )
    headers.push(...(await Promise.all(numbers.map((number) => source.port.header(number)))))
  }
  let first = 0
  return headers.flatMap((last, index) => {
    // A changed list of sealers is proven by its first header. The next run repeats the signed header.
    const isChange = sealersOf(last) !== sealersOf(headers[index - 1] ?? last)
    if (!isChange && index < headers.length - 1) return []
    const run = headers.slice(first, index + 1).map(({ header }) => header)
    first = index
    return target.port.updateCall(client, encodeHeaders(run), encodeSigners(last, suite))
  })
}

function sealersOf({ header }: SignedHeader): string {
  return header.sealerList.join()
}
