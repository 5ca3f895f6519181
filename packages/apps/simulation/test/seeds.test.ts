import { createNodeSuites } from '@bcos-ts/crypto/node'
import { describe, expect, it } from 'vitest'
import { simulate } from '../src/simulation.ts'
import { failuresOf, testSeeds } from './seed-chunks.ts'

describe('crashes, bad links, torn records and a liar: blocks stay agreed, valid, durable, and go on', () => {
  testSeeds({ count: 320, tags: 'essential' })

  it('the same with blocks that are too large to be sent again and again', async () => {
    expect(await failuresOf(1, 10, { dataBytes: 70_000 })).toEqual([])
  })

  it('a seed is a test: it goes the same way again', async () => {
    const [one, again] = [
      await simulate({ seed: 42, isTracing: true }),
      await simulate({ seed: 42, isTracing: true }),
    ]
    expect(one.trace.length).toBeGreaterThan(500)
    expect(again.trace).toEqual(one.trace)
  })
})

describe('real cryptography', () => {
  it.each(['standard', 'guomi'] as const)('the %s suite agrees on blocks too', async (name) => {
    const suites = await createNodeSuites()
    const { violation, height } = await simulate({ seed: 3, suite: suites[name] })
    expect(violation).toBeUndefined()
    expect(height).toBeGreaterThan(2)
  })
})
