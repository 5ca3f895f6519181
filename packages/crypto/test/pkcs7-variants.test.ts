import { Buffer } from 'node:buffer'
import { concatBytes, toHex, utf8 } from '@bcos-ts/common'
import { describe, expect, it } from 'vitest'
import { OID } from '../src/der/oid.ts'
import * as der from '../src/der/write.ts'
import { sha256 } from '../src/hash.ts'
import * as x509 from '../src/internal/certificate.ts'
import { encodeSpki } from '../src/key-file/ec-key.ts'
import { nodePkcs7Engines } from '../src/node/index.ts'
import * as pkcs7 from '../src/pkcs7/index.ts'
import type { CertifiedKeys } from '../src/pkcs7/party.ts'
import { signSm2Digest } from '../src/sm2.ts'
import variants from '../vectors/sm-message-variants.json' with { type: 'json' }
import vectors from '../vectors/sm-messages.json' with { type: 'json' }
import { keysOf, repeating } from './fixed-keys.ts'

const { messageToPem, openEnvelope, sealEnvelope, signMessage, verifyMessage } = pkcs7
const party = (name: keyof typeof vectors.certificates, byte: number) => ({
  keys: keysOf(byte),
  certificate: x509.parseCertificate(Buffer.from(vectors.certificates[name], 'base64')),
})
const [ca, alice, carol] = [party('ca', 1), party('alice', 2), party('carol', 4)]
const content = utf8(vectors.content)
const atMs = 1.79e12
const engines = nodePkcs7Engines()
const byCa = { trustedAuthorities: [ca.certificate], atMs, engines }
const byAlice = { trustedSigners: [alice.certificate], atMs, engines }
const { ofOthers } = variants

function certified(commonName: string, extensions: x509.Extension[], issuer = ca, byte = 6) {
  const keys = keysOf(byte)
  const init = {
    subject: x509.encodeName({ commonName, organization: 'example', organizationalUnit: 'sales' }),
    issuer: issuer.certificate.subject.der,
    serialNumber: 9n,
    notBeforeMs: 0,
    notAfterMs: 4e12,
    publicKeyInfo: encodeSpki(keys),
    extensions,
  }
  return { keys, certificate: x509.makeCertificate(init, x509.ecSigner(issuer.keys)) }
}

const erin = certified('erin', [])
const agencyWith = (...extensions: x509.Extension[]) =>
  certified('agency', [x509.basicConstraints(true), ...extensions], ca, 7)
const critical = (oid: string, value = der.sequence()) => ({ oid, isCritical: true, value })
const sign = (signer: CertifiedKeys, options: Partial<pkcs7.SignMessageOptions> = {}) =>
  signMessage(content, { signers: [signer], atMs, ...options })
const seal = (options: Partial<pkcs7.SealEnvelopeOptions>) =>
  sealEnvelope(content, {
    recipients: [carol.certificate, erin.certificate],
    random: repeating(7),
    engines,
    ...options,
  })

it.each([
  ['empty id', () => sign(alice, { oids: 'cms', userId: '' })],
  ['id shop', () => sign(alice, { oids: 'cms', userId: 'shop' })],
  ['no certificates', () => sign(alice, { oids: 'cms', hasSignerCertificates: false })],
  ['key id', () => seal({ oids: 'cms', recipientId: 'keyId', keyFormat: 'c1c2c3' })],
  ['cfca', () => seal({ profile: 'cfca' })],
  ['cfca c1c2c3', () => seal({ profile: 'cfca', keyFormat: 'c1c2c3' })],
] as const)('writes the message "%s" that another library has read', (name, write) => {
  expect(toHex(sha256(write()))).toBe(variants.readByOthers[name].sha256)
})

