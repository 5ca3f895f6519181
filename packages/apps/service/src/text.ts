/**
 * Texts that the service and the commands write in the same way.
 * @module
 */
import { foldedName } from '@bcos-ts/sdk/internal/text'

/** Characters that are unsafe to print: control characters, and those that break a line, reverse the text direction, or are invisible. */
const UNSAFE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu

/** Normalises the name of a member or its account. `member/main` becomes `member`. */
export const partyName = (text: string): string => foldedName(text).replace(/\/main$/, '')

/**
 * Escapes text from other members or from files, so that it stays on one line and cannot control the terminal. The escapes are
 * valid in JSON too.
 */
export function safe(text: string): string {
  return text.replaceAll(UNSAFE, (found) =>
    found.replaceAll(/[^]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`),
  )
}

export const counted = (count: number, noun: string): string =>
  `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`
