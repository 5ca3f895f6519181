// @module-tag long
import { expect, it } from 'vitest'
import { traceTransfers } from './traced-node.ts'

// One transferred buffer slows down all typed arrays of its thread.
it('detaches no buffer on any thread of a node that commits native transfers', async () => {
  const { whole } = await traceTransfers(10_000, ['--trace-protector-invalidation'])
  expect(whole.match(/ArrayBufferDetaching/g)).toBeNull()
})
