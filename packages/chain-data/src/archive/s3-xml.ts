/**
 * The flat XML of S3 answers.
 * @module
 */

const ENTITIES: Readonly<Record<string, string>> = {
  amp: '&',
  lt: '<',
  gt: '>',
  quot: '"',
  apos: "'",
}

/** The texts of all elements with this name. */
export function textsOf(xml: string, element: string): readonly string[] {
  const found = xml.matchAll(new RegExp(`<${element}>([^<]*)</${element}>`, 'g'))
  return Array.from(found, ([, text = '']) =>
    text.replaceAll(/&(?:#(x[\da-fA-F]+|\d+)|(\w+));/g, (all, number?: string, name?: string) =>
      number === undefined
        ? (ENTITIES[name ?? ''] ?? all)
        : String.fromCodePoint(Number(`0${number}`)),
    ),
  )
}

export function escaped(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;')
}
