// @module-tag system
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { silentLogger, systemClock, systemTimers, utf8 } from '@bcos-ts/common'
import { pemOfFile } from '@bcos-ts/crypto/certificate'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { readIssuerKeys } from './key-source.ts'
import { PortTls } from './port-tls.ts'
import { checkTlsPair, type TlsPair } from './tls-chain.ts'

const DAY_MS = 86_400_000
const cwd = mkdtempSync(join(tmpdir(), 'bcos-ts-tls-'))
afterAll(() => rmSync(cwd, { recursive: true }))

const openssl = (line: string) => execFileSync('openssl', line.split(' '), { cwd, stdio: 'pipe' })
const CA = 'basicConstraints=critical,CA:true'
const HOST = 'subjectAltName=DNS:node.example'

function certify(name: string, by: string | undefined, extensions = HOST, days = 90): TlsPair {
  writeFileSync(join(cwd, 'extensions'), extensions)
  const key = `-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout ${name}.key`
  openssl(`req -new ${key} -subj /CN=${name.replace('-twin', '')} -out request`)
  const signer = by ? `-CA ${by}.crt -CAkey ${by}.key -CAcreateserial` : `-signkey ${name}.key`
  openssl(`x509 -req -in request ${signer} -days ${days} -extfile extensions -out ${name}.crt`)
  const read = (ending: string) => readFileSync(join(cwd, name + ending), 'utf8')
  return { key: read('.key'), cert: read('.crt') }
}

const chainOf = (leaf: TlsPair, ...issuers: TlsPair[]): TlsPair => ({
  key: leaf.key,
  cert: [leaf, ...issuers].map(({ cert }) => cert).join(''),
})

const root = certify('root', undefined, CA, 900)
const [middle, other] = [certify('middle', 'root', CA, 900), certify('other', 'root', CA, 900)]
const brief = certify('brief', 'root', CA, 1)
const [first, second] = [certify('first', 'middle'), certify('second', 'middle')]
const barred = certify('barred', 'root', `${CA}\nnameConstraints=critical,permitted;DNS:a.example`)
const last = certify('last', 'root', `${CA},pathlen:0`)
const below = certify('below', 'last', CA)
const [stranger, twin] = [certify('stranger', undefined, CA), certify('root-twin', undefined, CA)]
const [foreign, alike] = [certify('foreign', 'stranger', CA), certify('alike', 'root-twin', CA)]
const [ofForeign, ofAlike] = [certify('j', 'foreign'), certify('k', 'alike')]
const leafWith = (extension: string) =>
  chainOf(certify('l', 'middle', `${HOST}\n${extension}`), middle)

function portWith(pair: TlsPair) {
  const state = { pair, aheadMs: 2 * DAY_MS }
  const clock = { nowMs: () => systemClock.nowMs() + state.aheadMs }
  const port = new PortTls(() => state.pair, silentLogger, clock)
  return async (next: TlsPair, aheadMs = state.aheadMs): Promise<boolean> => {
    Object.assign(state, { pair: next, aheadMs })
    await port.renew()
    return port.certificates === next.cert
  }
}

