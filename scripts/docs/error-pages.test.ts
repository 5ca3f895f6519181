import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { errorHelp } from '../../packages/cli/src/explain/error-help.ts'
import { listSourceFiles } from '../source-files.ts'
import { errorPages } from './error-pages.ts'

const ROOT = join(import.meta.dirname, '..', '..')
const LINKED_CODE = /(?<=\[`)[A-Z_]+(?=`\]\([^)]*errors\.md\))/g

describe('the pages of errors', () => {
  it('have cause, evidence and remedy under the heading of each code', () => {
    const sections = errorPages().flatMap(({ text }) => text.split('\n## '))
    const incomplete = errorHelp.filter(({ code, cause, evidence, remedy }) => {
      const section = sections.find((one) => one.startsWith(`${code}\n`)) ?? ''
      return ![cause, evidence, remedy].every((text) => section.includes(text))
    })
    expect(incomplete).toEqual([])
  })

  it('explain every code that a page links to', () => {
    const linked = listSourceFiles(ROOT)
      .filter((file) => file.endsWith('.md'))
      .flatMap((file) => readFileSync(join(ROOT, file), 'utf8').match(LINKED_CODE) ?? [])
    expect(linked).not.toEqual([])
    expect(errorPages().flatMap(({ codes }) => codes)).toEqual(expect.arrayContaining(linked))
  })

  it('tell cause, evidence and remedy in sentences, under codes that are used once', () => {
    const codes = errorHelp.map(({ code }) => code)
    expect(new Set(codes).size).toBe(codes.length)
    const bad = errorHelp.flatMap(({ code, cause, evidence, remedy }) =>
      [cause, evidence, remedy].filter((text) => !/^\S.*[.)]$/.test(text)).map(() => code),
    )
    expect(bad).toEqual([])
  })
})
