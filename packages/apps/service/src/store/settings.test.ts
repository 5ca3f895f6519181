import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, expect, it } from 'vitest'
import { Settings } from './settings.ts'

const people = ['maker', 'checker'].map((name) => ({ name, credential: name, isPerson: true }))
const rule = { people, limits: [{ id: 'cny', asset: 'cny', amount: '5' }], exemptAccounts: [] }
const inherited = { ...rule, limits: [] }
let [folder, settings] = [] as unknown as [string, Settings]

const rules = () => [2, 3, 4].map((group) => new Settings(folder, true).ruleOf(group))

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'settings-'))
  settings = new Settings(folder, false)
  return () => rmSync(folder, { recursive: true })
})

it('gives a later group the people of the rule, until that group ends it', () => {
  settings.setRule(2, rule, [2, 3])
  expect(rules()).toEqual([rule, undefined, inherited])
  settings.setRule(2, undefined, [2, 3, 4])
  expect(rules()).toEqual([undefined, undefined, inherited])
  settings.setRule(4, undefined, [2, 3, 4])
  expect(rules()).toEqual([undefined, undefined, undefined])
})

it('keeps an inherited rule when one administrator gives an older group its first', () => {
  const other = { ...rule, exemptAccounts: ['treasury'] }
  settings.setRule(3, rule, [2, 3])
  settings.setRule(2, other, [2, 3])
  expect(rules()).toEqual([other, rule, inherited])
})

it('leaves the groups of 0.2.0 as they are', async () => {
  settings.change({ approvalRules: { 2: rule } })
  await settings.noteGroups(async () => [2, 3])
  await settings.noteGroups(async () => [2, 3, 4])
  expect(rules()).toEqual([rule, undefined, inherited])
})
