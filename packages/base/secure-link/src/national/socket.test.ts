import { once } from 'node:events'
import { createServer, type Server } from 'node:net'
import { buffer } from 'node:stream/consumers'
import { utf8 } from '@bcos-ts/common'
import { afterEach, describe, expect, it } from 'vitest'
import { memberOf, nationalChain, NOW_MS } from '../../test/national-chain.ts'
import { readCredentials } from './credentials.ts'
import { connectNational, NationalSocket } from './socket.ts'

const chain = nationalChain()
const [alice, bob] = ['alice', 'bob'].map((name) => readCredentials(memberOf(chain, name)))
const stranger = readCredentials(memberOf(nationalChain('another'), 'mallory'))
const clock = { nowMs: () => NOW_MS }

describe('a stream over national TLS', () => {
  let server: Server | undefined

  afterEach(() => void server?.close())

  async function listen(onSocket: (socket: NationalSocket) => void): Promise<number> {
    server = createServer((socket) => {
      const secured = new NationalSocket(socket, { role: 'server', credentials: bob!, clock })
      secured.on('error', () => {})
      onSocket(secured)
    })
    server.listen(0, '127.0.0.1')
    await once(server, 'listening')
    const address = server.address()
    return typeof address === 'object' ? (address?.port ?? 0) : 0
  }

  it('carries megabytes both ways, and ends when either side ends it', async () => {
    const sent = new Uint8Array(3_000_000).map((_, i) => i * 7)
    const port = await listen((socket) => {
      let missing = sent.length
      socket.on('data', (piece: Uint8Array) => {
        missing -= piece.length
        socket.write(piece)
        if (missing === 0) socket.end()
      })
    })
    const client = connectNational({ host: '127.0.0.1', port, credentials: alice!, clock })
    // Before the handshake is done: it waits.
    client.write(sent)
    const received = await buffer(client)
    expect(client.peer?.signing.subject.oneLine).toContain('bob')
    expect(received.equals(sent)).toBe(true)
  })

  it('tells both sides why there is none', async () => {
    const closed: Promise<void>[] = []
    const port = await listen((socket) => {
      closed.push(new Promise((resolve) => void socket.on('close', () => resolve())))
    })
    const client = connectNational({ host: '127.0.0.1', port, credentials: stranger, clock })
    client.write(utf8('hello'))
    const [error] = await once(client, 'error')
    expect(error).toMatchObject({ code: 'LINK_FAILED' })
    await Promise.all(closed)
  })
})
