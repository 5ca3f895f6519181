import { SdkError } from '../errors.ts'
import type { ReceiptLog } from '../receipt.ts'

/** Why a log cannot be decoded: the ABI has no event with the log's first topic, none that fits its topics and data, or several. */
type Fault = 'unknown' | 'misfit' | 'ambiguous'

const REMEDY = 'Add the ABI of the version that has emitted it, as in [...v1.abi, ...v2.abi]'

/** A log of a contract that its ABI cannot decode. `details.position` is set in subscriptions and searches. */
export class UndecodedLogError<TLog extends ReceiptLog = ReceiptLog> extends SdkError<
  'SDK_UNDECODED_LOG',
  { readonly reason: Fault; readonly position?: string }
> {
  readonly log: TLog

  constructor(log: TLog, reason: Fault, event: string, position?: string) {
    const text = {
      unknown: `has the first topic ${event}, which is of no event of the ABI, and may be a changed one. ${REMEDY}, choose your events by their signatures`,
      misfit: `does not fit ${event} of the ABI in its topics or data. ${REMEDY}`,
      ambiguous: `fits several forms of ${event}, so its values could be swapped. Read the blocks of each version with the ABI of that version`,
    }[reason]
    super(
      'SDK_UNDECODED_LOG',
      `a log of ${log.address}${position === undefined ? '' : ` at ${position}`} ${text}, or go past it with the option onUndecoded`,
      { details: { reason, ...(position !== undefined && { position }) } },
    )
    this.log = log
  }
}
