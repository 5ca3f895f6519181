import { Buffer } from 'node:buffer'
import { concatBytes, toHex, utf8 } from '@bcos-ts/common'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { hollowRecords, hollowSm2 } from '../../test/malformed/hollow-engine.ts'
import { memberOf, nationalChain, NOW_MS } from '../../test/national-chain.ts'
import { type NationalCredentials, readCredentials } from './credentials.ts'
import { NationalLink, type Turn } from './link.ts'

const chain = nationalChain()
const clock = { nowMs: () => NOW_MS }
const [alice, bob] = [memberOf(chain, 'alice'), memberOf(chain, 'bob')]

function linkOf(
  role: 'client' | 'server',
  member: NationalCredentials,
  nowMs = NOW_MS,
): NationalLink {
  return new NationalLink({
    role,
    credentials: readCredentials(member),
    clock: { nowMs: () => nowMs },
  })
}

/** Carries bytes to and fro until both are silent. Gives what each side said last. */
function converse(
  client: NationalLink,
  server: NationalLink,
  alter: (bytes: Uint8Array, turn: number) => Uint8Array = (bytes) => bytes,
): { readonly client: Turn | undefined; readonly server: Turn | undefined } {
  const last: { client: Turn | undefined; server: Turn | undefined } = {
    client: undefined,
    server: undefined,
  }
  let bytes = client.start()
  for (let turn = 0; bytes.length > 0; turn++) {
    const isToServer = turn % 2 === 0
    const heard = (isToServer ? server : client).receive(alter(bytes, turn))
    last[isToServer ? 'server' : 'client'] = heard
    bytes = heard.send
  }
  return last
}

describe('two members of a chain', () => {
  it('refuse calls in a wrong order, and so never send data without encryption', () => {
    const [client, server] = [linkOf('client', alice), linkOf('server', bob)]
    const refusal = expect.objectContaining({ code: 'LINK_FAILED' })
    expect(() => client.write(utf8('secret'))).toThrow(refusal)
    expect(() => client.receive(utf8('early'))).toThrow(refusal)
    converse(client, server)
    expect(() => client.start()).toThrow(refusal)
    expect(server.receive(client.write(utf8('hello'))).data).toEqual([utf8('hello')])
    client.close()
    expect(client.isOpen).toBe(false)
    expect(() => client.write(utf8('late'))).toThrow(refusal)
  })

  it.each([7, 4096])('can read everything into one Buffer of %i bytes', (size) => {
    const [client, server] = [linkOf('client', alice), linkOf('server', bob)]
    const memory = Buffer.alloc(size)
    function deliver(link: NationalLink, bytes: Uint8Array): Uint8Array {
      const answers: Uint8Array[] = []
      for (let at = 0; at < bytes.length; at += size) {
        const length = Buffer.from(bytes).copy(memory, 0, at)
        answers.push(link.receive(memory.subarray(0, length)).send)
      }
      return concatBytes(...answers)
    }
    let bytes = client.start()
    while (bytes.length > 0) bytes = deliver(client, deliver(server, bytes))
    expect([client.isOpen, server.isOpen]).toEqual([true, true])
  })

  it('know each other by both certificates, and exchange data', () => {
    const [client, server] = [linkOf('client', alice), linkOf('server', bob)]
    converse(client, server)
    expect([client.isOpen, server.isOpen]).toEqual([true, true])
    expect(client.peer?.signing.subject.oneLine).toContain('bob')
    expect(server.peer?.signing.subject.oneLine).toContain('alice')
    expect(toHex(server.peer?.encryptionKey ?? new Uint8Array(0))).toBe(
      toHex(readCredentials(alice).encryption.publicKey),
    )
    expect(server.receive(client.write(utf8('hello'))).data).toEqual([utf8('hello')])
    const large = new Uint8Array(100_000).map((_, i) => i)
    const { data } = client.receive(server.write(large))
    expect(toHex(concatBytes(...data))).toBe(toHex(large))
    expect(server.receive(client.close())).toMatchObject({ isOver: true, data: [] })
  })

  it('understand each other byte by byte', () => {
    const [client, server] = [linkOf('client', alice), linkOf('server', bob)]
    let toServer = client.start()
    while (toServer.length > 0) {
      const answers: Uint8Array[] = []
      for (const byte of toServer) answers.push(server.receive(Uint8Array.of(byte)).send)
      toServer = client.receive(concatBytes(...answers)).send
    }
    expect([client.isOpen, server.isOpen]).toEqual([true, true])
  })
})

