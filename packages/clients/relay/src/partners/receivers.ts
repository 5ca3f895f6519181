/**
 * Checks that an address on a partner's chain can receive tokens. Tokens sent to an unusable address are lost for good,
 * because no more can be issued.
 * @module
 */
import { assertPayable } from '@bcos-ts/sdk'
import { isUnregistered } from '@bcos-ts/sdk/internal'
import { UsageError } from '@bcos-ts/shell/internal'
import type { Partner } from './partner.ts'
import { contractsOf } from './tokens.ts'

/** Matches addresses for which nobody has a key: zero, and the range of the native contracts. */
const KEYLESS = /^0{32}/

/**
 * Throws `CLI_USAGE` or `SDK_UNUSABLE_ACCOUNT` if nobody could spend tokens at `to`, or if the partner's closed group
 * has not registered it. `mayBeUnregistered` skips the second check.
 */
export async function requireReceiver(
  partner: Partner,
  to: string,
  mayBeUnregistered: boolean,
): Promise<void> {
  const [here, there] = [await partner.here(), await partner.there()]
  const tokens = (await contractsOf(partner)).flatMap((one) => [
    one.here?.address,
    one.there?.address,
  ])
  if (KEYLESS.test(to) || [here.messenger, there.messenger, ...tokens].includes(to))
    throw new UsageError(
      `--to 0x${to}`,
      `nothing was sent, because nobody could spend tokens at zeros, a native contract, a token or a messenger; ask ${partner.name} for the address of an account`,
    )
  await assertPayable(there.client, to)
  if (!mayBeUnregistered && (await isUnregistered(there.client, to)))
    throw new UsageError(
      `--to 0x${to}`,
      `nothing was sent, because the group of ${partner.name} has not registered this account; check each digit. For a contract, or an account that will be registered later, add --unregistered`,
    )
}
