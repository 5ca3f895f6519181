import { silentLogger } from '@bcos-ts/common'
import { expect, it } from 'vitest'
import { DatabaseUnavailableError } from './server-errors.ts'
import { retrySlowStart } from './slow-start.ts'

/** Each attempt takes 8 s, and fails with the next reason. */
function start(reasons: string[]): Promise<string> {
  let nowMs = 0
  const open = async (): Promise<string> => {
    nowMs += 8000
    const reason = reasons.shift()
    if (reason === undefined) return 'open'
    throw new Error('a read failed', { cause: new DatabaseUnavailableError('chain', reason) })
  }
  const after = (_: number, run: () => void) => (queueMicrotask(run), () => {})
  return retrySlowStart(open, {
    clock: { nowMs: () => nowMs },
    timers: { after },
    logger: silentLogger,
  })
}

it('opens a group after late answers of its database', async () => {
  expect(await start(['no answer in 8 s', 'it does not answer'])).toBe('open')
})

it('gives up after a minute, and at once for another reason', async () => {
  await expect(start(Array(10).fill('no answer in 8 s'))).rejects.toThrow('a read failed')
  await expect(start(['the connection was refused'])).rejects.toThrow('a read failed')
})
