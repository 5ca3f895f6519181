import { describe } from 'vitest'
import { testSeeds } from './seed-chunks.ts'

describe('Raft: crashes, bad links, torn records: one leader a term, blocks stay agreed, durable, and go on', () => {
  testSeeds({ count: 160, tags: 'long' }, { isRaft: true })
})
