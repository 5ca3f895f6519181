import { utf8ToText } from '@bcos-ts/common'
import { expect, it } from 'vitest'
import { claimOf } from './native-crypto.ts'

it.each(['publicKey', 'input', 'proof'])('refuses a %s that begins with U+FEFF', (name) => {
  const claimWith = (text: string) =>
    claimOf({ publicKey: 'a', input: 'b', proof: 'c', [name]: utf8ToText(text) })
  expect(claimWith('\uFEFFx')).toBeUndefined()
  expect(claimWith('x\uFEFF')).toMatchObject({ [name]: 'x\uFEFF' })
})
