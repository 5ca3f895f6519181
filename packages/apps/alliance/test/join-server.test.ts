import { connect } from 'node:net'
import { silentLogger, systemRandom, systemTimers, toHex, utf8 } from '@bcos-ts/common'
import {
  HOUR_MS,
  nodeOf,
  TestLog,
  TestOrganisation,
} from '@bcos-ts/fixtures/alliance/organisations'
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { checkInvitation } from '../src/agent/check-invitation.ts'
import { InviterLog } from '../src/agent/inviter-log.ts'
import { JoinServer } from '../src/agent/join-server.ts'
import { Recovery } from '../src/agent/recovery.ts'
import { RefusedError } from '../src/errors.ts'
import { fingerprintOf, type Invitation, keysOfSecret, newSecret } from '../src/invitation.ts'
import type { Organisation } from '../src/log/content.ts'
import { idOf, proofDigest, signStatement } from '../src/log/statement.ts'

const GENESIS = '[group]\n    id=1\n'
const [a, b] = [new TestOrganisation('bank-a'), new TestOrganisation('bank-b')]
const member = nodeOf(a)
const candidate = nodeOf(b)
let log: TestLog
let server: JoinServer
let port = 0
const open: InviterLog[] = []

beforeEach(async () => {
  log = new TestLog()
  log.found(a)
  server = new JoinServer({
    host: '127.0.0.1',
    port: 0,
    suite: a.suite,
    credentials: member.credentials,
    clock: { nowMs: () => log.nowMs },
    timers: systemTimers,
    logger: silentLogger,
    desk: {
      get state() {
        return log.state
      },
      get entries() {
        return log.entries
      },
      genesis: () => Promise.resolve(GENESIS),
      publish: async (bytes) => {
        const { refusal } = log.add(bytes)
        if (refusal !== undefined) throw new RefusedError(refusal)
      },
    },
  })
  port = await server.start()
})

afterEach(() => {
  for (const one of open.splice(0)) one.close()
  server.stop()
})

function invite(hours = 24): Invitation {
  const secret = newSecret(systemRandom)
  const invitation = idOf(keysOfSecret({ suite: a.suite, secret }).publicKey, a.suite)
  const untilMs = log.nowMs + hours * HOUR_MS
  log.post(a, { kind: 'invite', invitation, name: b.name, untilMs })
  return {
    suite: a.suite,
    alliance: log.state.id.slice(0, 16),
    name: b.name,
    host: '127.0.0.1',
    port,
    fingerprint: fingerprintOf(member.nodeId),
    untilMs,
    secret,
  }
}

function visit(invitation: Invitation, { credentials } = candidate): InviterLog {
  const visitor = new InviterLog({ invitation, credentials, timers: systemTimers })
  open.push(visitor)
  return visitor
}

function requestOf(invitation: Invitation, organisation: Organisation): Uint8Array {
  const { suite } = b
  const keys = keysOfSecret(invitation)
  const proof = toHex(suite.sign(proofDigest(log.state.id, b.id, suite), keys))
  const address = idOf(keys.publicKey, suite)
  const content = { kind: 'ask', invitation: address, proof, organisation } as const
  return signStatement({ alliance: log.state.id, at: log.nowMs, content }, b.keys, suite)
}

describe('a candidate with an invitation', () => {
  const place = { ...b.organisation.place, nodeId: candidate.nodeId }
  const organisation = { ...b.organisation, place }

  it('sees the log and the first block, and asks once', async () => {
    const invitation = invite()
    const inviter = visit(invitation)
    expect(await inviter.genesis()).toBe(GENESIS)
    expect(await inviter.read(0)).toEqual(log.entries)
    await inviter.post(requestOf(invitation, organisation))
    expect(log.state.requests.size).toBe(1)
    expect(await inviter.read(2)).toHaveLength(1)
    const other = visit(invitation, nodeOf(new TestOrganisation('bank-b')))
    await expect(other.read(0)).rejects.toThrow('the invitation was already used')
  })

  it('can write nothing but its own request', async () => {
    const invitation = invite()
    const foreign = { ...organisation, place: { ...place, nodeId: member.nodeId } }
    const inviter = visit(invitation)
    await expect(inviter.post(requestOf(invitation, foreign))).rejects.toThrow(
      'only ask for itself',
    )
    const left = { alliance: log.state.id, at: log.nowMs, content: { kind: 'leave' } } as const
    await expect(inviter.post(signStatement(left, a.keys, a.suite))).rejects.toThrow(
      'ask for itself',
    )
    expect(log.entries).toHaveLength(2)
  })

  it('gets one sentence about why an invitation is not valid', async () => {
    const invitation = invite(1)
    const check = async (changed: Partial<Invitation>): Promise<string> => {
      const init = { invitation: { ...invitation, ...changed }, timers: systemTimers }
      return checkInvitation({ ...init, ...candidate }).then(
        () => 'valid',
        (error: unknown) => String(error),
      )
    }
    expect(await check({})).toBe('valid')
    expect(await check({ secret: newSecret(systemRandom) })).toMatch(/no member has sent this/)
    expect(await check({ fingerprint: '00'.repeat(16) })).toMatch(/is not the member that sent/)
    expect(await check({ alliance: '00'.repeat(8) })).toMatch(/is for another alliance/)
    log.nowMs += 2 * HOUR_MS
    expect(await check({})).toMatch(/the invitation has expired/)
    server.stop()
    expect(await check({})).toMatch(/cannot be reached: .*ECONNREFUSED/)
  })
})

it('ignores clients that speak something else', async () => {
  const socket = connect(port, '127.0.0.1', () => socket.write('GET / HTTP/1.1\r\n\r\n'))
  await new Promise((resolve) => socket.on('error', resolve).on('close', resolve).resume())
  expect(await visit(invite()).read(0)).toHaveLength(2)
})

describe('a member with nothing but its root key', () => {
  function recoveryOf({ keys, suite }: TestOrganisation): Recovery {
    const clock = { nowMs: () => log.nowMs }
    const recovery = new Recovery({
      host: '127.0.0.1',
      port,
      keys,
      suite,
      clock,
      credentials: candidate.credentials,
      timers: systemTimers,
    })
    onTestFinished(() => recovery.close())
    return recovery
  }

  it('learns which groups need its old key, and names a new node', async () => {
    log = new TestLog()
    log.found(a, 1, { genesis: toHex(a.suite.hash(utf8(GENESIS))) })
    log.admit(b, [a])
    const { place } = b.organisation
    log.post(b, { kind: 'keyCopy', nodeId: place.nodeId, copy: 'ab' })
    const recovery = recoveryOf(b)
    expect(await recovery.read()).toMatchObject({ stopped: ['group 1'], keyCopy: 'ab' })
    await recovery.replaceNode({ ...place, nodeId: candidate.nodeId })
    expect(await recovery.read()).toMatchObject({
      keyCopy: undefined,
      network: { revokedIds: [place.nodeId] },
    })
  })

  it('refuses another first block, and is refused after it has left', async () => {
    log.admit(b, [a])
    await expect(recoveryOf(b).read()).rejects.toMatchObject({ code: 'ALLIANCE_UNTRUSTED' })
    log.post(b, { kind: 'leave' })
    await expect(recoveryOf(b).read()).rejects.toThrow(/not the root key of a present member/)
  })
})
