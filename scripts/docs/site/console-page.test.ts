import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { COMMANDS } from '../../../packages/apps/console/src/commands/index.ts'
import { usageOf } from '../../../packages/apps/console/src/parameter.ts'
import { addCommandTables, CONSOLE } from './console-page.ts'

const page = addCommandTables(readFileSync(join(import.meta.dirname, '../../..', CONSOLE), 'utf8'))

it('names every command, how it is called, and its other names', () => {
  for (const command of COMMANDS) {
    expect(page).toContain(`\`${usageOf(command).replaceAll('|', String.raw`\|`)}\``)
    expect(page).toContain(command.summary)
    for (const alias of command.aliases ?? []) expect(page).toContain(`\`${alias}\``)
  }
})

it('puts a table into the section that the page has for its theme', () => {
  const sections = page.split('\n## ').filter((section) => section.startsWith('Coin\n'))
  expect(sections).toEqual([expect.stringMatching(/`mint account amount`[^]*gwei/)])
})
