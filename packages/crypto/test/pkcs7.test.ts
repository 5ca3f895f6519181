import { Buffer } from 'node:buffer'
import { equalBytes, toHex, utf8 } from '@bcos-ts/common'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { issueAgency, issueChainCa, issueLeaf, parseCertificate } from '../src/certificate/index.ts'
import { ecSigner } from '../src/certificate/signer.ts'
import { OID } from '../src/der/oid.ts'
import * as der from '../src/der/write.ts'
import { sha256 } from '../src/hash.ts'
import { nodePkcs7Engines } from '../src/node/index.ts'
import { writeContentInfo } from '../src/pkcs7/content-info.ts'
import { portablePkcs7Engines } from '../src/pkcs7/engines.ts'
import {
  messageToPem,
  openEnvelope,
  sealEnvelope,
  signMessage,
  verifyMessage,
} from '../src/pkcs7/index.ts'
import { writeIdentifier } from '../src/pkcs7/party.ts'
import { readSignedData } from '../src/pkcs7/signed-data.ts'
import vectors from '../vectors/sm-messages.json' with { type: 'json' }
import { keysOf, repeating } from './fixed-keys.ts'

const party = (name: keyof typeof vectors.certificates, byte: number) => ({
  keys: keysOf(byte),
  certificate: parseCertificate(Buffer.from(vectors.certificates[name], 'base64')),
})
const ca = party('ca', 1)
const alice = party('alice', 2)
const bob = party('bob', 3)
const carol = party('carol', 4)
const dave = party('dave', 5)
const content = utf8(vectors.content)
const atMs = 1.79e12
const fast = nodePkcs7Engines()
const byCa = { trustedAuthorities: [ca.certificate], atMs, engines: fast }
const byAlice = { trustedSigners: [alice.certificate], atMs, engines: fast }
const recipients = [carol.certificate, dave.certificate]
const code = (name: string): unknown => expect.objectContaining({ code: name })
const ofOthers = (kind: string) =>
  Object.entries(vectors.ofOthers).filter(([name]) => name.includes(kind))

function messageOf(bytes: Uint8Array, ...signerInfos: Uint8Array[]): Uint8Array {
  const inner = der.sequence(der.oid(OID.data), der.explicit(0, der.octetString(bytes)))
  return writeContentInfo(
    'signed',
    'cms',
    der.sequence(der.integer(1), der.setOf(), inner, der.setOf(...signerInfos)),
  )
}

function errorOf(run: () => unknown): unknown {
  try {
    run()
    return undefined
  } catch (error) {
    return error
  }
}

describe.each([
  ['portable', portablePkcs7Engines],
  ['Node.js', fast],
])('messages with the %s engines', (_, engines) => {
  it.each(ofOthers('signed'))('verifies %s', (name, message) => {
    const options = { trustedSigners: [alice.certificate, bob.certificate], atMs, engines }
    const verified = verifyMessage(message, {
      ...options,
      ...(name.includes('detached') && { content }),
    })
    expect(verified.content).toEqual(content)
    expect(verified.signers.map((one) => one.certificate.subject.commonName!).toSorted()).toEqual([
      'alice',
      'bob',
    ])
    expect(() => verifyMessage(message, { ...options, content: content.with(0, 0) })).toThrow(
      code('CRYPTO_MESSAGE_SIGNATURE'),
    )
  })

  it.each(ofOthers('enveloped'))('opens %s', (_name, envelope) => {
    for (const recipient of [carol, dave])
      expect(openEnvelope(envelope, { recipient, engines })).toEqual(content)
  })

  it.each([0, 16, 1000])('seals and signs %i bytes, and reads them from PEM', (length) => {
    const plain = repeating(1).bytes(length)
    const envelope = sealEnvelope(plain, { recipients, engines })
    const pem = messageToPem(signMessage(envelope, { signers: [alice], atMs, engines }))
    const verified = verifyMessage(utf8(pem), { ...byCa, engines })
    expect(verified.signers).toMatchObject([
      { claimedTimeMs: atMs, chain: [alice.certificate, ca.certificate] },
    ])
    expect(openEnvelope(verified.content, { recipient: dave, engines })).toEqual(plain)
  })

  it('gives one error for a wrong padding, a changed key and a wrong secret key', () => {
    const envelope = sealEnvelope(content, {
      recipients: [carol.certificate],
      random: repeating(7),
    })
    const flipped = (at: number) => envelope.with(at, envelope.at(at)! ^ 0x40)
    const stranger = { ...carol, keys: { ...carol.keys, secretKey: dave.keys.secretKey } }
    const errors = [
      // The block before the last one decides the padding. The encrypted key ends 94 bytes before the end.
      ...[-17, -18, -100, -125, -170].map((at) =>
        errorOf(() => openEnvelope(flipped(at), { recipient: carol, engines })),
      ),
      errorOf(() => openEnvelope(envelope, { recipient: stranger, engines })),
    ]
    expect(errors[0]).toEqual(code('CRYPTO_CIPHER'))
    for (const error of errors) expect(error).toStrictEqual(errors[0])
  })
})

