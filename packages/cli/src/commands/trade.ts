import { OFFER_MINUTES_MAX } from '@bcos-ts/protocol/internal/hidden'
import type { InvoiceFlags } from '@bcos-ts/service/internal'
import { wholeNumber } from '@bcos-ts/shell/internal/client'
import type { Command } from 'commander'
import {
  withMemberContext,
  type MemberFlags,
  limitOf,
  listing,
  numberOf,
  paying,
  reading,
  withAmount,
  writing,
} from './business/member-context.ts'
import type { CommandContext } from './context.ts'
import { append } from './options.ts'

const INVOICE = ['<invoice>', 'its number'] as const
const TARGET = [
  '[file]',
  "a new file, or a folder (default: here, with the sender's name)",
] as const
const BUYER = ['--buyer <member>', 'whose offer, if there are several'] as const

const YES = ['-y, --yes', 'do not ask at a terminal'] as const

type Flags<T> = MemberFlags & Partial<T>

export function addInvoice({ program, action, ...parts }: CommandContext): void {
  const invoice = program.command('invoice')
  withAmount(invoice.command('send'))
    .description('send an invoice as a document, and create its receivable')
    .argument('<file>', 'the invoice')
    .argument('<debtor>', 'the member that owes the money')
    .option('--number <text>', 'your number of the invoice; it needs the next three options')
    .option('--amount <amount>', 'what the debtor owes')
    .option('--asset <asset>', 'the asset in which it repays')
    .option('--due <date>', 'the due date, such as 2027-03-31')
    .option('--also <members>', 'further readers, separated by commas', append)
    .action(
      action((file: string, debtor: string, flags: Flags<InvoiceFlags>) =>
        withMemberContext(parts, flags, (all, member) =>
          all.sendInvoice(member, file, debtor, flags),
        ),
      ),
    )
  listing(invoice.command('list'))
    .description('list the invoices of the group, the newest first')
    .option('--open', 'only the open ones that this member owes or owns')
    .option('--awaiting', 'only those that this member has to confirm or reject')
    .option('--partly-paid', 'only its confirmed ones for which the debtor has paid something')
    .option('--due [date]', 'only its confirmed ones that are due by this date (default: today)')
    .action(
      action((flags: Flags<{ open: true; awaiting: true; partlyPaid: true; due: string | true }>) =>
        withMemberContext(parts, flags, (all, member) =>
          all.printInvoices(member, limitOf(flags), flags),
        ),
      ),
    )
  reading(invoice.command('save'))
    .description('save the document of an invoice; no file is replaced')
    .argument(...INVOICE)
    .argument(...TARGET)
    .action(
      action((number: string, file: string | undefined, flags: MemberFlags) =>
        withMemberContext(parts, flags, (all, member) =>
          all.saveInvoice(member, numberOf('invoice', number), file),
        ),
      ),
    )
  writing(invoice.command('share'))
    .description('show number, amount and due date of an own invoice to a buyer')
    .argument(...INVOICE)
    .argument('<member>', 'the reader')
    .action(
      action((number: string, reader: string, flags: MemberFlags) =>
        withMemberContext(parts, flags, (all, member) =>
          all.shareInvoice(member, numberOf('invoice', number), reader),
        ),
      ),
    )
  addDecisions(invoice, { action, ...parts })
}

const confirming = (command: Command): Command =>
  withAmount(command)
    .option('--lost-up-to <invoice>', 'stop waiting for earlier documents that are lost or erased')
    .option('--in-full', 'owe the whole amount although earlier payments may have paid the invoice')

const repaying = (command: Command): Command =>
  paying(command)
    .option('--reference <text>', "for the owner (default: the creditor's number)")
    .option('--rest', 'offer a smaller last amount; the invoice ends when its owner accepts that')
    .option('--overpay', 'with --rest: offer more than other payments have left open')
    .option('--in-full', 'pay the whole amount although other payments may have paid the invoice')

