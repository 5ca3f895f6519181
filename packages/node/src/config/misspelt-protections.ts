/**
 * Refuses a misspelt or misplaced setting of encryption, of a list of nodes or SDKs, or of the reach of a port. The node
 * would otherwise start without that protection.
 * @module
 */
import { editDistance } from '@bcos-ts/common/internal'
import {
  ConfigSyntaxError,
  type IniEntry,
  type IniFile,
  nameOf,
} from '@bcos-ts/protocol/internal/ini'

type FileKind = 'node' | 'group'

interface Protection {
  readonly kind: FileKind
  /** The name of the protection's section, and then the name in older files of 2.x. */
  readonly sections: readonly [string, ...string[]]
  /** The keys of the protection. The name of a list ends with `.0`. */
  readonly keys: readonly [string, ...string[]]
  /** Whether an entry that the node does not read was meant for this protection. */
  isMeant(entry: IniEntry): boolean
}

const FILES = { node: 'config.ini', group: 'group.N.ini' } as const
const ENCRYPTION_SECTIONS = ['storage_security', 'data_secure'] as const
const CIPHER = 'cipher_data_key'
/** A node id, or the public key of an SDK. */
const PUBLIC_KEY = /[0-9a-f]{128}/i
const IS_ON = /^["']?(?:true|1|yes|on)\b/i
/** The length up to which a name with two wrong letters counts as another word, and not as a misspelling. */
const SHORT = 8

const PROTECTIONS: readonly Protection[] = [
  {
    kind: 'node',
    sections: ENCRYPTION_SECTIONS,
    keys: ['enable', 'key_manager_ip', 'key_manager_port', CIPHER, 'member_key_id'],
    isMeant({ section, key, value }) {
      if (isNear(key, CIPHER)) return true
      const isInSection = ENCRYPTION_SECTIONS.some(
        (right) => isNear(section, right) || isNear(key, `${right}.enable`),
      )
      if (isInSection && isNear(key, 'member_key_id')) return true
      const isAlike = /^(?:storage|disk|data)?(?:secur|encrypt)/.test(lettersOf(section))
      return IS_ON.test(value) && (isInSection || (isAlike && isNear(key, 'enable')))
    },
  },
  listOf('group', ['sdk_allowlist'], 'public_key', /^sdk/),
  listOf('node', ['certificate_whitelist', 'cal'], 'cal', /(?:white|allow)list/),
  listOf('node', ['certificate_blacklist', 'crl'], 'crl', /(?:black|block|deny)list/),
  keyOfRpc('disable_dynamic_group'),
  keyOfRpc('channel_listen_ip'),
]

function listOf(
  kind: FileKind,
  sections: Protection['sections'],
  prefix: string,
  alike: RegExp,
): Protection {
  return {
    kind,
    sections,
    keys: [`${prefix}.0`],
    isMeant({ section, key, value }) {
      if (isNear(section, sections[0]) || section === sections[1]) return true
      const isAlike = lettersOf(key) === lettersOf(prefix) || alike.test(lettersOf(section + key))
      return isAlike && PUBLIC_KEY.test(value)
    },
  }
}

function keyOfRpc(right: string): Protection {
  return {
    kind: 'node',
    sections: ['rpc'],
    keys: [right],
    isMeant: ({ key }) => isNear(key.replace(/^rpc\./, ''), right),
  }
}

/** Throws `CONFIG_SYNTAX` for a misspelt or misplaced setting that protects the node. Call it before any key is read. */
export function refuseMisspeltProtections(ini: IniFile, kind: FileKind): void {
  for (const entry of ini.unknown()) {
    const { section, key, value, line } = entry
    // An entry that is empty, `false` or 0 asks for no protection.
    if (/^(?:false|0)?$/i.test(value)) continue
    if (PROTECTIONS.some((one) => one.kind === kind && isReadFor(one, entry))) continue
    const meant =
      PROTECTIONS.find((one) => isNear(section, one.sections[0]) && one.isMeant(entry)) ??
      PROTECTIONS.find((one) => one.isMeant(entry))
    if (meant === undefined) continue
    const right = meant.keys.find((one) => isNear(key, one)) ?? meant.keys[0]
    const remedy = `write it as ${right} in the section [${meant.sections[0]}] of ${FILES[meant.kind]}`
    const name = section === '' ? key : nameOf(entry)
    const reason = `${name} is not read, and the node would run without this protection; ${remedy}`
    throw new ConfigSyntaxError(ini.file, line, reason)
  }
}

function isReadFor({ sections, keys }: Protection, { section, key }: IniEntry): boolean {
  const isKey = (right: string) =>
    right.endsWith('.0') ? key.startsWith(right.slice(0, -1)) : key === right
  return sections.includes(section) && keys.some(isKey)
}

function isNear(name: string, right: string): boolean {
  const letters = lettersOf(right)
  const limit = letters.length > SHORT ? 2 : 1
  return editDistance(lettersOf(name), letters, limit) <= limit
}

function lettersOf(name: string): string {
  return name
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/[^a-z]/g, '')
}
