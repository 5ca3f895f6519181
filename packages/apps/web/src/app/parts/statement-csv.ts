/**
 * A statement as CSV in the words of its page. The service writes its own file in English, with fixed columns for programs.
 * @module
 */
import { csvHead, csvLine, csvText } from '@bcos-ts/common/internal'
import type { Holding, Movement, Statement } from '@bcos-ts/service/internal'
import type { Translate } from '../state/language.ts'
import type { TextValues } from '../state/translator.ts'
import type { STATEMENT_TEXTS } from '../texts/statement.ts'
import { invoiceText, partText, type Words } from './business/words.ts'

export interface StatementWords {
  readonly t: Translate
  readonly s: (name: keyof typeof STATEMENT_TEXTS, values?: TextValues) => string
  readonly words: Words
}

type Line = Holding &
  Partial<Omit<Movement, 'kind'>> & { readonly kind: Movement['kind'] | 'opening' | 'closing' }

/** What a movement was besides its kind: its part in a transfer between groups, and who has moved it. */
export const remarksOf = (
  { s, words }: StatementWords,
  { transfer, movedBy }: Partial<Pick<Movement, 'transfer' | 'movedBy'>>,
): string[] =>
  [
    transfer && partText(words, transfer),
    movedBy && s('movedBy', { party: words.exactParty(movedBy.name) }),
  ].filter((one) => one !== undefined)

export function underWayTexts(
  { s, words }: StatementWords,
  { underWay = [] }: Statement,
): string[] {
  const { money, exactParty } = words
  return underWay.map((one) =>
    s('underWay', {
      money: money(one),
      from: exactParty(one.from),
      to: exactParty(one.to ?? '?'),
      group: one.toGroup,
    }),
  )
}

export function statementCsv(wording: StatementWords, statement: Statement): string {
  const { t, s, words } = wording
  const { b, exactParty } = words
  const { account, asset, start, end, opening, movements, closing, gaps = [] } = statement
  const columns: readonly (readonly [string, (line: Line) => string | undefined])[] = [
    [t('time'), (one) => one.time],
    [s('kind'), ({ kind }) => s(kind === 'opening' || kind === 'closing' ? kind : `kind_${kind}`)],
    [s('party'), (one) => exactParty(one.realParty ?? one.party?.name)],
    [b('reference'), (one) => csvText(one.reference)],
    [s('change'), (one) => one.change],
    [s('balance'), (one) => one.balance],
    [s('lockedPart'), (one) => one.locked],
    [b('amount'), (one) => one.amount],
    [b('asset'), () => asset.name],
    [t('account'), () => account],
    [
      s('remarks'),
      (one) =>
        [
          ...remarksOf(wording, one),
          ...(one.referenceProblem ? [s('referenceUnreadable')] : []),
        ].join('; '),
    ],
    [s('invoice'), (one) => one.invoice && invoiceText(words, one.invoice)],
    [t('transaction'), (one) => one.transaction],
  ]
  const lines: readonly Line[] = [
    { ...opening, time: start, kind: 'opening' },
    ...movements,
    { ...closing, time: end, kind: 'closing' },
  ]
  const notes = [
    ...underWayTexts(wording, statement),
    ...gaps.map((reason) => s('incomplete', { reason })),
  ]
  return [
    csvHead(columns.map(([title]) => title)),
    ...lines.map((line) => csvLine(columns.map(([, cellOf]) => cellOf(line) ?? ''))),
    ...notes.map((text) => csvLine([text])),
  ].join('')
}
