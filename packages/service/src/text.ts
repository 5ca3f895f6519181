/**
 * Texts that the service and the commands write in the same way.
 * @module
 */
import { foldedName } from '@bcos-ts/sdk/internal/text'

/** Besides control characters, these break a line, turn text around, or cannot be seen. */
const UNSAFE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu

/** One spelling of a member or its account. */
export const partyName = (text: string): string => foldedName(text).replace(/\/main$/, '')

/** Text of other members and of files, as one line that cannot control the terminal. The escapes are also those of JSON. */
export function safe(text: string): string {
  return text.replaceAll(UNSAFE, (found) =>
    found.replaceAll(/[^]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`),
  )
}

export const counted = (count: number, noun: string): string =>
  `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`
