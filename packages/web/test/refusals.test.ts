/** A clerk reads no command, and a Chinese clerk no English, whatever the service refuses. */
import { describe, expect, it } from 'vitest'
import { serviceErrorGuide } from '../../service/src/error-guide.ts'
import { PAYMENT_REFUSALS } from '../../service/src/refusals/payments.ts'
import { explain } from '../../service/src/refusals/reasons.ts'
import { causeText, namesCommand } from '../src/app/parts/business/cause-text.ts'
import { listCauseText } from '../src/app/parts/lists/causes.ts'
import { type Language, translatorOf } from '../src/app/state/translator.ts'
import { zh as businessZh } from '../src/app/texts/business-zh.ts'
import { en as businessEn } from '../src/app/texts/business.ts'
import { CAUSE_TEXTS } from '../src/app/texts/causes.ts'
import { codeText } from '../src/app/texts/code-causes.ts'
import * as invoices from '../src/app/texts/invoices.ts'
import { LIST_CAUSES } from '../src/app/texts/list-causes.ts'
import { zh as listsZh } from '../src/app/texts/lists-zh.ts'
import { en as listsEn } from '../src/app/texts/lists.ts'
import * as statement from '../src/app/texts/statement.ts'
import { type Refusal, serviceRefusals, stopReasons } from './service-refusals.ts'

const LANGUAGES = ['en', 'zh'] as const
const TEXTS = {
  en: { ...businessEn, ...invoices.en },
  zh: { ...businessZh, ...invoices.zh },
}

/** A clerk can do only one thing about all refusals with such a code, so the text of the code is enough. */
const TOLD_BY_CODE = /^SERVICE_(?:UNAVAILABLE|DAMAGED|BUSY|NO_LOGIN|UNBALANCED|KEY_REUSED)$/
const FILES_OF_OTHERS =
  /^(?:commands|emergency|guards|store)\/|^business\/(?:contracts|new-assets)|^operations\/(?:approval|batch)|^transfers\/(?:clearing|link-clearing|status)/
/** The refusals in other files that no page of a clerk can cause. */
const OF_OTHERS = [
  // Malformed requests of programs
  /^(?:cursor|body|owner): |idempotency.key|^the body |^the path is not|the query has it twice|route|^a statement only reads/i,
  /^this needs a role|^only the web console of an organisation|^the request is not known|^the group has no such (?:batch|operation)/,
  /^this key belongs to a row|^keys of this form belong|must be ROLE=COLUMN/,
  // Evidence, which the pages get from the console
  /^no block of this group has|^the transaction does not show exactly one/,
  // Votes, assets, accounts and links, which administrators manage
  /^only 7 issues|^this vote awaits|^only the console deposits|^this member can create only|^the asset 7 exists|^the group lacks the extension/,
  /^a token backs|^the service can have 7 accounts|can link 7|so it cannot be linked|^this member (?:issues no|does not write)/,
  /decimals here, and|is hidden in one group|is linked to another asset|^the link has another account/,
  // Its notice is shown, and only a row of a list names an auditor
  /type the command again to check that auditor/,
]

const isOfClerk = ({ file, code = '', message }: Refusal): boolean =>
  !TOLD_BY_CODE.test(code) &&
  !FILES_OF_OTHERS.test(file) &&
  !OF_OTHERS.some((one) => one.test(message))

const wordsIn = (language: Language): Parameters<typeof causeText>[0] => ({
  language,
  b: translatorOf(TEXTS[language], language),
  money: ({ amount = '' }) => amount,
  exactParty: (name) => name,
  list: (items) => items.join(),
})

const shownText = (message: string, language: Language): string | undefined =>
  listCauseText(message, language) ?? causeText(wordsIn(language), { message })

/** Names of file formats and of fixed accounts are the same in Chinese. */
const hasEnglish = (text: string): boolean =>
  /[a-z]{2}/i.test(
    text.replaceAll(/\{\w+\}|CSV|UTF-8|\.xlsx|camt\.053|[GM]iB|\/main|transfers/g, ''),
  )

const isUnfit = (text: string | undefined, language: Language): boolean =>
  text === undefined || namesCommand(text) || (language === 'zh' && hasEnglish(text))

describe.each(LANGUAGES)('in the language %s', (language) => {
  it('has a text for each refusal in the source of the service that a clerk can meet', () => {
    const refusals = serviceRefusals().filter(isOfClerk)
    expect(refusals.length).toBeGreaterThan(150)
    expect(
      refusals.filter(({ message }) => isUnfit(shownText(message, language), language)),
      'add a pattern to src/app/texts/*-causes.ts, or to OF_OTHERS if no clerk can meet it',
    ).toEqual([])
  })

  it('names in a text only values that its refusal has', () => {
    const texts = new Map(Object.entries(CAUSE_TEXTS))
    for (const [reason, [, message]] of Object.entries(PAYMENT_REFUSALS))
      for (const name of texts.get(reason)![language === 'en' ? 0 : 1].match(/\{\w+\}/g) ?? [])
        expect(message, reason).toContain(name)
  })

  it('words each stop by an invoice from its facts', () => {
    const facts = { invoiceNumber: '17', creditor: '甲', owner: '乙', amount: '9', openAmount: '5' }
    expect(stopReasons()).toContain('overpaid')
    for (const reason of stopReasons())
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
    const { backupLost: _ofOperators, ...texts } = {
      ...TEXTS[language],
      ...{ en: listsEn, zh: listsZh }[language],
      ...{ en: statement.en, zh: statement.zh }[language],
      example: '',
    }
    const patterns = [...LIST_CAUSES].map(([, en, zh]) => [en, zh] as const)
    const causes = [...Object.values(CAUSE_TEXTS), ...patterns].map(
      ([en, zh]) => ({ en, zh })[language],
    )
    expect([...Object.values(texts), ...causes].filter((one) => isUnfit(one, language))).toEqual([])
  })
})

it('shows a right-to-left override in a refused cell as its code', () => {
  expect(shownText('the amount "\u202E100" is not a number', 'en')).toContain('\\u202e100')
})

it('words a refusal by its reason, whatever its message says', () => {
  const refusal = { ...explain('lowBalance', { money: '1,250.00 cny' }), message: 'reworded' }
  expect(causeText(wordsIn('zh'), refusal)).toBe('账户余额只有 1,250.00 cny。')
})
