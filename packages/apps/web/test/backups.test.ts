import { logIn, send, startTestConsole } from '@bcos-ts/fixtures/web/console'
import { expect, it, onTestFinished } from 'vitest'
import type { WebConsoleInit } from '../src/server/web-console.ts'

async function consoleWith(backups: WebConsoleInit['backups']) {
  const test = await startTestConsole({ backups })
  onTestFinished(() => test.stop())
  const headers = { cookie: await logIn(test.web) }
  return {
    state: async (): Promise<unknown> =>
      JSON.parse((await send(test.web.port, '/api/backups', { headers })).body),
    start: () => send(test.web.port, '/api/backups', { headers, body: '{}' }),
  }
}

it('runs one backup at a time, and shows its failure and its destination without secrets', async () => {
  const destination = 'https://user:pass/word@store.example/bucket?signature=secret'
  const failures: ((error: Error) => void)[] = []
  const { state, start } = await consoleWith({
    state: () => ({ destination, everyMinutes: 15, lastMs: 1 }),
    backUpNow: () => new Promise((_, reject) => void failures.push(reject)),
  })
  await Promise.all([start(), start()])
  expect(failures).toHaveLength(1)
  expect(await state()).toMatchObject({
    destination: 'https://store.example/bucket',
    isRunning: true,
    isOverdue: true,
  })
  failures[0]?.(new Error(`${destination} is full`))
  await expect
    .poll(state)
    .toMatchObject({ isRunning: false, problem: 'https://store.example/bucket is full' })
})
