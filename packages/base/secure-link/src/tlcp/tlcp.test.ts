import { once } from 'node:events'
import { createServer as createHttpServer, get, type IncomingMessage } from 'node:http'
import { buffer, text } from 'node:stream/consumers'
import { fromHex } from '@bcos-ts/common'
import { basicConstraints, certificatesToPem, ecSigner } from '@bcos-ts/crypto/internal/certificate'
import { generateNodeKey, privateKeyToPem } from '@bcos-ts/crypto/key-file'
import {
  certify,
  SIGNING_EXTENSIONS,
  START_MS,
  testAuthority,
  testMember,
  type TestMember,
} from '@bcos-ts/fixtures/secure-link/tlcp-certificates'
import { afterEach, describe, expect, it } from 'vitest'
import type { TlcpCredentials } from '../national/credentials.ts'
import type { SuiteName } from '../national/profile.ts'
import {
  connectTlcp,
  createTlcpServer,
  type NationalSocket,
  SessionCache,
  type TlcpConnectOptions,
  type TlcpServer,
  type TlcpServerOptions,
} from './index.ts'

const authority = testAuthority()
const [alice, bob] = [testMember(authority, 'alice'), testMember(authority, 'bob')]
const DAY_MS = 86_400_000
const clock = { nowMs: () => START_MS + DAY_MS }
const { ca } = bob
const SUITES: readonly SuiteName[] = [
  'ECC_SM4_GCM_SM3',
  'ECC_SM4_CBC_SM3',
  'ECDHE_SM4_GCM_SM3',
  'ECDHE_SM4_CBC_SM3',
]

const servers: TlcpServer[] = []
afterEach(() => {
  for (const server of servers.splice(0)) server.close()
})

type ServerOptions = TlcpServerOptions & TlcpCredentials
type ClientOptions = TlcpConnectOptions & TlcpCredentials

async function listen(
  options: ServerOptions,
  onConnection: (socket: NationalSocket) => void = (socket) => socket.pipe(socket),
): Promise<{ readonly port: number; readonly errors: string[]; readonly server: TlcpServer }> {
  const server = createTlcpServer({ clock, ...bob, ...options }, onConnection)
  const errors: string[] = []
  server.on('tlsClientError', (error: Error) => errors.push(error.message))
  servers.push(server)
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  const address = server.address()
  return { port: typeof address === 'object' ? (address?.port ?? 0) : 0, errors, server }
}

const dial = (port: number, options: ClientOptions = {}): NationalSocket =>
  connectTlcp({ host: '127.0.0.1', port, ca, clock, ...options })

/** What the client sends and gets back. */
async function echo(socket: NationalSocket, sent: Uint8Array): Promise<Uint8Array> {
  socket.write(sent)
  const pieces: Uint8Array[] = []
  let length = 0
  socket.on('data', (piece: Uint8Array) => {
    pieces.push(piece)
    length += piece.length
    if (length >= sent.length) socket.end()
  })
  await once(socket, 'close')
  return new Uint8Array(await new Blob(pieces.map((piece) => piece.slice())).arrayBuffer())
}

describe.each(SUITES)('a connection with %s', (suite) => {
  it('carries a megabyte both ways, with client certificates', async () => {
    const sent = new Uint8Array(1_000_000).map((_, i) => i * 7)
    const people: (string | undefined)[] = []
    const { port } = await listen({ suites: [suite], requestCert: true }, (socket) => {
      people.push(socket.peer?.signing.subject.commonName)
      socket.pipe(socket)
    })
    const client = dial(port, alice)
    const received = await echo(client, sent)
    expect(received.length).toBe(sent.length)
    expect(received.every((byte, i) => byte === sent[i])).toBe(true)
    expect(people).toEqual(['alice'])
    expect(client.getCipher()).toEqual({ name: suite, version: 'TLCP 1.1' })
  })

  it('resumes its session, with the identities of before', async () => {
    const seen: unknown[] = []
    const { port } = await listen({ suites: [suite], requestCert: true }, (socket) => {
      seen.push([socket.isSessionReused(), socket.peer?.signing.subject.commonName])
      socket.pipe(socket)
    })
    let session: Uint8Array | undefined
    for (const isReused of [false, true, true]) {
      const client = dial(port, { ...alice, ...(session && { session }) })
      client.once('session', (one: Uint8Array) => (session = one))
      await echo(client, Uint8Array.of(1, 2, 3))
      expect(client.isSessionReused()).toBe(isReused)
      expect(client.peer?.signing.subject.commonName).toBe('bob')
    }
    expect(seen).toEqual([
      [false, 'alice'],
      [true, 'alice'],
      [true, 'alice'],
    ])
  })
})

