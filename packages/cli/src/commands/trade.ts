import { OFFER_MINUTES_MAX } from '@bcos-ts/protocol/internal/hidden'
import { wholeNumber } from '@bcos-ts/shell'
import {
  atDesk,
  type DeskFlags,
  limitOf,
  listing,
  numberOf,
  paying,
  reading,
  writing,
} from './business/desk.ts'
import type { CommandContext } from './context.ts'
import { append } from './options.ts'

const INVOICE = ['<invoice>', 'its number'] as const
const TARGET = [
  '[file]',
  "a new file, or a folder (default: here, with the sender's name)",
] as const
const BUYER = ['--buyer <member>', 'whose offer, if there are several'] as const

type Flags<T> = DeskFlags & Partial<T>

export function addInvoice({ program, action, ...parts }: CommandContext): void {
  const invoice = program.command('invoice')
  writing(invoice.command('send'))
    .description('send an invoice as a document, and create its receivable')
    .argument('<file>', 'the invoice')
    .argument('<debtor>', 'the member that owes the money')
    .option('--also <members>', 'further readers, separated by commas', append)
    .action(
      action((file: string, debtor: string, flags: Flags<{ also: readonly string[] }>) =>
        atDesk(parts, flags, (all, desk) => all.sendInvoice(desk, file, debtor, flags.also ?? [])),
      ),
    )
  listing(invoice.command('list'))
    .description('list the invoices of the group, the newest first')
    .action(
      action((flags: DeskFlags) =>
        atDesk(parts, flags, (all, desk) => all.printInvoices(desk, limitOf(flags))),
      ),
    )
  reading(invoice.command('save'))
    .description('save the document of an invoice; no file is replaced')
    .argument(...INVOICE)
    .argument(...TARGET)
    .action(
      action((number: string, file: string | undefined, flags: DeskFlags) =>
        atDesk(parts, flags, (all, desk) =>
          all.saveInvoice(desk, numberOf('invoice', number), file),
        ),
      ),
    )
  writing(invoice.command('confirm'))
    .description('confirm that this member owes an invoice')
    .argument(...INVOICE)
    .option('-y, --yes', 'do not ask at a terminal')
    .action(
      action((number: string, flags: Flags<{ yes: boolean }>) =>
        atDesk(parts, flags, (all, desk) =>
          all.confirmInvoice(desk, numberOf('invoice', number), flags.yes === true),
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
    .action(
      action((number: string, amount: string, asset: string, flags: Flags<{ minutes: string }>) => {
        const minutes = wholeNumber('--minutes', flags.minutes ?? '', { max: OFFER_MINUTES_MAX })
        return atDesk(parts, flags, (all, desk) =>
          all.makeOffer(desk, numberOf('invoice', number), { ...flags, amount, asset, minutes }),
        )
      }),
    )
  reading(offer.command('list'))
    .description('list the offers that this member has made or received')
    .action(
      action((flags: DeskFlags) => atDesk(parts, flags, (all, desk) => all.printOffers(desk))),
    )
  priced('accept')
    .description('sell an invoice, but only for exactly this price')
    .option(...BUYER)
    .action(
      action((number: string, amount: string, asset: string, flags: Flags<{ buyer: string }>) =>
        atDesk(parts, flags, (all, desk) =>
          all.acceptOffer(desk, numberOf('invoice', number), { ...flags, amount, asset }),
        ),
      ),
    )
  writing(offer.command('decline'))
    .description('end a received offer, which returns its money')
    .argument(...INVOICE)
    .option(...BUYER)
    .action(
      action((number: string, flags: Flags<{ buyer: string }>) =>
        atDesk(parts, flags, (all, desk) =>
          all.declineOffer(desk, numberOf('invoice', number), flags.buyer),
        ),
      ),
    )
  writing(offer.command('release'))
    .description('free the money of own offers that have expired')
    .argument('[invoice]', 'only those for this invoice')
    .action(
      action((number: string | undefined, flags: DeskFlags) =>
        atDesk(parts, flags, (all, desk) =>
          all.releaseOffers(desk, number === undefined ? undefined : numberOf('invoice', number)),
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
      action((file: string, members: readonly string[], flags: DeskFlags) =>
        atDesk(parts, flags, (all, desk) => all.sendDocument(desk, file, members)),
      ),
    )
  listing(document.command('list'))
    .description('list the documents of this member, the newest first')
    .action(
      action((flags: DeskFlags) =>
        atDesk(parts, flags, (all, desk) => all.printDocuments(desk, limitOf(flags))),
      ),
    )
  reading(document.command('save'))
    .description('save a document; no file is replaced')
    .argument('<document>', 'its number')
    .argument(...TARGET)
    .action(
      action((number: string, file: string | undefined, flags: DeskFlags) =>
        atDesk(parts, flags, (all, desk) => all.saveDocument(desk, number.normalize('NFKC'), file)),
      ),
    )
}
