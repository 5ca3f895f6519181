// @module-tag system
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'
import { text } from 'node:stream/consumers'
import { connect as connectTls } from 'node:tls'
import { silentLogger as logger, systemClock } from '@bcos-ts/common'
import { TestService } from '@bcos-ts/fixtures/rpc/service'
import { expect, it, onTestFinished } from 'vitest'
import { rpcOf } from '../../test/rpc.ts'
import { HttpServer } from '../http.ts'
import { PortTls } from './port-tls.ts'

const host = '127.0.0.1'
const CERTIFY = `req -x509 -nodes -subj /CN=node -addext subjectAltName=IP:${host} -newkey ec -pkeyopt ec_paramgen_curve:P-256 -keyout -`
const certify = () =>
  execFileSync('openssl', CERTIFY.split(' '), { encoding: 'utf8', stdio: 'pipe' })
const pem = certify()
const tls = () => ({ key: pem, cert: pem })

it('answers a long request with an offer of HTTP/2, and stops during handshakes', async () => {
  const server = new HttpServer({ host, port: 0, tls }, { rpc: rpcOf(new TestService()), logger })
  server.onUpgrade(() => {})
  await server.start()
  const { port } = server
  const ends = ['', '\u0016', '\u0016 is no handshake'].map((start) => {
    const socket = connect(port, host)
    socket.write(start)
    return text(socket).catch(() => '')
  })
  const body = '{"jsonrpc":"2.0","id":1,"method":"getGroupList"}'.padStart(300_000)
  const client = connectTls({ host, port, ca: pem })
  client.write(
    `POST / HTTP/1.1\r\nHost: node\r\nConnection: Upgrade\r\nUpgrade: h2c\r\nContent-Length: ${body.length}\r\n\r\n${body}`,
  )
  expect(String(await once(client, 'data'))).toContain('"result":[1]')
  await server.stop()
  await Promise.all(ends)
})

it('refuses plain HTTP of other machines, and ends a handshake that stalls', async () => {
  const port = new PortTls(tls, logger, systemClock)
  const limitsMs = [60_000, 50]
  const server = createServer((socket) => {
    Object.defineProperty(socket, 'remoteAddress', { value: '192.0.2.1' })
    port.accept(socket, limitsMs.shift()!, (stream) => stream.end('served'))
  })
  await once(server.listen(0, host), 'listening')
  onTestFinished(() => void server.close())
  const answerTo = (start: string) => {
    const socket = connect((server.address() as AddressInfo).port, host)
    socket.write(start)
    return text(socket).catch(() => '')
  }
  expect(await answerTo('GET / HTTP/1.1\r\n\r\n')).toContain('This port needs TLS')
  expect(await answerTo('\u0016')).toBe('')
})
