/**
 * A party or the auditor proves one hidden payment, from the blocks alone.
 * @module
 */
import { isBcosError, to0x } from '@bcos-ts/common'
import { type DisclosedPayment, verifyHiddenDisclosure } from '@bcos-ts/privacy'
import type { CryptoSuite } from '@bcos-ts/protocol'
import type { NativeResult } from '@bcos-ts/sdk'

/** Whether the disclosure verifies with this amount, and not with the next one. */
export function provesExactly(
  { disclosure, result: { receipt } }: DisclosedPayment<NativeResult>,
  amount: bigint,
  suite: CryptoSuite,
): boolean {
  const events = receipt.logs.map(({ address, topics, data }) => ({
    contract: address,
    topics: topics.map((one) => to0x(one)),
    data: to0x(data),
  }))
  const { to: contract, status, input, output } = receipt
  const summary = { contract, status, input: to0x(input), output: to0x(output), events }
  const proves = (claimed: bigint): boolean => {
    try {
      const claim = { ...disclosure, amount: String(claimed) }
      return verifyHiddenDisclosure(claim, { summary, suite }).amount === claimed
    } catch (error) {
      if (isBcosError(error, 'PRIVACY_INVALID_INPUT')) return false
      throw error
    }
  }
  return proves(amount) && !proves(amount + 1n)
}
