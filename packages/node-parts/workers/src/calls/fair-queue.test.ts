import { ManualClock } from '@bcos-ts/common/internal/testing'
import { expect, it } from 'vitest'
import { FairQueue } from './fair-queue.ts'

/** Each letter is a job of that client. Capital letters take a second, small ones a millisecond. */
async function serve(jobs: string, limits: { waitingMax?: number; waitMs?: number } = {}) {
  const clock = new ManualClock()
  const queue = new FairQueue(clock)
  const seen = { ran: '', refused: '' }
  const add = async (client: string) => {
    const run = async () => {
      clock.advance(client === client.toUpperCase() ? 1000 : 1)
      seen.ran += client
    }
    await queue
      .add({ client, waitingMax: 100, waitMs: 60_000, chargeMaxMs: 8000, ...limits, run })
      .catch(() => (seen.refused += client))
  }
  await Promise.all(Array.from(jobs, add))
  return seen
}

it('gives clients equal time', async () => {
  expect(await serve('AAABBBcccc')).toEqual({ ran: 'ABccccABAB', refused: '' })
})

it('makes room at the cost of the client with the most jobs', async () => {
  expect(await serve('AAAAAbc', { waitingMax: 4 })).toEqual({ ran: 'AbcA', refused: 'AAA' })
})

it('delays the jobs of a heavy user', async () => {
  expect(await serve('A'.repeat(32), { waitMs: 8000 })).toMatchObject({ refused: '' })
})

it('cuts a flood short, and refuses a short queue only much later', async () => {
  expect((await serve('A'.repeat(100), { waitMs: 7500 })).ran).toHaveLength(8)
  expect(await serve('AAAA', { waitMs: 125 })).toEqual({ ran: 'AA', refused: 'AA' })
})

/** `u` is a steady user, who has used 700 ms. Small letters succeed, and capital letters fail. Each job takes 100 ms. */
async function serveAfterUser(jobs: string): Promise<string> {
  const clock = new ManualClock()
  const queue = new FairQueue(clock, { failureWeight: 8 })
  let ran = ''
  const add = (letter: string) => {
    const client = letter.toLowerCase()
    const run = async () => {
      clock.advance(100)
      ran += letter
      if (letter !== client) throw new Error('too long')
    }
    return queue.add({ client, waitingMax: 100, waitMs: 60_000, chargeMaxMs: 8000, run })
  }
  await Promise.all(Array.from('uuuuuuu', add))
  ran = ''
  await Promise.allSettled(Array.from(jobs, add))
  return ran
}

it('gives new clients that waste time only half of it, and serves a new honest one', async () => {
  expect(await serveAfterUser('ABCDnuuuuuu')).toBe('AuBuCuDunuu')
})

it('counts wasted time more, also when cheap work hides it', async () => {
  expect(await serveAfterUser('aAaAaAbBbBbBu')).toMatch(/^abABu/)
})
