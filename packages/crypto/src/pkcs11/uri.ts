/**
 * Addresses of keys in PKCS#11 modules (RFC 7512): `pkcs11:token=bank;object=alice?module-path=/usr/lib/module.so`.
 * @module
 */
import { concatBytes, fromHex, utf8 } from '@bcos-ts/common'
import { InvalidKeyUriError } from '../errors.ts'

const TOKEN_ATTRIBUTES = [
  'manufacturer',
  'model',
  'serial',
  'slot-id',
  'slot-description',
  'slot-manufacturer',
  'library-description',
  'library-manufacturer',
  'library-version',
] as const

/** What selects a token beside its label, with the names of RFC 7512. */
export type TokenAttribute = (typeof TOKEN_ATTRIBUTES)[number]

/** Where a key is. */
export interface Pkcs11Key {
  /** Path of the PKCS#11 module of the vendor, such as `/usr/lib/softhsm/libsofthsm2.so`. */
  readonly module: string
  /** Label of the token. Empty for the only token that matches `tokenAttributes`. */
  readonly token: string
  /** Further attributes that select the token. All of them must match. `slot-id` is decimal, and `library-version` is `major.minor`. */
  readonly tokenAttributes?: Readonly<Partial<Record<TokenAttribute, string>>>
  /** Label of the key pair. It can be empty when there is an `id`. */
  readonly key: string
  /** `CKA_ID` of the key pair. */
  readonly id?: Uint8Array
}

/** What a `pkcs11:` URI (RFC 7512) says about a key. */
export interface Pkcs11Uri extends Pkcs11Key {
  /** File with the PIN. */
  readonly pinFile?: string
  /** For a key on SM2: the vendor's number of the mechanism that signs a digest. PKCS#11 defines none. */
  readonly sm2Mechanism?: number
  /** From `x-deadline`: the time that a slow token gets for a call, where a program would give it less. */
  readonly deadlineMs?: number
}

const SCHEME = 'pkcs11:'
const PATH_NAMES: ReadonlySet<string> = new Set([
  'token',
  'object',
  'type',
  'id',
  ...TOKEN_ATTRIBUTES,
])

/** Whether a text is the address of a key in a PKCS#11 module, and not the path of a file. */
export function isPkcs11Uri(text: string): boolean {
  return text.startsWith(SCHEME)
}

/** Parses a `pkcs11:` URI, or throws `CRYPTO_INVALID_KEY_URI`. The error never contains the URI, because someone may have written a PIN into it. */
export function readPkcs11Uri(uri: string): Pkcs11Uri {
  if (!isPkcs11Uri(uri)) throw new InvalidKeyUriError(`it does not start with ${SCHEME}`)
  const [path = '', query = ''] = uri.slice(SCHEME.length).split(/\?(.*)/s)
  const [selectors, options] = [attributesOf(path, ';'), attributesOf(query, '&')]
  // An unknown selector matches nothing. Unknown options, such as those of vendors, have no effect.
  const unknown = [...selectors.keys()].find((name) => !PATH_NAMES.has(name))
  if (unknown !== undefined) {
    throw new InvalidKeyUriError(`${unknown} is not one of ${[...PATH_NAMES].join(', ')}`)
  }
  const module = required(options, 'module-path')
  if (decoded('type', selectors.get('type') ?? 'private') !== 'private') {
    throw new InvalidKeyUriError('the type of a key that signs is private')
  }
  const id = selectors.get('id')
  const source = options.get('pin-source')
  const tokenAttributes = TOKEN_ATTRIBUTES.flatMap((name) => {
    const value = selectors.get(name)
    return value === undefined ? [] : [[name, normalised(name, decoded(name, value))] as const]
  })
  const hasOthers = tokenAttributes.length > 0
  const token = selectors.get('token')
  if (token === '' && !hasOthers) throw new InvalidKeyUriError('token is missing')
  return {
    module,
    token: decoded('token', token ?? ''),
    key: id ? decoded('object', selectors.get('object') ?? '') : required(selectors, 'object'),
    ...(id && { id: bytesOf(id) }),
    ...(hasOthers && { tokenAttributes: Object.fromEntries(tokenAttributes) }),
    ...sm2MechanismOf(options.get('x-sm2-mechanism')),
    ...deadlineOf(options.get('x-deadline')),
    ...(source !== undefined && {
      pinFile: decoded('pin-source', source).replace(/^file:(?:\/\/(?=\/))?/, ''),
    }),
  }
}

/** The highest `x-deadline` in a URI. It is below the 30 s after which the process of a module is replaced. */
const DEADLINE_SECONDS_MAX = 25

function deadlineOf(text: string | undefined): Pick<Pkcs11Uri, 'deadlineMs'> {
  if (text === undefined) return {}
  if (/^[1-9]\d?$/.test(text) && Number(text) <= DEADLINE_SECONDS_MAX)
    return { deadlineMs: 1000 * Number(text) }
  throw new InvalidKeyUriError(
    `x-deadline is not a number of seconds from 1 to ${DEADLINE_SECONDS_MAX}`,
  )
}

function sm2MechanismOf(text: string | undefined): Pick<Pkcs11Uri, 'sm2Mechanism'> {
  if (text === undefined) return {}
  if (/^0x[\da-f]{1,8}$/i.test(text)) return { sm2Mechanism: Number(text) }
  throw new InvalidKeyUriError('x-sm2-mechanism is not a hexadecimal number such as 0x80000001')
}

/** Splits the path or the query of a URI into attributes. Their values are not decoded yet. */
function attributesOf(text: string, separator: string): ReadonlyMap<string, string> {
  const attributes = new Map<string, string>()
  for (const part of text.split(separator)) {
    if (part === '') continue
    const [name = '', value = ''] = part.split(/=(.*)/s)
    if (name === 'pin-value') {
      throw new InvalidKeyUriError(
        'a PIN in the address can be seen by others: write it into a file, and name the file with pin-source',
      )
    }
    attributes.set(name, value)
  }
  return attributes
}

function required(attributes: ReadonlyMap<string, string>, name: string): string {
  const value = attributes.get(name) ?? ''
  if (value === '') throw new InvalidKeyUriError(`${name} is missing`)
  return decoded(name, value)
}

/** Numbers in the form in which they are compared. A version without its minor part means 0. */
function normalised(name: TokenAttribute, value: string): string {
  if (name !== 'slot-id' && name !== 'library-version') return value
  const [, first, minor = '0'] =
    (name === 'slot-id' ? /^(\d+)$/ : /^(\d+)(?:\.(\d+))?$/).exec(value) ?? []
  if (first === undefined) throw new InvalidKeyUriError(`${name} is not a decimal number`)
  return name === 'slot-id' ? `${BigInt(first)}` : `${Number(first)}.${Number(minor)}`
}

/** Decodes a percent-encoded value to bytes, because the id of a key is any bytes, not text. */
function bytesOf(value: string): Uint8Array {
  const pieces = value.split(/%([\da-f]{2})/i)
  return concatBytes(
    ...pieces.map((piece, i) => (i % 2 === 1 ? fromHex(piece) : utf8(decoded('id', piece)))),
  )
}

function decoded(name: string, value: string): string {
  try {
    return decodeURIComponent(value)
  } catch {
    throw new InvalidKeyUriError(`the value of ${name} has an invalid % sequence`)
  }
}
