/**
 * What evidence proves about a call in the name of a retired account (protocol/ownership §4).
 * @module
 */
import { SUCCESSORS_ADDRESS } from '@bcos-ts/protocol/internal/contracts'
import type { EvidenceSummary } from './format.ts'

/** The digits of `0x` and a selector, of a word, and of an address. */
const DIGITS = { start: 10, word: 64, address: 40 } as const

/**
 * The call that a successor has made for a retired account; `undefined` for another transaction. Only the executor logs under the address
 * of successors, and only after such a call has succeeded.
 */
export function successorCallOf({
  contract,
  input,
  events,
}: EvidenceSummary): Record<'account' | 'to' | 'value', string> | undefined {
  if (contract !== `0x${SUCCESSORS_ADDRESS}` || events.at(-1)?.contract !== contract)
    return undefined
  const [account = '', to = '', value = ''] = [0, 1, 2].map((index) =>
    input.slice(DIGITS.start + DIGITS.word * index).slice(0, DIGITS.word),
  )
  return {
    account: `0x${account.slice(-DIGITS.address)}`,
    to: `0x${to.slice(-DIGITS.address)}`,
    value: String(BigInt(`0x${value}`)),
  }
}
