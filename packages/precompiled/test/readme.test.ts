import { readFileSync } from 'node:fs'
import { counter } from '@bcos-ts/fixtures/precompiled/counter'
import { expect, it } from 'vitest'
import { interfacesOf } from '../src/index.ts'

const read = (path: string) => readFileSync(new URL(path, import.meta.url), 'utf8')

it('the README has the contract that the tests use, and its Solidity text', () => {
  const readme = read('../README.md')
  const solidity = interfacesOf(counter)
  expect(readme).toContain(read('./counter.ts'))
  expect(readme).toContain(solidity.slice(solidity.indexOf('///')))
})
