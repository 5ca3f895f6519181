/**
 * What differs between the two protocols: TLCP 1.1 (GB/T 38636-2020), and the national TLS of 2.x chains
 * (protocol/national-tls §1).
 * @module
 */

/** Names as in the standard. Chains of 2.x call `ECDHE_SM4_CBC_SM3` ECDHE-SM4-SM3. */
export type SuiteName =
  | 'ECC_SM4_GCM_SM3'
  | 'ECC_SM4_CBC_SM3'
  | 'ECDHE_SM4_GCM_SM3'
  | 'ECDHE_SM4_CBC_SM3'

export interface Suite {
  readonly name: SuiteName
  readonly code: number
  /**
   * `ecc`: the client encrypts a secret for the server's encryption certificate. `ecdhe`: SM2 key agreement, for which both
   * sides need both certificates.
   */
  readonly exchange: 'ecc' | 'ecdhe'
  readonly mode: 'gcm' | 'cbc'
}

export const SUITES: Readonly<Record<SuiteName, Suite>> = {
  ECC_SM4_GCM_SM3: { name: 'ECC_SM4_GCM_SM3', code: 0xe053, exchange: 'ecc', mode: 'gcm' },
  ECC_SM4_CBC_SM3: { name: 'ECC_SM4_CBC_SM3', code: 0xe013, exchange: 'ecc', mode: 'cbc' },
  ECDHE_SM4_GCM_SM3: { name: 'ECDHE_SM4_GCM_SM3', code: 0xe051, exchange: 'ecdhe', mode: 'gcm' },
  ECDHE_SM4_CBC_SM3: { name: 'ECDHE_SM4_CBC_SM3', code: 0xe011, exchange: 'ecdhe', mode: 'cbc' },
}

/**
 * What the signature of a client covers. `digest`: identity of the signer, and SM3 of all messages. `messages`: identity,
 * and the messages themselves. `bare-digest`: SM3 of all messages without an identity.
 */
export type ProofForm = 'digest' | 'messages' | 'bare-digest'

/** The points in which the dialects of national TLS differ. */
export interface Profile {
  /** Name for logs: `TLCP 1.1`. */
  readonly protocol: string
  /** Version in records and messages. */
  readonly version: number
  /** The suites in the order of preference. */
  readonly suites: readonly SuiteName[]
  /** Number of the curve of SM2. */
  readonly group: number
  /** Number of SM2 with SM3, which precedes signatures; absent in TLCP, whose suites determine it. */
  readonly signatureScheme: number | undefined
  /** Place of the encryption certificate in the message. */
  readonly encryptionCertificate: 'second' | 'last'
  /** The side whose identity comes first in the key agreement. */
  readonly initiator: 'client' | 'server'
  /** The first form is used to sign. All are accepted. */
  readonly proofs: readonly [ProofForm, ...ProofForm[]]
  /** A length precedes the ephemeral key of a client. Servers accept both forms. */
  readonly hasClientKeyLength: boolean
  /** Clients omit the encryption certificate when the suite does not use it. Servers accept both. */
  readonly sendsNeededCertificates: boolean
}

/** The national standard GB/T 38636, for peers other than 2.x nodes and SDKs. */
export const TLCP: Profile = {
  protocol: 'TLCP 1.1',
  version: 0x0101,
  // Suites without client certificates first, because clients offer the others even when they have none.
  suites: ['ECC_SM4_GCM_SM3', 'ECC_SM4_CBC_SM3', 'ECDHE_SM4_GCM_SM3', 'ECDHE_SM4_CBC_SM3'],
  group: 0x0029,
  signatureScheme: undefined,
  encryptionCertificate: 'second',
  initiator: 'server',
  proofs: ['digest', 'messages'],
  hasClientKeyLength: false,
  sendsNeededCertificates: false,
}

/** For clients of GmSSL servers, which expect the messages of clients with certificates in another form. */
export const TLCP_TO_GMSSL: Profile = {
  ...TLCP,
  proofs: ['messages', 'digest'],
  hasClientKeyLength: true,
  sendsNeededCertificates: true,
}

/** The dialect of 2.x nodes and SDKs: TLS 1.2 with SM2, SM3 and SM4. It is not TLCP. */
export const CHAIN_TLS: Profile = {
  protocol: 'national TLS 1.2',
  version: 0x0303,
  // C++ nodes support no other suite with SM2 certificates.
  suites: ['ECDHE_SM4_CBC_SM3'],
  // Standard TLS uses this number for X25519.
  group: 0x001d,
  signatureScheme: 0x0703,
  encryptionCertificate: 'last',
  initiator: 'client',
  proofs: ['bare-digest'],
  hasClientKeyLength: false,
  sendsNeededCertificates: false,
}
