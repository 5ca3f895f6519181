/** Handshakes and bulk transfer over loopback, compared with `node:tls` with ECDSA certificates in the same run. */
import { generateKeyPairSync, sign } from 'node:crypto'
import { once } from 'node:events'
import type { Server } from 'node:net'
import type { Duplex } from 'node:stream'
import { connect as connectTls, createServer as createTlsServer, type TLSSocket } from 'node:tls'
import { fromHex } from '@bcos-ts/common'
import {
  certificatesToPem,
  encodeName,
  makeCertificate,
} from '@bcos-ts/crypto/internal/certificate'
import { compare } from '@bcos-ts/fixtures/common/compare'
import {
  START_MS,
  testAuthority,
  testMember,
} from '@bcos-ts/fixtures/secure-link/tlcp-certificates'
import { afterAll } from 'vitest'
import type { SuiteName } from '../src/national/profile.ts'
import { connectTlcp, createTlcpServer, readTlcpCredentials } from '../src/tlcp/index.ts'

const BULK_BYTES = 4 * 2 ** 20
const bulk = new Uint8Array(BULK_BYTES)
const options = { time: 2000, warmupTime: 300 }
const servers: Server[] = []
afterAll(() => {
  for (const server of servers) server.close()
})

/** Answers with one byte after each complete transfer. */
function confirm(socket: Duplex): void {
  let missing = BULK_BYTES
  socket.on('error', () => {})
  socket.on('data', ({ length }: Uint8Array) => {
    missing -= length
    if (missing > 0) return
    missing += BULK_BYTES
    socket.write(Uint8Array.of(1))
  })
}

async function portOf(server: Server): Promise<number> {
  servers.push(server)
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  const address = server.address()
  return typeof address === 'object' ? (address?.port ?? 0) : 0
}

/** A self-signed certificate on P-256, which Node.js cannot make itself. */
function ecdsaMember(): { readonly cert: string; readonly key: string } {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const subject = encodeName({
    commonName: 'localhost',
    organization: 'bcos-ts',
    organizationalUnit: 'bench',
  })
  const publicKeyInfo = new Uint8Array(publicKey.export({ format: 'der', type: 'spki' }))
  const validity = { notBeforeMs: START_MS, notAfterMs: START_MS + 3650 * 86_400_000 }
  const init = { subject, issuer: subject, publicKeyInfo, serialNumber: 1n, extensions: [] }
  const certificate = makeCertificate(
    { ...init, ...validity },
    {
      // ecdsa-with-SHA256
      algorithm: fromHex('300a06082a8648ce3d040302'),
      publicKeyInfo,
      sign: (tbs) => new Uint8Array(sign('sha256', tbs, privateKey)),
    },
  )
  const key = privateKey.export({ format: 'pem', type: 'pkcs8' })
  return { cert: certificatesToPem(certificate), key }
}

const ecdsa = ecdsaMember()
const tlsPort = await portOf(
  createTlsServer({ ...ecdsa, maxVersion: 'TLSv1.2' }, (socket) => confirm(socket)),
)
const authority = testAuthority()
const clock = { nowMs: () => START_MS + 1 }
const own = readTlcpCredentials(testMember(authority, 'server'))
const anonymous = readTlcpCredentials({ ca: certificatesToPem(authority.certificate) })
const tlcpPort = await portOf(createTlcpServer({ credentials: own, clock }, confirm))

const dialTls = (session?: Uint8Array): TLSSocket =>
  connectTls({
    host: '127.0.0.1',
    port: tlsPort,
    ca: ecdsa.cert,
    checkServerIdentity: () => undefined,
    ...(session && { session: session as NodeJS.ArrayBufferView as never }),
  })
const dialTlcp = (suite: SuiteName, credentials = anonymous, session?: Uint8Array) =>
  connectTlcp({
    host: '127.0.0.1',
    port: tlcpPort,
    credentials,
    clock,
    suites: [suite],
    ...(session && { session }),
  })

async function shakeHands(socket: Duplex): Promise<void> {
  await once(socket, 'secureConnect')
  socket.destroy()
}

async function sessionOf(socket: Duplex): Promise<Uint8Array> {
  const [session] = (await once(socket, 'session')) as [Uint8Array]
  socket.destroy()
  return session
}

const tlsSession = await sessionOf(dialTls())
const tlcpSession = await sessionOf(dialTlcp('ECC_SM4_GCM_SM3'))

compare(
  'a handshake',
  (bench) => {
    bench('node:tls, TLS 1.2 with ECDSA', () => shakeHands(dialTls()))
    bench('ECC_SM4_GCM_SM3', () => shakeHands(dialTlcp('ECC_SM4_GCM_SM3')))
    bench('ECDHE_SM4_GCM_SM3, certificates on both sides', () =>
      shakeHands(dialTlcp('ECDHE_SM4_GCM_SM3', own)))
  },
  options,
)

compare(
  'a resumed handshake',
  (bench) => {
    bench('node:tls, TLS 1.2 with ECDSA', () => shakeHands(dialTls(tlsSession)))
    bench('ECC_SM4_GCM_SM3', () => shakeHands(dialTlcp('ECC_SM4_GCM_SM3', anonymous, tlcpSession)))
  },
  options,
)

async function connected(socket: Duplex): Promise<() => Promise<void>> {
  await once(socket, 'secureConnect')
  return async () => {
    const confirmed = once(socket, 'data')
    socket.write(bulk)
    await confirmed
  }
}

const bulkTls = await connected(dialTls())
const bulkGcm = await connected(dialTlcp('ECC_SM4_GCM_SM3'))
const bulkCbc = await connected(dialTlcp('ECC_SM4_CBC_SM3'))

compare(
  '4 MiB in one direction',
  (bench) => {
    bench('node:tls, AES-GCM', bulkTls)
    bench('SM4_GCM', bulkGcm)
    bench('SM4_CBC_SM3', bulkCbc)
  },
  options,
)
