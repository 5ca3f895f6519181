import { utf8 } from '@bcos-ts/common'
import { expect, it } from 'vitest'
import { certificatesOfFile, certificatesToPem, issueChainCa } from '../src/certificate/index.ts'
import { encodePem } from '../src/der/index.ts'
import { encodeSpki } from '../src/key-file/ec-key.ts'
import {
  encodePkcs8,
  privateKeyToPem,
  publicKeyFromPem,
  publicKeyToPem,
  sm2KeyPairOf,
  sm2PublicKeyOf,
} from '../src/key-file/index.ts'
import { portableSm2 } from '../src/sm2.ts'
import { keysOf } from './fixed-keys.ts'

const keys = keysOf(2)
const { certificate } = issueChainCa('ca', keys, { fromMs: 0 })
const pem = certificatesToPem(certificate)
const labelled = (label: string) => encodePem(label, Uint8Array.of(1))

it.each([
  ['a certificate in PEM', pem, 'certificatesOfFile'],
  ['a certificate in the bytes of a PEM file', utf8(pem), 'certificatesOfFile'],
  ['a certificate in DER', certificate.der, 'certificatesOfFile'],
  ['a private key in PEM', privateKeyToPem(keys), 'sm2KeyPairOf(key).publicKey'],
  ['a private key in DER', encodePkcs8(keys), 'sm2KeyPairOf(key).publicKey'],
  ['an encrypted key', labelled('ENCRYPTED PRIVATE KEY'), 'privateKeyFromPem(text, password)'],
  ['a request', labelled('CERTIFICATE REQUEST'), 'openssl req'],
  ['a key of RSA', labelled('RSA PUBLIC KEY'), 'another algorithm'],
  ['a revocation list', labelled('X509 CRL'), 'X509 CRL; pass the public key'],
])('sm2PublicKeyOf names the remedy for %s', (_, given, remedy) => {
  expect(() => sm2PublicKeyOf(given)).toThrow(remedy)
})

it('the remedy for a certificate works, and publicKeyFromPem names it too', () => {
  expect(sm2PublicKeyOf(certificatesOfFile(utf8(pem))[0].publicKeyInfo)).toEqual(keys.publicKey)
  expect(() => publicKeyFromPem(pem)).toThrow('certificatesOfFile')
})

it.each([pem, publicKeyToPem(keys), encodeSpki(keys)])(
  'sm2KeyPairOf asks for the private key',
  (given) => {
    expect(() => sm2KeyPairOf(given)).toThrow('pass the private key')
  },
)

it('each function finds its key among other blocks', () => {
  const file = utf8(pem + privateKeyToPem(keys) + publicKeyToPem(keys))
  expect(sm2PublicKeyOf(file)).toEqual(keys.publicKey)
  expect(sm2KeyPairOf(file)).toEqual(keys)
})

it('verify blames no signature for a key in PEM, and sign takes no keys of secp256k1', () => {
  const message = utf8('order')
  const signature = portableSm2.sign(message, keys)
  const file = utf8(publicKeyToPem(keys))
  expect(() => portableSm2.verify(signature, message, file)).toThrow('sm2PublicKeyOf')
  const ofOtherCurve = { ...keys, curve: 'secp256k1' }
  expect(() => portableSm2.sign(message, ofOtherCurve)).toThrow('secp256k1')
})