describe('suites are negotiated:', () => {
  it('the server chooses in the order of its list', async () => {
    const { port } = await listen({ suites: ['ECC_SM4_CBC_SM3', 'ECC_SM4_GCM_SM3'] })
    const client = dial(port)
    await once(client, 'secureConnect')
    expect(client.getCipher().name).toBe('ECC_SM4_CBC_SM3')
    client.destroy()
  })

  it('both sides name the reason when there is no common one', async () => {
    const { port, errors } = await listen({ suites: ['ECDHE_SM4_GCM_SM3'] })
    const [error] = await once(dial(port), 'error')
    expect(error).toMatchObject({ code: 'LINK_FAILED', details: { kind: 'no-common-cipher' } })
    expect(errors).toEqual([expect.stringContaining('none of ECDHE_SM4_GCM_SM3') as unknown])
  })
})

describe('sessions are not resumed', () => {
  const sessionFrom = async (port: number, options: ClientOptions): Promise<Uint8Array> => {
    const client = dial(port, options)
    const [session] = await once(client, 'session')
    client.destroy()
    return session as Uint8Array
  }

  it('after their lifetime, or when the client needs a certificate now', async () => {
    let nowMs = clock.nowMs()
    const sessions = new SessionCache({ lifetimeMs: 1000, clock: { nowMs: () => nowMs } })
    const open = await listen({ sessions })
    const strict = await listen({ sessions, requestCert: true })
    const session = await sessionFrom(open.port, {})
    const isReused = async (port: number, options: ClientOptions): Promise<boolean> => {
      const client = dial(port, { session, ...options })
      await once(client, 'secureConnect')
      client.destroy()
      return client.isSessionReused()
    }
    expect(await isReused(open.port, {})).toBe(true)
    expect(await isReused(strict.port, alice)).toBe(false)
    nowMs += 1000
    expect(await isReused(open.port, {})).toBe(false)
  })

  it('by a client that would not trust the server any more', async () => {
    const { port } = await listen({})
    const session = await sessionFrom(port, { rejectUnauthorized: false, ca: undefined })
    const other = testMember(testAuthority('another'), 'x')
    const [error] = await once(dial(port, { session, ca: other.ca }), 'error')
    expect(error).toMatchObject({ details: { kind: 'peer-untrusted' } })
  })
})

/** The messages of both sides when a client is refused by a server, or refuses it. */
async function messagesOf(
  server: ServerOptions,
  client: ClientOptions,
): Promise<{ readonly client: string; readonly server: string }> {
  const { port, errors, server: listening } = await listen(server)
  const failed = once(listening, 'tlsClientError')
  const socket = dial(port, client)
  const [error] = await once(socket, 'error')
  await failed
  return { client: (error as Error).message, server: errors[0] ?? '' }
}

const names = {
  ca: 'ca.crt',
  certificate: 'sign.crt',
  key: 'sign.key',
  encryptionCertificate: 'enc.crt',
  encryptionKey: 'enc.key',
}

