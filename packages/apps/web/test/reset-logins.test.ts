// @module-tag system
/** Which logins a reset of the approval rule trusts. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { systemRandom } from '@bcos-ts/common'
import { memberPath, noteLoginPlaces } from '@bcos-ts/shell/internal'
import { afterAll, expect, it } from 'vitest'
import { addWebToken } from '../src/index.ts'
import { renewForReset, staffOf } from '../src/internal-staff.ts'
import { PasswordFile, setWebPassword } from '../src/server/password-file.ts'
import { Tokens } from '../src/server/tokens.ts'

const parent = mkdtempSync(join(tmpdir(), 'reset-'))
/** A line as release 0.3.0 has written it. */
const former = (name: string, digit: string): string =>
  `${name}:clerk:scrypt:32768:${digit.repeat(32)}:${'0'.repeat(64)}\n`
afterAll(() => rmSync(parent, { recursive: true }))

it('renews each secret that a user has set, and of 0.3.0 each that the rule does not list', async () => {
  const folder = join(parent, 'alliance')
  const userFile = join(parent, 'users')
  const dataFolder = memberPath(folder, 'webConsole')
  const password = 'known to the administrator'
  const users = new PasswordFile(userFile, systemRandom)
  const tokens = new Tokens(dataFolder, systemRandom)
  mkdirSync(dataFolder, { recursive: true })
  writeFileSync(userFile, former('listed', '1') + former('changed', '2'))
  noteLoginPlaces(folder, { userFile, dataFolder })
  await setWebPassword(userFile, { name: 'ann', password })
  await addWebToken(dataFolder, { name: 'books', role: 'application' })
  for (const name of ['puppet', 'bystander']) await users.set({ name, password, role: 'clerk' })
  const oldToken = await tokens.add('erp', 'clerk', 'user')
  const before = (await staffOf(folder))!
  // An own change of the password does not hide who has set the first one.
  const { credential } = before.find(({ name }) => name === 'puppet')!
  await users.set({ name: 'puppet', password: `${password}!`, by: credential })
  const session = await users.check('puppet', `${password}!`)

  const people = ['ann', 'listed', 'changed', 'puppet', 'token:erp', 'token:books', '(commands)']
  const listed = before.filter(({ name }) => name !== 'changed')
  const { staff, renewed, file } = await renewForReset(folder, people, listed)

  expect(renewed).toEqual(['changed', 'puppet', 'token:erp'])
  expect(staff).toEqual(expect.arrayContaining([...(await staffOf(folder))!]))
  expect(await users.userOf(Object(session))).toBeUndefined()
  expect(await tokens.userOf(oldToken)).toBeUndefined()
  const secrets = new Map(
    readFileSync(file, 'utf8')
      .split('\n')
      .map((line) => Object(line.split(' '))),
  )
  expect(await users.check('puppet', String(secrets.get('puppet')))).toMatchObject({
    name: 'puppet',
  })
  expect(await tokens.userOf(String(secrets.get('token:erp')))).toMatchObject({ role: 'clerk' })
  expect((await renewForReset(folder, people, staff)).renewed).toEqual([])
})
