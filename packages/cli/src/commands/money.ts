import type { PaymentOptions } from '@bcos-ts/service/internal'
import { UsageError, wholeNumber } from '@bcos-ts/shell/internal/client'
import {
  withMemberContext,
  type MemberFlags,
  limitOf,
  listing,
  paying,
  reading,
  WAIT_OPTION,
} from './business/member-context.ts'
import { addOwnerCommands, loadStaff } from './business/owner-commands.ts'
import type { CommandContext } from './context.ts'
import { ENCODING } from './options.ts'
import { addLinks } from './transfers.ts'

const DECIMALS_MAX = 18
/** The most characters in the name of a batch. The name travels in the mark of each payment. */
const BATCH_NAME_MAX = 1000

interface CreateFlags extends MemberFlags {
  readonly decimals: string
  readonly public?: boolean
  readonly issue?: string
}

interface PayFlags extends MemberFlags {
  readonly reference?: string
  readonly invoice?: string
  readonly keepInvoiceOpen?: boolean
  readonly overpay?: boolean
  readonly toGroup?: string
  readonly list?: string
  readonly asset?: string
  readonly batch?: string
  readonly repeatRows?: boolean
  readonly continue?: string
  readonly columns?: string
  readonly skipLines?: string
  readonly sheet?: string
  readonly encoding?: string
  readonly yes?: boolean
}

/**
 * The options of a single payment, of a transfer, and of the rows of a list. Add new options at the end: their order is part of the key by
 * which a repeated command is recognised.
 */
const optionsOf = (flags: PayFlags): Required<PaymentOptions> => ({
  keepsInvoiceOpen: flags.keepInvoiceOpen,
  allowsOverpayment: flags.overpay,
})

type Flags<T> = MemberFlags & Partial<T>

export function addAsset({ program, action, ...parts }: CommandContext): void {
  const asset = program.command('asset')
  paying(asset.command('create'))
    .description('create an asset, which only this member issues')
    .argument('<name>', 'such as cny')
    .requiredOption('--decimals <number>', 'digits after the decimal point, such as 2')
    .option('--public', 'all members read its amounts (default: only parties and regulator)')
    .option('--issue <amount>', 'also issue this amount to this member')
    .action(
      action((name: string, flags: CreateFlags) => {
        const decimals = wholeNumber('--decimals', flags.decimals, { min: 0, max: DECIMALS_MAX })
        const { public: isPublic = false, issue, decimalMark } = flags
        return withMemberContext(parts, flags, (all, member) =>
          all.createAsset(member, { name, decimals, isPublic, issue, decimalMark }),
        )
      }),
    )
  paying(asset.command('issue'))
    .description('issue new money of an own asset; all members see the amount')
    .argument('<amount>', 'such as 1250.50')
    .argument('<asset>', 'its name')
    .option('--to <receiver>', 'who gets it (default: this member)')
    .action(
      action((amount: string, name: string, flags: Flags<{ to: string }>) =>
        withMemberContext(parts, flags, (all, member) =>
          all.issueAsset(member, { ...flags, amount, asset: name }),
        ),
      ),
    )
  reading(asset.command('accept-auditor'))
    .description('pay again in an asset whose auditor was replaced without its old key')
    .argument('<asset>', 'its name')
    .argument('<key>', 'the public key that the new auditor has told you')
    .action(
      action((name: string, key: string, flags: MemberFlags) =>
        withMemberContext(parts, flags, (all, member) =>
          all.acceptAuditor(member, { asset: name, key }),
        ),
      ),
    )
  listing(asset.command('redemptions'))
    .description('list what holders have redeemed of the assets of this member')
    .action(
      action((flags: MemberFlags) =>
        withMemberContext(parts, flags, (all, member) =>
          all.printRedemptions(member, limitOf(flags)),
        ),
      ),
    )
  reading(asset.command('list'))
    .description('list the assets of the group')
    .action(
      action((flags: MemberFlags) =>
        withMemberContext(parts, flags, (all, member) => all.printAssets(member)),
      ),
    )
  addLinks({ ...parts, program: asset, action })
}

