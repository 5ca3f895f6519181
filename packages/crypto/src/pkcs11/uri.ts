/**
 * Addresses of keys in PKCS#11 modules (RFC 7512): `pkcs11:token=bank;object=alice?module-path=/usr/lib/module.so`.
 * @module
 */
import { InvalidKeyUriError } from '../errors.ts'

/** Where a key is. */
export interface Pkcs11Key {
  /** Path of the PKCS#11 module of the vendor, such as `/usr/lib/softhsm/libsofthsm2.so`. */
  readonly module: string
  /** Label of the token. */
  readonly token: string
  /** Label of the key pair. */
  readonly key: string
}

/** What a `pkcs11:` URI (RFC 7512) says about a key. */
export interface Pkcs11Uri extends Pkcs11Key {
  /** File with the PIN. */
  readonly pinFile?: string
}

const SCHEME = 'pkcs11:'
const PATH_NAMES: ReadonlySet<string> = new Set(['token', 'object', 'type'])
const QUERY_NAMES: ReadonlySet<string> = new Set(['module-path', 'pin-source'])

/** Whether a text is the address of a key in a PKCS#11 module, and not the path of a file. */
export function isPkcs11Uri(text: string): boolean {
  return text.startsWith(SCHEME)
}

/** Throws `CRYPTO_INVALID_KEY_URI`. The error never contains the address, because someone may have written a PIN into it. */
export function readPkcs11Uri(uri: string): Pkcs11Uri {
  if (!isPkcs11Uri(uri)) throw new InvalidKeyUriError(`it does not start with ${SCHEME}`)
  const [path = '', query = ''] = uri.slice(SCHEME.length).split(/\?(.*)/s)
  const parts = new Map([
    ...attributesOf(path, ';', PATH_NAMES),
    ...attributesOf(query, '&', QUERY_NAMES),
  ])
  const required = (name: string): string => {
    const value = parts.get(name)
    if (value === undefined || value === '') throw new InvalidKeyUriError(`${name} is missing`)
    return value
  }
  const kind = parts.get('type') ?? 'private'
  if (kind !== 'private') throw new InvalidKeyUriError('the type of a key that signs is private')
  const pinFile = parts.get('pin-source')?.replace(/^file:(?:\/\/(?=\/))?/, '')
  return {
    module: required('module-path'),
    token: required('token'),
    key: required('object'),
    ...(pinFile !== undefined && { pinFile }),
  }
}

function* attributesOf(
  text: string,
  separator: string,
  known: ReadonlySet<string>,
): Generator<readonly [string, string]> {
  for (const part of text.split(separator)) {
    if (part === '') continue
    const [name = '', value = ''] = part.split(/=(.*)/s)
    if (name === 'pin-value') {
      throw new InvalidKeyUriError(
        'a PIN in the address can be seen by others: write it into a file, and name the file with pin-source',
      )
    }
    if (!known.has(name)) {
      throw new InvalidKeyUriError(`${name} is not one of ${[...known].join(', ')}`)
    }
    yield [name, decoded(name, value)]
  }
}

function decoded(name: string, value: string): string {
  try {
    return decodeURIComponent(value)
  } catch {
    throw new InvalidKeyUriError(`the value of ${name} has an invalid % sequence`)
  }
}
