// @module-tag system
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { ContractFolder } from './contract-folder.ts'

let folder: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'bcos-ts-solidity-'))
})

afterEach(() => {
  rmSync(folder, { recursive: true })
})

function write(file: string, text: string): void {
  mkdirSync(join(folder, file, '..'), { recursive: true })
  writeFileSync(join(folder, file), text)
}

const contract = (name: string, pragma: string, body = '') =>
  `pragma solidity ${pragma};\ncontract ${name} { ${body} function f() public pure returns (uint) { return 1; } }`

describe('contracts of a folder', () => {
  it('are found by name wherever they lie, with what they import', async () => {
    write(
      'solidity/A.sol',
      `import "./lib/B.sol";\n// import "./none.sol";\n${contract('A', '^0.6.0', 'B b;')}`,
    )
    write('solidity/lib/B.sol', `import {C} from "../../C.sol"; ${contract('B', '^0.6.0', 'C c;')}`)
    write('C.sol', `import "Table.sol"; ${contract('C', '^0.6.0', 'Table t;')}`)
    const contracts = new ContractFolder(folder)
    expect((await contracts.find('A')).name).toBe('A')
    expect((await contracts.find(join(folder, 'C.sol'))).name).toBe('C')
    expect(await contracts.names()).toEqual(expect.arrayContaining(['A', 'B', 'C', 'HelloWorld']))
  })

  it('come with the console where the folder has none of the name', async () => {
    const contracts = new ContractFolder(join(folder, 'none'))
    const { abi, code } = await contracts.find('HelloWorld')
    expect(abi.flatMap(({ name }) => name ?? [])).toEqual(
      expect.arrayContaining(['Changed', 'get', 'set']),
    )
    expect(code.length).toBeGreaterThan(100)
  })

  // The templates of hidden settlement are written for Solidity 0.8.
  const only08 = new Set(['HiddenDelivery', 'HiddenNftSale', 'HiddenRowSale', 'Receivables'])

  for (const pragma of ['^0.4.25', '^0.6.0', '^0.8.0'])
    it(
      `all that come with it for ${pragma} compile together`,
      { tags: pragma === '^0.8.0' ? [] : 'long' },
      async () => {
        const contracts = new ContractFolder(folder)
        const imports = (await contracts.names())
          .filter((name) => pragma === '^0.8.0' || !only08.has(name))
          .map((name) => `import "${name}.sol";`)
        write('All.sol', `pragma solidity ${pragma}; ${imports.join(' ')} contract All {}`)
        expect((await contracts.find('All')).name).toBe('All')
      },
    )

  it('import packages of npm, and files beside them or above', async () => {
    write('node_modules/@a/b/tokens/T.sol', `import "../utils/U.sol"; ${contract('T', '^0.6.0')}`)
    write('node_modules/@a/b/utils/U.sol', contract('U', '^0.6.0'))
    write('lib/V.sol', contract('V', '^0.6.0'))
    write(
      'app/contracts/A.sol',
      `import "@a/b/tokens/T.sol"; import "../../lib/V.sol";
      import "B.sol"; ${contract('A', '^0.6.0', 'T t; V v; B b;')}`,
    )
    write('app/contracts/B.sol', contract('B', '^0.6.0'))
    const contracts = new ContractFolder(join(folder, 'app', 'none'))
    expect((await contracts.find(join(folder, 'app/contracts/A.sol'))).name).toBe('A')
  })

  it.each(['^0.4.25', '^0.5.0', '^0.6.0', '^0.8.0'])(
    'import one file under two names, by %s',
    { tags: 'long' },
    async (pragma) => {
      write(
        'A.sol',
        `import "./lib/B.sol"; import "./Table.sol"; ${contract('A', pragma, 'Table t; C c;')}`,
      )
      write(
        'lib/B.sol',
        `import "./Table.sol"; import "C.sol"; ${contract('B', pragma, 'Table t;')}`,
      )
      write('lib/C.sol', contract('C', pragma))
      write(
        'lib/D.sol',
        `import {C} from "./C.sol"; import "./B.sol"; ${contract('D', pragma, 'C c;')}`,
      )
      const contracts = new ContractFolder(folder)
      expect((await contracts.find('A')).name).toBe('A')
      expect((await contracts.find('D')).name).toBe('D')
    },
  )

  it('are read in the encodings that editors write', async () => {
    const source = contract('A', '^0.6.0').replaceAll('\n', '\r\n')
    for (const encoding of ['utf8', 'utf16le'] as const) {
      writeFileSync(join(folder, 'A.sol'), `\uFEFF${source}`, encoding)
      expect((await new ContractFolder(folder).find('A')).name).toBe('A')
    }
    const [comment, text] = ['// \u00c4\u00e3\n', 'contract A { string s = "']
    writeFileSync(join(folder, 'A.sol'), `${comment}${text}a"; }`, 'latin1')
    expect((await new ContractFolder(folder).find('A')).name).toBe('A')
    // The bytes of 茅台 in GBK are valid UTF-8.
    writeFileSync(join(folder, 'A.sol'), `${comment}${text}\u00c3\u00a9\u00cc\u00a8"; }`, 'latin1')
    await expect(new ContractFolder(folder).find('A')).rejects.toThrow(/line 2 .* not UTF-8/)
    writeFileSync(join(folder, 'A.sol'), `${text}\u00c4\u00e3"; }`, 'latin1')
    await expect(new ContractFolder(folder).find('A')).rejects.toThrow(/line 1 .* save it in UTF-8/)
  })

  it('are found by every form of their path', async () => {
    write('solidity/A.sol', contract('A', '^0.6.0'))
    const contracts = new ContractFolder(folder)
    write('B.SOL', contract('B', '^0.6.0'))
    for (const name of ['B', 'B.SOL', join(folder, 'B.SOL')]) {
      expect((await contracts.find(name)).name).toBe('B')
    }
    for (const name of ['A', 'A.sol', 'solidity/A.sol', 'solidity/A', join(folder, 'solidity/A')]) {
      expect((await contracts.find(name)).name).toBe('A')
    }
  })

  it('are compiled once, as long as they stay as they are', async () => {
    write('A.sol', contract('A', '^0.6.0'))
    const contracts = new ContractFolder(folder)
    const first = await contracts.find('A')
    expect(await contracts.find('A')).toBe(first)
    write('A.sol', contract('A', '^0.6.0', 'uint x;'))
    expect(await contracts.find('A')).not.toBe(first)
  })

  it('may have been compiled elsewhere', async () => {
    write('P.abi', '[{"type":"function","name":"f","inputs":[]}]')
    write('P.bin', '0x6080\n')
    const { name, code } = await new ContractFolder(folder).find('P')
    expect([name, code]).toEqual(['P', Uint8Array.of(0x60, 0x80)])
  })

  it('choose among contracts of a file by its name, or by the name that is given', async () => {
    const two = `${contract('X', '^0.6.0')}\n${contract('Y', '^0.6.0').replace(/pragma.*\n/, '')}`
    write('Y.sol', two)
    write('Z.sol', two)
    const contracts = new ContractFolder(folder)
    expect((await contracts.find('Y')).name).toBe('Y')
    expect((await contracts.find('Z', { contract: 'X' })).name).toBe('X')
    await expect(contracts.find('Z')).rejects.toMatchObject({
      code: 'CLI_SOLIDITY_NOT_FOUND',
      message: expect.stringContaining('X, Y'),
    })
    write(
      'Only.sol',
      `${contract('W', '^0.6.0')} interface I { function g() external; } library L {}`,
    )
    expect((await contracts.find('Only')).name).toBe('W')
  })

  it.each([
    ['nothing', 'none', 'CLI_SOLIDITY_NOT_FOUND', 'none.sol into'],
    ['a path of nothing', './none.sol', 'CLI_SOLIDITY_NOT_FOUND', 'it cannot be read'],
    ['an import of nothing', 'Missing', 'CLI_SOLIDITY_NOT_FOUND', 'Missing.sol imports it'],
    ['an import from outside', 'Outside', 'CLI_SOLIDITY_NOT_FOUND', 'Outside.sol imports it'],
    ['what does not compile', 'Wrong', 'CLI_SOLIDITY_FAILED', 'Wrong.sol:1:'],
    ['an import that lies elsewhere', 'Astray', 'CLI_SOLIDITY_NOT_FOUND', 'there is far/Off.sol'],
    ['an import of a package', 'Packaged', 'CLI_SOLIDITY_NOT_FOUND', 'npm install @a/b'],
    ['an import from the network', 'Remote', 'CLI_SOLIDITY_NOT_FOUND', 'save the file'],
    ['byte code without its library', 'Unlinked', 'CONSOLE_STATE', 'library is missing: A.sol:L'],
    [
      'sources that no compiler takes together',
      'Mixed',
      'CLI_SOLIDITY_VERSION',
      '^0.6.0 and ^0.5.0',
    ],
  ])('tell about %s', async (_, name, code, reason) => {
    write('Missing.sol', `import "./gone.sol"; ${contract('Missing', '^0.6.0')}`)
    write(
      'Outside.sol',
      `import "../../../../../../etc/hostname"; ${contract('Outside', '^0.6.0')}`,
    )
    write('Wrong.sol', 'pragma solidity ^0.6.0; contract Wrong { function f() public { x; } }')
    write('Astray.sol', `import "./Off.sol"; ${contract('Astray', '^0.6.0')}`)
    write('far/Off.sol', contract('Off', '^0.6.0'))
    write('Packaged.sol', `import "@a/b/C.sol"; ${contract('Packaged', '^0.6.0')}`)
    write('Remote.sol', `import "https://a.b/C.sol"; ${contract('Remote', '^0.6.0')}`)
    write('Unlinked.abi', '[]')
    write('Unlinked.bin', `6080${'__A.sol:L'.padEnd(40, '_')}60`)
    write('Mixed.sol', `import "./Old.sol"; ${contract('Mixed', '^0.6.0')}`)
    write('Old.sol', contract('Old', '^0.5.0'))
    await expect(new ContractFolder(folder).find(name)).rejects.toMatchObject({
      code,
      message: expect.stringContaining(reason),
    })
  })
})
