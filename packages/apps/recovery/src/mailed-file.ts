/**
 * Reads a recovery file that a mail program has wrapped, indented, quoted or encoded. The text may have several
 * interpretations, and the caller picks the one whose checksum matches.
 * @module
 */
import { bytesToText, textToBytes, utf8 } from '@bcos-ts/common'
import { textOfSettings } from '@bcos-ts/common/internal'

const BREAKS_MAX = 8

const withoutBlanks = (text = ''): string => text.replaceAll(/\s/g, '')

/** Returns the candidate interpretations of a mangled recovery file, each as the fields of its JSON object. */
export function readingsOf(text: string): readonly Readonly<Record<string, string>>[] {
  const forms = [text, text.replaceAll(/[“”„]/g, '"'), fromQuotedPrintable(text)]
  return forms.flatMap((form) => {
    const pieces = form
      .replaceAll(/\p{Cf}/gu, '')
      .split(/[\r\n]+/)
      .map((line) => line.replace(/^[\s>|]+/, '').trimEnd())
      .join('\n')
      .split(/(?<!\\)"/)
    const members = pieces.flatMap((name, at) =>
      withoutBlanks(pieces[at + 1]) === ':' ? [[withoutBlanks(name), pieces[at + 2]] as const] : [],
    )
    const fields = Object.fromEntries(members.map(([name, value]) => [name, withoutBlanks(value)]))
    const format = (fields['format'] ?? '').replace('recovery', ' recovery ')
    return Array.from(unwrapped(new Map(members).get('destination') ?? ''), (destination) => ({
      ...fields,
      format,
      destination: destination.replaceAll(/\\(["\\])/g, '$1'),
    }))
  })
}

/** Returns every way to rejoin a wrapped value. Each line break may or may not have replaced a space. */
function unwrapped(text: string): readonly string[] {
  const [first = '', ...others] = text.replaceAll('\u00A0', ' ').split('\n', BREAKS_MAX + 1)
  return others.reduce(
    (starts, line) => starts.flatMap((start) => [start + line, `${start} ${line}`]),
    [first],
  )
}

function fromQuotedPrintable(text: string): string {
  const decoded = bytesToText(utf8(text))
    .replaceAll(/=\r?\n/g, '')
    .replaceAll(/=([\dA-F]{2})/g, (_, code: string) => String.fromCodePoint(Number(`0x${code}`)))
  return textOfSettings(textToBytes(decoded))
}
