import { concatBytes, fromHex, utf8 } from '@bcos-ts/common'
import { describe, expect, it } from 'vitest'
import * as der from '../der/write.ts'
import { CertificateChainError } from '../errors.ts'
import { ecKeyPair } from '../key-file/ec-key.ts'
import type { EcKeyPair } from '../key-file/index.ts'
import { basicConstraints, type Extension } from './extension.ts'
import { type Certificate, type ChainOptions, verifyChain } from './index.ts'
import { makeCertificate } from './make.ts'
import { encodeName } from './name.ts'
import { ecSigner } from './signer.ts'

const DAY_MS = 86_400_000
const NOW_MS = Date.UTC(2026, 5, 1)
const CA = basicConstraints(true, true)

interface Holder {
  readonly keys: EcKeyPair
  readonly certificate: Certificate
}

interface Terms {
  readonly by?: Holder
  readonly key?: number
  readonly extensions?: readonly Extension[]
  readonly isExpired?: boolean
}

let serialNumber = 1n
const nameOf = (commonName: string): Uint8Array =>
  encodeName({ commonName, organization: 'o', organizationalUnit: 'u' })

function certify(name: string, { by, key = 1, extensions = [CA], isExpired }: Terms): Holder {
  const keys = ecKeyPair('secp256k1', new Uint8Array(32).fill(key))
  const init = {
    subject: nameOf(name),
    issuer: by?.certificate.subject.der ?? nameOf(name),
    publicKeyInfo: ecSigner(keys).publicKeyInfo,
    serialNumber: serialNumber++,
    notBeforeMs: NOW_MS - 9 * DAY_MS,
    notAfterMs: NOW_MS + (isExpired === true ? -DAY_MS : DAY_MS),
    extensions,
  }
  return { keys, certificate: makeCertificate(init, ecSigner(by?.keys ?? keys)) }
}

const root = certify('root', {})
const listOf = (holders: readonly Holder[]) => holders.map(({ certificate }) => certificate)

/** `valid`, or the reason of the refusal. */
function verdict(leaf: Holder, between: readonly Holder[], more: Partial<ChainOptions> = {}) {
  const options = { trust: [root.certificate], intermediates: listOf(between), atMs: NOW_MS }
  try {
    verifyChain(leaf.certificate, { ...options, ...more })
    return 'valid'
  } catch (error) {
    if (error instanceof CertificateChainError) return error.details.reason
    throw error
  }
}

describe('certificates with the same name and key', () => {
  const agency = certify('agency', { by: root, key: 2 })
  const leaf = certify('node', { by: agency, key: 3, extensions: [] })

  it('are tried in turn, so that an expired root does not hide its renewal', () => {
    const old = certify('root', { isExpired: true })
    expect(verdict(leaf, [agency], { trust: listOf([old, root]) })).toBe('valid')
    expect(verdict(leaf, [agency], { trust: listOf([root, old]) })).toBe('valid')
    expect(verdict(leaf, [agency], { trust: listOf([old]) })).toBe('expired')
  })

  it.each<[string, Terms]>([
    ['expired', { by: root, isExpired: true }],
    ['not-a-ca', { by: root, extensions: [] }],
    ['unknown-issuer', { by: certify('another root', { key: 9 }) }],
  ])('give a valid path after one that is %s', (reason, terms) => {
    const useless = certify('agency', { ...terms, key: 2 })
    expect(verdict(leaf, [useless])).toBe(reason)
    expect(verdict(leaf, [useless, agency])).toBe('valid')
  })

  it('end the search when they all certify each other', () => {
    const circle = Array.from({ length: 12 }, () => certify('agency', { key: 2 }))
    expect(verdict(leaf, circle)).toBe('path-too-long')
  })
})

const text = (tag: number) => (value: string) => der.element(tag, utf8(value))
const [email, dns, uri] = [text(0x81), text(0x82), text(0x86)]
const ip = (hex: string) => der.element(0x87, fromHex(hex))
const registeredId = der.element(0x88, fromHex('2a03'))
/** A directory name with only a common name, as a PrintableString. */
const directory = (commonName: string) =>
  der.explicit(4, der.sequence(der.setOf(der.sequence(der.oid('2.5.4.3'), text(0x13)(commonName)))))

function constraint(field: 0 | 1, bases: readonly Uint8Array[], isCritical = false): Extension {
  const subtrees = concatBytes(...bases.map((base) => der.sequence(base)))
  return { oid: '2.5.29.30', isCritical, value: der.sequence(der.explicit(field, subtrees)) }
}

const altNames = (...names: readonly Uint8Array[]): Extension[] =>
  names.length === 0 ? [] : [{ oid: '2.5.29.17', isCritical: false, value: der.sequence(...names) }]