describe('both sides say what is wrong with a certificate:', () => {
  it('expired', async () => {
    const old = { ...testMember(authority, 'old', 0), names }
    const ofServer = await messagesOf(old, {})
    expect(ofServer.client).toMatch(
      /certificate of the peer is refused: .*CN=old.* expired on 2026/,
    )
    expect(ofServer.server).toMatch(/certificateExpired \(45\): sign.crt .* expired on 2026-01-01/)
    const ofClient = await messagesOf({ requestCert: true }, old)
    expect(ofClient.server).toMatch(
      /certificate of the peer is refused: .*CN=old.* expired on 2026/,
    )
    expect(ofClient.client).toMatch(/certificateExpired \(45\): sign.crt .* expired on 2026-01-01/)
  })

  it('made by another authority', async () => {
    const foreign = { ...testMember(testAuthority('another'), 'mallory'), names }
    const ofServer = await messagesOf(foreign, {})
    expect(ofServer.client).toMatch(/CN=mallory.* was issued by .*CN=another.* not trusted/)
    expect(ofServer.server).toMatch(/unknownCa \(48\): .* does not trust the authority of sign.crt/)
    const ofClient = await messagesOf({ requestCert: true }, { ...foreign, ca })
    expect(ofClient.server).toMatch(/CN=mallory.* was issued by .*CN=another.* not trusted/)
    expect(ofClient.client).toMatch(/unknownCa \(48\): sign.crt .* was issued by .*CN=another/)
  })

  it('foreign for encryption only', async () => {
    const { encryptionCertificate, encryptionKey } = testMember(testAuthority('another'), 'bob')
    const { client } = await messagesOf({ encryptionCertificate, encryptionKey }, {})
    expect(client).toMatch(/the encryption certificate of the peer .*CN=another/)
  })

  it('made for another host', async () => {
    const { client, server } = await messagesOf({}, { servername: 'example.cn' })
    expect(client).toMatch(/it is for .*localhost.* and not for example.cn/)
    expect(server).toMatch(/badCertificate/)
  })

  it('missing', async () => {
    const { client, server } = await messagesOf({ requestCert: true }, {})
    expect(server).toMatch(/the peer has no certificate/)
    expect(client).toMatch(/handshakeFailure/)
  })
})

describe('credentials are refused with the name of the file:', () => {
  const refused = (changes: Partial<TestMember>): (() => unknown) => {
    return () => createTlcpServer({ ...bob, ...changes, names })
  }

  it.each([
    ['a key of another certificate', { key: alice.key }, /sign.key .* does not belong to sign.crt/],
    ['a wrong second key', { encryptionKey: bob.key }, /enc.key .* does not belong to enc.crt/],
    ['a text without a key', { key: bob.certificate }, /sign.key .* cannot be read/],
    ['an unreadable certificate', { certificate: 'x' }, /sign.crt .* cannot be read/],
    [
      'interchanged certificates',
      { certificate: bob.encryptionCertificate, key: bob.encryptionKey },
      /sign.crt .* does not permit signatures/,
    ],
  ])('%s', (_, changes, message) => {
    expect(refused(changes)).toThrow(message)
  })

  it('a missing authority', () => {
    const { ca: _ca, ...own } = bob
    expect(() => createTlcpServer({ ...own, requestCert: true })).toThrow(/\(ca\) is missing/)
    expect(() => connectTlcp({ port: 1 })).toThrow(/\(ca\) is missing/)
  })
})