export function addRedeem({ program, action, ...parts }: CommandContext): void {
  paying(program.command('redeem'))
    .argument('<amount>', 'such as 1250.50; all members see it')
    .argument('<asset>', 'such as cny')
    .option('--reference <text>', 'a text that the issuer and the regulator read too')
    .action(
      action((amount: string, asset: string, flags: MemberFlags) =>
        withMemberContext(parts, flags, (all, member) =>
          all.redeem(member, { ...flags, amount, asset }),
        ),
      ),
    )
}

export function addBalance({ program, action, ...parts }: CommandContext): void {
  reading(program.command('balance'))
    .argument('[asset]', 'only this asset')
    .option('--account <name>', 'only this account')
    .action(
      action((asset: string | undefined, flags: MemberFlags) =>
        withMemberContext(parts, flags, (all, member) => all.printBalances(member, asset)),
      ),
    )
}

function oneInvoice(number: string, earlier: string | undefined): string {
  if (earlier === undefined) return number
  throw new UsageError('--invoice', 'a payment names one invoice; pay each by itself, or in a list')
}

export function addPay({ program, action, ...parts }: CommandContext): void {
  type Given = string | undefined
  paying(program.command('pay'))
    .argument('[receiver]', 'a member, or MEMBER/ACCOUNT')
    .argument('[amount]', 'such as 1250.50')
    .argument('[asset]', 'such as cny')
    .option('--reference <text>', 'a text that the receiver and the regulator read too')
    .option('--invoice <number>', 'the invoice of the receiver that this pays', oneInvoice)
    .option('--keep-invoice-open', 'pay although it resembles a payment for an invoice')
    .option('--overpay', 'pay even if an invoice then gets more than its open amount')
    .option('--to-group <group>', 'pay the receiver in that group, through the issuer')
    .option('--list <file>', 'CSV or .xlsx with receivers and amounts; up to 20,000 rows')
    .option('--asset <name>', 'with --list: the asset of rows that name none')
    .option('--batch <name>', 'with --list: the name of the list')
    .option('--repeat-rows', 'with a new --batch: pay rows again that earlier lists have paid')
    .option('--continue <id>', 'with --list: the earlier list that this file continues')
    .option('--columns <roles>', 'with --list: such as "receiver=Name,amount=D,ignore=Fee"')
    .option('--skip-lines <lines>', 'with --list: lines to leave out, such as 2,40-42')
    .option('--sheet <name>', 'with --list: the sheet of a workbook')
    .option(...ENCODING)
    .option('-y, --yes', 'with --list: pay without a question')
    .action(
      action((to: Given, amount: Given, asset: Given, flags: PayFlags) => {
        if (flags.list !== undefined) return payList(parts, flags.list, to, flags)
        if ([flags.asset, flags.batch, flags.repeatRows].some((one) => one !== undefined))
          throw new UsageError('--list', '--asset, --batch and --repeat-rows need it')
        if ((flags.continue ?? flags.columns ?? flags.skipLines ?? flags.sheet) !== undefined)
          throw new UsageError('--list', '--continue, --columns, --skip-lines and --sheet need it')
        if (flags.encoding !== undefined) throw new UsageError('--list', '--encoding needs it')
        if (to === undefined || amount === undefined || asset === undefined)
          throw new UsageError(
            'pay',
            'name receiver, amount and asset, such as: pay bank-b 1250.50 cny',
          )
        const payment = { ...flags, to, amount, asset, options: optionsOf(flags) }
        const { toGroup } = flags
        if (toGroup !== undefined && flags.invoice !== undefined)
          throw new UsageError(
            '--invoice',
            'an invoice is paid in its own group, without --to-group',
          )
        return withMemberContext(parts, flags, (all, member) =>
          toGroup === undefined
            ? all.pay(member, payment)
            : all.payAcross(member, { ...payment, toGroup }),
        )
      }),
    )
}

