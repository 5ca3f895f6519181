/**
 * The XML of S3.
 * @module
 */
import { Parser } from 'saxen'

/** An element of an answer. */
export interface XmlElement {
  readonly name: string
  readonly text: string
  readonly children: readonly XmlElement[]
}

/** The parser cuts a numbered character beyond U+FFFF, such as an emoji in the name of a folder, to 16 bits. */
const withWideCharacters = (text: string): string =>
  text.replaceAll(/&#(x[1-9a-f][\da-f]{4}|[1-9]\d{4,5});/gi, (_, code: string) =>
    String.fromCodePoint(Number(`0${code}`)),
  )

/** All elements of an answer, in the order of their ends. None for an answer that is cut off, or is no XML. */
export function elementsOf(xml: string): readonly XmlElement[] {
  const all: XmlElement[] = []
  const open: { name: string; text: string; children: XmlElement[] }[] = []
  const addText = (text: string): void => {
    const element = open.at(-1)
    if (element !== undefined) element.text += text
  }
  let isDamaged = false
  new Parser()
    .on('openTag', (name) => open.push({ name, text: '', children: [] }))
    .on('text', (text, decode) => addText(decode(withWideCharacters(text))))
    .on('cdata', addText)
    .on('closeTag', () => {
      const element = open.pop()
      if (element === undefined) return
      all.push(element)
      open.at(-1)?.children.push(element)
    })
    .on('error', () => (isDamaged = true))
    .parse(xml)
  return isDamaged || open.length > 0 ? [] : all
}

/** The texts of the elements with this name. */
export function textsOf(elements: readonly XmlElement[], name: string): readonly string[] {
  return elements.filter((one) => one.name === name).map(({ text }) => text)
}

export function escaped(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;')
}
