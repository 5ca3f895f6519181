// @module-tag long
import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'

const COMMAND = join(import.meta.dirname, '..', 'bin', 'bcos-ts.js')
const PROXY = '@openzeppelin/contracts/proxy/ERC1967/ERC1967Proxy.sol'

/** A project whose user has an empty cache folder. */
function project() {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-compile-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const env = { ...process.env, BCOS_TS_SOLC_CACHE: '', XDG_CACHE_HOME: join(folder, '.cache') }
  return {
    folder,
    write: (name: string, text: string) =>
      writeFileSync(join(folder, name), `pragma solidity ^0.8.20; ${text}`),
    compile: (...args: string[]) =>
      spawnSync(process.execPath, [COMMAND, 'compile', ...args], {
        cwd: folder,
        env,
        encoding: 'utf8',
      }),
    read: (name: string) =>
      JSON.parse(readFileSync(join(folder, `artifacts/${name}.json`), 'utf8')),
  }
}

it('compiles a file of a package, and the deployable contracts that a source imports', () => {
  const { write, compile, read } = project()
  const named = compile(PROXY)
  expect(named.stdout).toBe(`${join('artifacts', 'ERC1967Proxy.ts')}\n`)
  expect(named.stderr).toBe(`compiling ${PROXY} with Solidity 0.8.39\n`)
  expect(read('ERC1967Proxy')).toMatchObject({ sourceName: PROXY, guomi: {} })
  write(
    'A.sol',
    'import "./Table.sol"; import "@openzeppelin/contracts/proxy/transparent/TransparentUpgradeableProxy.sol";',
  )
  expect(
    compile()
      .stdout.match(/\w+(?=\.ts)/g)
      ?.toSorted(),
  ).toEqual(['ERC1967Proxy', 'ProxyAdmin', 'TransparentUpgradeableProxy'])
  for (const path of ['missing/Table.sol', '@openzeppelin/contracts/Missing.sol'])
    expect(compile(path).stderr).toContain('CLI_SOLIDITY_NOT_FOUND')
})

it('caches by sources, imports, settings and suite', () => {
  const { folder, write, compile, read } = project()
  const cache = join(folder, '.cache', 'bcos-ts', 'solc')
  write('A.sol', 'import "./B.sol"; contract A is B {}')
  write('B.sol', 'abstract contract B { uint public a; }')
  compile('A.sol', '--no-cache')
  expect(existsSync(cache)).toBe(false)
  const first = read('A')
  for (const _ of ['fills', 'uses']) compile('A.sol')
  expect([read('A'), readdirSync(cache).length]).toEqual([first, 2])
  expect(compile('A.sol', '--via-ir').stdout).toContain('(IR pipeline)')
  expect(read('A').viaIR).toBe(true)
  write('B.sol', 'abstract contract B { uint public b; }')
  compile('A.sol')
  expect([read('A').abi[0].name, readdirSync(cache).length]).toEqual(['b', 6])
})

it('writes nothing for an upgrade that does not fit', () => {
  const { folder, write, compile, read } = project()
  write('A.sol', 'contract A { uint a; }')
  compile()
  const first = read('A')
  write('A.sol', 'contract A { uint b; uint a; } contract B { uint a; uint b; }')
  const refused = compile('--upgrade-from', 'artifacts/A.json')
  expect(refused.stderr).toMatch(/a has moved from slot 0 to slot 1.*STORAGE_CONFLICT/s)
  expect([refused.status, read('A')]).toEqual([1, first])
  writeFileSync(join(folder, 'other.json'), '{"contractName":"A","storage":[{}]}')
  expect(compile('--upgrade-from', 'other.json').stderr).toContain('it has no "storage"')
  expect(compile('--upgrade-from', 'A.sol').stderr).toContain('CLI_FILE_UNREADABLE')
  expect(compile('--upgrade-from', 'C=artifacts/A.json').stderr).toContain('no contract C')
  expect(compile('--upgrade-from', 'B=artifacts/A.json').stdout).toContain('B.ts (its storage fits')
})
