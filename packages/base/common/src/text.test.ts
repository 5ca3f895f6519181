import { expect, it } from 'vitest'
import { fromUtf8, fromUtf8Document, textToUtf8, utf8, utf8ToText } from './text.ts'

it.each(['\uFEFF', '\uFEFFLOT-1', '\uFEFF\uFEFF青', 'a\uFEFF'])('keeps U+FEFF in %j', (text) => {
  expect([fromUtf8(utf8(text)), textToUtf8(utf8ToText(text))]).toEqual([text, text])
})

it('removes only the byte-order mark of a document', () => {
  expect(fromUtf8Document(utf8('\uFEFF\uFEFF{}'))).toBe('\uFEFF{}')
  expect(fromUtf8Document(utf8('{}'))).toBe('{}')
})
