/**
 * The commands that send, list, confirm, repay, reject, cancel and share invoices.
 * @module
 */
import { askYesNo, EXIT_FAILURE, isTty, UsageError } from '@bcos-ts/shell/internal/client'
import type { Operation, Receivable } from '../api/types.ts'
import { moneyText } from '../chain/amounts.ts'
import { partyText } from '../chain/party-text.ts'
import { refuse } from '../errors.ts'
import { owedText, termsText } from '../invoices/terms-text.ts'
import { partyName, safe } from '../text.ts'
import { prepareDocument, saveDocument, sentText } from './documents.ts'
import {
  type MemberContext,
  readPages,
  sayIssuers,
  show,
  showList,
  signerOf,
  timeText,
} from './member-context.ts'
import { type Money, moneyIn, moneyOf, type TypedMoney } from './money.ts'
import { isNamed, numberOf } from './numbers.ts'
import { perform } from './perform.ts'

/** How long the owner of an invoice has to accept an offered repayment. */
const REPAYMENT_MINUTES = 1440
const TERMS = ['number', 'amount', 'asset', 'due'] as const

/** What the user has typed about an invoice. */
export type InvoiceFlags = Pick<TypedMoney, 'decimalMark'> & {
  readonly [TName in (typeof TERMS)[number]]?: string | undefined
} & {
  readonly also?: readonly string[]
  readonly yes?: boolean
  readonly reference?: string
  readonly lostUpTo?: string
  readonly rest?: boolean
  readonly inFull?: boolean
  readonly overpay?: boolean
}

export const receivableOf = (
  { client, group }: MemberContext,
  receivable: number,
): Promise<Receivable> => client.call('getReceivable', { group, receivable })

/**
 * Validates a typed invoice number or date. The schemas are imported here, so that commands without such an option need not load
 * them.
 */
export async function typed(
  flag: string,
  field: 'invoiceNumber' | 'dueDate',
  text = '',
): Promise<string> {
  const form = (await import('../api/fields.ts'))[field]
  const { data, error } = form.safeParse(text.normalize('NFKC').trim())
  if (error === undefined) return data
  throw new UsageError(flag, error.issues[0]?.message ?? error.message)
}

async function typedMoney(context: MemberContext, { amount, asset, decimalMark }: InvoiceFlags) {
  if (amount === undefined) return undefined
  if (asset === undefined) throw new UsageError('asset', 'name it after the amount')
  return moneyOf(context, { amount, asset, decimalMark })
}

/** Validates the typed terms of an invoice, so that a mistake is found before the document is sent. */
async function typedTerms(context: MemberContext, flags: InvoiceFlags) {
  const missing = TERMS.filter((name) => flags[name] === undefined)
  if (missing.length === TERMS.length) return undefined
  if (missing.length > 0)
    throw new UsageError(`--${missing[0]}`, 'give all of --number, --amount, --asset and --due')
  return {
    invoiceNumber: await typed('--number', 'invoiceNumber', flags.number),
    dueDate: await typed('--due', 'dueDate', flags.due),
    ...(await typedMoney(context, flags)),
  }
}

export async function sendInvoice(
  context: MemberContext,
  file: string,
  typedDebtor: string,
  flags: InvoiceFlags,
): Promise<number> {
  const [debtor, owed] = [partyName(typedDebtor), await typedTerms(context, flags)]
  const readers = [debtor.split('/')[0] ?? '', ...(flags.also ?? [])]
  const document = await prepareDocument(context, file, readers)
  const command = ['sendInvoice', document.request, debtor, ...(owed ? [owed] : [])]
  return perform(context, command, async (step) => {
    const sent = await document.send(step)
    const request = { document: sent.result?.document ?? '', debtor, ...owed, ...signerOf(context) }
    const { result, terms } = await step('createReceivable', request)
    return `${sentText(sent)} as invoice ${result?.receivable}${termsText(terms)}, which ${terms.debtor} can now confirm.`
  })
}

/** Returns today's date in the user's time zone. */
function today({ clock }: MemberContext): string {
  const nowMs = clock.nowMs()
  return new Date(nowMs - 60_000 * new Date(nowMs).getTimezoneOffset()).toISOString().slice(0, 10)
}

/**
 * Returns a remark on how much was paid by payments that only resemble one for the invoice. The
 * invoice's open amount does not count those. Empty if there are none.
 */
export const mentionsText = ({ mentionedAmount = '', asset }: Receivable): string =>
  /[1-9]/.test(mentionedAmount)
    ? `, of which other payments may have paid ${moneyText(mentionedAmount, asset)}`
    : ''

function termsCell(one: Receivable): string {
  if (one.amount === undefined) return one.hasTerms === true ? 'hidden' : ''
  const isPartlyPaid = isOpen(one) && (one.openAmount ?? one.amount) !== one.amount
  const open = isPartlyPaid ? `, ${moneyText(one.openAmount, one.asset)} open` : ''
  return `no. ${one.invoiceNumber}, ${moneyText(one.amount, one.asset)}${open}${isOpen(one) ? mentionsText(one) : ''}, due on ${one.dueDate}`
}

