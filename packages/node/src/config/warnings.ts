import { type IniEntry, type IniFile, nameOf } from '@bcos-ts/protocol/internal/ini'

/**
 * A key without effect in this implementation, and the reason: threads or databases of C++ nodes, or later releases.
 */
export interface NoEffect {
  readonly key: string
  readonly reason: string
  /** The value of this key in generated files, which needs no warning. */
  readonly usual?: string
}

/** One sentence for each entry without effect: known keys with their reason, and unknown keys. */
export function configWarnings(ini: IniFile, noEffect: readonly NoEffect[]): readonly string[] {
  const known = noEffect.flatMap(({ key, reason, usual = '' }) =>
    ini
      .ignore(key)
      .filter(({ value }) => value !== '' && value !== usual)
      .map((entry) => place(ini, entry, reason)),
  )
  const unknown = ini.unknown().map((entry) => place(ini, entry, 'no such key is known'))
  return [...known, ...unknown]
}

function place(ini: IniFile, entry: IniEntry, reason: string): string {
  return `${ini.file}:${entry.line}: ${nameOf(entry)} has no effect: ${reason}`
}
