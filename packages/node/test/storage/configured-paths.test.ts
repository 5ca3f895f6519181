import { Buffer } from 'node:buffer'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { parseGroupConfig } from '../../src/config/group-config.ts'
import { parseNodeConfig } from '../../src/config/node-config.ts'
import { readText } from '../../src/node-files.ts'

let folder: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'bcos-ts-'))
})

afterEach(() => {
  rmSync(folder, { recursive: true })
})

const configOf = (lines: string) =>
  parseNodeConfig(`[compatibility]\nsupported_version=2.9.0\n${lines}`, join(folder, 'config.ini'))
const dataPathOf = (value: string): string =>
  configOf(`[group]\ngroup_data_path=${value}`).group.dataPath

describe('a path in a configuration file', () => {
  it.each([
    ['data/ ; moved in May', 'data/'],
    ['data/；五月迁移', 'data/'],
    ['data/ # moved', 'data/'],
    ['"/large disk/a;b" ; moved', '/large disk/a;b'],
    ["'data/'", 'data/'],
    ['“data/”', 'data/'],
    ['disk#2/data', 'disk#2/data'],
    ['~/chain-data', join(homedir(), 'chain-data')],
    ['"$HOME/chain-data"', join(homedir(), 'chain-data')],
  ])('%s means %s', (value, path) => {
    expect(dataPathOf(value)).toBe(path)
  })

  it.each(['"data/', '; moved', '~other/data', '$DISK/data', String.raw`D:\data`, 'a\uFFFD'])(
    '%s is refused',
    (value) => {
      expect(() => dataPathOf(value)).toThrow(
        /config\.ini:4: group\.group_data_path is .* expected a path/,
      )
    },
  )

  it('keeps the folder that has its literal name', () => {
    mkdirSync(join(folder, 'data/ ; moved'), { recursive: true })
    expect(dataPathOf('data/ ; moved')).toBe('data/ ; moved')
    mkdirSync(join(folder, '\uFFFD\uFFFD'))
    expect(() => dataPathOf('数据/')).toThrow('first rename')
  })

  it('is read alike for every key', () => {
    const config = configOf(
      '[log]\nlog_path="logs"\n[network_security]\ndata_path=keys/ ; new\n[parts]\nmodule="a.js"',
    )
    expect([config.log.path, config.certificates.path, config.parts]).toEqual([
      'logs',
      'keys/',
      'a.js',
    ])
    const text = '[storage]\ntype=mongodb\ndb_name=a\narchive="old"\ndb_passwd_file=~/secret'
    expect(parseGroupConfig(text, join(folder, 'group.1.ini')).storage).toMatchObject({
      archive: 'old',
      database: { passwordFile: join(homedir(), 'secret') },
    })
  })
})

describe('a configuration file that is not UTF-8', () => {
  /** `lines` has one character for each byte. */
  function stored(name: string, lines: string): readonly [text: string, file: string] {
    const file = join(folder, name)
    writeFileSync(file, `; \u00CA\u00FD\u00BE\u00DD\r\n${lines}\r\n`, 'latin1')
    return [readText(file), file]
  }
  const storedPath = (hex: string): string => {
    const value = Buffer.from(hex, 'hex').toString('latin1')
    const lines = `[compatibility]\nsupported_version=2.9.0\n[group]\ngroup_data_path=${value}`
    return parseNodeConfig(...stored('config.ini', lines)).group.dataPath
  }

  it.each([
    ['数据', 'cafdbedd'],
    ['茅台', 'c3a9cca8'],
  ])('finds its folder %s by a path in GBK', (name, hex) => {
    mkdirSync(join(folder, name))
    expect(storedPath(hex)).toBe(name)
  })

  it.each([
    ['GBK', 'cafdbedd'],
    ['EUC-KR', 'c0dab7e1'],
    ['Latin-1', '4dfc6c6c6572'],
    ['no encoding', '61ff'],
  ])('names no new folder in %s', (_, hex) => {
    expect(() => storedPath(hex)).toThrow(/config\.ini:5: .* expected a path.* in UTF-8/)
  })

  it('names a new folder in UTF-8, or in ASCII before a comment in GBK', () => {
    expect(storedPath('e695b0e68dae')).toBe('数据')
    expect(storedPath('61203b20cafdbedd')).toBe('a')
  })

  it('has the password of a database in GBK', () => {
    const lines = '[storage]\ntype=mongodb\ndb_name=a\ndb_passwd=\u00C2\u00CC\u00B2\u00E8'
    const { database } = parseGroupConfig(...stored('group.1.ini', lines)).storage
    expect(database?.password).toBe('绿茶')
  })
})
