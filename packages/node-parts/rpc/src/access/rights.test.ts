import { expect, it } from 'vitest'
import { ethereumDeclarations } from '../ethereum/methods.ts'
import { methods } from '../methods/index.ts'
import { isRepeatable, setOf } from './rights.ts'

const names = [...methods.keys(), ...ethereumDeclarations.keys()].toSorted()

it('gives each method of both dialects the rights that methods.txt shows', async () => {
  const lines = names.map((name) => {
    const set = setOf(name)
    const web = methods.get(name)?.web
    const notes = [set === 'read' && !isRepeatable(name) && 'keeps state', web && `web: ${web}`]
    return `${[name.padEnd(42) + set, ...notes].filter(Boolean).join(', ')}\n`
  })
  await expect(lines.join('')).toMatchFileSnapshot('../../vectors/methods.txt')
})

it.each([
  ['eth_sendBundle', 'send'],
  ['debug_own', 'trace'],
  ['txpool_inspect', 'node'],
  ['eth_own', 'read'],
  ['ownMethod', undefined],
])('gives the added method %s the set %s', (name, set) => {
  expect(setOf(name)).toBe(set)
})
