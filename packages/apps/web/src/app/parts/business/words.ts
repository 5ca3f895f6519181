/**
 * Parties, money and operations in the language of the page.
 * @module
 */
import type {
  ApprovalRule,
  ListTotal,
  Operation,
  PaidInvoice,
  Party,
  Terms,
  TransferPart,
} from '@bcos-ts/service/internal'
import { groupedAmount } from '../../state/amounts.ts'
import { useChain } from '../../state/chain.ts'
import { type Language, type Translate, useLanguage } from '../../state/language.ts'
import { displayNameOf } from '../../state/names.ts'
import { COMMAND_USER } from '../../state/session.ts'
import { translatorOf } from '../../state/translator.ts'
import { BUSINESS_TEXTS } from '../../texts/business.ts'
import { INVOICE_PAGE_TEXTS } from '../../texts/invoices.ts'
import { cut } from '../chain-lists.tsx'
import { shortText } from '../references.tsx'

const TEXTS = { ...BUSINESS_TEXTS, ...INVOICE_PAGE_TEXTS }
export type BusinessText = keyof typeof TEXTS

const TRANSLATORS = { en: translatorOf(TEXTS, 'en'), zh: translatorOf(TEXTS, 'zh') }
const isAddress = (name: string): boolean => /^0x[0-9a-f]{40}$/.test(name)

export interface Words {
  readonly language: Language
  readonly b: (name: BusinessText, values?: Parameters<Translate>[1]) => string
  /** The display name of a member, with the name of its account. */
  readonly party: (name: string | undefined) => string
  /** Like `party`, but with the member's fixed name, which counts, because a member can change its display name. */
  readonly exactParty: (name: string | undefined) => string
  readonly money: (money: Pick<Terms, 'amount' | 'asset'>) => string
  readonly list: (items: readonly string[]) => string
  /** Who has requested or decided something. */
  readonly user: (name: string) => string
}

export function useWords(): Words {
  const language = useLanguage()
  const { names } = useChain()
  const b = TRANSLATORS[language]
  const party: Words['party'] = (name = '') => {
    const [member = '', ...account] = name.split('/')
    return isAddress(name)
      ? shortText(name)
      : [displayNameOf(names, member), ...account].join(' · ')
  }
  return {
    language,
    b,
    party,
    exactParty: (name = '') =>
      isAddress(name) || party(name) === name.replace('/', ' · ')
        ? name
        : b('exactParty', { shown: party(name), name }),
    money: ({ amount, asset = '' }) =>
      amount === undefined
        ? b('hiddenMoney', { asset: assetText(asset) })
        : `${groupedAmount(amount)}\u00A0${assetText(asset)}`,
    list: (items) => items.join(language === 'zh' ? '、' : ', '),
    user: (name) => (name === COMMAND_USER ? b('commandUser') : name),
  }
}

// Today's date. The Swedish locale is used because it has the form 2027-03-31.
export const todayText = (): string => new Intl.DateTimeFormat('sv').format()

/** The name of an asset, shortened for display. A token without a name of its own is called by its address. */
export const assetText = (name: string): string => (isAddress(name) ? shortText(name) : cut(name))

/** The account of the service that a party stands for; `undefined` for the main one. */
export const accountOf = ({ name }: Party): string | undefined => name.split('/')[1]

/** What an operation, or the draft of one, does. */
export type Deed = Pick<Operation, 'kind' | 'terms'>

/** The rows that a batch orders, with their sum in each asset. */
export function dueText({ b, money, list }: Words, totals: readonly ListTotal[]): string {
  const due = totals.filter(({ dueRows }) => dueRows > 0)
  return (
    list(
      due.map(({ dueRows: n, dueAmount: amount, asset }) =>
        b(n === 1 ? 'rowWithTotal' : 'rowsWithTotal', { n, money: money({ amount, asset }) }),
      ),
    ) || b('nothing')
  )
}

export const partText = ({ b, party }: Words, part: TransferPart): string =>
  b(`part_${part.role}`, { party: party(part.party ?? '?'), group: part.group })

export function invoiceText({ b, party }: Words, invoice: PaidInvoice): string {
  const { invoiceNumber: number, receivable, creditor } = invoice
  const names = { n: String(receivable), creditor: party(creditor.name) }
  return number === undefined ? b('receivableOf', names) : b('invoiceOf', { ...names, number })
}