it.each(Object.entries(vectors.readByOthers))(
  'writes the "%s" that another library has read',
  (name, read) => {
    const oids = name.includes('cms') ? 'cms' : 'national'
    const message = name.startsWith('signed')
      ? signMessage(content, {
          signers: [alice, bob],
          oids,
          atMs,
          isDetached: name.includes('detached'),
          hasAttributes: name.includes('attributes'),
        })
      : sealEnvelope(content, {
          recipients,
          oids,
          random: repeating(7),
          keyFormat: name.includes('asn1') ? 'asn1' : 'c1c2c3',
          engines: fast,
        })
    expect(toHex(sha256(message))).toBe(read.sha256)
  },
)

describe('trust', () => {
  const sign = (...signers: (typeof alice)[]) => signMessage(content, { signers, engines: fast })
  const validity = { fromMs: 0 }
  const eve = keysOf(6)
  const issuedBy = (authority: Parameters<typeof issueLeaf>[2]) => ({
    keys: eve,
    certificate: issueLeaf({ name: 'alice', role: 'sdk' }, eve, authority, validity),
  })

  it('must be named', () => {
    // @ts-expect-error -- the types demand it too
    expect(() => verifyMessage(sign(alice), {})).toThrow('anybody can sign')
    expect(() => verifyMessage(sign(alice), { trustedSigners: [] })).toThrow('anybody can sign')
  })

  it('does not come from a root in the message, nor from a trusted signer beside a stranger', () => {
    const root = issueChainCa('ca', eve, validity)
    for (const signers of [[issuedBy(root)], [alice, issuedBy(root)]]) {
      const message = signMessage(content, { signers, intermediates: [root.certificate] })
      expect(() => verifyMessage(message, byCa)).toThrow(code('CRYPTO_CERTIFICATE_CHAIN'))
      expect(() => verifyMessage(message, byAlice)).toThrow('is not among trustedSigners')
    }
  })

  it('does not follow from the issuer and serial number of a trusted signer', () => {
    const certificate = {
      ...issuedBy(issueChainCa('ca', eve, validity)).certificate,
      issuer: alice.certificate.issuer,
      serialNumber: alice.certificate.serialNumber,
    }
    expect(() => verifyMessage(sign({ keys: eve, certificate }), byAlice)).toThrow('has not signed')
  })

  it('passes from authorities through intermediates, and never from signers', () => {
    const agency = issueAgency('agency', keysOf(7), { ...ca, signer: ecSigner(ca.keys) }, validity)
    const message = signMessage(content, {
      signers: [issuedBy(agency)],
      intermediates: [agency.certificate],
    })
    expect(verifyMessage(message, byCa).signers[0].chain).toHaveLength(3)
    expect(() => verifyMessage(message, { trustedSigners: [agency.certificate] })).toThrow(
      'is not among',
    )
  })

  it('ends with the certificate', () => {
    for (const trust of [byCa, byAlice])
      expect(() => verifyMessage(sign(alice), { ...trust, atMs: 5e12 })).toThrow('expired')
    expect(() => verifyMessage(sign(alice), { ...byCa, atMs: Number.NaN })).toThrow('atMs')
  })

  it('counts a signer once', () => {
    expect(verifyMessage(sign(alice, alice), byCa).signers).toHaveLength(1)
  })

  it('refuses a message without a signature', () => {
    const message = messageOf(content)
    expect(() => verifyMessage(message, byCa)).toThrow('it has no signature')
  })

  it('refuses signed attributes in the place of the content', () => {
    const { attributes, signature } = readSignedData(sign(alice)).signerInfos[0]!
    const { signed } = attributes!
    expect(() => signMessage(signed, { signers: [alice], hasAttributes: false })).toThrow(
      'form of signed attributes',
    )
    const info = der.sequence(
      der.integer(1),
      writeIdentifier(alice.certificate),
      der.algorithm(OID.sm3),
      der.algorithm(OID.sm2WithSm3),
      der.octetString(signature),
    )
    const message = messageOf(signed, info)
    expect(() => verifyMessage(message, byAlice)).toThrow('has not signed')
  })
})