function payList(
  parts: Parameters<typeof withMemberContext>[0],
  file: string,
  receiver: string | undefined,
  flags: PayFlags,
): Promise<number> {
  const { asset, batch, decimalMark, yes: isAgreed = false } = flags
  if ((receiver ?? flags.reference ?? flags.invoice) !== undefined)
    throw new UsageError('--list', 'its rows name the receivers, amounts, references and invoices')
  if (flags.overpay === true)
    throw new UsageError('--overpay', 'it would hold for every row; pay such a row by itself')
  if (flags.toGroup !== undefined)
    throw new UsageError(
      '--to-group',
      'a list is paid within its group; pay each transfer by itself',
    )
  if (flags.key !== undefined)
    throw new UsageError('--key', 'each row of a list has its own key; --batch names the list')
  if (flags.repeatRows === true && batch === undefined)
    throw new UsageError('--repeat-rows', 'name the new list with --batch, such as 2027-03')
  if (batch?.trim() === '') throw new UsageError('--batch', 'its name is empty')
  if ((batch?.length ?? 0) > BATCH_NAME_MAX)
    throw new UsageError('--batch', `its name can have ${BATCH_NAME_MAX} characters`)
  const { columns, sheet, skipLines: skippedLines, continue: continued } = flags
  const reader = {
    columns,
    sheet,
    encoding: flags.encoding,
    skippedLines,
    decimalMark,
    repeatsRows: flags.repeatRows,
    ...optionsOf(flags),
  }
  return withMemberContext(parts, flags, (all, member) =>
    all.payList(member, { file, asset, batch, continued, isAgreed, ...reader }),
  )
}

export function addPayments({ program, action, ...parts }: CommandContext): void {
  listing(program.command('payments'))
    .option('--all', 'those of all members; a regulator reads their hidden amounts')
    .action(
      action((flags: Flags<{ all: boolean }>) =>
        withMemberContext(parts, flags, (all, member) =>
          all.printPayments(member, flags.all === true, limitOf(flags)),
        ),
      ),
    )
}

export function addLists({ program, action, ...parts }: CommandContext): void {
  const lists = program.command('lists')
  listing(lists.command('list', { isDefault: true }))
    .description('list the unfinished batches of "pay --list" and of the web console (the default)')
    .option('--all', 'also the finished ones')
    .action(
      action((flags: Flags<{ all: boolean }>) =>
        withMemberContext(parts, flags, (all, member) =>
          all.printBatches(member, flags.all === true, limitOf(flags)),
        ),
      ),
    )
  for (const [name, command, description] of [
    ['show', 'printBatch', 'show the rows of a batch with their results'],
    ['cancel', 'cancelBatch', 'cancel the rows of a batch that have not begun'],
  ] as const)
    reading(lists.command(name))
      .description(description)
      .argument('<number>', 'its number in the list')
      .action(
        action((number: string, flags: MemberFlags) =>
          withMemberContext(parts, flags, (all, member) => all[command](member, number)),
        ),
      )
}

export function addOperations({ program, action, ...parts }: CommandContext): void {
  const operations = program.command('operations')
  listing(operations.command('list', { isDefault: true }))
    .description('list the unfinished operations of this member (the default)')
    .option('--all', 'also the finished ones, the newest first')
    .action(
      action((flags: Flags<{ all: boolean }>) =>
        withMemberContext(parts, flags, (all, member) =>
          all.printOperations(member, flags.all === true, limitOf(flags)),
        ),
      ),
    )
  reading(operations.command('approve'))
    .description('approve an operation of another person')
    .argument('<number>', 'its number in the list')
    .option(...WAIT_OPTION)
    .action(
      action((number: string, flags: MemberFlags) =>
        withMemberContext(parts, flags, async (all, member) =>
          all.approveOperation(member, number, await (await loadStaff()).staffOf(member.folder)),
        ),
      ),
    )
  reading(operations.command('decline'))
    .description('end an operation that awaits a second person')
    .argument('<number>', 'its number in the list')
    .action(
      action((number: string, flags: MemberFlags) =>
        withMemberContext(parts, flags, (all, member) => all.declineOperation(member, number)),
      ),
    )
  addOwnerCommands({ ...parts, program: operations, action })
}
