import { createHash } from 'node:crypto'
import { setTimeout } from 'node:timers/promises'
import { concatBytes, equalBytes, systemClock, toHex, utf8 } from '@bcos-ts/common'
import {
  certificatesFromPem,
  certificatesToPem,
  ecSigner,
  issueLeaf,
} from '@bcos-ts/crypto/internal/certificate'
import { privateKeyFromPem } from '@bcos-ts/crypto/key-file'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { describe, expect, it, onTestFinished } from 'vitest'
import type { NetworkError } from '../errors.ts'
import {
  certifyPeer,
  createAuthority,
  createPeerKeys,
  type Identity,
  issueIdentity,
  type PeerAuthority,
  type PeerInit,
  publicKeyOf,
  startPeer,
} from './index.ts'

const DAY_MS = 86_400_000
const PATIENT = { timeoutMs: Infinity }

async function start(identity: Identity, init: Partial<PeerInit> = {}) {
  const problems: NetworkError[] = []
  const inbox: { bytes: Uint8Array; from: Uint8Array }[] = []
  const peer = await startPeer({ identity, onProblem: (error) => problems.push(error), ...init })
  onTestFinished(peer.stop)
  peer.onMessage((bytes, from) => inbox.push({ bytes, from }))
  return { ...peer, problems, inbox }
}

const failure = (code: string, words: RegExp) => ({ code, message: expect.stringMatching(words) })

/** The same key with a certificate for one day, which begins this many days from now. */
function dated(authority: PeerAuthority, identity: Identity, days: number): Identity {
  const issuer = {
    certificate: certificatesFromPem(authority.certificate)[0],
    signer: ecSigner(privateKeyFromPem(authority.key)),
  }
  const validity = { fromMs: systemClock.nowMs() + days * DAY_MS, days: 1 }
  const key = privateKeyFromPem(identity.key)
  const leaf = issueLeaf({ name: 'dated', role: 'node' }, key, issuer, validity)
  return { ...identity, certificate: certificatesToPem(leaf) }
}

