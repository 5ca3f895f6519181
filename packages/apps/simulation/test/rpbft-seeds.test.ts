// @module-tag system
import { describe } from 'vitest'
import { testSeeds } from './seed-chunks.ts'

describe('rPBFT: whoever works and whoever fails, blocks stay agreed, valid, durable, rotate when due, and go on', () => {
  testSeeds({ count: 160, tags: 'long' }, { isRotating: true })
})
