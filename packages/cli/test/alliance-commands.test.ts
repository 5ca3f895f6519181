import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { encodeInvitation } from '@bcos-ts/alliance/internal'
import { systemClock } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/crypto'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { createOrganisation } from '@bcos-ts/provision'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'

const text = encodeInvitation({
  suite: standardSuite,
  alliance: 'ab'.repeat(8),
  fingerprint: 'cd'.repeat(16),
  secret: new Uint8Array(16),
  name: 'bank-b',
  host: '127.0.0.1',
  port: 1,
  untilMs: 4_000_000_000_000,
})

let parent: string
let place: readonly string[]

beforeEach(() => {
  parent = mkdtempSync(join(tmpdir(), 'bcos-ts-commands-'))
  place = ['--host', '127.0.0.1', '--folder', join(parent, 'alliance')]
})

afterEach(() => rmSync(parent, { recursive: true }))

it('a program makes no member without a word on its backups', async () => {
  const origin = { kind: 'founder', title: 'alliance', approvals: 1 } as const
  const folder = join(parent, 'alliance')
  const request = {
    name: 'bank-a',
    isGuomi: false,
    origin,
    folder,
    host: '127.0.0.1',
    ports: undefined,
  }
  const parts = { command: [], clock: systemClock, onProgress: () => {} }
  // @ts-expect-error -- a program without types can leave out `backups`
  await expect(createOrganisation(request, parts)).rejects.toMatchObject({
    code: 'CLI_USAGE',
    message: expect.stringContaining('or false to do without'),
  })
  expect(readdirSync(parent)).toEqual([])
})

describe('the commands of an alliance', () => {
  it.each([
    ['bank a', 'Trade Finance', 'a name has'],
    ['bank-a', '', 'a title has'],
    ['bank-a', 'Trade ', 'a title has'],
    ['bank-a', 'Trade\nFinance', 'a title has'],
    ['bank-a', '<b>Trade</b>', 'a title has'],
    ['bank-a', 'x'.repeat(65), 'a title has'],
  ])(
    'refuse the name %j with the title %j before they create anything',
    async (name, title, rule) => {
      const outcome = await bcosTs(['alliance', 'create', name, `--title=${title}`, ...place])
      expect(outcome).toMatchObject({ exitCode: 2, err: expect.stringContaining(rule) })
      expect(readdirSync(parent)).toEqual([])
    },
  )

  it.each([
    ['create', 'bank-a'],
    ['join', text],
    ['recover', '--key=ca.key', '--from=127.0.0.1:1'],
  ])('%s makes no member without a word on its backups', async (...words) => {
    for (const [flags, remedy] of [
      [[], 'add --backup-to DIR, or --without-backups'],
      [['--backup-to='], 'name a folder or a bucket'],
      [['--backup-to', parent, '--without-backups'], 'cannot be used with'],
      [['--without-backups', '--backup-minutes=5'], 'the other options of backups need it'],
    ] as const) {
      const outcome = await bcosTs(['alliance', ...words, ...flags, ...place])
      expect(outcome).toMatchObject({ exitCode: 2, err: expect.stringContaining(remedy) })
    }
    expect(readdirSync(parent)).toEqual([])
  })

  it('check all names before they create the first invitation', async () => {
    const outcome = await bcosTs(['alliance', 'invite', 'bank-b', 'bank c', '--folder', parent])
    expect(outcome).toMatchObject({ exitCode: 2, err: expect.stringContaining('a name has') })
  })

  it('do not advise to remove a folder that exists, and read an invitation in parts', async () => {
    mkdirSync(join(parent, 'alliance'))
    writeFileSync(join(parent, 'alliance', 'ca.key'), '')
    for (const words of [
      ['create', 'bank-a'],
      ['join', text.slice(0, 20), text.slice(20)],
    ]) {
      const { exitCode, err } = await bcosTs(['alliance', ...words, ...place])
      expect([exitCode, err]).toEqual([1, expect.stringContaining('another path with --folder')])
      expect(err).not.toMatch(/remove/i)
    }
    expect(readdirSync(join(parent, 'alliance'))).toEqual(['ca.key'])
  })
})