describe('the form of a message', () => {
  const message = sign(alice)
  const pem = messageToPem(message)
  const zeros = new Uint8Array(999)
  const streamed = Buffer.from(
    vectors.ofOthers['Bouncy Castle: signed attached streamed'],
    'base64',
  )

  it.each<[string, Uint8Array | string]>([
    ['DER before zeros', concatBytes(message, zeros)],
    ['BER before zeros', concatBytes(streamed, zeros)],
    ['the hexadecimal string of a PDF', `<${toHex(message).toUpperCase()}\n00000>`],
    ['PEM from JSON', pem.replaceAll('\n', '\\r\\n')],
    ['PEM with another label', pem.replaceAll('PKCS7', 'PKCS #7 SIGNED DATA')],
    ['PEM in UTF-16', Buffer.from(`\uFEFF${pem}`, 'utf16le')],
    ['base64 after a byte-order mark', utf8(`\uFEFF${Buffer.from(message).toString('base64')}`)],
    ['S/MIME', `Content-Type: application/pkcs7-mime\n${pem.replaceAll(/-----.*/g, '')}`],
  ])('may be %s', (_, form) => {
    expect(verifyMessage(form, byCa).content).toEqual(content)
  })

  it('may not hide other bytes in its padding', () => {
    expect(() => verifyMessage(concatBytes(message, zeros.with(500, 1)), byCa)).toThrow(
      `pass only the first ${message.length} bytes`,
    )
  })

  it('is named if it is S/MIME with several parts', () => {
    expect(() => verifyMessage('Content-Type: multipart/signed\n\n', byCa)).toThrow('-outform DER')
  })
})

describe('the SM2 id', () => {
  it.each([
    ['OpenSSL: empty id', '', "pass userId: ''"],
    ['OpenSSL: id shop', utf8('shop'), 'pass it as userId'],
  ] as const)('of "%s" must be given', (name, userId, advice) => {
    const message = ofOthers[name]
    expect(verifyMessage(message, { ...byAlice, userId }).content).toEqual(content)
    expect(() => verifyMessage(message, byAlice)).toThrow(advice)
    expect(() => verifyMessage(message, { ...byAlice, userId, atMs: 5e12 })).toThrow('expired')
    expect(() => verifyMessage(sign(alice), { ...byAlice, userId })).toThrow('standard SM2 id')
  })

  it('is named if the signer has hashed none', () => {
    expect(() => verifyMessage(ofOthers['OpenSSL: bare digest'], byAlice)).toThrow(
      'bare SM3 digest',
    )
  })

  it('reaches a key in a token', () => {
    const signDigest = (digest: Uint8Array) => signSm2Digest(digest, alice.keys.secretKey)
    const token = { address: '', signDigest, sign: signDigest, derive: signDigest, close() {} }
    const keys = { publicKey: alice.keys.publicKey, secretKey: new Uint8Array(), token }
    const message = sign({ ...alice, keys }, { userId: 'shop' })
    expect(verifyMessage(message, { ...byAlice, userId: 'shop' }).content).toEqual(content)
  })
})

describe('a critical extension', () => {
  it.each(['2.5.29.31', '2.5.29.32', '2.5.29.33', '2.5.29.54'])('may be %s', (oid) => {
    const agency = agencyWith(critical(oid))
    const message = sign(certified('erin', [critical(oid)], agency), {
      intermediates: [agency.certificate],
    })
    expect(verifyMessage(message, byCa).signers[0].chain).toHaveLength(3)
    expect(() => verifyMessage(message, byAlice)).toThrow('is not among trustedSigners')
  })

  it('is named if it is refused', () => {
    const message = sign(certified('erin', [critical('2.5.29.36'), critical('1.2.3.4')]))
    expect(() => verifyMessage(message, byCa)).toThrow('2.5.29.36 (policyConstraints) and 1.2.3.4')
  })
})

describe('the carried certificates', () => {
  /** Makes the serial number of `certified` negative. */
  const unreadable = (certificate: x509.Certificate) => ({
    ...certificate,
    der: Buffer.from(toHex(certificate.der).replace('020109', '020189'), 'hex'),
  })

  it('may include an unreadable one that is not needed', () => {
    const message = ofOthers['OpenSSL: key id, beside a negative serial number']
    expect(verifyMessage(message, byCa).content).toEqual(content)
    const intermediates = [certified('odd', [critical(OID.subjectKeyIdentifier)]).certificate]
    expect(verifyMessage(message, { ...byCa, intermediates }).content).toEqual(content)
  })

  it('give the reason why a needed one cannot be read', () => {
    const agency = agencyWith()
    for (const message of [
      sign({ ...erin, certificate: unreadable(erin.certificate) }),
      sign(certified('erin', [], agency), { intermediates: [unreadable(agency.certificate)] }),
    ])
      expect(() => verifyMessage(message, byCa)).toThrow(/cannot be read.*is negative/)
  })

  it('can be left out, if the verifier has them', () => {
    const message = sign(alice, { hasSignerCertificates: false })
    expect(verifyMessage(message, byAlice).content).toEqual(content)
    expect(() => verifyMessage(message, byCa)).toThrow('pass it in intermediates')
  })
})

