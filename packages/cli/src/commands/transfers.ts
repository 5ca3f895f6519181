import { UsageError } from '@bcos-ts/shell/internal/client'
import type { Command } from 'commander'
import {
  withMemberContext,
  type MemberFlags,
  limitOf,
  listing,
  reading,
  WAIT_OPTION,
  withDecimalMark,
} from './business/member-context.ts'
import type { CommandContext } from './context.ts'

const TO_GROUP = ['--to-group <group>', 'name or number of the other group'] as const

interface LinkFlags extends MemberFlags {
  readonly toGroup: string
  readonly limit: string
  readonly corrected?: boolean
  readonly issue?: string
}

interface TransferFlags extends MemberFlags {
  readonly all?: boolean
  readonly return?: boolean
  readonly deliver?: true
  readonly deliveredBy?: string
}

const waiting = (command: Command): Command => reading(command).option(...WAIT_OPTION)

/** Adds the commands that link an asset to another group. `program` is the command `asset`. */
export function addLinks({ program, action, ...parts }: CommandContext): void {
  withDecimalMark(waiting(program.command('link')))
    .description('let members pay an own asset to another group, in which it has the same name')
    .argument('<asset>', 'such as cny')
    .requiredOption(...TO_GROUP)
    .requiredOption('--limit <amount>', 'what this member delivers on one day, in each direction')
    .option('--issue <amount>', 'also issue this amount to the account transfers, in both groups')
    .option('--corrected', 'the transfers that have stopped the link are corrected')
    .action(
      action((asset: string, flags: LinkFlags) =>
        withMemberContext(parts, flags, (all, member) =>
          all.linkAsset(member, { ...flags, asset }),
        ),
      ),
    )
  waiting(program.command('unlink'))
    .description('close such a link')
    .argument('<asset>', 'such as cny')
    .requiredOption(...TO_GROUP)
    .action(
      action((asset: string, flags: LinkFlags) =>
        withMemberContext(parts, flags, (all, member) =>
          all.unlinkAsset(member, asset, flags.toGroup),
        ),
      ),
    )
  reading(program.command('links'))
    .description('list the assets that can be paid to other groups')
    .action(
      action((flags: MemberFlags) =>
        withMemberContext(parts, flags, (all, member) => all.printLinks(member)),
      ),
    )
}

export function addTransfers({ program, action, ...parts }: CommandContext): void {
  const transfers = program.command('transfers')
  listing(transfers.command('list', { isDefault: true }))
    .description('list the transfers from and to this member, the newest first (the default)')
    .option('--all', 'those of all members; a regulator reads their hidden amounts')
    .action(
      action((flags: TransferFlags) =>
        withMemberContext(parts, flags, (all, member) =>
          all.printTransfers(member, flags.all === true, limitOf(flags)),
        ),
      ),
    )
  reading(transfers.command('show'))
    .description('show a transfer; the exit code is 1 if it was returned, and 3 while it waits')
    .argument('<id>', 'the hash of its order')
    .option(WAIT_OPTION[0], 'how long to wait for its end', '0')
    .action(
      action((id: string, flags: MemberFlags) =>
        withMemberContext(parts, flags, (all, member) => all.printTransfer(member, id)),
      ),
    )
  waiting(transfers.command('end'))
    .description('as its issuer, decide on a transfer that the service cannot end')
    .argument('<id>', 'the hash of its order')
    .option('--return', 'the receiver has got nothing, so the payer gets the money back')
    .option('--deliver', 'the other group has lost the delivery, so the receiver gets it again')
    .option('--delivered-by <hash>', 'the receiver has got it with this transaction')
    .action(
      action((id: string, flags: TransferFlags) => {
        if (
          [flags.return, flags.deliver, flags.deliveredBy].filter(Boolean).length !== 1 ||
          flags.deliveredBy === ''
        )
          throw new UsageError(
            'transfers end',
            'give one of --return, --deliver, or --delivered-by with a hash',
          )
        return withMemberContext(parts, flags, (all, member) =>
          all.endTransfer(member, id, flags.deliveredBy, flags.deliver),
        )
      }),
    )
}
