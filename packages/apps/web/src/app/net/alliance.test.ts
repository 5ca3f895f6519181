import { hasReason } from '@bcos-ts/common/internal'
import { afterEach, expect, it, vi } from 'vitest'
import { alliance } from './alliance.ts'

afterEach(() => void vi.unstubAllGlobals())

it('sends the name and the input of a method', async () => {
  vi.stubGlobal('fetch', async (url: string, { body }: RequestInit) =>
    Response.json({ result: [url, body] }),
  )
  expect(await alliance.view()).toEqual(['api/alliance', '{"method":"view","input":{}}'])
  expect(await alliance.invite({ name: 'b', hours: 1 })).toContain(
    '{"method":"invite","input":{"name":"b","hours":1}}',
  )
})

it('keeps the reason of a refusal, whatever its text', async () => {
  const refusal = {
    reason: 'they differ',
    code: 'ALLIANCE_REFUSED',
    details: { reason: 'wrongWords' },
  }
  vi.stubGlobal('fetch', async () => Response.json(refusal, { status: 400 }))
  const vote = alliance.vote({ request: 'ab', isFor: true })
  await expect(vote).rejects.toThrow('they differ')
  await expect(vote).rejects.toSatisfy((error) => hasReason(error, 'wrongWords'))
})