const limitedBy = (extension: Extension): Holder =>
  certify('agency', { by: root, key: 2, extensions: [CA, extension] })

describe('name constraints', () => {
  function verdictOn(limit: Extension, commonName: string, ...names: readonly Uint8Array[]) {
    const agency = limitedBy(limit)
    const leaf = certify(commonName, { by: agency, key: 3, extensions: altNames(...names) })
    return verdict(leaf, [agency])
  }

  it.each([
    ['a domain', dns('shop.test'), dns('A.Shop.test'), dns('workshop.test')],
    ['the hosts of a domain', dns('.shop.test'), dns('a.shop.test'), dns('shop.test')],
    ['a network', ip('0a000000ff000000'), ip('0a010203'), ip('0b010203')],
    ['a network of IPv4', ip('0000000000000000'), ip('0a010203'), ip('00'.repeat(16))],
    ['a mail host', email('shop.test'), email('a@shop.test'), email('a@b.shop.test')],
    ['a mailbox', email('a@shop.test'), email('a@shop.test'), email('b@shop.test')],
    ['URIs', uri('.shop.test'), uri('https://a.shop.test:1/'), uri('https://a.shop.test@b.test/')],
  ])('permit or exclude %s', (_, base, inside, outside) => {
    expect(verdictOn(constraint(0, [base], true), 'node', inside)).toBe('valid')
    expect(verdictOn(constraint(0, [base]), 'node', inside, outside)).toBe('name-not-permitted')
    expect(verdictOn(constraint(1, [base]), 'node', outside)).toBe('valid')
    expect(verdictOn(constraint(1, [base]), 'node', inside)).toBe('name-not-permitted')
  })

  it('compare subjects without regard to case and string type', () => {
    expect(verdictOn(constraint(0, [directory('NODE')]), 'node')).toBe('valid')
    expect(verdictOn(constraint(0, [directory('NODE')]), 'node2')).toBe('name-not-permitted')
    expect(verdictOn(constraint(1, [directory('NODE')]), 'node')).toBe('name-not-permitted')
  })

  it('apply to a common name that stands for a host', () => {
    const limit = constraint(0, [dns('shop.test')])
    expect(verdictOn(limit, 'bank.test')).toBe('name-not-permitted')
    expect(verdictOn(limit, 'bank.test', dns('shop.test'))).toBe('valid')
    expect(verdictOn(limit, 'node0')).toBe('valid')
  })

  it('apply to the host that a wildcard stands for', () => {
    const agency = limitedBy(constraint(1, [dns('pay.shop.test')]))
    const leaf = certify('node', { by: agency, key: 3, extensions: altNames(dns('*.shop.test')) })
    expect(verdict(leaf, [agency], { dnsName: 'www.shop.test' })).toBe('valid')
    expect(verdict(leaf, [agency], { dnsName: 'pay.shop.test' })).toBe('name-not-permitted')
  })

  it('pass through authorities in between, also from a trusted one', () => {
    const agency = limitedBy(constraint(0, [dns('shop.test')]))
    const branch = certify('branch', { by: agency, key: 4 })
    const leaf = certify('bank.test', { by: branch, key: 3, extensions: [] })
    expect(verdict(leaf, [branch, agency])).toBe('name-not-permitted')
    expect(verdict(leaf, [branch], { trust: listOf([agency]) })).toBe('name-not-permitted')
  })

  it('refuse what they cannot read or compare', () => {
    const damaged = { oid: '2.5.29.30', isCritical: false, value: fromHex('3003a00130') }
    expect(verdictOn(damaged, 'node')).toBe('name-not-permitted')
    const limit = constraint(1, [registeredId])
    expect(verdictOn(limit, 'node', registeredId)).toBe('name-not-permitted')
    expect(verdictOn(limit, 'node', dns('shop.test'))).toBe('valid')
  })
})

it.each([
  ['servers', '1.3.6.1.5.5.7.3.1', 'valid', 'wrong-purpose'],
  ['clients', '1.3.6.1.5.5.7.3.2', 'wrong-purpose', 'valid'],
  ['e-mail', '1.3.6.1.5.5.7.3.4', 'wrong-purpose', 'wrong-purpose'],
  ['any purpose', '2.5.29.37.0', 'valid', 'valid'],
])('an authority for %s limits the purpose of its certificates', (_, oid, server, client) => {
  const agency = limitedBy({
    oid: '2.5.29.37',
    isCritical: false,
    value: der.sequence(der.oid(oid)),
  })
  const leaf = certify('node', { by: agency, key: 3, extensions: [] })
  expect(verdict(leaf, [agency], { purpose: 'server' })).toBe(server)
  expect(verdict(leaf, [agency], { purpose: 'client' })).toBe(client)
  expect(verdict(leaf, [agency])).toBe('valid')
})
