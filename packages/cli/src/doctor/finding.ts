import { isBcosError } from '@bcos-ts/common'
import type { Problem } from '@bcos-ts/web'
import { findHelp } from '../explain/error-help.ts'

/** Result of one check. */
export type Finding = Problem

export function ok(check: string, detail: string): Finding {
  return { check, state: 'ok', detail }
}

export function wrong(check: string, detail: string, remedy: string): Finding {
  return { check, state: 'wrong', detail, remedy }
}

export function warning(check: string, detail: string, remedy: string): Finding {
  return { check, state: 'warning', detail, remedy }
}

export function skipped(check: string, detail: string): Finding {
  return { check, state: 'skipped', detail }
}

/** Converts a typed error to a result with the remedy of its help text. Other errors are rethrown. */
export function failed(check: string, error: unknown): Finding {
  if (!isBcosError(error)) throw error
  const [help] = findHelp(error.code)
  return wrong(check, `${error.message} (${error.code})`, help?.remedy ?? 'See the message.')
}
