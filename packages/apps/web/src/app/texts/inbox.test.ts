import { type PhraseName, sentenceOf } from '@bcos-ts/alliance/internal'
import { expect, it } from 'vitest'
import { PHRASES_ZH } from './inbox.ts'

it('shows the same values in Chinese as in English, so that no argument is hidden', () => {
  const values = new Proxy({}, { get: (_, key) => `<${String(key)}>` })
  const shown = (text: string) => text.match(/<\w+>/g)?.toSorted()
  for (const name of Object.keys(PHRASES_ZH) as PhraseName[]) {
    const phrases = [{ name, values }]
    expect(shown(sentenceOf(phrases, PHRASES_ZH))).toEqual(shown(sentenceOf(phrases)))
  }
})
