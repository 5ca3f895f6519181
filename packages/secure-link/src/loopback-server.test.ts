import { callLoopback } from '@bcos-ts/common/internal/loopback'
import { ManualClock } from '@bcos-ts/common/internal/testing'
import { expect, it, onTestFinished } from 'vitest'
import { serveLoopback } from './loopback-server.ts'

/** Calls a server whose answer takes `ms` of a manual clock. */
async function call(ms: number, authorization = 'Bearer a') {
  const clock = new ManualClock()
  const server = await serveLoopback({
    authorization: 'Bearer a',
    bodyBytesMax: 100,
    refuse: (status, body) => ({ status, body }),
    answer: async (text, path) => {
      clock.advance(ms)
      return { status: 200, body: [path, text] }
    },
  })
  onTestFinished(() => server.stop())
  const answer = await callLoopback(
    { url: `http://127.0.0.1:${server.port}/work`, authorization },
    {},
    clock,
  )
  expect(clock.pending).toBe(0)
  return answer
}

it('waits for a long call', async () => {
  expect(await call(299_000)).toEqual({ status: 200, body: ['/work', '{}'] })
})

it('gives up at the deadline', async () => {
  await expect(call(300_000)).rejects.toThrow('no answer within 300 s')
})

it.each(['', 'Bearer b', 'Bearer aa', 'Bearer é'])('refuses the header "%s"', async (header) => {
  expect(await call(0, header)).toEqual({ status: 401, body: 'a token is needed' })
})
