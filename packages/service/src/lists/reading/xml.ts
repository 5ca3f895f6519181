/**
 * Reads the XML parts of a workbook, one element at a time, so that a large sheet is never in memory as a tree.
 * @module
 */
import { Parser } from 'saxen'

/** A row of a spreadsheet has up to 16,384 cells, and a workbook up to 65,490 styles, each with a few elements. */
const DESCENDANTS_MAX = 500_000

/** An element. Names have no prefix of a namespace. */
export interface XmlElement {
  readonly name: string
  readonly attributes: Record<string, string | undefined>
  readonly children: XmlElement[]
  text: string
}

const localName = (name: string): string => name.slice(name.indexOf(':') + 1)

/** Calls `visit` with each element that has one of the names, and is not inside another such. Throws for damaged XML. */
export function eachElement(
  xml: string,
  names: readonly string[],
  visit: (element: XmlElement) => void,
): void {
  if (xml === '') return
  const open: XmlElement[] = []
  let count = 0
  new Parser()
    .on('openTag', (tag, attributesOf, decode) => {
      const [name, parent] = [localName(tag), open.at(-1)]
      if (parent === undefined && !names.includes(name)) return
      count = parent === undefined ? 0 : count + 1
      if (count > DESCENDANTS_MAX) throw new RangeError(`<${open[0]?.name}> has too many parts`)
      const element: XmlElement = { name, attributes: {}, children: [], text: '' }
      for (const [key, value] of Object.entries(attributesOf()))
        if (!key.startsWith('xmlns')) element.attributes[localName(key)] = decode(value)
      parent?.children.push(element)
      open.push(element)
    })
    .on('text', (text, decode) => {
      const element = open.at(-1)
      if (element !== undefined) element.text += decode(text)
    })
    .on('closeTag', () => {
      const element = open.pop()
      if (element !== undefined && open.length === 0) visit(element)
    })
    .parse(xml)
}

export function elementsOf(xml: string, name: string): readonly XmlElement[] {
  const found: XmlElement[] = []
  eachElement(xml, [name], (element) => found.push(element))
  return found
}

/** The elements with this name at any depth inside `parent`. */
export function inside(parent: XmlElement, name: string, found: XmlElement[] = []): XmlElement[] {
  for (const child of parent.children) {
    if (child.name === name) found.push(child)
    inside(child, name, found)
  }
  return found
}

const escaped = (text: string): string =>
  text.replaceAll(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`)

export function xmlOf({ name, attributes, children, text }: XmlElement): string {
  const pairs = Object.entries(attributes).map(([key, value = '']) => ` ${key}="${escaped(value)}"`)
  return `<${name}${pairs.join('')}>${escaped(text)}${children.map(xmlOf).join('')}</${name}>`
}
