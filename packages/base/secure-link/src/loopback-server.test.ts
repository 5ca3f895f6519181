import { callLoopback, callLoopbackLines } from '@bcos-ts/common/internal/loopback'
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

it('passes on the result of a quick line while a slow one of the same request still waits', async () => {
  let finishSlow = (): void => {}
  const slow = new Promise<void>((resolve) => (finishSlow = resolve))
  const server = await serveLoopback({
    authorization: 'Bearer a',
    bodyBytesMax: 100,
    refuse: (status, body) => ({ status, body }),
    answer: async () => ({ status: 404, body: {} }),
    answerLine: async (line) => (line === 'slow' ? slow.then(() => 'two\nlines') : line),
  })
  onTestFinished(() => server.stop())
  const url = `http://127.0.0.1:${server.port}/`
  const results: unknown[] = []
  const onResult = (index: number, result: unknown): void => {
    results.push([index, result])
    finishSlow()
  }
  await expect(
    callLoopbackLines({ url, authorization: 'Bearer b' }, ['发票'], onResult),
  ).rejects.toThrow('status 401')
  await callLoopbackLines({ url, authorization: 'Bearer a' }, ['slow', '发票'], onResult)
  expect(results).toEqual([
    [1, '发票'],
    [0, 'two\nlines'],
  ])
})
