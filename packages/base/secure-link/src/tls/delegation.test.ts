import { EventEmitter, once } from 'node:events'
import { systemClock } from '@bcos-ts/common'
import {
  certificatesFromPem,
  certificatesToPem,
  issueChainCa,
  issueLeaf,
} from '@bcos-ts/crypto/certificate'
import { generateNodeKey, privateKeyToPem } from '@bcos-ts/crypto/key-file'
import type { SecureLink } from '@bcos-ts/protocol/internal/ports'
import { describe, expect, it, onTestFinished } from 'vitest'
import { createSecureLinks, type SecureLinksInit } from '../links.ts'
import { connectTls } from './connect-tls.ts'
import { delegate } from './delegation.ts'

const DAY_MS = 86_400_000
const host = '127.0.0.1'
const admit = () => ({ onClosed: () => {} })
const nowMs = systemClock.nowMs()
const fromMs = nowMs - 10 * DAY_MS
const newAuthority = () => issueChainCa('chain', generateNodeKey('secp256k1'), { fromMs })
const authority = newAuthority()
const ca = certificatesToPem(authority.certificate)

function member(name: string, issuer = authority, days = 100) {
  const keys = generateNodeKey('secp256k1')
  const certificate = certificatesToPem(
    issueLeaf({ name, role: 'node' }, keys, issuer, { fromMs, days }),
  )
  return {
    inFile: { ca, certificate, key: privateKeyToPem(keys) },
    inToken: { ca, certificate, key: '', tokenKey: keys },
  }
}

const [bank, judge] = [member('bank'), member('judge')]
const ofBank = certificatesFromPem(bank.inFile.certificate)

/** Whom the judge sees as a client and as a server, or why it refuses. */
async function verdicts(
  init: SecureLinksInit,
  policy: Partial<SecureLinksInit> = {},
): Promise<readonly unknown[]> {
  const peer = createSecureLinks(init)
  const own = createSecureLinks({ credentials: judge.inFile, acceptsDelegation: true, ...policy })
  onTestFinished(() => [peer, own].forEach((links) => links.close()))
  const inbound = new EventEmitter()
  const first = once(inbound, 'verdict')
  const ownPort = await own.listen(
    { host, port: 0 },
    {
      admit,
      onLink: (link) => inbound.emit('verdict', nameOf(link)),
      onRefused: (_, reason) => inbound.emit('verdict', reason),
    },
  )
  const port = await peer.listen({ host, port: 0 }, { admit, onLink: (link) => link.close() })
  await peer.dial({ host, port: ownPort }).then(nameOf, String)
  return [...(await first), await own.dial({ host, port }).then(nameOf, String)]
}

function nameOf(link: SecureLink): string | undefined {
  link.close()
  return link.certificates[0].subject.commonName
}

describe('a key that delegates TLS', () => {
  const forged = { ca, ...delegate(judge.inToken.tokenKey, ofBank, nowMs) }

  it('is known by its own certificate, also days after its start', async () => {
    const times = [nowMs - 5 * DAY_MS]
    const clock = { nowMs: () => times.pop() ?? nowMs }
    expect(await verdicts({ credentials: bank.inToken, clock })).toEqual(['bank', 'bank'])
  })

  it.each([
    ['not signed by the key', forged, false],
    ['not signed by the key', forged, true],
    [
      'not valid now',
      { ca, ...delegate(bank.inToken.tokenKey, ofBank, nowMs - 2 * DAY_MS) },
      false,
    ],
    ['signature', member('bank', newAuthority()).inToken, false],
    ['expired', member('bank', authority, 1).inToken, false],
    ['certificate has expired', member('bank', authority, 1).inFile, false],
  ])('is refused: %s', async (reason, credentials, trustsAnybody) => {
    const refusal = expect.stringContaining(reason)
    expect(await verdicts({ credentials }, { trustsAnybody })).toEqual([refusal, refusal])
  })

  it('must be that of the certificate', () => {
    const credentials = { ...bank.inToken, tokenKey: judge.inToken.tokenKey }
    expect(() => createSecureLinks({ credentials })).toThrow('does not belong')
  })
})

it('a port that trusts anybody refuses a client without a certificate, and lives on', async () => {
  const links = createSecureLinks({ credentials: judge.inFile, trustsAnybody: true })
  onTestFinished(() => links.close())
  const refusals = new EventEmitter()
  const port = await links.listen(
    { host, port: 0 },
    { admit, onLink: nameOf, onRefused: (_, reason) => refusals.emit('reason', reason) },
  )
  connectTls({
    host,
    port,
    ecdhCurve: 'secp256k1',
    maxVersion: 'TLSv1.2',
    rejectUnauthorized: false,
  })
    .on('error', () => {})
    .resume()
  expect(await once(refusals, 'reason')).toEqual([expect.stringContaining('no certificate')])
})
