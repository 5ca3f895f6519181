import { utf8 } from '@bcos-ts/common'
import { expect, it } from 'vitest'
import { keyOf, keyOfText } from './search-keys.ts'

it('gives every text the key that stored indexes have', () => {
  for (const length of [0, 1, 16, 17, 127, 128, 129]) {
    for (const text of ['a', '\0', 'é', '账'].flatMap((one) => [
      one.repeat(length),
      one.padStart(length, 'b'),
    ]))
      expect(keyOfText(text), text).toBe(keyOf(utf8(text.padEnd(17))))
  }
})
