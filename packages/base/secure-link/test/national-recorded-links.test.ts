import { fromHex, toHex } from '@bcos-ts/common'
import { describe, expect, it } from 'vitest'
import { readTlcpCredentials } from '../src/national/credentials.ts'
import { fastestEngine } from '../src/national/engine.ts'
import { NationalLink } from '../src/national/link.ts'
import { portableEngine, portableHandshakeEngine } from '../src/national/portable-engine.ts'
import { TLCP, TLCP_TO_GMSSL } from '../src/national/profile.ts'
import { readRecordedLinks, type RecordedLink, seededRandom } from './tlcp-vectors.ts'

const { atMs, server, client, links } = readRecordedLinks()

const engines = { OpenSSL: fastestEngine, 'portable code': portableEngine } as const

function linkOf(recorded: RecordedLink, engine: keyof typeof engines): NationalLink {
  const { role, hasClientCertificate, peer, suite, seed } = recorded
  const ofClient = hasClientCertificate ? client : { ca: client.ca }
  return new NationalLink({
    role,
    profile: peer.startsWith('GmSSL') ? TLCP_TO_GMSSL : TLCP,
    suites: [suite],
    credentials: readTlcpCredentials(role === 'server' ? server : ofClient),
    clientCertificate: hasClientCertificate ? 'required' : 'none',
    random: seededRandom(seed),
    clock: { nowMs: () => atMs },
    engine: engines[engine],
    // OpenSSL signs with random numbers of its own.
    sm2: portableHandshakeEngine,
  })
}

const REQUEST = new TextEncoder().encode('GET / HTTP/1.0\r\n\r\n')

describe.each(links)('a link with $peer, as $role, $suite', (recorded) => {
  it.each(['OpenSSL', 'portable code'] as const)('is repeated by %s byte by byte', (engine) => {
    const link = linkOf(recorded, engine)
    const sent: string[] = []
    const send = (bytes: Uint8Array): void => {
      if (bytes.length > 0) sent.push(toHex(bytes))
    }
    send(link.start())
    let hasAsked = false
    for (const { hex } of recorded.turns.filter(({ from }) => from === 'peer')) {
      const { data, failure, send: answer } = link.receive(fromHex(hex))
      expect(failure).toBe(undefined)
      send(answer)
      if (recorded.role === 'client' && link.isOpen && !hasAsked) {
        hasAsked = true
        send(link.write(REQUEST))
      }
      if (recorded.role === 'server') for (const piece of data) send(link.write(piece))
      if (data.length > 0) send(link.close())
    }
    const expected = recorded.turns.filter(({ from }) => from === 'this').map(({ hex }) => hex)
    expect(sent).toEqual(expected)
    expect(link.suite).toBe(recorded.suite)
    expect(link.peer === undefined).toBe(
      recorded.role === 'server' && !recorded.hasClientCertificate,
    )
  })
})
