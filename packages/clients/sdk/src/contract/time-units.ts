import { MILLISECONDS_MARK, timeInCode } from '@bcos-ts/protocol/internal/abi'
import type { Client } from '../client/client.ts'
import { SdkError } from '../errors.ts'

/** What is known of the way in which a contract counts time. */
interface TimedContract {
  readonly name?: string | undefined
  readonly code: Uint8Array
  readonly timeUnit?: string | undefined
  readonly countsMilliseconds?: boolean | undefined
}

/** A contract expects `block.timestamp` in seconds, and the group counts milliseconds. */
class TimeUnitError extends SdkError<
  'SDK_TIME_UNIT',
  { readonly name: string; readonly timeUnit: string }
> {
  constructor(name: string, timeUnit: string) {
    super(
      'SDK_TIME_UNIT',
      `${name} is not deployed: ${timeUnit} counts seconds, but block.timestamp counts milliseconds in this group, so the time would pass 1000 times too fast. ` +
        `Use block.timestamp / 1000 wherever it meets seconds, and then add the line "// block.timestamp counts milliseconds" to that file. ` +
        `An imported library counts what it is given: pass it only milliseconds, and add "// block.timestamp counts milliseconds, also in imports" to the file of ${name}. ` +
        'For correct code of another compiler, set "countsMilliseconds": true in its artifact or in the options of Contract.deploy. ' +
        'Or use a group with the extension ethereum, such as that of "bcos-ts dev --ethereum"',
      { details: { name, timeUnit } },
    )
  }
}

function timeUnitOf({ code, timeUnit, countsMilliseconds }: TimedContract): string | undefined {
  if (countsMilliseconds === true) return undefined
  if (timeUnit !== undefined) return timeUnit
  const { seconds, isCalculated } = timeInCode(code) ?? {}
  if (seconds !== undefined) return `the number ${seconds} in its code probably`
  return isCalculated === true ? 'an operand of block.timestamp in its code probably' : undefined
}

/** Returns the `extraData` of a deployment that publishes nothing. It tells the node that the contract handles milliseconds. */
export const timeMarkOf = ({ countsMilliseconds }: TimedContract): Uint8Array =>
  countsMilliseconds === true ? MILLISECONDS_MARK : new Uint8Array()

/** Throws `SDK_TIME_UNIT` for a contract that counts seconds, unless the blocks of the group do so too. */
export async function assertTimeUnitsFit(client: Client, contract: TimedContract): Promise<void> {
  const timeUnit = timeUnitOf(contract)
  if (timeUnit !== undefined && (await client.getEthereumChainId()) === undefined)
    throw new TimeUnitError(contract.name ?? 'the contract', timeUnit)
}