describe('chains of certificates', () => {
  it('may contain authorities in between', async () => {
    const middle = testAuthority('middle', authority)
    const member = testMember(middle, 'carol')
    const withMiddle = {
      ...member,
      certificate: `${member.certificate}${testMember(middle, 'x').ca}`,
    }
    const { port } = await listen(withMiddle)
    const client = dial(port)
    await once(client, 'secureConnect')
    expect(client.peer?.certificates.map(({ subject }) => subject.commonName)).toEqual([
      'carol',
      'carol',
      'middle',
    ])
    client.destroy()
  })

  it('do not lead through a member that acts as an authority', async () => {
    const keys = generateNodeKey('sm2')
    const extensions = SIGNING_EXTENSIONS
    const certificate = certify({ name: 'member', extensions }, keys, authority)
    const forged = testMember({ certificate, signer: ecSigner(keys) }, 'forged')
    const chain = `${forged.certificate}${certificatesToPem(certificate)}`
    const { client } = await messagesOf({ ...forged, certificate: chain }, {})
    expect(client).toMatch(/CN=member.* issued a certificate, but is not an authority/)
  })

  it('are refused when the purpose of a certificate is another', async () => {
    // Extended key usage with clientAuth only.
    const value = fromHex('300a06082b06010505070302')
    const purpose = { oid: '2.5.29.37', isCritical: false, value }
    const keys = generateNodeKey('sm2')
    const extensions = [...SIGNING_EXTENSIONS, purpose]
    const certificate = certificatesToPem(certify({ name: 'sdk', extensions }, keys, authority))
    const wrong = { ...bob, certificate, key: privateKeyToPem(keys) }
    const { client } = await messagesOf(wrong, {})
    expect(client).toMatch(/CN=sdk.* is not for servers/)
  })

  it.each([
    ['e-mail', '2.5.29.37', '300a06082b06010505070304', /CN=middle.* is not for servers/],
    [
      'the domain shop.test',
      '2.5.29.30',
      '300fa00d300b820973686f702e74657374',
      /CN=carol.* has a name that its authority may not certify/,
    ],
  ])('are refused when an authority in between is only for %s', async (_, oid, hex, reason) => {
    const keys = generateNodeKey('sm2')
    const extensions = [basicConstraints(true), { oid, isCritical: false, value: fromHex(hex) }]
    const certificate = certify({ name: 'middle', extensions }, keys, authority)
    const member = testMember({ certificate, signer: ecSigner(keys) }, 'carol')
    const chain = `${member.certificate}${member.ca}`
    const { client } = await messagesOf({ ...member, certificate: chain }, {})
    expect(client).toMatch(reason)
  })
})

describe('with the manners of node:tls,', () => {
  it('a server without rejectUnauthorized reports who is not authorized', async () => {
    const seen: unknown[] = []
    const { port } = await listen({ requestCert: true, rejectUnauthorized: false }, (socket) => {
      seen.push([socket.authorized, socket.authorizationError])
      socket.end()
    })
    const foreign = testMember(testAuthority('another'), 'mallory')
    for (const own of [alice, { ...foreign, ca }, {}]) {
      const client = dial(port, own)
      client.resume()
      await once(client, 'close')
    }
    expect(seen).toEqual([
      [true, undefined],
      [false, expect.stringContaining('not trusted') as unknown],
      [false, undefined],
    ])
  })

  it('HTTP works over it', async () => {
    const web = createHttpServer((request, response) => response.end(`hello ${request.url}`))
    const { port } = await listen({}, (socket) => void web.emit('connection', socket))
    const answers = ['/a', '/b'].map(async (path) => {
      const request = get({ path, createConnection: () => dial(port) })
      const [response] = (await once(request, 'response')) as [IncomingMessage]
      return text(response)
    })
    expect(await Promise.all(answers)).toEqual(['hello /a', 'hello /b'])
  })

  it('a server can speak first and end the connection', async () => {
    const { port } = await listen({}, (socket) => {
      socket.end('bye')
    })
    const client = dial(port, { servername: 'localhost' })
    expect((await buffer(client)).toString()).toBe('bye')
  })

  it('a silent client is disconnected', async () => {
    const { port, errors } = await listen({ handshakeTimeout: 50 })
    const { connect } = await import('node:net')
    const socket = connect(port, '127.0.0.1')
    await once(socket, 'close')
    expect(errors).toEqual([expect.stringContaining('takes too long') as unknown])
  })
})
