/**
 * Refuses a key of access or TLS that the node would not read. Other unknown keys only cause a warning, but without one
 * of these the port stays open. No file of 2.x has them.
 * @module
 */
import { editDistance } from '@bcos-ts/common/internal'
import {
  ConfigSyntaxError,
  type IniEntry,
  type IniFile,
  nameOf,
} from '@bcos-ts/protocol/internal/ini'
import { RULE_KEYS } from './access-config.ts'
import { refuseMisspeltProtections } from './misspelt-protections.ts'

const PROXY = 'trusted_proxy.0'
const KEYS = [...RULE_KEYS, 'tls_cert', 'tls_key', 'management', PROXY]
const SPELLINGS = KEYS.map((right) => ({ right, letters: lettersOf(right) }))
/** The length up to which a name with two wrong letters counts as another word, and not as a misspelling. */
const SHORT = 8

/** Throws `CONFIG_SYNTAX` for a key of access or TLS that the node would not read. Call it before any key is read. */
export function refuseMisplacedKeys(ini: IniFile, kind: 'node' | 'group'): void {
  refuseMisspeltProtections(ini, kind)
  for (const entry of ini.unknown()) {
    const { section, key, line } = entry
    const isKnown = KEYS.includes(key) || key.startsWith('trusted_proxy.')
    if (kind === 'node' && section === 'rpc' && isKnown) continue
    const remedy = remedyFor(entry)
    if (remedy === undefined) continue
    const name = section === '' ? key : nameOf(entry)
    const reason = `${name} is not read, and would leave JSON-RPC unprotected; ${remedy}`
    throw new ConfigSyntaxError(ini.file, line, reason)
  }
}

function remedyFor({ section, key, value }: IniEntry): string | undefined {
  // Other programs have a key `management` too, so it counts as misplaced only with one of this node's values, `token` or `open`.
  if (key === 'management' && !/^["']?(?:token|open)\b/i.test(value)) return undefined
  const [own, whole] = [lettersOf(key), lettersOf(section + key)]
  const [nearest] = SPELLINGS.map(({ right, letters }) => {
    const limit = letters.length > SHORT ? 2 : 1
    const distance = Math.min(
      editDistance(own, letters, limit),
      editDistance(whole, letters, limit),
    )
    return { right, distance, isNear: distance <= limit }
  })
    .filter(({ isNear }) => isNear)
    .toSorted((a, b) => a.distance - b.distance)
  if (nearest !== undefined) {
    // The value could be a secret, such as a pasted key.
    const shown = nearest.right.includes('key') ? '…' : value
    return `write the line ${nearest.right}=${shown} in the section [rpc] of config.ini`
  }
  const isOfRpc = /^(?:json)?rpc/i.test(section) || /^(?:json)?rpc/i.test(key)
  const kind = /^(?:anon|jw[tk]|tls|trustedprox)/
  const isAlike = kind.test(whole) || (isOfRpc ? kind : /^anon|^jwtmethod/).test(own)
  return isAlike ? `remove it, or use one of these keys of [rpc]: ${KEYS.join(', ')}` : undefined
}

/** The name of a key in a form for comparison, because other programs have other names for the same setting. */
function lettersOf(name: string): string {
  return name
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/[^a-z]/g, '')
    .replace(/^(?:(?:json)?rpc)+/, '')
    .replace(/^(?:ssl|https)/, 'tls')
    .replace(/^tls(?:cert(?:ificate)?|crt)(?:file|path)?$/, 'tlscert')
    .replace(/^tls(?:certificate|private)?key(?:file|path)?$/, 'tlskey')
}