/** An invoice by its own number, or else by that of its receivable. */
export const invoiceName = ({ b }: Words, { invoiceNumber, receivable }: Terms): string =>
  invoiceNumber === undefined
    ? b('receivableNamed', { n: String(receivable) })
    : b('invoiceNamed', { number: invoiceNumber })

function paymentVariantOf(terms: Terms): BusinessText | false {
  const { invoiceNumber, receivable, endsInvoice, allowsOverpayment } = terms
  if (endsInvoice === true) return 'do_repayReceivable'
  if (receivable !== undefined && allowsOverpayment !== true) return 'do_payPart'
  return invoiceNumber !== undefined && 'do_payForInvoice'
}

/** The sentence of an operation of a transfer or a link, if its terms need another one than its kind has. */
function transferVariantOf({ kind, terms }: Deed): BusinessText | undefined {
  const { role, payment, reason } = terms.transfer ?? {}
  if (kind === 'linkAsset') return /[1-9]/.test(terms.limit ?? '') ? undefined : 'do_unlinkAsset'
  if (role === 'delivery') return 'do_deliver'
  if (kind === 'endTransfer' && !role) return reason ? 'do_return' : 'do_deliverAgain'
  return role === 'return' && payment === undefined ? 'do_return' : undefined
}

/** The sentence of an operation, if its terms need another one than its kind has. */
function variantOf({ kind, terms }: Deed): BusinessText | false | undefined {
  const isRest = terms.owedAmount !== undefined
  const variants: Partial<Record<typeof kind, BusinessText | false>> = terms.isRepayment
    ? {
        makeOffer: isRest ? 'do_offerRest' : 'do_offerRepayment',
        acceptOffer: isRest ? 'do_acceptRest' : 'do_acceptRepayment',
      }
    : {
        createAsset: terms.isPublic === true && 'do_createPublicAsset',
        issue: terms.to !== undefined && 'do_issueTo',
        acceptOffer: terms.buyer !== undefined && 'do_sellTo',
        openAccount: terms.asset !== undefined && 'do_openInAsset',
        pay: paymentVariantOf(terms),
        repayReceivable: terms.paysInFull === true && 'do_repayInFull',
      }
  return variants[kind]
}

function transferValues({ money }: Words, terms: Terms, party: Words['party']) {
  const { toGroup, limit, asset, transfer } = terms
  return {
    group: String(toGroup),
    limit: money({ amount: limit ?? '0', asset }),
    transfer: String(transfer?.id),
    payment: String(transfer?.payment),
    party: party(transfer?.party),
  }
}

/** What an operation does, as an order. `party` says how exactly it names others. */
export function operationText(words: Words, { kind, terms }: Deed, party = words.party): string {
  const { b, money, list } = words
  if (kind === 'setApprovalRule') return ruleText(words, terms.rule, terms.renewed)
  const { to, buyer, debtor, batch, name = batch?.name, decimals, account, contract } = terms
  return b(variantOf({ kind, terms }) || transferVariantOf({ kind, terms }) || `do_${kind}`, {
    money: money(terms),
    to: list((to ?? buyer ?? '').split(',').map(party)),
    debtor: party(debtor),
    name: cut(name ?? '…'),
    invoice: invoiceName(words, terms),
    asset: assetText(terms.asset ?? ''),
    decimals: String(decimals),
    account: String(account),
    contract: cut(String(contract)),
    method: cut(String(terms.function)),
    vote: String(terms.vote),
    ...transferValues(words, terms, party),
    totals: dueText(words, batch?.totals ?? []),
  })
}

export function ruleText(
  { b, money, list, user }: Words,
  rule: ApprovalRule | undefined,
  renewed: readonly string[] = [],
): string {
  if (rule === undefined || rule.people.length === 0) return b('ruleNone')
  const { people, limits, exemptAccounts = [] } = rule
  const allowed = limits.map(({ asset, amount, perDay }) =>
    perDay === undefined
      ? money({ asset, amount })
      : b('limitWithDay', {
          each: money({ asset, amount }),
          day: money({ asset, amount: perDay }),
        }),
  )
  return [
    b('ruleTwoOf', { people: list(people.map(user)) }),
    limits.length > 0 ? b('ruleLimits', { limits: list(allowed) }) : '',
    exemptAccounts.length > 0 ? b('ruleExempt', { accounts: list(exemptAccounts) }) : '',
    renewed.length > 0 ? b('ruleRenewed', { people: list(renewed.map(user)) }) : '',
  ].join('')
}
