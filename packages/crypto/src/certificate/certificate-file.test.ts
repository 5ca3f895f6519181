import { concatBytes, fromUtf8, utf8 } from '@bcos-ts/common/internal'
import { outsideFile } from '@bcos-ts/fixtures/crypto/outside-files'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { encodePem, toBase64 } from '../der/pem.ts'
import { DerReader } from '../der/read.ts'
import { encodeSec1 } from '../key-file/ec-key.ts'
import { encodePkcs8, privateKeyFromPem } from '../key-file/index.ts'
import { allVerifiers } from '../node/index.ts'
import { certificatesOfFile, certificatesToPem, pemOfFile, verifyChain } from './index.ts'
import { encodeName, nameText, readName } from './name.ts'

const [root] = certificatesOfFile(outsideFile('sm2-root.crt'))
const [leaf] = certificatesOfFile(outsideFile('empty-id.crt'))
const bundle = outsideFile('root-first.p7b')
const utf16 = (text: string): Uint8Array =>
  Uint8Array.from([...utf8(text)].flatMap((byte) => [byte, 0]))

describe('a file of certificates', () => {
  it.each([
    ['DER', leaf.der],
    ['DER with a line end', concatBytes(leaf.der, utf8('\r\n'))],
    ['base64', utf8(`${toBase64(leaf.der)}\r\n`)],
    ['base64 in UTF-16', utf16(toBase64(leaf.der))],
    ['PEM in UTF-16', utf16(certificatesToPem(leaf))],
    ['PEM with the old label', utf8(encodePem('X509 CERTIFICATE', leaf.der))],
  ])('may be %s', (_, bytes) => {
    expect(pemOfFile(bytes)).toBe(certificatesToPem(leaf))
  })

  it.each([
    ['PKCS#7', bundle],
    ['PKCS#7 in base64', utf8(toBase64(bundle))],
    ['PKCS#7 in PEM', utf8(encodePem('PKCS7', bundle))],
    ['PKCS#7 under the label of a certificate', utf8(encodePem('CERTIFICATE', bundle))],
    [
      'PKCS#7 without a length',
      concatBytes(Uint8Array.of(0x30, 0x80), bundle.subarray(4), new Uint8Array(2)),
    ],
    ['PEM', utf8(certificatesToPem(root, leaf))],
  ])('has the leaf first, although %s begins with the root', (_, bytes) => {
    expect(pemOfFile(bytes)).toBe(certificatesToPem(leaf, root))
  })

  it.each([
    [outsideFile('sm2.p12'), 'openssl pkcs12'],
    [outsideFile('sm2.key'), 'PRIVATE KEY'],
    [utf8(encodePem('CERTIFICATE REQUEST', leaf.der)), 'an authority must sign'],
  ])('is told from other files: %#', (bytes, words) => {
    expect(() => certificatesOfFile(bytes)).toThrow(words)
  })

  it('gives text for any damage', async () => {
    await fc.assert(
      fc.property(fc.nat(bundle.length - 1), fc.nat(255), (at, byte) => {
        expect(pemOfFile(bundle.with(at, byte))).toBeTypeOf('string')
      }),
    )
  })
})

it('a private key gets the label of its form', () => {
  const key = privateKeyFromPem(fromUtf8(outsideFile('sm2.key')))
  const sec1 = encodePem('EC PRIVATE KEY', encodeSec1(key))
  expect(pemOfFile(encodePkcs8(key))).toBe(encodePem('PRIVATE KEY', encodePkcs8(key)))
  expect(pemOfFile(encodeSec1(key))).toBe(sec1)
  expect(pemOfFile(utf8(encodePem('PRIVATE KEY', encodeSec1(key))))).toBe(sec1)
  expect(pemOfFile(utf8('3006abcdef'))).toBe('3006abcdef')
})

describe('a chain of an outside authority', () => {
  it('is refused with its cause when it has the empty SM2 id', () => {
    expect(() => verifyChain(leaf, { trust: [root] })).toThrow(
      /"\/O=茶厂\/CN=node" .* empty SM2 id.*-sigopt distid:1234567812345678/,
    )
    const [sound] = certificatesOfFile(outsideFile('standard-id.crt'))
    expect(verifyChain(sound, { trust: [root] })).toHaveLength(2)
    // Made without -utf8.
    expect(nameText(sound.subject)).toBe('/O=茶厂/CN=node')
  })

  it('may have RSA with SHA-384', () => {
    const [department] = certificatesOfFile(outsideFile('p384.crt'))
    const trust = certificatesOfFile(outsideFile('rsa.crt'))
    expect(verifyChain(department, { trust, verifiers: allVerifiers })).toHaveLength(2)
  })

  it('cannot write control characters into a log', () => {
    const name = encodeName({
      commonName: 'a\n\u001b[0m',
      organization: '',
      organizationalUnit: '',
    })
    expect(nameText(readName(new DerReader(name, 'name')))).toBe(
      String.raw`/CN=a\x0A\x1B[0m/O=/OU=`,
    )
  })
})
