/**
 * The frequent causes and notes of the service about the file of a list.
 * @module
 */
import { type Causes, translatedCause } from '../../state/causes.ts'
import type { en } from '../../texts/lists.ts'

export type ListText = keyof typeof en
type TranslateList = (name: ListText, values: Readonly<Record<string, string>>) => string

const CAUSES: Causes<ListText> = [
  [/^"(?<cell>.*)" is no member and no named account; there are (?<names>.+)/, 'causeReceiver'],
  [/^"(?<cell>.*)" is no member and no named account; if that/, 'causeNoPayment'],
  [/^"(?<cell>.*)" is a display name.*; write (?<name>\S+) if/, 'causeDisplayName'],
  [/^it has no receiver/, 'causeNoReceiver'],
  [/^it has no asset/, 'causeNoAsset'],
  [/^the group has no asset "(?<cell>.*?)"/, 'causeAsset'],
  [/^the amount "(?<cell>.*)" is ambiguous/, 'causeAmbiguous'],
  [/^the amount "(?<cell>.*)" (?:is not a number|has misplaced sep)/, 'causeNoNumber'],
  [/^the amount "(?<cell>.*)" (?:is negative|must be above 0)/, 'causeNotPositive'],
  [/^the amount "(?<cell>.*)" has too many decimals; (?<asset>.+) has (?<n>\d+)/, 'causeDecimals'],
  [/^the amount "(?<cell>.*)" has ".*", which does not stand for (?<asset>.+);/, 'causeUnit'],
  [/^"(?<cell>.*)" may be one amount whose comma/, 'causeSplit'],
  [/^the .+? "(?<cell>.*)" has (?:lost its digits|an exponent)/, 'causeLostDigits'],
  [/^line (?<n>\d+) has the same serial number "(?<cell>.*)"/, 'causeSerial'],
  [/^its encoding is unknown/, 'causeEncoding'],
  [/^it is hidden or filtered out/, 'causeHidden'],
  [/^the cell of its \w+ has a formula/, 'causeFormula'],
  [/^the cell of its \w+ is struck through/, 'causeStruck'],
  [/^its total is (?<stated>.+), but the rows add up to (?<sum>.+)/, 'causeTotal'],
  [/^it counts (?<stated>\S+) payments?, but the list has (?<n>\d+)/, 'causeCount'],
  [/^line (?<n>\d+) may be a payment/, 'causeLine'],
  [/^no header with a receiver|^its header lacks the receiver/, 'causeHeader'],
  [/^the column (?<cell>".+") is not understood/, 'causeColumn'],
  [/^name one of its sheets with --sheet: (?<names>.+)/, 'causeSheets'],
  [/^it has no payment$/, 'causeEmpty'],
  [/^this is not text|^this is no \.xlsx|^the workbook is damaged/, 'causeFormat'],
  [/^the reference names the open invoice .*? \(no\. (?<cell>".*?"), /, 'causeInvoice'],
  [/^the invoice "(?<cell>.*)" is for exactly (?<money>.+);/, 'causeInvoiceAmount'],
  [/^the invoice "(?<cell>.*)" is not confirmed/, 'causeUnconfirmed'],
  [/^line (?<n>\d+) already repays the invoice "(?<cell>.*)"/, 'causeInvoiceTwice'],
  [/^(?<name>\S+) has no open invoice "(?<cell>.*)", but .*? "(?<other>.*)"/, 'causeOtherInvoice'],
  [/^(?<name>\S+) has no open invoice "(?<cell>.*)";/, 'causeNoInvoice'],
  [/^nothing was paid, because the file would now/, 'causeOutdated'],
  [/^(?:nothing was paid, because )?the balance of (?<asset>.+?) is too low/, 'causeTooLow'],
  [/^Read (?<names>.+)\.$/, 'noteRead'],
  [/^Not part of a payment: (?<names>.+)\.$/, 'noteUnread'],
  [/^All rows are paid now/, 'noteDates'],
  [/^The rows agree with line (?<n>\d+)\.$/, 'noteTotal'],
]

const ROLES = ['receiver', 'amount', 'asset', 'reference', 'serial', 'invoice'] as const

/** The items of a note: headers in quotes, which stay as they are, their roles, and lines. */
function namesText(l: TranslateList, names: string): string {
  return names.replaceAll(
    /("[^"]*")(?: as (\w+))?|line (\d+)/g,
    (all, header: string, word?: string, line?: string) => {
      if (line !== undefined) return l('lineNumber', { n: line })
      const role = ROLES.find((one) => one === word)
      return role === undefined ? all : l('columnAs', { header, role: l(`role_${role}`, {}) })
    },
  )
}

/** `undefined` for a cause without a translation. */
export const listCauseText = (text: string, l: TranslateList): string | undefined =>
  translatedCause(text, CAUSES, (name, values) =>
    l(name, { ...values, names: namesText(l, values['names'] ?? '') }),
  )
