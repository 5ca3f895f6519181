// @module-tag long
/** An alliance of an earlier release follows "Bring an alliance into production". */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { until } from '@bcos-ts/common/internal/testing'
import { ROOT } from '@bcos-ts/fixtures/packages'
import { buildEarlierRelease, hasEarlierRelease } from '@bcos-ts/fixtures/releases/earlier-release'
import { describe, expect, it } from 'vitest'
import { COMMAND } from '../support/chain-kit.ts'
import { blocksIn, commandsOf } from './blocks.ts'
import { GuideMembers, typistOf } from './guide-members.ts'
import { Reader } from './reader.ts'

const RELEASE = '9eb2a5cb'
const PAGE = 'docs/operating/upgrade.md'
const NAMES = ['bank-a', 'bank-b', 'bank-c', 'regulator']
const KEY = 'alliance/keys/viewing.pem'
const note = hasEarlierRelease
  ? ''
  : ` (skipped: the history lacks ${RELEASE}; run git fetch --unshallow)`

async function foundWith(members: GuideMembers, program: string): Promise<void> {
  const old = `'${process.execPath}' '${program}'`
  await members.type('bank-a', `${old} alliance create bank-a --approvals 1`)
  await Promise.all(
    NAMES.slice(1).map(async (name) => {
      const role = name === 'regulator' ? '--observer' : ''
      const [line] =
        /alliance join \S+/.exec(
          await members.type('bank-a', `${old} alliance invite ${name} ${role}`),
        ) ?? []
      const job = members.start(name, `${old} ${line}`)
      const [, words] = await job.printed(/Your words: (.*)\n/)
      await members.type('bank-a', `${old} alliance approve ${name} ${words}`)
      expect(await job.ended).toBe(0)
    }),
  )
  await members.type(
    'bank-a',
    `${old} group create trade --with bank-b,bank-c --observers regulator`,
  )
  for (const name of NAMES.slice(1)) {
    await until('it is asked', async () => (await members.view(name)).groups.length > 0)
    await members.type(name, `${old} group accept trade`)
  }
  await until(
    'the group runs',
    async () => (await members.view('regulator')).groups[0]?.chain !== undefined,
  )
  await members.type(
    'bank-a',
    `${old} console alliance -g 2 -c 'create table t_old(id varchar, note varchar, primary key(id))'`,
  )
}

/** The other banks approve all that waits for them, until the condition holds. */
async function approveUntil(
  members: GuideMembers,
  command: string,
  expected: RegExp,
): Promise<void> {
  await until(`${command} shows ${expected}`, async () => {
    for (const name of ['bank-b', 'bank-c'])
      await members.type(name, 'bcos-ts approve', { input: 'yes\n'.repeat(9) })
    return expected.test(await members.type('bank-a', `${command} || true`))
  })
}

describe.skipIf(!hasEarlierRelease)(`an alliance of ${RELEASE}${note}`, () => {
  it(
    'reaches the state of a new one by the steps of the page',
    { timeout: 900_000 },
    async (test) => {
      const members = new GuideMembers(await Reader.during(test), NAMES)
      await foundWith(members, buildEarlierRelease(members.path('backups'), RELEASE))
      for (const name of NAMES) await members.type(name, 'sh alliance/stop_all.sh')
      for (const name of NAMES)
        writeFileSync(
          members.path(name, 'alliance/bcos-ts'),
          `#!/bin/sh\nexec '${process.execPath}' '${COMMAND}' "$@"\n`,
        )
      await Promise.all(NAMES.map((name) => members.type(name, 'sh alliance/start_all.sh')))
      const page = readFileSync(join(ROOT, PAGE), 'utf8')
      const [restart = [], proposals = [], [newKey = ''] = [], [terms = ''] = []] = blocksIn(
        PAGE,
        page.slice(page.indexOf('## Bring an alliance into production')),
      ).map(commandsOf)
      for (const name of NAMES) {
        for (const command of restart) await members.type(name, command)
        await members.agree()
      }
      await until('all agents have reported their release', () =>
        members.type('bank-a', proposals[0]!).then(Boolean, (error: unknown) => {
          if (!String(error).includes('newer release')) throw error
          return false
        }),
      )
      for (const command of proposals.slice(1)) await members.type(typistOf(command), command)
      const inConsole = (commands: string): string =>
        `bcos-ts console alliance -g trade -c '${commands}'`
      await approveUntil(
        members,
        'bcos-ts doctor alliance',
        /^(?![^]*lacks the extension)[^]*OK sealers[^]*OK consent/,
      )
      await approveUntil(members, inConsole('getDocumentRules'), /regulator/)
      const [key = ''] = /0x0[23][0-9a-f]{64}/.exec(await members.type('regulator', newKey)) ?? []
      await members.type('bank-a', terms.replace('KEY', key))
      await members.agree()
      await approveUntil(members, inConsole('getDocumentRules'), /3653/)

      expect(
        await members.console('bank-b', `createHiddenAsset cny; getHiddenAsset cny`),
      ).toContain(`auditor: ${key}`)
      await members.console(
        'bank-b',
        'create table t_new(id varchar, note varchar, primary key(id))',
      )
      await members.agree()
      await members.console('bank-a', 'insert into t_old (id, note) values (a, b)')
      expect(
        await members.console('bank-a', 'insert into t_new (id, note) values (a, b)', 1),
      ).toContain('t_new belongs to')
      await members.type('bank-c', 'sh alliance/stop_all.sh')
      await members.console('bank-b', 'insert into t_new (id, note) values (a, b)')
      expect(await members.console('regulator', `auditHidden cny ${KEY}`)).not.toContain('error')
      const doctor = await members.type('bank-a', 'bcos-ts doctor alliance || true')
      expect(doctor).toContain('OK ports')
      expect(doctor).not.toMatch(/no backups|not set up/)
    },
  )
})
