/**
 * Ends the tracking of asynchronous context after each test file. Playwright starts it and never ends it. In Node.js 20 it
 * would slow down every promise of the worker's later files.
 * @module
 */
import { AsyncLocalStorage } from 'node:async_hooks'
import { beforeAll } from 'vitest'

beforeAll(() => {
  const { prototype } = AsyncLocalStorage
  const run = Reflect.get(prototype, 'run')
  const used = new Set<AsyncLocalStorage<unknown>>()
  prototype.run = new Proxy(run, {
    apply(_, storage, args) {
      used.add(storage)
      return Reflect.apply(run, storage, args)
    },
  })
  return () => {
    prototype.run = run
    for (const storage of used) storage.disable()
  }
})
