import type { Client } from '../client/client.ts'
import { TimeUnitError } from '../errors.ts'

/** Throws `SDK_TIME_UNIT` for a contract with a `timeUnit`, unless the blocks of the group count seconds. */
export async function assertTimeUnitsFit(
  client: Client,
  name: string | undefined,
  timeUnit: string | undefined,
): Promise<void> {
  if (timeUnit !== undefined && (await client.getEthereumChainId()) === undefined)
    throw new TimeUnitError(name ?? 'the contract', timeUnit)
}
