import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { parseGroupConfig } from '../src/config/group-config.ts'
import { parseNodeConfig } from '../src/config/node-config.ts'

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

  it('keeps the folder that an earlier release or a C++ node has made of it', () => {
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
