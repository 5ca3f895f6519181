/** The two curves of chain keys. */
export type Curve = 'secp256k1' | 'sm2'

/** One attribute of a name: `2.5.4.3` is the common name. */
export interface NameAttribute {
  readonly oid: string
  readonly text: string
}

/** Subject or issuer of a certificate. */
export interface DistinguishedName {
  readonly attributes: readonly NameAttribute[]
  readonly commonName: string | undefined
  readonly organization: string | undefined
  readonly organizationalUnit: string | undefined
  /** `/CN=node0/O=fisco-bcos/OU=node`: the one-line form of OpenSSL. 2.x compares names in this form. */
  readonly oneLine: string
  /** DER of the name. Names are equal when their DER is equal. */
  readonly der: Uint8Array
}

/** An extension of a certificate (RFC 5280 §4.2). */
export interface Extension {
  readonly oid: string
  readonly isCritical: boolean
  /** Content of the octet string: DER of the extension's type. */
  readonly value: Uint8Array
}

/** Whether a certificate may issue others. */
export interface BasicConstraints {
  readonly isCa: boolean
  /** Maximum number of certificate authorities below; no limit when absent. */
  readonly pathLength: number | undefined
}

/** Key uses in the order of their bits (RFC 5280 §4.2.1.3). */
export const KEY_USES = [
  'digitalSignature',
  'nonRepudiation',
  'keyEncipherment',
  'dataEncipherment',
  'keyAgreement',
  'keyCertSign',
  'cRLSign',
  'encipherOnly',
  'decipherOnly',
] as const

/** What a key may be used for. */
export type KeyUse = (typeof KEY_USES)[number]

/** Public key of a certificate: `ec` on a curve of the chain, `rsa`, or `other`, which is kept as bytes. */
export type CertificateKey =
  | {
      readonly kind: 'ec'
      readonly curve: Curve
      /** X || Y, 64 bytes. */
      readonly publicKey: Uint8Array
      /** 128 lower-case hexadecimal digits: the node id on the chain. */
      readonly nodeId: string
    }
  | { readonly kind: 'rsa'; readonly bits: number }
  | { readonly kind: 'other'; readonly algorithm: string }

/** A parsed certificate (X.509 v1 or v3, RFC 5280 §4.1). */
export interface Certificate {
  /** DER of the complete certificate. */
  readonly der: Uint8Array
  /** The signed part. */
  readonly tbs: Uint8Array
  readonly version: 1 | 2 | 3
  readonly serialNumber: bigint
  readonly issuer: DistinguishedName
  readonly subject: DistinguishedName
  /** Milliseconds since 1970. */
  readonly notBeforeMs: number
  readonly notAfterMs: number
  readonly key: CertificateKey
  /** SubjectPublicKeyInfo. */
  readonly publicKeyInfo: Uint8Array
  readonly extensions: readonly Extension[]
  /** `undefined` in version 1, which has no extensions. */
  readonly basicConstraints: BasicConstraints | undefined
  readonly keyUsage: readonly KeyUse[] | undefined
  /** Whether basicConstraints contain CA:TRUE. The chain CA of version 1 has no basicConstraints. */
  readonly isCa: boolean
  /** Object identifier. */
  readonly signatureAlgorithm: string
  readonly signature: Uint8Array
}
