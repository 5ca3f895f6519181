import { spawnSync } from 'node:child_process'
import { expect, it } from 'vitest'

const PRINT = `
  import { processTerminal } from '${new URL('../dist/terminal.js', import.meta.url).href}'
  const terminal = processTerminal()
  terminal.print(terminal.colors.red('5'))`

const printedToPipe = (env: Readonly<Record<string, string>>): string =>
  spawnSync(process.execPath, ['--input-type=module', '--eval', PRINT], { env, encoding: 'utf8' })
    .stdout

it('writes no colours into a pipe, unless FORCE_COLOR asks for them', () => {
  expect(printedToPipe({ CI: 'true' })).toBe('5\n')
  expect(printedToPipe({ FORCE_COLOR: '0' })).toBe('5\n')
  expect(printedToPipe({ FORCE_COLOR: '1' })).toBe('\u001B[31m5\u001B[39m\n')
})
