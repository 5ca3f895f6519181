import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { ManualClock } from '@bcos-ts/common/internal/testing'
import { expect, it, onTestFinished } from 'vitest'
import { deliver } from './webhook.ts'

it('gives up on a silent or slow receiver after 10 s, and delivers when it is back', async () => {
  const timers = new ManualClock()
  const states = ['silent', 'slow', 'back']
  const server = createServer((_, response) => {
    const state = states.shift()
    if (state === 'back') return void response.end('{"errcode":0}')
    if (state === 'slow') response.write('{')
    return timers.advance(10_000)
  })
  onTestFinished(() => server.close().closeAllConnections())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const send = () =>
    deliver(
      { url, format: 'wecom', secret: '' },
      { id: '1', text: 'text' },
      new AbortController().signal,
      timers,
    )
  const late = { problem: 'ETIMEDOUT', isRefusal: false }
  expect([await send(), await send(), await send()]).toEqual([late, late, undefined])
})
