import { once } from 'node:events'
import { request } from 'node:http'
import { systemRandom, utf8 } from '@bcos-ts/common'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { RefusedError } from '../errors.ts'
import { controlClient } from './client.ts'
import type { AllianceControl } from './control.ts'
import { ControlServer } from './server.ts'

const removed: string[] = []
const target = { url: '', token: '', noAnswer: (cause: unknown) => new Error(String(cause)) }
const control: Pick<AllianceControl, 'remove' | 'vote'> = {
  vote: () => Promise.reject(new RefusedError('wrongWords', 'they differ')),
  remove: async ({ member }) => void removed.push(member),
}
const server = new ControlServer({
  control: control as AllianceControl,
  random: systemRandom,
  onListening: ({ port, token }) =>
    Object.assign(target, { url: `http://127.0.0.1:${port}`, token }),
})

beforeAll(() => server.start())
afterAll(() => server.stop())

/** Sends each piece as a chunk of its own. */
async function remove(pieces: readonly Uint8Array[]): Promise<number | undefined> {
  const headers = { Authorization: `Bearer ${target.token}` }
  const sent = request(`${target.url}/remove`, { method: 'POST', headers })
  for (const piece of pieces) sent.write(piece)
  const [response] = await once(sent.end(), 'response')
  return response.resume().statusCode
}

it('reads characters whose bytes arrive in different chunks', async () => {
  const bytes = Array.from(utf8('{"member":"银行"}'), (byte) => Uint8Array.of(byte))
  expect(await remove(bytes)).toBe(200)
  expect(removed.splice(0)).toEqual(['银行'])
})

it('refuses a body that is too long, although its start is a valid request', async () => {
  expect(await remove([utf8('{"member":"a"}'), utf8(' '.repeat(1_000_000))])).toBe(413)
  expect(removed).toEqual([])
})

it('refuses a wrong token and an unknown method', async () => {
  await expect(
    controlClient({ ...target, token: 'wrong' }).remove({ member: 'a' }),
  ).rejects.toThrow('a token is needed')
  await expect(controlClient(target).view()).rejects.toMatchObject({ code: 'ALLIANCE_REFUSED' })
  expect(removed).toEqual([])
})

const VOTE = { request: 'ab', isFor: true }

it('passes the reason of a refusal, beside the code and message', async () => {
  await expect(controlClient(target).vote(VOTE)).rejects.toMatchObject({
    details: { reason: 'wrongWords' },
  })
  const headers = { Authorization: `Bearer ${target.token}` }
  const answer = await fetch(`${target.url}/vote`, {
    method: 'POST',
    headers,
    body: JSON.stringify(VOTE),
  })
  expect([answer.status, await answer.json()]).toMatchObject([
    400,
    {
      error: {
        code: 'ALLIANCE_REFUSED',
        message: 'the alliance does not accept this: they differ',
      },
    },
  ])
})