describe.each(['standard', 'guomi'] as const)('peers of the suite %s', (suite) => {
  const otherSuite = suite === 'standard' ? 'guomi' : 'standard'
  const authority = createAuthority({ suite })
  const [one, two, three] = [0, 1, 2].map(() => issueIdentity(authority)) as [
    Identity,
    Identity,
    Identity,
  ]
  const stranger = issueIdentity(createAuthority({ suite }))

  it.each(['dials', 'is dialled'])(
    'keep messages for a late listener that %s, and make the sender wait instead of dropping any',
    async (role) => {
      const problems: NetworkError[] = []
      const late = await startPeer({
        identity: one,
        queueBytesMax: 10_000,
        onProblem: (error) => problems.push(error),
      })
      onTestFinished(late.stop)
      const sender = await start(two)
      await (role === 'dials'
        ? late.connect(sender.address, PATIENT)
        : sender.connect(late.address, PATIENT))
      await sender.waitFor(late.publicKey, PATIENT)
      // More than the buffers of the system take.
      const numbers = Array.from({ length: 250 }, (_, number) => number)
      for (const number of numbers)
        expect(sender.send(late.publicKey, new Uint8Array(65_536).fill(number))).toBe(true)
      const drained = sender.drain(late.publicKey).then(() => 'drained')
      await expect.poll(() => problems).toMatchObject([failure('NETWORK_NO_LISTENER', /onMessage/)])
      expect(await Promise.race([drained, setTimeout(500, 'waits')])).toBe('waits')

      const got: unknown[] = []
      const remove = late.onMessage((bytes) => (got.push(bytes[0]), remove()))
      await expect.poll(() => got).toEqual([0])
      late.onMessage((bytes) => got.push(bytes[0]))
      await drained
      await expect.poll(() => got).toEqual(numbers)
    },
  )

  it('exchange messages of any size in order, with the proven sender', async () => {
    const a = await start(JSON.parse(JSON.stringify(one)) as Identity)
    const b = await start(two)
    expect(await b.connect(a.address, PATIENT)).toEqual(publicKeyOf(one))
    const sizes = [0, 1, 100, 5 << 20, 1025]
    for (const size of sizes) {
      const bytes = new Uint8Array(size).fill(7)
      expect(b.send(a.publicKey, bytes)).toBe(true)
      bytes.fill(0)
    }
    await expect.poll(() => a.inbox.length).toBe(sizes.length)
    expect(a.inbox.map(({ bytes }) => bytes.length)).toEqual(sizes)
    for (const { bytes, from } of a.inbox) {
      expect(bytes.includes(0)).toBe(false)
      expect(from).toEqual(b.publicKey)
    }
    expect(a.broadcast(utf8('back'))).toBe(1)
    await expect.poll(() => b.inbox.length).toBe(1)
    expect([...a.problems, ...b.problems]).toEqual([])
  })

  it('announce a connection before its first message', async () => {
    const a = await start(one)
    a.onConnection((key) => a.send(key, utf8('welcome')))
    const b = await start(two, { peers: [a.address] })
    const events: string[] = []
    b.onConnection((_, isConnected) => events.push(`connected ${isConnected}`))
    b.onMessage(() => events.push('message'))
    await expect.poll(() => events.length).toBe(2)
    await a.stop()
    await expect.poll(() => events.length).toBe(3)
    expect(events).toEqual(['connected true', 'message', 'connected false'])
  })

  it('connect when all list all, themselves too, and again after a restart', async () => {
    const all = await Promise.all([start(one), start(two), start(three)])
    const [a, b, c] = all
    await Promise.all(all.flatMap((from) => all.map((to) => from.connect(to.address, PATIENT))))
    expect(all.map((peer) => peer.connected().length)).toEqual([2, 2, 2])
    expect(all.flatMap(({ problems }) => problems)).toEqual([])
    await c.stop()
    await expect.poll(() => a.connected().length).toBe(1)
    expect(a.send(c.publicKey, utf8('lost'))).toBe(false)
    const again = await start(three, { listen: c.address })
    await Promise.all([a, b].map(({ publicKey }) => again.waitFor(publicKey, PATIENT)))
  })

  it('can keep their keys secret, and each have an authority', async () => {
    const authorities = [authority, createAuthority({ suite })]
    const ca = authorities.map(({ certificate }) => certificate).join('')
    const [a, b] = await Promise.all(
      authorities.map((own) => {
        const { secretKeys, publicKeys } = createPeerKeys({ suite })
        const certificates = certifyPeer(own, publicKeys, { name: '银行' })
        expect(JSON.stringify([publicKeys, certificates])).not.toContain('PRIVATE')
        return start({ ...certificates, ...secretKeys, ca })
      }),
    )
    expect(await a!.connect(b!.address, PATIENT)).toEqual(b!.publicKey)
  })

  it.each([
    ['another authority', stranger, /identity\.ca of each side/],
    ['trust on one side only', { ...stranger, ca: stranger.ca + one.ca }, /identity\.ca of each/],
    ['another suite', issueIdentity(createAuthority({ suite: otherSuite })), /same suite/],
    ['the same identity', one, /give each peer its own/],
  ])('explain %s', async (_, identity, remedy) => {
    const a = await start(one)
    const b = await start(identity, { peers: [a.address] })
    await expect.poll(() => b.problems.length).toBeGreaterThan(0)
    expect(b.problems[0]).toMatchObject(failure('NETWORK_DIAL_FAILED', remedy))
    const calls = [b.connect(a.address, PATIENT), b.connect(a.address, PATIENT)]
    await Promise.all(calls.map((call) => expect(call).rejects.toThrow(remedy)))
    await expect(b.waitFor(publicKeyOf(two), { timeoutMs: 0 })).rejects.toMatchObject(
      failure('NETWORK_NOT_CONNECTED', remedy),
    )
    expect([...a.connected(), ...b.connected()]).toEqual([])
  })

  it('do not take one closed handshake, as of a peer that restarts, for a refusal', async () => {
    const closingOnce = () => {
      let count = 0
      return { isAllowed: () => ++count > 1 }
    }
    const [a, b] = [await start(one, closingOnce()), await start(two, closingOnce())]
    const c = await start(three, { peers: [a.address] })
    await c.waitFor(a.publicKey, PATIENT)
    expect(await c.connect(b.address, PATIENT)).toEqual(b.publicKey)
    expect(c.problems).toEqual([])
  })

  it('report a caller that they do not trust', async () => {
    const a = await start(one)
    await start({ ...stranger, ca: stranger.ca + one.ca }, { peers: [a.address] })
    await expect.poll(() => a.problems.length).toBeGreaterThan(0)
    expect(a.problems[0]).toMatchObject(failure('NETWORK_CONNECTION_REFUSED', /identity\.ca/))
  })

  it('refuse a key that is no longer allowed, whoever dials', async () => {
    let banned: Uint8Array = new Uint8Array()
    const a = await start(one, { isAllowed: (key) => !equalBytes(key, banned) })
    const b = await start(two)
    await b.connect(a.address, PATIENT)
    b.removeAddress(a.address)
    banned = b.publicKey
    a.disconnect(banned)
    await expect.poll(() => b.connected().length).toBe(0)
    await expect(b.connect(a.address, PATIENT)).rejects.toThrow(/isAllowed/)
    await expect(a.connect(b.address, PATIENT)).rejects.toThrow(/isAllowed/)
    expect(a.connected()).toEqual([])
  })

  it.each([
    [{ ...one, key: two.key }, /identity\.key does not belong/],
    [{ ...one, key: 'peer.key' }, /identity\.key cannot be read.*not a file name/],
    [{ ...one, ca: stranger.ca }, /add the certificate of its authority/],
    [dated(authority, one, -2), /expired at .*get a new certificate/],
    [dated(authority, one, 2), /not valid before .*clock/],
    [{ ...one, encryptionKey: two.key }, /encryptionKey/],
  ])('do not start with a faulty identity (%#)', async (identity, words) => {
    await expect(start(identity)).rejects.toMatchObject(
      failure('NETWORK_INVALID_CERTIFICATE', words),
    )
  })

  it('get no certificate for another suite, or from a peer', () => {
    const { publicKeys } = createPeerKeys({ suite: otherSuite })
    expect(() => certifyPeer(authority, publicKeys)).toThrow(
      `createPeerKeys({ suite: '${suite}' })`,
    )
    expect(() => issueIdentity(one)).toThrow(/that of a peer/)
  })

  it('sign so that the signature is not one of the digest itself', async () => {
    const [a, b] = await Promise.all([start(one), start(two)])
    const digest = createHash('sha256').update('a handshake').digest()
    const signature = a.signer.sign(digest)
    expect(b.signer.verify(signature, digest, a.publicKey)).toBe(true)
    expect(b.signer.verify(signature, digest, b.publicKey)).toBe(false)
    expect(b.signer.verify(signature.subarray(1), digest, a.publicKey)).toBe(false)
    const plain = (await createNodeSuites())[suite]
    const documented = plain.hash(concatBytes(utf8('bcos-ts/peer/signature/1'), digest))
    expect(plain.verify(signature, documented, a.publicKey)).toBe(true)
    expect(plain.verify(signature, digest, a.publicKey)).toBe(false)
  })

  it('refuse a burst beyond the queue, and lose nothing with drain', async () => {
    const a = await start(one)
    const b = await start(two, { queueBytesMax: 100_000 })
    await b.connect(a.address, PATIENT)
    for (let i = 0; i < 50; i++) {
      while (!b.send(a.publicKey, new Uint8Array(60_000).fill(i))) await b.drain(a.publicKey)
    }
    await expect.poll(() => a.inbox.length).toBe(50)
    expect(a.inbox.map(({ bytes }) => bytes[0])).toEqual([...a.inbox.keys()])
    expect(b.problems).toEqual([])
    while (b.send(a.publicKey, new Uint8Array(60_000)));
    await expect.poll(() => b.problems).toMatchObject([failure('NETWORK_QUEUE_FULL', /drain/)])
    await a.stop()
    await expect.poll(() => b.connected()).toEqual([])
    await expect(b.drain(a.publicKey)).rejects.toMatchObject(
      failure('NETWORK_NOT_CONNECTED', /lost/),
    )
  })

  it('trust authorities whose certificates are joined without a line break', async () => {
    const other = createAuthority({ suite })
    const ca = authority.certificate.trim() + other.certificate.trim()
    const a = await start({ ...one, ca })
    const b = await start({ ...issueIdentity(other), ca })
    expect(await b.connect(a.address, PATIENT)).toEqual(a.publicKey)
  })
})

