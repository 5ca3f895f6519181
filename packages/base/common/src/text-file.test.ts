import { Buffer } from 'node:buffer'
import { describe, expect, it } from 'vitest'
import { fromHex } from './bytes.ts'
import { textOfFile, textOfStream } from './text-file.ts'
import { utf8 } from './text.ts'

const TEXT = 'pragma 密码 é 😀\r\n'

const little = (text: string): Buffer => Buffer.from(text, 'utf16le')
const big = (text: string): Buffer => little(text).swap16()
const inGbk = () => ({ decoder: new TextDecoder('gbk') })

const MARKED = [
  ['UTF-8', (text: string) => utf8(`\uFEFF${text}`)],
  ['UTF-16, little-endian', (text: string) => little(`\uFEFF${text}`)],
  ['UTF-16, big-endian', (text: string) => big(`\uFEFF${text}`)],
] as const

describe('the text of a file', () => {
  it.each(MARKED)('follows the byte-order mark of %s, whatever is named', (_, encode) => {
    expect(textOfFile(encode(TEXT))).toBe(TEXT)
    expect(textOfFile(encode(TEXT), inGbk())).toBe(TEXT)
  })

  it('is UTF-8 without a mark, or UTF-16 if its first character has a zero byte', () => {
    for (const encode of [utf8, little, big]) expect(textOfFile(encode(TEXT))).toBe(TEXT)
  })

  it('is in another encoding only if that is named', () => {
    expect(textOfFile(fromHex('c2ccb2e8'))).toContain('\uFFFD')
    expect(textOfFile(fromHex('c2ccb2e8'), inGbk())).toBe('绿茶')
    expect(textOfFile(fromHex('c3a9cca8'), inGbk())).toBe('茅台')
  })

  it('may be empty or one character', () => {
    expect(textOfFile(new Uint8Array(0))).toBe('')
    expect(textOfFile(utf8('a'))).toBe('a')
    expect(textOfFile(utf8('\uFEFF'))).toBe('')
  })
})

describe('a file that arrives in pieces', () => {
  // In UTF-16, one byte of 上 is that of a line feed.
  const text = 'first 上\r\nę\n😀 last'

  async function* piecesOf(bytes: Uint8Array, size: number): AsyncGenerator<Uint8Array> {
    for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size)
  }

  async function read(...given: Parameters<typeof textOfStream>): Promise<readonly string[]> {
    const parts: string[] = []
    for await (const lines of textOfStream(...given)) parts.push(lines)
    return parts
  }

  it.each(MARKED)('has the same text in %s', async (_, encode) => {
    for (const size of [1, 3, 7, 100])
      expect((await read(piecesOf(encode(text), size), inGbk())).join('')).toBe(text)
  })

  it('comes in whole lines, and shows a character that is cut off', async () => {
    expect(await read(piecesOf(fromHex('c2ccb2e80a61'), 1), inGbk())).toEqual(['绿茶\n', 'a'])
    expect(await read(piecesOf(fromHex('61e7'), 1))).toEqual(['a\uFFFD'])
  })
})
