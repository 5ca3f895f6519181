import { expect, it, onTestFinished } from 'vitest'
import { isFree } from '../free-port.ts'
import { freePorts } from './local-chain.ts'

it('gives reserved ports to one caller, whose nodes can listen on them', async () => {
  const reserved = new AbortController()
  onTestFinished(() => reserved.abort())
  const init = { skipped: 200, reservation: reserved.signal }
  const [first, second] = [await freePorts(init), await freePorts(init)]
  expect(Math.abs(second.rpc - first.rpc)).toBeGreaterThanOrEqual(4)
  expect(await isFree('127.0.0.1', first.rpc)).toBe(true)
})