function addDecisions(
  invoice: Command,
  { action, ...parts }: Omit<CommandContext, 'program'>,
): void {
  for (const [name, withOptions, description] of [
    ['confirm', confirming, 'confirm that this member owes an invoice'],
    ['repay', repaying, 'pay the present owner of an invoice, and end it'],
  ] as const)
    withOptions(invoice.command(name))
      .description(description)
      .argument(...INVOICE)
      .argument(
        '[amount]',
        name === 'repay'
          ? 'the amount of the terms, or with --rest a smaller one'
          : 'what this member owes; the terms must have exactly this',
      )
      .argument('[asset]', 'the asset of that amount')
      .option(...YES)
      .action(
        action(
          (
            number: string,
            amount: string | undefined,
            asset: string | undefined,
            flags: Flags<InvoiceFlags>,
          ) =>
            withMemberContext(parts, flags, (all, member) =>
              all[`${name}Invoice`](member, numberOf('invoice', number), {
                ...flags,
                amount,
                asset,
              }),
            ),
        ),
      )
  reading(invoice.command('clear'))
    .description('say that your books have accounted for a prepayment')
    .argument('<number>', 'its number in "invoice list --open"')
    .action(
      action((number: string, flags: MemberFlags) =>
        withMemberContext(parts, flags, (all, member) => all.clearPrepayment(member, number)),
      ),
    )
  for (const [name, description] of [
    ['reject', 'end an unconfirmed invoice, as its debtor'],
    ['cancel', 'end an invoice without a payment, as its owner'],
  ] as const)
    writing(invoice.command(name))
      .description(description)
      .argument(...INVOICE)
      .option(...YES)
      .action(
        action((number: string, flags: Flags<InvoiceFlags>) =>
          withMemberContext(parts, flags, (all, member) =>
            all.endInvoice(member, name, numberOf('invoice', number), flags),
          ),
        ),
      )
}

export function addOffer({ program, action, ...parts }: CommandContext): void {
  const offer = program.command('offer')
  const priced = (name: string) =>
    paying(offer.command(name))
      .argument(...INVOICE)
      .argument('<amount>', 'the price')
      .argument('<asset>', 'a hidden asset')
  priced('make')
    .description('offer a price for a confirmed invoice, and lock the money')
    .option('--minutes <number>', 'how long the offer lasts', '60')
    .option('--overpay', 'offer more than the invoice asks for')
    .action(
      action((number: string, amount: string, asset: string, flags: Flags<{ minutes: string }>) => {
        const minutes = wholeNumber('--minutes', flags.minutes ?? '', { max: OFFER_MINUTES_MAX })
        return withMemberContext(parts, flags, (all, member) =>
          all.makeOffer(member, numberOf('invoice', number), { ...flags, amount, asset, minutes }),
        )
      }),
    )
  reading(offer.command('list'))
    .description('list the offers that this member has made or received')
    .action(
      action((flags: MemberFlags) =>
        withMemberContext(parts, flags, (all, member) => all.printOffers(member)),
      ),
    )
  priced('accept')
    .description('sell an invoice or accept its repayment, but only for exactly this price')
    .option(...BUYER)
    .option(
      '--in-full',
      'sell although payments of the debtor name the invoice, because all is owed',
    )
    .action(
      action((number: string, amount: string, asset: string, flags: Flags<{ buyer: string }>) =>
        withMemberContext(parts, flags, (all, member) =>
          all.acceptOffer(member, numberOf('invoice', number), { ...flags, amount, asset }),
        ),
      ),
    )
  writing(offer.command('decline'))
    .description('end a received offer, which returns its money')
    .argument(...INVOICE)
    .option(...BUYER)
    .action(
      action((number: string, flags: Flags<{ buyer: string }>) =>
        withMemberContext(parts, flags, (all, member) =>
          all.declineOffer(member, numberOf('invoice', number), flags.buyer),
        ),
      ),
    )
  writing(offer.command('release'))
    .description('free the money of own offers that have expired')
    .argument('[invoice]', 'only those for this invoice')
    .action(
      action((number: string | undefined, flags: MemberFlags) =>
        withMemberContext(parts, flags, (all, member) =>
          all.releaseOffers(member, number === undefined ? undefined : numberOf('invoice', number)),
        ),
      ),
    )
}

export function addDocument({ program, action, ...parts }: CommandContext): void {
  const document = program.command('document')
  writing(document.command('send'))
    .description('send a file; only its recipients and the regulator can read it')
    .argument('<file>', 'up to 1 GiB')
    .argument('<members...>', 'the recipients')
    .action(
      action((file: string, members: readonly string[], flags: MemberFlags) =>
        withMemberContext(parts, flags, (all, member) => all.sendDocument(member, file, members)),
      ),
    )
  listing(document.command('list'))
    .description('list the documents of this member, the newest first')
    .action(
      action((flags: MemberFlags) =>
        withMemberContext(parts, flags, (all, member) =>
          all.printDocuments(member, limitOf(flags)),
        ),
      ),
    )
  reading(document.command('save'))
    .description('save a document; no file is replaced')
    .argument('<document>', 'its number')
    .argument(...TARGET)
    .action(
      action((number: string, file: string | undefined, flags: MemberFlags) =>
        withMemberContext(parts, flags, (all, member) =>
          all.saveDocument(member, number.normalize('NFKC'), file),
        ),
      ),
    )
}
