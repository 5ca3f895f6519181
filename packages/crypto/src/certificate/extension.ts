import { InvalidArgumentError } from '@bcos-ts/common/internal'
/**
 * Certificate extensions (RFC 5280 §4.2) that chains of 2.x use.
 * @module
 */
import {
  type BasicConstraints,
  type Extension,
  KEY_USES,
  type KeyUse,
} from '@bcos-ts/common/internal/crypto'
import { sha1 } from '@noble/hashes/legacy.js'
import { assertChoice } from '../arguments.ts'
import { OID } from '../der/oid.ts'
import { DerReader } from '../der/read.ts'
import { implicitTag, TAG } from '../der/tag.ts'
import * as der from '../der/write.ts'

export type { BasicConstraints, Extension, KeyUse }

function extension(oid: string, value: Uint8Array, isCritical: boolean = false): Extension {
  return { oid, isCritical, value }
}

/** The extension that says whether the subject may issue certificates. It sets no path length. */
export function basicConstraints(isCa: boolean, isCritical: boolean = false): Extension {
  const value = isCa ? der.sequence(der.boolean(true)) : der.sequence()
  return extension(OID.basicConstraints, value, isCritical)
}

/** The extension that limits the subject's key to these uses. It is not marked as critical. */
export function keyUsage(...uses: readonly KeyUse[]): Extension {
  for (const use of uses) assertChoice(use, 'each use', KEY_USES)
  let bits = 0
  for (const use of uses) bits |= 1 << (15 - KEY_USES.indexOf(use))
  // Trailing zeros of named bits are removed (X.690 §11.2.2).
  const unused = bits === 0 ? 16 : 31 - Math.clz32(bits & -bits)
  const bytes = Uint8Array.of(bits >> 8, bits).subarray(0, 2 - (unused >> 3))
  return extension(OID.keyUsage, der.bitString(bytes, unused & 7))
}

/** SHA-1 of the subject's public key. Distinguishes certificates with equal names (RFC 5280 §4.2.1.2). */
export function keyIdentifierOf(publicKeyInfo: Uint8Array): Uint8Array {
  const spki = new DerReader(publicKeyInfo, 'public key').sequence()
  spki.element()
  return sha1(spki.bytesOfBits())
}

/** Names the subject's key by its SHA-1, given its SubjectPublicKeyInfo (RFC 5280 §4.2.1.2). */
export function subjectKeyIdentifier(publicKeyInfo: Uint8Array): Extension {
  return extension(OID.subjectKeyIdentifier, der.octetString(keyIdentifierOf(publicKeyInfo)))
}

/** Names the issuer's key by its SHA-1, given its SubjectPublicKeyInfo (RFC 5280 §4.2.1.1). */
export function authorityKeyIdentifier(issuerKeyInfo: Uint8Array): Extension {
  const identifier = der.element(implicitTag(0), keyIdentifierOf(issuerKeyInfo))
  return extension(OID.authorityKeyIdentifier, der.sequence(identifier))
}

export function encodeExtensions(extensions: readonly Extension[]): Uint8Array {
  const items = extensions.map(({ oid, isCritical, value }) => {
    const critical = isCritical ? [der.boolean(true)] : []
    return der.sequence(der.oid(oid), ...critical, der.octetString(value))
  })
  return der.explicit(3, der.sequence(...items))
}

/** Reads `Extensions`. Refuses duplicate extensions. */
export function readExtensions(reader: DerReader): readonly Extension[] {
  const list = reader.sequence()
  const found: Extension[] = []
  while (!list.isAtEnd) {
    const item = list.sequence()
    const oid = item.oid()
    const isCritical = item.nextTag === TAG.boolean && item.boolean()
    if (found.some((other) => other.oid === oid)) item.fail(`the extension ${oid} comes twice`)
    found.push({ oid, isCritical, value: item.octets() })
    item.end()
  }
  return found
}

export function valueOf(extensions: readonly Extension[], oid: string): DerReader | undefined {
  const found = extensions.find((one) => one.oid === oid)
  return found && new DerReader(found.value, `extension ${oid}`)
}

export function readBasicConstraints(
  extensions: readonly Extension[],
): BasicConstraints | undefined {
  const body = valueOf(extensions, OID.basicConstraints)?.sequence()
  if (body === undefined) return undefined
  const isCa = body.nextTag === TAG.boolean && body.boolean()
  const pathLength = body.isAtEnd ? undefined : body.count()
  return { isCa, pathLength }
}

export function readKeyUsage(extensions: readonly Extension[]): readonly KeyUse[] | undefined {
  const bits = valueOf(extensions, OID.keyUsage)?.bits()
  if (bits === undefined) return undefined
  return KEY_USES.filter((_, i) => ((bits.bytes[i >> 3] ?? 0) & (0x80 >> (i & 7))) !== 0)
}

const PURPOSES: Readonly<Record<string, string>> = {
  serverAuth: '1.3.6.1.5.5.7.3.1',
  clientAuth: '1.3.6.1.5.5.7.3.2',
  codeSigning: '1.3.6.1.5.5.7.3.3',
  emailProtection: '1.3.6.1.5.5.7.3.4',
  timeStamping: '1.3.6.1.5.5.7.3.8',
  OCSPSigning: '1.3.6.1.5.5.7.3.9',
  documentSigning: '1.3.6.1.5.5.7.3.36',
} satisfies Record<Exclude<ExtendedKeyUsage, `${number}.${string}`>, string>

/** A purpose of a key by its name (RFC 5280 §4.2.1.12, RFC 9336), or by its object identifier. */
export type ExtendedKeyUsage =
  | 'serverAuth'
  | 'clientAuth'
  | 'codeSigning'
  | 'emailProtection'
  | 'timeStamping'
  | 'OCSPSigning'
  | 'documentSigning'
  | `${number}.${string}`

/** The critical extension that limits a certificate to these purposes. */
export function extendedKeyUsage(purposes: readonly ExtendedKeyUsage[]): Extension {
  assertExtendedKeyUsages(purposes)
  if (!purposes?.length) throw new InvalidArgumentError('extendedKeyUsages', 'must name a purpose')
  const value = der.sequence(...purposes.map((one) => der.oid(PURPOSES[one] ?? one)))
  return extension(OID.extendedKeyUsage, value, true)
}

/** The name of a purpose, or its object identifier if it has none. */
export function purposeNameOf(oid: string): string {
  return Object.keys(PURPOSES).find((name) => PURPOSES[name] === oid) ?? oid
}

/** Throws `COMMON_INVALID_ARGUMENT` unless the value is absent, or a list of purposes. */
export function assertExtendedKeyUsages(list: unknown): void {
  const names = Object.keys(PURPOSES)
  const isPurpose = (one: unknown): boolean =>
    typeof one === 'string' && (names.includes(one) || /^\d(?:\.\d+)+$/.test(one))
  if (list === undefined || (Array.isArray(list) && list.every(isPurpose))) return
  throw new InvalidArgumentError(
    'extendedKeyUsages',
    `must be an array of object identifiers, or of the names ${names.join(', ')}`,
  )
}

/** The object identifiers of the extended key usage; `undefined` without it, which permits every purpose. */
export function readPurposes(extensions: readonly Extension[]): readonly string[] | undefined {
  const list = valueOf(extensions, OID.extendedKeyUsage)?.sequence()
  if (list === undefined) return undefined
  const purposes: string[] = []
  while (!list.isAtEnd) purposes.push(list.oid())
  return purposes
}
