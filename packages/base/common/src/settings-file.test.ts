import { Buffer } from 'node:buffer'
import { describe, expect, it } from 'vitest'
import { concatBytes, fromHex } from './bytes.ts'
import { editTextFile, textOfSettings } from './settings-file.ts'
import { utf8 } from './text.ts'

const little = (text: string): Buffer => Buffer.from(text, 'utf16le')

describe('stored settings', () => {
  it('may have lines in GBK between those in UTF-8', () => {
    const bytes = concatBytes(utf8('a=红茶\nb=café \uFFFD\nc='), fromHex('c2ccb2e8209534b235'))
    expect(textOfSettings(bytes)).toBe('a=红茶\nb=café \uFFFD\nc=绿茶 𠮷')
  })

  it('show the bytes that are in neither encoding', () => {
    expect(textOfSettings(fromHex('636166e90a61'))).toBe('caf\uFFFD\na')
  })
})

describe('a changed file', () => {
  const edit = (text: string): string => text.replace('a=1', 'a=2')

  it.each([
    ['UTF-8 with a mark', (text: string) => utf8(`\uFEFF${text}`)],
    ['UTF-16, little-endian', (text: string) => Uint8Array.from(little(`\uFEFF${text}`))],
    ['UTF-16, big-endian', (text: string) => Uint8Array.from(little(`\uFEFF${text}`).swap16())],
  ])('stays %s', (_, encode) => {
    expect(editTextFile(encode('; 茶\r\na=1'), edit)).toEqual(encode('; 茶\r\na=2'))
  })

  it.each([
    ['GBK', '3bc2ccb2e80a'],
    ['EUC-KR', '3bbcb3c1a40a'],
    ['Latin-1', '3b5afc720a3b63e90a3b63e80a'],
  ])('keeps the bytes of other lines in %s', (_, hex) => {
    const file = (line: string): Uint8Array => concatBytes(fromHex(hex), utf8(line))
    expect(editTextFile(file('a=1'), edit)).toEqual(file('a=2'))
  })
})
