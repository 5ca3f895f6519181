import { Socket } from 'node:net'
import { systemClock } from '@bcos-ts/common'
import { certificatesToPem, issueChainCa, issueLeaf } from '@bcos-ts/crypto/certificate'
import { generateNodeKey, privateKeyToPem } from '@bcos-ts/crypto/key-file'
import { expect, it, onTestFinished, vi } from 'vitest'
import { createSecureLinks } from './links.ts'

const host = '127.0.0.1'
const validity = { fromMs: systemClock.nowMs() - 60_000 }
const authority = issueChainCa('chain', generateNodeKey('secp256k1'), validity)

function linksOf(name: string) {
  const keys = generateNodeKey('secp256k1')
  const links = createSecureLinks({
    credentials: {
      ca: certificatesToPem(authority.certificate),
      certificate: certificatesToPem(issueLeaf({ name, role: 'node' }, keys, authority, validity)),
      key: privateKeyToPem(keys),
    },
  })
  onTestFinished(() => links.close())
  return links
}

// A peer sees the option only as a delay, and Node.js cannot read it from a socket.
it("switches Nagle's algorithm off at both ends of a link", async () => {
  const setNoDelay = vi.spyOn(Socket.prototype, 'setNoDelay')
  onTestFinished(() => setNoDelay.mockRestore())
  const acceptor = { admit: () => ({ onClosed: () => {} }), onLink: () => {} }
  const port = await linksOf('server').listen({ host, port: 0 }, acceptor)
  const link = await linksOf('client').dial({ host, port })
  const ends = (setNoDelay.mock.contexts as Socket[])
    .filter((_, call) => setNoDelay.mock.calls[call]![0] === true)
    .map((socket) => (socket.localPort === port ? 'accepted' : 'dialled'))
  link.close()
  expect(new Set(ends)).toEqual(new Set(['accepted', 'dialled']))
})
