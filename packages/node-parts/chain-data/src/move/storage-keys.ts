import { type ByteText, utf8ToText } from '@bcos-ts/common'
import { withKeys } from '@bcos-ts/protocol/internal/ini'

const TLS = /^\s*db_(?:tls[ \t]*=[ \t]*(?:true|1)|(?:ca|cert)[ \t]*=[ \t]*\S)/im

/** Where a group moves to. */
export interface StorageChoice {
  /** `embedded`, or a value of `storage.type`. */
  readonly type: string
  /** Keys of `[storage]`, such as `db_name`. */
  readonly keys: Readonly<Record<string, string>>
}

/**
 * `group.N.ini` with another storage. Keys that are not given keep their values, unless they are those of another kind
 * of server; TLS then stays on. `system` is the kind of the present server.
 */
export function withStorage(
  text: ByteText,
  system: string | undefined,
  { type, keys }: StorageChoice,
): ByteText {
  const hasPassword = Object.keys(keys).some((key) => key.startsWith('db_passwd'))
  const isOutdated = (line: string): boolean => {
    if (/^\s*engine\s*=/.test(line)) return type !== 'embedded'
    const [, key = '', value] = /^\s*(db_\w+)\s*=\s*(\S*)/.exec(line) ?? []
    if (key === '') return false
    if (system !== undefined && system !== type) return true
    // The consent to an unencrypted connection was given for the former host.
    if (key === 'db_tls' && 'db_ip' in keys && !TLS.test(line)) return true
    // New files have the port of MySQL.
    if (system === undefined && key === 'db_port' && value === '3306') return true
    return hasPassword && key.startsWith('db_passwd')
  }
  const kept = text.split('\n').filter((line) => !isOutdated(line))
  const losesTls = type !== 'embedded' && TLS.test(text) && !TLS.test(kept.join('\n'))
  const values = Object.entries({
    type: type === 'embedded' ? 'rocksdb' : type,
    ...(losesTls && { db_tls: 'true' }),
    ...keys,
  })
  const encoded = values.map(([key, value]) => [key, utf8ToText(value)] as const)
  return withKeys(kept.join('\n'), 'storage', Object.fromEntries(encoded))
}
