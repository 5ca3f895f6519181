import type { Client } from '../client/client.ts'
import { SdkError } from '../errors.ts'

/** A contract expects `block.timestamp` in seconds, and the group counts milliseconds. */
class TimeUnitError extends SdkError<
  'SDK_TIME_UNIT',
  { readonly name: string; readonly timeUnit: string }
> {
  constructor(name: string, timeUnit: string) {
    super(
      'SDK_TIME_UNIT',
      `${name} is not deployed: ${timeUnit} counts seconds, but block.timestamp counts milliseconds in this group, so the time would pass 1000 times too fast. ` +
        `Use block.timestamp / 1000, and then add the line "// block.timestamp counts milliseconds" to the file of ${name}. ` +
        'Or use a group with the extension ethereum, such as that of "bcos-ts dev --ethereum"',
      { details: { name, timeUnit } },
    )
  }
}

/** Throws `SDK_TIME_UNIT` for a contract with a `timeUnit`, unless the blocks of the group count seconds. */
export async function assertTimeUnitsFit(
  client: Client,
  name: string | undefined,
  timeUnit: string | undefined,
): Promise<void> {
  if (timeUnit !== undefined && (await client.getEthereumChainId()) === undefined)
    throw new TimeUnitError(name ?? 'the contract', timeUnit)
}
