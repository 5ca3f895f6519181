import { MESSAGES } from '@bcos-ts/doctor/internal'
import { expect, it } from 'vitest'
import { FINDINGS_ZH } from './findings.ts'

const valuesOf = (texts: Readonly<Record<string, string>>) =>
  Object.entries(texts).flatMap(([code, text]) =>
    code === 'errorRemedy' ? [] : [[code, new Set(text.match(/\{\w+\}/g))] as const],
  )

it('has every message of the doctor in Chinese, with the same values', () => {
  expect(new Map(valuesOf(FINDINGS_ZH))).toEqual(new Map(valuesOf(MESSAGES)))
})
