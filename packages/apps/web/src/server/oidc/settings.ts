/**
 * Reads the file that describes the company's OpenID Connect provider.
 * @module
 */
import { dirname, resolve } from 'node:path'
import { recordOf } from '@bcos-ts/common/internal'
import { readText, UnreadableFileError } from '@bcos-ts/shell/internal'
import { readJsonFile } from '../json-file.ts'
import { isOwnHost } from '../origin-check.ts'

const KEYS: readonly string[] = [
  'issuer',
  'clientId',
  'clientSecretFile',
  'clientAuthentication',
  'publicUrl',
  'rolesClaim',
  'rolesPrefix',
  'scope',
  'sessionMinutes',
]
const METHODS: readonly string[] = ['client_secret_basic', 'client_secret_post']
const SESSION_MINUTES = 60
const SESSION_MINUTES_MAX = 720

export interface OidcSettings {
  readonly issuer: URL
  readonly clientId: string
  readonly clientSecret: string
  /** How the secret is sent. If it is empty, the provider's list decides. */
  readonly clientAuthentication: string
  /** Where browsers open the console. Its path ends with a slash. */
  readonly publicUrl: URL
  readonly rolesClaim: string
  readonly rolesPrefix: string
  readonly scope: string
  readonly sessionMs: number
}

/** Reads and checks the settings of the provider. Throws `CLI_FILE_UNREADABLE`, which names the wrong key. */
export async function readOidcSettings(file: string): Promise<OidcSettings> {
  const given = recordOf(await readJsonFile(file))
  const refuse = (reason: string): never => {
    throw new UnreadableFileError(file, reason)
  }
  const text = (key: string, preset?: string): string => {
    const value = given[key] ?? preset
    const isValid = typeof value === 'string' && (value !== '' || preset === '')
    return isValid ? value : refuse(`"${key}" needs a text`)
  }
  const address = (key: string): URL =>
    safeUrlOf(text(key)) ??
    refuse(`"${key}" needs an address with https:// and no query; http:// is only for this machine`)
  const unknown = Object.keys(given).find((key) => !KEYS.includes(key))
  if (unknown !== undefined) refuse(`"${unknown}" is none of the keys ${KEYS.join(', ')}`)
  const minutes = Number(given['sessionMinutes'] ?? SESSION_MINUTES)
  if (!(minutes >= 1 && minutes <= SESSION_MINUTES_MAX))
    refuse(`"sessionMinutes" needs a number from 1 to ${SESSION_MINUTES_MAX}`)
  const clientAuthentication = text('clientAuthentication', '')
  if (!['', ...METHODS].includes(clientAuthentication))
    refuse(`"clientAuthentication" needs ${METHODS.join(' or ')}`)
  const scopes = new Set(['openid', ...text('scope', 'profile email').trim().split(/\s+/)])
  const secretFile = resolve(dirname(file), text('clientSecretFile').trim())
  return {
    issuer: address('issuer'),
    clientId: text('clientId').trim(),
    clientAuthentication,
    publicUrl: new URL(address('publicUrl').href.replace(/\/?$/, '/')),
    rolesClaim: text('rolesClaim').trim(),
    // Without a prefix, the administrator of another application would be one here too.
    rolesPrefix: given['rolesPrefix'] === '' ? '' : text('rolesPrefix', 'bcos:'),
    scope: [...scopes].join(' '),
    sessionMs: minutes * 60_000,
    clientSecret: (await readText(secretFile)).trim() || refuse(`${secretFile} is empty`),
  }
}

function safeUrlOf(text: string): URL | undefined {
  const url = URL.parse(text)
  if (url === null || /[?#]/.test(text)) return undefined
  const isSafe = url.protocol === 'https:' || (url.protocol === 'http:' && isOwnHost(url.hostname))
  return isSafe && url.username + url.password === '' ? url : undefined
}