it('names the remedy for a wrong certificate or message', () => {
  const envelope = sealEnvelope(content, { recipients: [carol.certificate] })
  const detached = signMessage(content, { signers: [alice], isDetached: true })
  expect(() => sealEnvelope(content, { recipients: [alice.certificate] })).toThrow(
    'encryption certificate',
  )
  expect(() => signMessage(content, { signers: [carol] })).toThrow('signing certificate')
  expect(() => signMessage(content, { signers: [{ ...alice, keys: bob.keys }] })).toThrow(
    'another key',
  )
  expect(() => openEnvelope(envelope, { recipient: dave })).toThrow('is not for the certificate')
  expect(() => openEnvelope(detached, { recipient: dave })).toThrow('use verifyMessage')
  expect(() => verifyMessage(envelope, byCa)).toThrow('use openEnvelope')
  expect(() => verifyMessage(detached, byCa)).toThrow('pass the option content')
})

it('gives the signed content or a typed error for a damaged message', async () => {
  const message = signMessage(content, { signers: [alice], atMs })
  const envelope = sealEnvelope(content, { recipients, random: repeating(7) })
  const property = fc.property(fc.nat(9999), fc.nat(255), (at, byte) => {
    const damaged = (bytes: Uint8Array) => bytes.with(at % bytes.length, byte)
    const errors = [
      errorOf(() => expect(verifyMessage(damaged(message), byAlice).content).toEqual(content)),
      errorOf(() => openEnvelope(damaged(envelope), { recipient: carol, engines: fast })),
    ]
    for (const error of errors.filter(Boolean))
      expect(error).toHaveProperty('code', expect.stringMatching(/^CRYPTO_/))
  })
  await fc.assert(property, { seed: 1, numRuns: 300 })
})

it('reads megabytes in PEM, and content in 150,000 pieces', () => {
  const large = repeating(1).bytes(2_000_000)
  const pem = messageToPem(signMessage(large, { signers: [alice], engines: fast }))
  expect(equalBytes(verifyMessage(pem, byAlice).content, large)).toBe(true)

  const streamed = toHex(
    Buffer.from(vectors.ofOthers['Bouncy Castle: signed attached streamed'], 'base64'),
  )
  const inPieces = Buffer.from(
    streamed.replace('a0802480', `a0802480${'0400'.repeat(150_000)}`),
    'hex',
  )
  expect(inPieces.length).toBeGreaterThan(300_000)
  expect(verifyMessage(inPieces, byCa).content).toEqual(content)
})
