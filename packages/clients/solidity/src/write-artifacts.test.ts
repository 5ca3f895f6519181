// @module-tag long
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { toHex, utf8 } from '@bcos-ts/common'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { artifactCode, readArtifact } from '@bcos-ts/sdk'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { writeArtifacts } from './write-artifacts.ts'

let folder: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'bcos-ts-artifacts-'))
})

afterEach(() => rmSync(folder, { recursive: true }))

function write(file: string, text: string): void {
  mkdirSync(dirname(join(folder, file)), { recursive: true })
  writeFileSync(
    join(folder, file),
    file.endsWith('.sol') ? `pragma solidity ^0.8.0; ${text}` : text,
  )
}

const compile = (hasEthereum = false) =>
  writeArtifacts({ paths: [join(folder, 'contracts')], output: join(folder, 'out'), hasEthereum })

const artifactOf = (name: string) =>
  readArtifact(readFileSync(join(folder, `out/${name}.json`), 'utf8'))

describe('the artifacts of a project', { tags: 'long' }, () => {
  it('have code for both suites, the places of libraries, and a module', async () => {
    write('node_modules/@some/base/Base.sol', 'contract Base { function base() public {} }')
    write(
      'contracts/deep/A.sol',
      `import "@some/base/Base.sol"; library L { function one() public pure returns (uint) { return 1; } }
       contract A is Base { function f() public pure returns (uint) { return L.one(); } }`,
    )
    await compile()
    expect(readdirSync(join(folder, 'out'))).toEqual(
      ['A', 'Base', 'L'].flatMap((name) => [`${name}.json`, `${name}.ts`]),
    )
    const libraries = { L: '12'.repeat(20) }
    for (const suite of [standardSuite, guomiSuite]) {
      const code = toHex(artifactCode(artifactOf('A'), { suite: suite.name, libraries }))
      expect(code).toContain(toHex(suite.hash(utf8('base()')).subarray(0, 4)))
      expect(code).toContain(libraries.L)
    }
    expect((await import(join(folder, 'out/A.ts'))).A).toMatchObject(artifactOf('A'))
  })

  it('keep the places of two libraries with one name', async () => {
    const fee = 'library Fee { function rate() public pure returns (uint) { return 1; } }'
    for (const name of ['old', 'new']) write(`node_modules/${name}/Fee.sol`, fee)
    write(
      'contracts/A.sol',
      `import { Fee as Old } from "old/Fee.sol"; import { Fee as New } from "new/Fee.sol";
       contract A { function f() public pure returns (uint) { return Old.rate() + New.rate(); } }`,
    )
    await compile(true)
    const libraries = { 'old/Fee.sol:Fee': '12'.repeat(20), 'new/Fee.sol:Fee': '34'.repeat(20) }
    const code = toHex(artifactCode(artifactOf('A'), { libraries }))
    for (const address of Object.values(libraries)) expect(code).toContain(address)
    expect(() => artifactCode(artifactOf('A'), { libraries: { Fee: '12'.repeat(20) } })).toThrow(
      'Fee is ambiguous',
    )
  })

  it('have newer instructions only for groups with the extension ethereum', async () => {
    write('contracts/A.sol', 'contract A { function f() public { assembly { mcopy(0, 32, 32) } } }')
    await expect(compile()).rejects.toThrow('bcos-ts compile --ethereum')
    await compile(true)
    await compile(true)
    expect(artifactOf('A').guomi).toBeUndefined()
    write('out/A.ts', 'export const mine = 1')
    await expect(compile(true)).rejects.toMatchObject({ code: 'CLI_OUTPUT_EXISTS' })
    write('contracts/B.sol', 'contract A {}')
    await expect(compile(true)).rejects.toThrow('both have this contract')
  })
})
