import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { COMPILERS } from './compilers.ts'
import { SHORTCUTS } from './load-compiler.ts'
import { compilerFile } from './run-compiler.ts'

it('has only shortcuts whose text occurs in an installed compiler', () => {
  const programs = COMPILERS.map((one) => readFileSync(compilerFile(one), 'latin1'))
  const unused = SHORTCUTS.filter(([from]) => !programs.some((text) => text.includes(from)))
  expect(unused).toEqual([])
})