const readPrepayments = ({ client, group }: MemberContext, limit: number) =>
  readPages(limit, (paging) => client.call('listPrepayments', { group, ...paging }))

interface InvoiceFilter extends Partial<Record<'open' | 'awaiting' | 'partlyPaid', true>> {
  readonly due?: string | true
}

export async function printInvoices(
  context: MemberContext,
  limit: number,
  { open, awaiting, partlyPaid, due }: InvoiceFilter,
): Promise<void> {
  const { client, group } = context
  const dueBy =
    due === undefined
      ? undefined
      : await typed('--due', 'dueDate', due === true ? today(context) : due)
  const page = await readPages(limit, (paging) =>
    client.call('listReceivables', { group, open, awaiting, dueBy, partlyPaid, ...paging }),
  )
  const isFiltered = (awaiting ?? partlyPaid ?? due) !== undefined
  const prepayments = isFiltered ? undefined : await readPrepayments(context, limit)
  showList(
    context,
    { ...page, ...(prepayments && { prepayments }) },
    {
      head: ['invoice', 'document', 'creditor', 'debtor', 'confirmed', 'owner', 'state', 'terms'],
      empty:
        open || isFiltered ? 'This member has no such invoice.' : 'The group has no invoice yet.',
      cellsOf: (one) => [
        String(one.number),
        one.documentName ?? '',
        partyText(one.creditor),
        partyText(one.debtor),
        one.isConfirmed ? 'yes' : 'no',
        partyText(one.owner),
        isOpen(one) ? 'open' : String(one.state),
        termsCell(one),
      ],
    },
  )
  sayIssuers(context, page.items)
  if (context.isJson || !prepayments?.items.length) return
  context.terminal.print(
    'Prepayments that no invoice has claimed, until "bcos-ts invoice clear NUMBER":',
  )
  showList(context, prepayments, {
    head: ['number', 'time', 'to', 'amount', 'invoice number'],
    empty: '',
    cellsOf: ({ id, time, terms }) => [
      numberOf({ id }),
      timeText(time),
      terms.to ?? '',
      moneyText(terms.amount, terms.asset),
      terms.invoiceNumber ?? terms.list?.invoice ?? '',
    ],
  })
}

export async function clearPrepayment(context: MemberContext, number: string): Promise<void> {
  const { client, group } = context
  const { items } = await readPrepayments(context, Infinity)
  const [found, other] = items.filter(isNamed(number))
  if (found === undefined || other !== undefined)
    refuse('notFoundForOperator', {
      message: `no single prepayment has the number ${number}; "bcos-ts invoice list --open" lists them`,
    })
  const { id, terms } = found
  await client.call('clearPrepayment', { group, id }, { key: id })
  const money = moneyText(terms.amount, terms.asset)
  show(context, `The prepayment of ${money} to ${terms.to} stops no further invoice.`, found)
}

const isOpen = ({ state = 'confirmed' }: Receivable): boolean =>
  state === 'confirmed' || state === 'unconfirmed'

export async function saveInvoice(
  context: MemberContext,
  number: number,
  target?: string,
): Promise<void> {
  return saveDocument(context, (await receivableOf(context, number)).document, target)
}

/**
 * Whether to ask for confirmation before acting on an invoice. A person at a terminal is asked unless `--yes` is given,
 * because a mistyped number would select another invoice.
 */
const asks = ({ terminal }: MemberContext, { yes }: InvoiceFlags, invoice: Receivable): boolean =>
  yes !== true && isTty(terminal.input) && isOpen(invoice)

async function declines(
  context: MemberContext,
  invoice: Receivable,
  question: string,
  done: string,
): Promise<boolean> {
  sayIssuers(context, [invoice])
  if (await askYesNo(context.terminal, safe(question))) return false
  context.terminal.say(`Nothing is ${done}.`)
  return true
}

export const owedIn = ({ amount, assetId: asset }: Receivable): Money | undefined =>
  amount === undefined || asset === undefined ? undefined : { amount, asset }

function typedLoss({ lostUpTo }: InvoiceFlags) {
  if (lostUpTo === undefined) return undefined
  if (/^[1-9]\d{0,8}$/.test(lostUpTo)) return { lostUpTo: Number(lostUpTo) }
  throw new UsageError('--lost-up-to', 'must be the number of an invoice')
}

/**
 * The command `invoice confirm`. It confirms only an amount that the user has typed as an argument, or has seen in the
 * confirmation prompt.
 */
