import { describe, expect, it } from 'vitest'
import { KeyedQueue, SerialQueue } from './queues.ts'

/** Tasks that note their start, and run until the test ends them. */
function createTasks() {
  const started: string[] = []
  const endings = new Map<string, () => void>()
  const task = (name: string) => () =>
    new Promise<string>((resolve) => {
      started.push(name)
      endings.set(name, () => resolve(name))
    })
  const end = async (name: string): Promise<void> => {
    endings.get(name)?.()
    await nextTurn()
  }
  return { started, task, end }
}

const nextTurn = (): Promise<void> => new Promise((resolve) => void setImmediate(resolve))

describe('KeyedQueue', () => {
  it('limits the tasks of each key, and starts the others in their order', async () => {
    const { started, task, end } = createTasks()
    const queue = new KeyedQueue()
    const results = ['a', 'b', 'c', 'd'].map((name) => queue.run('one', 2, task(name)))
    void queue.run('other', 2, task('x'))
    expect(started).toEqual(['a', 'b', 'x'])
    await end('b')
    void queue.run('one', 2, task('e'))
    expect(started).toEqual(['a', 'b', 'x', 'c'])
    for (const name of ['a', 'c', 'd']) await end(name)
    expect(started).toEqual(['a', 'b', 'x', 'c', 'd', 'e'])
    expect(await Promise.all(results)).toEqual(['a', 'b', 'c', 'd'])
  })

  it('frees the place of a task that has failed', async () => {
    const queue = new KeyedQueue()
    const failing = queue.run('', 1, () => Promise.reject(new Error('refused')))
    const waiting = queue.run('', 1, async () => 'waiting')
    await expect(failing).rejects.toThrow('refused')
    expect(await waiting).toBe('waiting')
    expect(await queue.run('', 1, async () => 'later')).toBe('later')
  })
})

describe('SerialQueue', () => {
  it('starts a task after `run` has returned, and after the one before it has ended', async () => {
    const { started, task, end } = createTasks()
    const queue = new SerialQueue()
    const results = ['a', 'b', 'c'].map((name) => queue.run(task(name)))
    expect(started).toEqual([])
    await nextTurn()
    expect(started).toEqual(['a'])
    await end('a')
    expect(started).toEqual(['a', 'b'])
    for (const name of ['b', 'c']) await end(name)
    expect(await Promise.all(results)).toEqual(['a', 'b', 'c'])
  })

  it('gives a failure only to the caller of that task', async () => {
    const queue = new SerialQueue()
    const failing = queue.run(() => Promise.reject(new Error('refused')))
    const settled = queue.settled()
    const waiting = queue.run(async () => 'waiting')
    await expect(failing).rejects.toThrow('refused')
    await expect(settled).resolves.toBeUndefined()
    expect(await waiting).toBe('waiting')
  })

  it('is settled after the earlier tasks, and does not wait for later ones', async () => {
    const { task, end } = createTasks()
    const queue = new SerialQueue()
    let isSettled = false
    void queue.run(task('a'))
    void queue.settled().then(() => (isSettled = true))
    void queue.run(task('b'))
    await nextTurn()
    expect(isSettled).toBe(false)
    await end('a')
    expect(isSettled).toBe(true)
  })
})
