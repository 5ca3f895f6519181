import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { connect, createServer } from 'node:tls'
import { compare } from '@bcos-ts/fixtures/common/compare'
import { createAuthority, issueIdentity, startPeer } from '@bcos-ts/network/peer'

/** Sends a message `count` times, and resolves when all have arrived. Both ends share one thread. */
type Burst = (message: Uint8Array, count: number) => Promise<void>

function counter() {
  let missing = 0
  let done = (): void => {}
  return {
    arrived(bytes: Uint8Array): void {
      missing -= bytes.length
      if (missing === 0) done()
    },
    expect(bytes: number): Promise<void> {
      missing = bytes
      return new Promise((resolve) => (done = resolve))
    },
  }
}

async function peers(suite: 'standard' | 'guomi'): Promise<Burst> {
  const authority = createAuthority({ suite })
  const receiver = await startPeer({ identity: issueIdentity(authority) })
  const sender = await startPeer({ identity: issueIdentity(authority) })
  const to = await sender.connect(receiver.address)
  const bytes = counter()
  receiver.onMessage((message) => bytes.arrived(message))
  return (message, count) => {
    for (let i = 0; i < count; i++) sender.send(to, message)
    return bytes.expect(count * message.length)
  }
}

/** The same cipher as the standard suite, without copies and without boundaries between messages. */
async function bareTls(): Promise<Burst> {
  const { ca, certificate, key } = issueIdentity(createAuthority())
  const options = {
    ca,
    ecdhCurve: 'secp256k1',
    ciphers: 'ECDHE-ECDSA-AES128-GCM-SHA256',
    maxVersion: 'TLSv1.2',
  } as const
  const bytes = counter()
  const server = createServer({ ...options, cert: certificate, key }, (socket) =>
    socket.on('data', (piece: Uint8Array) => bytes.arrived(piece)),
  )
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = server.address() as AddressInfo
  const socket = connect({
    ...options,
    host: '127.0.0.1',
    port,
    checkServerIdentity: () => undefined,
  })
  await once(socket.setNoDelay(), 'secureConnect')
  return (message, count) => {
    socket.cork()
    for (let i = 0; i < count; i++) socket.write(message)
    socket.uncork()
    return bytes.expect(count * message.length)
  }
}

const bursts = {
  'node:tls (yardstick)': await bareTls(),
  standard: await peers('standard'),
  guomi: await peers('guomi'),
}

for (const [count, size] of [
  [1, 100],
  [1000, 100],
  [4, 1_048_576],
] as const) {
  compare(
    `${count} × ${size} bytes`,
    (bench) => {
      const message = new Uint8Array(size).fill(7)
      for (const [name, burst] of Object.entries(bursts)) {
        bench(name, () => burst(message, count))
      }
    },
    { time: 1500 },
  )
}