export async function confirmInvoice(
  context: MemberContext,
  receivable: number,
  flags: InvoiceFlags,
): Promise<number> {
  const money = await typedMoney(context, flags)
  const invoice = await receivableOf(context, receivable)
  const { creditor, documentName, isConfirmed } = invoice
  const debt = (name: string | undefined): string =>
    `the debt to ${creditor.name} for invoice ${receivable}${name === undefined ? '' : `, "${name}"`}`
  const isAsked = asks(context, flags, invoice) && !isConfirmed
  const question = `Confirm ${debt(documentName)}${termsText(invoice)}?`
  if (isAsked && (await declines(context, invoice, question, 'confirmed'))) return EXIT_FAILURE
  const seen = isAsked || isConfirmed ? owedIn(invoice) : undefined
  const request = {
    receivable,
    ...(money ?? seen),
    ...typedLoss(flags),
    ...(flags.inFull === true && { paysInFull: true }),
    ...signerOf(context),
  }
  return perform(context, ['confirmReceivable', request], async (step) => {
    const { terms } = await step('confirmReceivable', request)
    return `Confirmed ${debt(terms.name ?? documentName)}${termsText(terms)}.`
  })
}

export const repayQuestion = (invoice: Receivable): string =>
  `Repay invoice ${invoice.number}${termsText(invoice)}, which ${invoice.owner.name} owns?`

export async function repaidText(context: MemberContext, done: Operation): Promise<string> {
  const { receivable = 0 } = done.terms
  // The repayment has succeeded, so failing to read the name of its receiver must not fail the command.
  const ended = await receivableOf(context, receivable).catch(() => undefined)
  return `Repaid invoice ${receivable} with ${moneyIn(done)} to ${ended?.owner.name ?? 'its owner'}.`
}

export async function repayInvoice(
  context: MemberContext,
  receivable: number,
  flags: InvoiceFlags,
): Promise<number> {
  const money = await typedMoney(context, flags)
  const invoice = await receivableOf(context, receivable)
  if (flags.rest === true && flags.inFull === true)
    throw new UsageError('--rest', 'it excludes --in-full')
  if (flags.overpay === true && flags.rest !== true)
    throw new UsageError('--overpay', 'it needs --rest; --in-full repays the whole amount')
  if (invoice.hasTerms !== true || flags.rest === true) {
    if (flags.reference !== undefined)
      throw new UsageError('--reference', 'a repayment that the owner must accept carries none')
    return offerRepayment(context, invoice, money, flags)
  }
  if (
    asks(context, flags, invoice) &&
    (await declines(context, invoice, repayQuestion(invoice), 'paid'))
  )
    return EXIT_FAILURE
  const request = {
    receivable,
    ...(money ?? owedIn(invoice)),
    reference: flags.reference,
    ...signerOf(context),
    ...(flags.inFull === true && { paysInFull: true }),
  }
  return perform(context, ['repayReceivable', request], async (step) =>
    repaidText(context, await step('repayReceivable', request)),
  )
}

function offerRepayment(
  context: MemberContext,
  { number: receivable, hasTerms }: Receivable,
  money: Money | undefined,
  { overpay }: InvoiceFlags,
): Promise<number> {
  if (money === undefined)
    throw new UsageError(
      'amount',
      hasTerms === true
        ? '--rest needs the amount and the asset of the rest'
        : `invoice ${receivable} has no terms, so name amount and asset`,
    )
  const request = {
    receivable,
    ...money,
    isRepayment: true,
    minutes: REPAYMENT_MINUTES,
    ...(overpay === true && { allowsOverpayment: true }),
    ...signerOf(context),
  }
  return perform(context, ['makeOffer', request], async (step) => {
    const done = await step('makeOffer', request)
    const { to, amount, asset } = done.terms
    return `Offered ${moneyIn(done)} to ${to} as the ${hasTerms === true ? 'rest' : 'repayment'} of invoice ${receivable}${owedText(done.terms)}. The money is locked for one day. The invoice ${hasTerms === true ? '' : 'has no terms, so it '}ends only when ${to} runs "bcos-ts offer accept ${receivable} ${amount} ${asset}".`
  })
}

const ENDINGS = {
  reject: ['rejectReceivable', 'Reject', 'Rejected'],
  cancel: ['cancelReceivable', 'Cancel', 'Cancelled'],
} as const

export async function endInvoice(
  context: MemberContext,
  how: keyof typeof ENDINGS,
  receivable: number,
  flags: InvoiceFlags,
): Promise<number> {
  const [kind, verb, done] = ENDINGS[how]
  const invoice = await receivableOf(context, receivable)
  const what = `invoice ${receivable} from ${invoice.creditor.name} to ${invoice.debtor.name}${termsText(invoice)}`
  if (
    asks(context, flags, invoice) &&
    (await declines(context, invoice, `${verb} ${what}?`, done.toLowerCase()))
  )
    return EXIT_FAILURE
  const request = { receivable, ...signerOf(context) }
  return perform(context, [kind, request], async (step) => {
    await step(kind, request)
    return `${done} ${what}.`
  })
}

export function shareInvoice(
  context: MemberContext,
  receivable: number,
  reader: string,
): Promise<number> {
  const request = { receivable, to: partyName(reader), ...signerOf(context) }
  return perform(context, ['shareReceivable', request], async (step) => {
    const { terms } = await step('shareReceivable', request)
    return `${terms.to} can now read number, amount and due date of invoice ${receivable}.`
  })
}
