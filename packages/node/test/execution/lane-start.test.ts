import { memoryChain } from '@bcos-ts/fixtures/node/memory-chain'
import { expect, it } from 'vitest'

/** A chain whose clock advances by `time.us` at each reading, and that counts its requests for lanes. */
async function timedChain() {
  const time = { us: 0, now: 0, requests: 0 }
  const pool = {
    ready: () => ((time.requests += 1), 0),
    begin: () => expect.unreachable('no lane is ready'),
  }
  const now = (): number => (time.now += time.us)
  const chain = await memoryChain({ parallel: { pool, now } })
  const mine = async (count: number, us: number): Promise<void> => {
    time.us = us
    const calls = Array.from({ length: count }, () =>
      chain.transaction('12'.repeat(20), new Uint8Array(4)),
    )
    await chain.mine(...calls)
  }
  return { time, mine }
}

it('starts lanes for calls that stay expensive, but not for the first slow ones', async () => {
  const { time, mine } = await timedChain()
  for (let block = 0; block < 3; block++) await mine(32, 8000)
  expect(time.requests).toBe(0)
  for (let block = 0; block < 8; block++) await mine(32, 8000)
  expect(time.requests).toBeGreaterThan(0)
})
