import { expect, it } from 'vitest'
import { FINDINGS_ZH } from '../../web/src/app/texts/findings.ts'
import { wrong } from './finding.ts'
import { MESSAGES, say } from './messages.ts'

const valuesOf = (texts: Readonly<Record<string, string>>) =>
  Object.entries(texts).flatMap(([code, text]) =>
    code === 'errorRemedy' ? [] : [[code, new Set(text.match(/\{\w+\}/g))] as const],
  )

it('has every message in Chinese, with the same values', () => {
  expect(new Map(valuesOf(FINDINGS_ZH))).toEqual(new Map(valuesOf(MESSAGES)))
})

it('gives a finding its English texts and their codes, and leaves braces in values alone', () => {
  expect(wrong(say('diskCheck'), say('noFile', { file: '{file}$&' }), 'Ask.')).toEqual({
    state: 'wrong',
    check: 'disk',
    detail: 'there is no {file}$&',
    remedy: 'Ask.',
    messages: {
      check: { code: 'diskCheck', values: {} },
      detail: { code: 'noFile', values: { file: '{file}$&' } },
    },
  })
})
