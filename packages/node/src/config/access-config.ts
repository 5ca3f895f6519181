import { configuredPath } from '@bcos-ts/chain-data/internal'
import type { IniEntry, IniFile } from '@bcos-ts/protocol/internal/ini'
import {
  type AccessRules,
  GROUPS_FORM,
  isAddressRange,
  isSafeKeyUrl,
  METHODS_FORM,
  parseGroups,
  parseMethods,
  parseOrigin,
} from '@bcos-ts/rpc/internal'

/** Who can use the JSON-RPC port, and how. */
export interface AccessConfig {
  /** Web pages and browser extensions that may connect, such as `https://explorer.example`. */
  readonly allowedOrigins: readonly string[]
  /** Paths of the files for TLS. @default plain HTTP */
  readonly tls?: { readonly key: string; readonly certificate: string } | undefined
  /** @default none */
  readonly trustedProxies?: readonly string[] | undefined
  /** @default every client may call every method */
  readonly access?: AccessRules | undefined
}

const RATE_DEFAULT = 100
const RATE = { min: 0, max: 1_000_000_000 }
const JWT_KEYS = [
  'issuer',
  'audience',
  'keys',
  'keys_ca',
  'methods',
  'methods_claim',
  'methods_prefix',
  'groups',
  'rate',
].map((key) => `jwt_${key}`)

/** The keys of `[rpc]` that give rights to clients. */
export const RULE_KEYS: readonly string[] = [
  'anonymous_methods',
  'anonymous_groups',
  'anonymous_rate',
  ...JWT_KEYS,
]

export function readAccessConfig(ini: IniFile): AccessConfig {
  const access = readRules(ini)
  const proxies = ini.list('rpc', 'trusted_proxy').map((entry) => {
    if (isAddressRange(entry.value)) return entry.value
    throw ini.invalid(entry, 'an IP address, or a range such as 10.0.0.0/8')
  })
  return {
    allowedOrigins: ini
      .list('rpc', 'allowed_origin')
      .filter((one) => !isPattern(one))
      .map((one) => readOrigin(ini, one, access)),
    tls: readTls(ini),
    trustedProxies: proxies.length === 0 ? undefined : proxies,
    access,
  }
}

const hasAny = (ini: IniFile, keys: readonly string[]): boolean =>
  ini.entry(...keys.map((key) => `rpc.${key}`)) !== undefined

const pathOf = (ini: IniFile, entry: IniEntry): string => configuredPath(ini, entry) ?? entry.value

/** Whether an allowed origin is a pattern, which only causes a warning: files with such an entry have always started the node. */
function isPattern({ value }: IniEntry): boolean {
  return parseOrigin(value) === undefined && URL.canParse(value) && new URL(value).origin === value
}

export function originWarnings(ini: IniFile): readonly string[] {
  return ini
    .list('rpc', 'allowed_origin')
    .filter(isPattern)
    .map(
      ({ key, line }) =>
        `${ini.file}:${line}: rpc.${key} has no effect: patterns match nothing, so name each origin`,
    )
}

function readOrigin(ini: IniFile, entry: IniEntry, access: AccessRules | undefined): string {
  const origin = entry.value === '*' && access !== undefined ? '*' : parseOrigin(entry.value)
  if (origin !== undefined) return origin
  throw ini.invalid(
    entry,
    'the origin of a web page, such as https://explorer.example, or chrome-extension://ID, without a path or a pattern; * alone needs rpc.anonymous_methods',
  )
}

function readTls(ini: IniFile): AccessConfig['tls'] {
  if (!hasAny(ini, ['tls_cert', 'tls_key'])) return undefined
  return {
    certificate: pathOf(ini, ini.required('rpc.tls_cert', 'the file of a certificate')),
    key: pathOf(ini, ini.required('rpc.tls_key', 'the file with the key of rpc.tls_cert')),
  }
}

/** Reads the rights of clients from `[rpc]`. Incomplete rules would leave the port open, so they are refused. */
function readRules(ini: IniFile): AccessRules | undefined {
  if (!hasAny(ini, RULE_KEYS)) return undefined
  const anonymous = readRights(ini, 'rpc.anonymous')
  return hasAny(ini, JWT_KEYS) ? { anonymous, jwt: readJwt(ini) } : { anonymous }
}

function readJwt(ini: IniFile): AccessRules['jwt'] {
  const text = (key: string, expected: string): string => {
    const entry = ini.required(`rpc.${key}`, expected)
    const value = bareValueOf(entry)
    if (value === '') throw ini.invalid(entry, expected)
    return value
  }
  const has = (key: string): boolean => hasAny(ini, [key])
  // By default the claim `roles` is required. Many issuers give a JWT to every application, so the audience alone is enough only if the
  // setting is `none`.
  const claim =
    has('jwt_methods_claim') || has('jwt_methods_prefix')
      ? text('jwt_methods_claim', 'the name of a claim, such as roles or scope, or none')
      : 'roles'
  return {
    issuer: text('jwt_issuer', 'the claim iss of the tokens'),
    audience: text('jwt_audience', 'the claim aud of the tokens'),
    keys: readKeys(ini),
    ...(has('jwt_keys_ca') && {
      keysCa: pathOf(ini, ini.required('rpc.jwt_keys_ca', 'the file of a root certificate')),
    }),
    ...readRights(ini, 'rpc.jwt'),
    ...(claim !== 'none' && { methodsClaim: claim }),
    ...(has('jwt_methods_prefix') && {
      methodsPrefix: text('jwt_methods_prefix', 'the beginning of roles, such as bcos:'),
    }),
  }
}

/** The value of an entry without quotes and without a comment, which it may have, as a path may. */
function bareValueOf({ value }: IniEntry): string {
  const quoted = /^["'“‘](.*?)["'”’]\s*(?:[;#；].*)?$/.exec(value)
  return quoted?.[1] ?? value.replace(/\s+[;#；].*/, '')
}

function readKeys(ini: IniFile): string {
  const expected = 'the file of a JSON Web Key Set, or its address with https://'
  const entry = ini.required('rpc.jwt_keys', expected)
  const value = bareValueOf(entry)
  if (!value.includes('://')) return pathOf(ini, entry)
  if (isSafeKeyUrl(value)) return value
  throw ini.invalid(entry, expected)
}

function readRights(ini: IniFile, prefix: string): AccessRules['anonymous'] {
  const named = ini.required(`${prefix}_methods`, METHODS_FORM)
  const methods = parseMethods(named.value)
  if (methods === undefined) throw ini.invalid(named, METHODS_FORM)
  const ids = ini.entry(`${prefix}_groups`)
  const groups = ids && parseGroups(ids.value)
  if (ids !== undefined && groups === undefined) throw ini.invalid(ids, GROUPS_FORM)
  return {
    methods,
    ...groups,
    rate: ini.integer(`${prefix}_rate`, RATE_DEFAULT, RATE) || undefined,
  }
}
