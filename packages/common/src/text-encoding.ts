/**
 * Tells the encodings of text files apart. Only a byte-order mark names one, so the rest follows from what the bytes
 * would mean.
 * @module
 */

declare const TextDecoder: new (label: string) => { decode(bytes: Uint8Array): string }

/** Stands for bytes that could not be read. */
export const UNREADABLE = '\uFFFD'

export type ByteOrder = 'little-endian' | 'big-endian'

/** In UTF-16, at least one unit in this many is ASCII, such as a line end. */
const UNITS_PER_ASCII = 16

/** `undefined` for bytes that are not UTF-16. */
export function utf16OrderOf(bytes: Uint8Array): ByteOrder | undefined {
  const [first, second] = bytes
  if (first === 0xff && second === 0xfe) return 'little-endian'
  if (first === 0xfe && second === 0xff) return 'big-endian'
  // Other text has no zero bytes.
  if (!bytes.includes(0)) return undefined
  let [little, big] = [0, 0]
  for (let at = 0; at + 1 < bytes.length; at += 2) {
    if (bytes[at + 1] === 0 && isAscii(bytes[at])) little++
    if (bytes[at] === 0 && isAscii(bytes[at + 1])) big++
  }
  if (2 * UNITS_PER_ASCII * Math.max(little, big) < bytes.length) return undefined
  return little >= big ? 'little-endian' : 'big-endian'
}

const isAscii = (byte = 0): boolean => byte >= 0x09 && byte < 0x7f

/** Letters in Latin words, words of other alphabets, and signs that stand alone. */
const USUAL_UTF8 =
  /(?<=[A-Za-z])[\u00c0-\u024fα-ω]+|[\u00c0-\u024fα-ω]+(?=[A-Za-z])|[А-Я]?[а-я]{3,}|да|[Α-Ω]?[ά-ω]{3,}|[א-ת]{3,}|(?<!\P{ASCII})[\u00a1-\u00bf×÷é](?!\P{ASCII})/gu

/**
 * Whether valid UTF-8 is more likely a few Chinese characters in GBK. Each pair of bytes from C2 A1 to D7 BF is valid in
 * both: 茅台 has the bytes of an é with a hook below.
 */
export function mayBeGbk(text: string): boolean {
  for (const [character] of text.matchAll(/\P{ASCII}/gu)) {
    const code = character.charCodeAt(0)
    if (code > 0x5ff || (code & 0x3f) < 0x21) return false
  }
  return /\P{ASCII}/u.test(text.replaceAll(USUAL_UTF8, ''))
}

/** Whether a line, decoded as UTF-8, was written in it, although it may be damaged or the file has other lines. */
export function isUtf8Line(text: string): boolean {
  const unreadable = text.split(UNREADABLE).length - 1
  if (unreadable === 0) return !mayBeGbk(text)
  return (text.match(/[\u4e00-\u9fff]/g)?.length ?? 0) > unreadable
}

/**
 * Decodes GB18030, which includes GBK and GB2312. `undefined` unless the result is usual Chinese: text in Latin-1, Big5
 * or Shift JIS is often valid too, but gives rare characters.
 */
export function fromGb18030(bytes: Uint8Array): string | undefined {
  let score = 0
  for (let at = 0; at < bytes.length; at++) {
    const lead = bytes[at] ?? 0
    if (lead <= 0x80) continue
    const trail = bytes[++at] ?? 0
    const hasFourBytes = trail <= 0x39
    score += hasFourBytes ? 1 : scoreOf(lead, trail)
    if (hasFourBytes) at += 2
  }
  if (score <= 0) return undefined
  try {
    const text = new TextDecoder('gb18030').decode(bytes)
    return /[\uFFFD\p{Co}]/u.test(text) ? undefined : text
  } catch {
    // Node.js can be built without these tables.
    return undefined
  }
}

/** GB2312 has punctuation in the rows A1 to A3, other alphabets up to AF, and the frequent characters up to D7. */
function scoreOf(lead: number, trail: number): number {
  if (lead >= 0xa4 && lead <= 0xaf) return -2
  return lead >= 0xa1 && lead <= 0xd7 && trail >= 0xa1 ? 2 : -1
}
