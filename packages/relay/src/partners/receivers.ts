/**
 * Which addresses of a partner's chain may receive tokens. Nobody can issue them again, so a mistake is final.
 * @module
 */
import { assertPayable } from '@bcos-ts/sdk'
import { isUnregistered } from '@bcos-ts/sdk/internal'
import { UsageError } from '@bcos-ts/shell'
import type { Partner } from './partner.ts'
import { contractsOf } from './tokens.ts'

/** Zeros, and the range of the native contracts. */
const KEYLESS = /^0{32}/

/** Throws `CLI_USAGE` and `SDK_UNUSABLE_ACCOUNT`. */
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
