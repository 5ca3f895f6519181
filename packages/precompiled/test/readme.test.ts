import { readFileSync } from 'node:fs'
import { fileOf } from '@bcos-ts/fixtures/packages'
import { counter } from '@bcos-ts/fixtures/precompiled/counter'
import { expect, it } from 'vitest'
import { interfacesOf } from '../src/index.ts'

const read = (path: string) => readFileSync(new URL(path, import.meta.url), 'utf8')

it('the README has the contract that the tests use, and its Solidity text', () => {
  const readme = read('../README.md')
  const solidity = interfacesOf(counter)
  expect(readme).toContain(readFileSync(fileOf('fixtures', 'precompiled/counter.ts'), 'utf8'))
  expect(readme).toContain(solidity.slice(solidity.indexOf('///')))
})