describe('a peer is refused, and told why by an alert,', () => {
  const failureOf = (member: NationalCredentials, nowMs?: number): Turn | undefined =>
    converse(linkOf('client', member, nowMs), linkOf('server', bob, nowMs)).server

  it('when another authority made its certificates', () => {
    const { failure, isOver } = failureOf(memberOf(nationalChain('another'), 'mallory')) ?? {}
    expect(isOver).toBe(true)
    expect(failure?.details.alert).toBe(48)
  })

  it('when its encryption certificate is that of a stranger', () => {
    const { encryptionCertificate, encryptionKey } = memberOf(nationalChain('another'), 'mallory')
    const mixed = { ...alice, encryptionCertificate, encryptionKey }
    // Its agency has the same name and another key.
    expect(failureOf(mixed)?.failure?.details.alert).toBe(42)
  })

  it('when a certificate has expired', () => {
    const century = 101 * 365 * 86_400_000
    const turn = converse(
      linkOf('client', alice, NOW_MS + century),
      linkOf('server', bob, NOW_MS + century),
    )
    expect(turn.client?.failure?.details.alert).toBe(45)
  })

  it('by a sentence that names the certificate when a key does not belong to it', () => {
    expect(() => readCredentials({ ...alice, key: bob.key })).toThrow(
      /the signing key does not belong to the signing certificate of .*alice/,
    )
    expect(() => readCredentials({ ...alice, encryptionKey: alice.key })).toThrow(/encryption key/)
  })
})

describe('an open link', () => {
  const opened = (): { readonly client: NationalLink; readonly server: NationalLink } => {
    const shared = { clock, engine: hollowRecords, sm2: hollowSm2 }
    const [ofClient, ofServer] = [readCredentials(alice), readCredentials(bob)]
    const client = new NationalLink({ ...shared, role: 'client', credentials: ofClient })
    const server = new NationalLink({ ...shared, role: 'server', credentials: ofServer })
    converse(client, server)
    return { client, server }
  }
  /** A record as the hollow engine encrypts it: vector, content, code, padding. */
  const record = (type: number, content: readonly number[]): Uint8Array => {
    const padding = 15 - ((content.length + 32) % 16)
    const tail = Array.from({ length: padding + 1 }, () => padding)
    const body = [...new Uint8Array(16), ...content, ...new Uint8Array(32), ...tail]
    return Uint8Array.of(type, 3, 3, 0, body.length, ...body)
  }

  it('refuses a second handshake, and a second end of the first', () => {
    const finished = [20, 0, 0, 12, ...new Uint8Array(12)]
    for (const message of [[0, 0, 0, 0], [1, 0, 0, 0], finished]) {
      const { failure } = opened().client.receive(record(22, message))
      expect(failure?.details.alert).toBe(10)
    }
  })

  it('ends when the peer keeps sending nothing', () => {
    const { client } = opened()
    const empty = concatBytes(...Array.from({ length: 40 }, () => record(23, [])))
    expect(client.receive(empty).failure?.message).toMatch(/many records without content/)
    const mixed = Array.from({ length: 100 }, (_, i) => record(23, i % 2 === 0 ? [] : [1]))
    expect(opened().client.receive(concatBytes(...mixed)).data.length).toBe(50)
  })
})

describe('bytes that were changed on their way', () => {
  const credentials = { alice: readCredentials(alice), bob: readCredentials(bob) }

  it('never open a link, or never bring other data', async () => {
    const property = fc.property(
      fc.nat(3),
      fc.nat(),
      fc.integer({ min: 1, max: 255 }),
      (turnHit, place, change) => {
        const client = new NationalLink({ role: 'client', credentials: credentials.alice, clock })
        const server = new NationalLink({ role: 'server', credentials: credentials.bob, clock })
        converse(client, server, (bytes, turn) => {
          if (turn !== turnHit) return bytes
          const changed = bytes.slice()
          const at = place % bytes.length
          // A first record may name another version of TLS 1.
          changed[at === 2 ? 3 : at]! ^= change
          return changed
        })
        expect(client.isOpen && server.isOpen).toBe(false)
      },
    )
    await fc.assert(property, { seed: 3, numRuns: 25 })
  })

  it('end with an alert, whatever they are', async () => {
    const property = fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => {
      const server = new NationalLink({ role: 'server', credentials: credentials.bob, clock })
      const { data, failure, isOver } = server.receive(bytes)
      expect(data).toEqual([])
      expect(isOver).toBe(failure !== undefined)
    })
    await fc.assert(property, { seed: 4, numRuns: 300 })
  })
})
