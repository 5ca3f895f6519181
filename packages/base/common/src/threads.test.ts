import { describe, expect, it, onTestFinished } from 'vitest'
import { isBcosError } from './errors.ts'
import { eventually } from './testing/until.ts'
import { Thread, type ThreadInit } from './threads.ts'
import { moved } from './worker-channel.ts'

interface Remote {
  add(value: number): number
  later(value: string): Promise<string>
  reverse(bytes: Uint8Array): Uint8Array
  tell(count: number): string
  refuse(): void
  unclonable(): unknown
  spin(): void
  exit(): void
}

/** Threads run the built code. */
const built = (name: string): string => new URL(`../dist/${name}.js`, import.meta.url).href
const PROGRAM = `
  import { BcosError, moved } from '${built('internal')}'
  import { serveThread } from '${built('threads')}'
  const refuse = () => {
    throw new BcosError('FULL', 'no room', { details: { bytes: 7 }, cause: Object.assign(new Error('x'), { code: 'ENOSPC' }) })
  }
  await serveThread((base, owner) => base < 0 ? refuse() : {
    add: (value) => base + value,
    later: async (value) => value + await owner.call('suffix'),
    reverse: (bytes) => moved(bytes.reverse(), bytes.buffer),
    tell: (count) => { for (let i = 0; i < count; i++) owner.send('note', i); return 'told' },
    refuse,
    unclonable: () => () => {},
    spin: () => { for (;;); },
    exit: () => process.exit(3),
    close: () => { setInterval(() => {}, 1000); owner.send('note', 'closed') },
  })`

function start(init: Partial<ThreadInit> = {}) {
  const notes: unknown[] = []
  const lost: Error[] = []
  const thread = new Thread<Remote>({
    entry: new URL(`data:text/javascript,${encodeURIComponent(PROGRAM)}`),
    name: 'test',
    data: 40,
    execArgv: [],
    offers: { suffix: () => '!', note: (value: unknown) => notes.push(value) },
    onLost: (reason) => lost.push(reason),
    ...init,
  })
  onTestFinished(() => thread.stop(0))
  return { thread, notes, lost }
}

describe('a thread', () => {
  it('answers calls that begin before it has opened, and calls its owner', async () => {
    const { thread } = start()
    expect(thread.isReady).toBe(false)
    expect(await Promise.all([thread.call('add', 2), thread.call('later', 'a')])).toEqual([
      42,
      'a!',
    ])
    expect(thread.isReady).toBe(true)
  })

  it('moves marked buffers instead of copying them', async () => {
    const bytes = Uint8Array.of(1, 2, 3)
    const answer = start().thread.call('reverse', moved(bytes, bytes.buffer))
    expect(bytes).toHaveLength(0)
    expect(await answer).toEqual(Uint8Array.of(3, 2, 1))
  })

  it('keeps the code, details and cause of an error, and continues', async () => {
    const { thread } = start()
    const error = await thread.call('refuse').catch((one: unknown) => one)
    expect(isBcosError(error, 'FULL')).toBe(true)
    expect(error).toMatchObject({ details: { bytes: 7 }, cause: { code: 'ENOSPC' } })
    await expect(thread.call('unclonable')).rejects.toThrow('could not be cloned')
    expect(await thread.call('add', 1)).toBe(41)
  })

  it('answers a caller that blocks, and delivers other messages afterwards in order', async () => {
    const { thread, notes } = start()
    const [first, second] = [thread.begin('tell', 3), thread.begin('add', 1)]
    expect(second.wait(30_000)).toEqual({ result: 41 })
    expect(first.wait(0)).toEqual({ result: 'told' })
    expect(() => thread.begin('refuse').wait(30_000)).toThrow('no room')
    expect(notes).toEqual([])
    await eventually(() => expect(notes).toEqual([0, 1, 2]))
    expect(thread.begin('spin').wait(10)).toBeUndefined()
  })

  it('rejects calls with the error of its opening', async () => {
    const { thread, lost } = start({ data: -1 })
    await expect(thread.call('add', 1)).rejects.toMatchObject({ code: 'FULL' })
    expect(lost).toMatchObject([{ code: 'FULL' }])
  })

  it('is lost when its module never finishes loading', async () => {
    const entry = new URL('data:text/javascript,for (;;);')
    await expect(start({ entry, openMs: 50 }).thread.opened()).rejects.toThrow(
      'did not open within 0.05 s',
    )
  })

  it('rejects pending and later calls when it ends by itself', async () => {
    const { thread, lost } = start()
    await expect(thread.call('exit')).rejects.toThrow('the thread "test" ended with code 3')
    await expect(thread.call('add', 1)).rejects.toMatchObject({ code: 'THREAD_ENDED' })
    expect(lost).toHaveLength(1)
  })

  it('answers its queue and closes when it is stopped', async () => {
    const { thread, notes, lost } = start()
    const answer = thread.call('add', 2)
    await thread.stop(30_000)
    expect([await answer, notes, lost]).toEqual([42, ['closed'], []])
  })

  it('is terminated when it does not stop', async () => {
    const { thread } = start()
    await thread.opened()
    const answer = thread.call('spin').catch((error: unknown) => error)
    await thread.stop(10)
    expect(await answer).toMatchObject({ message: 'the thread "test" was stopped' })
  })
})