describe('a peer', () => {
  const authority = createAuthority()
  const [one, two] = [issueIdentity(authority), issueIdentity(authority)]

  it('refuses a misspelt option', async () => {
    await expect(start(one, { isAlowed: () => false } as never)).rejects.toThrow('isAlowed')
  })

  it('explains a port that is in use', async () => {
    const { address } = await start(one)
    await expect(start(two, { listen: address })).rejects.toMatchObject(
      failure('NETWORK_LISTEN_FAILED', /holds the port.*port 0/),
    )
  })

  it('survives a listener that throws or rejects', async () => {
    const [a, b] = await Promise.all([start(one), start(two)])
    a.onMessage((bytes) => JSON.parse(toHex(bytes)))
    a.onConnection(() => Promise.reject(new Error('late')))
    await b.connect(a.address, PATIENT)
    for (const byte of [0xaa, 0xbb]) b.send(a.publicKey, Uint8Array.of(byte))
    await expect.poll(() => a.inbox.length).toBe(2)
    expect(a.problems).toMatchObject([
      failure('NETWORK_LISTENER_FAILED', /onConnection.*late/),
      failure('NETWORK_LISTENER_FAILED', /onMessage.*JSON/),
    ])
  })

  it('allows nobody for an async isAllowed', async () => {
    const a = await start(one, { isAllowed: (() => Promise.resolve(false)) as never })
    await expect((await start(two)).connect(a.address, PATIENT)).rejects.toThrow(/isAllowed/)
  })

  it('ends all waiting when it stops', async () => {
    const a = await start(one)
    const waiting = a.waitFor(publicKeyOf(two), PATIENT)
    await Promise.all([expect(waiting).rejects.toThrow(/stopped/), a.stop()])
    await expect(a.connect(a.address)).rejects.toThrow(/stopped/)
    expect(a.broadcast(utf8('late'))).toBe(0)
  })

  it('checks its arguments', async () => {
    const a = await start(one)
    expect(() => a.send(toHex(a.publicKey) as never, utf8(''))).toThrow(/^to /)
    expect(() => a.send(a.publicKey, 'text' as never)).toThrow(/^bytes /)
    expect(() => a.broadcast(new Uint8Array(100 << 20))).toThrow(/split it/)
    expect(() => a.addAddress('no port')).toThrow(/host:port/)
    expect(() => a.signer.sign(utf8('no digest'))).toThrow(/^digest /)
    expect(() => createAuthority({ suite: 'national' as never })).toThrow(/'guomi'/)
    expect(() => issueIdentity(authority, { days: 0 })).toThrow(/^days /)
    await expect(a.waitFor(a.publicKey, 5 as never)).rejects.toThrow(/^options /)
    await expect(start(two, { listen: 'no port' })).rejects.toThrow(/host:port/)
    await expect(start(two, { peers: a.address as never })).rejects.toThrow(/^peers /)
    await expect(start(authority as never)).rejects.toThrow(/^identity\.ca /)
  })
})