it.each([
  ['the same issuer', chainOf(second, middle), true],
  ['another intermediate and a spare one', chainOf(certify('a', 'other'), other, brief), true],
  ['the root as its issuer', certify('b', 'root'), true],
  [
    'a further name',
    chainOf(certify('c', 'middle', 'subjectAltName=DNS:*.example.com,DNS:node.example'), middle),
    true,
  ],
  ['an end in the past', chainOf(certify('d', 'middle', HOST, 1), middle), false],
  ['an expired intermediate', chainOf(certify('e', 'brief'), brief), false],
  ['no intermediate', second, false],
  ['an unrelated intermediate', chainOf(second, other), false],
  ['an issuer that is no authority', chainOf(certify('f', 'first'), first, middle), false],
  ['another name', chainOf(certify('g', 'middle', 'subjectAltName=DNS:a.example'), middle), false],
  [
    'a use by clients only',
    chainOf(certify('h', 'middle', `${HOST}\nextendedKeyUsage=clientAuth`), middle),
    false,
  ],
  ['its own signature', certify('i', undefined), false],
  ['its root in the file', chainOf(second, middle, root), true],
  [
    'the usual purposes',
    leafWith('keyUsage=critical,digitalSignature\nextendedKeyUsage=serverAuth'),
    true,
  ],
  ['a key that may not sign handshakes', leafWith('keyUsage=critical,nonRepudiation'), false],
  ['an unknown critical extension', leafWith('1.2.3.4=critical,ASN1:NULL'), false],
  ['a name that its issuer may not certify', chainOf(certify('m', 'barred'), barred), false],
  ['too long a path', chainOf(certify('n', 'below'), below, last), false],
  ['another root', chainOf(ofForeign, foreign), false],
  ['another root in the file', chainOf(ofForeign, foreign, stranger), false],
  ['another root and the old one as a spare', chainOf(ofForeign, foreign, root), false],
  ['another root of the same name', chainOf(ofAlike, alike), false],
  ['another root of the same name in the file', chainOf(ofAlike, alike, twin), false],
])('decides on a renewal with %s', async (_, pair, isUsed) => {
  expect(await portWith(chainOf(first, middle))(pair)).toBe(isUsed)
  expect(await portWith(chainOf(first, middle, root))(pair)).toBe(isUsed)
})

it('renews a self-signed certificate, and one that lacks its issuer or is refused', async () => {
  expect(await portWith(certify('o', undefined))(certify('p', undefined))).toBe(true)
  expect(await portWith(first)(second)).toBe(true)
  expect(await portWith(first)(chainOf(second, middle))).toBe(true)
  const refused = leafWith('keyUsage=nonRepudiation')
  expect(await portWith(refused)(chainOf(ofForeign, foreign))).toBe(true)
})

it('applies the constraints of a root that only the working file contains', async () => {
  const strict = certify('strict', undefined, `${CA},pathlen:0`)
  const renew = portWith(chainOf(certify('q', 'strict'), strict))
  const issuer = certify('issuer', 'strict', CA)
  expect(await renew(chainOf(certify('r', 'issuer'), issuer))).toBe(false)
})

it('uses a certificate when it becomes valid, and any after the old one has expired', async () => {
  const renew = portWith(chainOf(first, middle))
  const next = chainOf(second, middle)
  expect([await renew(next, -DAY_MS), await renew(next, DAY_MS)]).toEqual([false, true])
  expect(await renew(certify('late', undefined, HOST, 200), 100 * DAY_MS)).toBe(true)
})

it('reads one indented file with issuer, key and certificate', async () => {
  const pem = pemOfFile(utf8((middle.cert + first.key + first.cert).replaceAll(/^/gm, '  ')))
  const chain = await checkTlsPair({ key: pem, cert: pem }, systemClock.nowMs())
  expect(chain).toMatchObject({ flaw: undefined, lacksIssuer: false })
})

it('names the setting whose file is wrong', () => {
  const pfx = pemOfFile(openssl('pkcs12 -export -in first.crt -inkey first.key -passout pass:'))
  for (const [pair, message] of [
    [{ ...first, key: second.key }, 'not that of the certificate'],
    [{ key: first.cert, cert: first.key }, /tls_cert: .*interchanged/],
    [{ key: pfx, cert: pfx }, /tls_cert: .*openssl pkcs12/],
    [{ ...first, key: first.key.slice(0, 90) }, /tls_key: .*incomplete/],
  ] as const) {
    expect(() => checkTlsPair(pair, 0)).toThrow(message)
  }
})

it('trusts an issuer of JWT through the root that the operator names', async () => {
  const pair = certify('login', 'root', 'subjectAltName=IP:127.0.0.1')
  const server = createServer(pair, (_, answer) => answer.end(first.cert))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  const keys = `https://127.0.0.1:${(server.address() as AddressInfo).port}/`
  const read = (keysCa?: string) => readIssuerKeys({ issuer: 'login', keys, keysCa }, systemTimers)
  await expect(read()).rejects.toThrow('rpc.jwt_keys_ca')
  expect(await read(join(cwd, 'root.crt'))).toHaveLength(1)
})
