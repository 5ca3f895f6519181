import { describe, expect, it } from 'vitest'
import { concatBytes, fromHex } from './bytes.ts'
import { editTextFile, textOfFile, textOfStream } from './text-file.ts'
import { utf8 } from './text.ts'

const TEXT = 'pragma 密码 é 😀\r\n'

function utf16(text: string, isLittleEndian: boolean): Uint8Array {
  const view = new DataView(new ArrayBuffer(2 * text.length))
  for (let i = 0; i < text.length; i++) view.setUint16(2 * i, text.charCodeAt(i), isLittleEndian)
  return new Uint8Array(view.buffer)
}

describe('the text of a file', () => {
  it.each([
    ['UTF-8', utf8(TEXT)],
    ['UTF-8 with a byte-order mark', utf8(`\uFEFF${TEXT}`)],
    ['UTF-16, little-endian', utf16(`\uFEFF${TEXT}`, true)],
    ['UTF-16, big-endian', utf16(`\uFEFF${TEXT}`, false)],
    ['UTF-16 without a mark, little-endian', utf16(TEXT, true)],
    ['UTF-16 without a mark, big-endian', utf16(TEXT, false)],
  ])('is the same in %s', (_, bytes) => {
    expect(textOfFile(bytes)).toBe(TEXT)
  })

  it('may be empty or one character', () => {
    expect(textOfFile(new Uint8Array(0))).toBe('')
    expect(textOfFile(utf8('a'))).toBe('a')
    expect(textOfFile(utf8('\uFEFF'))).toBe('')
  })
})

describe('text in GBK or GB18030', () => {
  it.each([
    ['绿茶', 'c2ccb2e8'],
    ['联通', 'c1aacda8'],
    ['王喆，你好', 'cdf586b4a3acc4e3bac3'],
    ['綠茶', 'be47b2e8'],
    ['A股', '41b9c9'],
    ['茶 😀 𠮷', 'b2e8209439fc36209534b235'],
  ])('is read: %s', (text, hex) => {
    expect(textOfFile(concatBytes(utf8('name='), fromHex(hex)), { marksDoubt: true })).toBe(
      `name=${text}`,
    )
  })

  it('may have lines in UTF-8 between its own', () => {
    const bytes = concatBytes(utf8('红茶\ncafé\n'), fromHex('c2ccb2e80ac3a9cca8'))
    expect(textOfFile(bytes)).toBe('红茶\ncafé\n绿茶\n茅台')
  })

  it.each([
    ['Latin-1', '4dfc6c6c65722c204772f6df65'],
    ['Big5', 'a578c657baf1aff9'],
    ['Shift JIS', '97ce928382c582b7'],
    ['Windows-1251', 'cff0e8e2e5f220ece8f0'],
    ['UTF-8 that is cut off', 'e7bbbfe88cb6e5be88e5a5'],
    ['GBK that is valid UTF-8 too', 'c3a9cca8'],
    ['the same in Cyrillic letters', 'd1a7d0a3'],
  ])('is not made of %s', (_, hex) => {
    expect(textOfFile(fromHex(hex), { marksDoubt: true })).toContain('\uFFFD')
  })

  it.each(['café', 'Müller, 5 °C, ¥3', 'é', 'дом', 'Привет', '3 μm', '茅台', '\uFEFFę'])(
    'is not suspected in %s',
    (text) => {
      expect(textOfFile(utf8(text), { marksDoubt: true })).toBe(text.replace('\uFEFF', ''))
    },
  )
})

const FILES = [
  ['UTF-8 with a mark', (text: string) => utf8(`\uFEFF${text}`)],
  ['UTF-16, little-endian', (text: string) => utf16(`\uFEFF${text}`, true)],
  ['UTF-16, big-endian', (text: string) => utf16(`\uFEFF${text}`, false)],
] as const

it('UTF-16 without a mark may begin with Chinese', () => {
  for (const isLittle of [true, false]) {
    expect(textOfFile(utf16('一个 key\n', isLittle))).toBe('一个 key\n')
  }
})

describe('a changed file', () => {
  const edit = (text: string): string => text.replace('a=1', 'a=2')

  it.each(FILES)('stays %s', (_, encode) => {
    expect(editTextFile(encode('; 茶\r\na=1'), edit)).toEqual(encode('; 茶\r\na=2'))
  })

  it.each(['3bc2ccb2e80a', '3b5afc720a3b5af6720a'])('keeps the bytes of other lines: %s', (hex) => {
    const file = (line: string): Uint8Array => concatBytes(fromHex(hex), utf8(line))
    expect(editTextFile(file('a=1'), edit)).toEqual(file('a=2'))
  })
})

describe('a file that arrives in pieces', () => {
  // In UTF-16, one byte of 上 is that of a line feed.
  const text = 'first 上\r\nę\n😀 last'

  async function* piecesOf(bytes: Uint8Array, size: number): AsyncGenerator<Uint8Array> {
    for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size)
  }

  it.each(FILES)('has the same text in %s', async (_, encode) => {
    for (const size of [1, 3, 7, 100]) {
      let read = ''
      for await (const lines of textOfStream(piecesOf(encode(text), size), { marksDoubt: true })) {
        read += lines
      }
      expect(read).toBe(text)
    }
  })
})
