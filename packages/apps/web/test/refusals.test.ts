/** A clerk reads no command, and a Chinese clerk no English, whatever the service refuses. */
import { serviceErrorGuide } from '@bcos-ts/service'
import { explain, REFUSALS } from '@bcos-ts/service/internal'
import { InvoiceStop } from '@bcos-ts/service/internal/agent'
import { describe, expect, it } from 'vitest'
import { causeText, namesCommand } from '../src/app/parts/business/cause-text.ts'
import { type Language, translatorOf } from '../src/app/state/translator.ts'
import { BUSINESS_TEXTS } from '../src/app/texts/business.ts'
import { CAUSE_TEXTS } from '../src/app/texts/causes.ts'
import { codeText } from '../src/app/texts/code-causes.ts'
import { INVOICE_PAGE_TEXTS } from '../src/app/texts/invoices.ts'
import { LIST_PAGE_TEXTS } from '../src/app/texts/lists.ts'
import { STATEMENT_TEXTS } from '../src/app/texts/statement.ts'

const LANGUAGES = ['en', 'zh'] as const
const TEXTS = { ...BUSINESS_TEXTS, ...INVOICE_PAGE_TEXTS }

const STOP_REASONS = (InvoiceStop as unknown as { shape: { reason: { options: string[] } } }).shape
  .reason.options

const wordsIn = (language: Language): Parameters<typeof causeText>[0] => ({
  language,
  b: translatorOf(TEXTS, language),
  money: ({ amount = '' }) => amount,
  exactParty: (name) => name,
  list: (items) => items.join(),
})

/** Names of file formats and of fixed accounts are the same in Chinese. */
const hasEnglish = (text: string): boolean =>
  /[a-z]{2}/i.test(
    text.replaceAll(/\{\w+\}|CSV|UTF-8|\.xlsx|camt\.053|[GM]iB|\/main|transfers/g, ''),
  )

const isUnfit = (text: string | undefined, language: Language): boolean =>
  text === undefined || namesCommand(text) || (language === 'zh' && hasEnglish(text))

describe.each(LANGUAGES)('in the language %s', (language) => {
  it('names in a text only values that its refusal has', () => {
    const texts = new Map(Object.entries(CAUSE_TEXTS))
    for (const [reason, [, message]] of Object.entries(REFUSALS))
      for (const name of texts.get(reason)![language === 'en' ? 0 : 1].match(/\{\w+\}/g) ?? [])
        expect(message, reason).toContain(name)
  })

  it('words each stop by an invoice from its facts', () => {
    const facts = { invoiceNumber: '17', creditor: '甲', owner: '乙', amount: '9', openAmount: '5' }
    expect(STOP_REASONS).toContain('overpaid')
    for (const reason of STOP_REASONS)
      for (const state of [undefined, 'unconfirmed', 'confirmed', 'repaid']) {
        const invoice = JSON.parse(JSON.stringify({ ...facts, reason, state }))
        const text = causeText(wordsIn(language), { message: 'add --overpay', invoice })
        expect(isUnfit(text, language), `${reason}: ${text}`).toBe(false)
        expect(text).toContain('17')
        expect(text?.includes('乙')).toBe(state === 'confirmed')
      }
  })

  it('has a text for an unknown refusal with any code', () => {
    const texts = [...Object.keys(serviceErrorGuide), 'LATER_CODE', undefined].map((code) =>
      codeText(code, language),
    )
    expect(texts.filter((text) => isUnfit(text, language))).toEqual([])
  })

  it('has no unfit text on the pages of a clerk', () => {
    const {
      backupLost: _ofOperators,
      example: _ofFile,
      ...texts
    } = { ...TEXTS, ...LIST_PAGE_TEXTS, ...STATEMENT_TEXTS }
    const all = [...Object.values(texts), ...Object.values(CAUSE_TEXTS)].map(
      ([en, zh]) => ({ en, zh })[language],
    )
    expect(all.filter((one) => isUnfit(one, language))).toEqual([])
  })
})

it('shows a right-to-left override in a refused cell as its code', () => {
  expect(causeText(wordsIn('en'), explain('amountWithoutNumber', { cell: '\u202E100' }))).toContain(
    '\\u202e100',
  )
})

it('words a refusal by its reason, whatever its message says', () => {
  const refusal = { ...explain('lowBalance', { money: '1,250.00 cny' }), message: 'reworded' }
  expect(causeText(wordsIn('zh'), refusal)).toBe('账户余额只有 1,250.00 cny。')
})
