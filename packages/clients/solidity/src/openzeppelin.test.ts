import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { compileContract } from './compile.ts'
import { OPENZEPPELIN } from './compilers.ts'
import { sourcesOfFile } from './source-reader.ts'

const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-openzeppelin-'))
afterAll(() => rmSync(folder, { recursive: true }))

async function requestFor(paths: readonly string[], hasEthereum = false, pragma = '^0.8.20') {
  const imports = paths.map((path) => `import "@openzeppelin/contracts/${path}.sol";`)
  const file = join(folder, 'Main.sol')
  writeFileSync(file, `pragma solidity ${pragma}; ${imports.join('')} contract Main {}`)
  return { ...(await sourcesOfFile(file, folder, undefined, hasEthereum)), hasEthereum }
}

it.each(Object.values(OPENZEPPELIN))('messages name the installed release $version', (one) => {
  const manifest: unknown = createRequire(import.meta.url)(`${one.packageName}/package.json`)
  expect(manifest).toMatchObject({ version: one.version, license: 'MIT' })
})

it(
  'the tokens compile for every kind of group, and the rest says what it needs',
  { tags: 'long' },
  async () => {
    const tokens = ['ERC20/extensions/ERC20Permit', 'ERC721/ERC721', 'ERC1155/ERC1155'].map(
      (one) => `token/${one}`,
    )
    for (const [hasEthereum, suite] of [
      [false, 'standard'],
      [false, 'guomi'],
      [true, 'standard'],
    ] as const) {
      expect(compileContract({ ...(await requestFor(tokens, hasEthereum)), suite }).name).toBe(
        'Main',
      )
    }
    const newer = await requestFor(['utils/Bytes'])
    expect(() => compileContract(newer)).toThrow('needs a group with the extension ethereum')
  },
)

it('advises the included release when a newer installed one has replaced it', async () => {
  const project = mkdtempSync(join(folder, 'project-'))
  const manifest = createRequire(import.meta.url).resolve('@openzeppelin/contracts/package.json')
  const scope = join(project, 'node_modules', '@openzeppelin')
  mkdirSync(scope, { recursive: true })
  symlinkSync(dirname(manifest), join(scope, 'contracts'), 'junction')
  const file = join(project, 'Main.sol')
  const requestWith = (path: string, body = '') => {
    writeFileSync(file, `import "@openzeppelin/contracts/${path}.sol"; contract Main { ${body} }`)
    return sourcesOfFile(file, project)
  }
  const token = await requestWith('token/ERC721/ERC721')
  expect(() => compileContract(token)).toThrow(
    /replaces the included release 5\.4\.0.*npm uninstall.*npm install @openzeppelin\/contracts@5\.4\.0/,
  )
  const body = 'function f() public { assembly { mcopy(0, 32, 32) } }'
  const own = await requestWith('token/ERC20/ERC20', body)
  expect(() => compileContract(own)).toThrow('This source needs a group with the extension')
})

it('does not take the included proxy for an installed release', async () => {
  const request = await requestFor(['proxy/ERC1967/ERC1967Proxy', 'utils/Bytes'])
  expect(() => compileContract(request)).toThrow('This source needs a group with the extension')
})

it('names the cause when the release does not fit, and never mixes it with another', async () => {
  const older = await requestFor(['access/Ownable'], false, '^0.6.10')
  expect(() => compileContract(older)).toThrow('^0.6.10 and ^0.8.20 (OpenZeppelin)')
  await expect(requestFor(['security/Pausable'])).rejects.toThrow('OpenZeppelin 5.4.0 is included')
  mkdirSync(join(folder, 'node_modules', '@openzeppelin', 'contracts'), { recursive: true })
  await expect(requestFor(['access/Ownable'])).rejects.toThrow('no contract source')
})