describe('an envelope with key ids', () => {
  it.each(['asn1', 'c1c2c3', 'c1c3c2'] as const)('opens with a key in %s', (keyFormat) => {
    const envelope = seal({ profile: 'cfca', keyFormat })
    for (const recipient of [carol, erin])
      expect(openEnvelope(envelope, { recipient, engines })).toEqual(content)
    expect(() => openEnvelope(envelope, { recipient: alice })).toThrow('is not for the certificate')
  })

  it('has the id that a certificate states, and opens with that of its key too', () => {
    const value = der.octetString(utf8('chosen by the authority'))
    const recipient = certified('erin', [
      { oid: OID.subjectKeyIdentifier, isCritical: false, value },
    ])
    const stated = seal({ recipients: [recipient.certificate], recipientId: 'keyId' })
    expect(Buffer.from(stated).includes('chosen by the authority')).toBe(true)
    for (const envelope of [stated, seal({ profile: 'cfca' })])
      expect(openEnvelope(envelope, { recipient, engines })).toEqual(content)
  })
})

describe('without options, verifyMessage refuses', () => {
  const server = x509.extendedKeyUsage(['serverAuth'])

  it('signed attributes without the content type', () => {
    const message = ofOthers['Bouncy Castle: no content type']
    const lenient = { ...byAlice, checksContentType: false }
    expect(verifyMessage(message, lenient).content).toEqual(content)
    expect(() => verifyMessage(message, byAlice)).toThrow('without the content type')
    for (const hasAttributes of [true, false])
      expect(verifyMessage(sign(alice, { hasAttributes }), byAlice).content).toEqual(content)
  })

  it('a signer or an authority with another extended key usage', () => {
    const [signer, agency] = [certified('erin', [server]), agencyWith(server)]
    const below = sign(certified('erin', [], agency), { intermediates: [agency.certificate] })
    for (const [message, trust] of [
      [sign(signer), byCa],
      [sign(signer), { trustedSigners: [signer.certificate], atMs }],
      [below, byCa],
    ] as const) {
      const named = { ...trust, extendedKeyUsages: ['serverAuth'] as const }
      expect(verifyMessage(message, named).content).toEqual(content)
      expect(() => verifyMessage(message, trust)).toThrow('permits only [serverAuth]')
    }
  })

  it('no signer whose certificate permits a wanted usage, or all', () => {
    const usages = ['1.3.6.1.5.5.7.3.4', '1.3.6.1.5.5.7.3.36', '2.5.29.37.0']
    const usage = (oid: string) => critical(OID.extendedKeyUsage, der.sequence(der.oid(oid)))
    for (const signer of [erin, ...usages.map((oid) => certified('erin', [usage(oid)]))])
      expect(verifyMessage(sign(signer), byCa).content).toEqual(content)
  })
})

it.each<[string, (wrong: never) => unknown]>([
  ['extendedKeyUsages', (one) => verifyMessage(sign(alice), { ...byCa, extendedKeyUsages: [one] })],
  ['checksContentType', (one) => verifyMessage(sign(alice), { ...byCa, checksContentType: one })],
  ['hasSignerCertificates', (one) => sign(alice, { hasSignerCertificates: one })],
  ['extensions', (one) => certified('erin', one)],
  ['extendedKeyUsages', (one) => x509.extendedKeyUsage([one])],
  ['profile', (one) => seal({ profile: one })],
  ['recipientId', (one) => seal({ recipientId: one })],
])('refuses a wrong value of %s', (name, call) => {
  expect(() => Reflect.apply(call, undefined, ['email'])).toThrow(`${name} must be`)
})
