import { UsageError } from '@bcos-ts/shell/internal/client'
import { Option } from 'commander'
import { withMemberContext, type MemberFlags, reading } from './business/member-context.ts'
import type { CommandContext } from './context.ts'

type StatementFlags = MemberFlags &
  Partial<Record<'since' | 'until' | 'timeZone' | 'member' | 'csv' | 'camt' | 'currency', string>>

export function addStatement({ program, action, ...parts }: CommandContext): void {
  reading(program.command('statement'))
    .argument('<asset>', 'such as cny')
    .option('--since <day>', 'first day, such as 2027-01-01 (default: the first of the month)')
    .option('--until <day>', 'last day (default: today)')
    .option('--time-zone <zone>', 'such as Asia/Shanghai (default: that of this machine)')
    .option('--account <name>', 'name or address of the account (default: main)')
    .option('--member <name>', 'another member; a regulator reads its hidden assets')
    .addOption(new Option('--csv <file>', 'write a new file for a spreadsheet').conflicts('camt'))
    .option('--camt <file>', 'write a new ISO 20022 camt.053 file for an accounting program')
    .option(
      '--currency <code>',
      'with --camt: such as CNY (default: the name of the asset, or XXX)',
    )
    .action(
      action((asset: string, flags: StatementFlags) => {
        if (flags.currency !== undefined && flags.camt === undefined)
          throw new UsageError('--currency', 'it needs --camt')
        return withMemberContext(parts, flags, (all, member) =>
          all.printStatement(member, { ...flags, asset }),
        )
      }),
    )
}
