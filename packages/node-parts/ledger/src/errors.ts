import { BcosError } from '@bcos-ts/common'

/** The group was stopped before the block could be committed. Nothing was written. */
export class GroupStoppedError extends BcosError<
  'LEDGER_GROUP_STOPPED',
  { readonly number: number }
> {
  override readonly name = 'GroupStoppedError'

  constructor(number: number) {
    super(
      'LEDGER_GROUP_STOPPED',
      `block ${number} is not committed: the group has been stopped; it will be synchronised after a start`,
      { details: { number } },
    )
  }
}
