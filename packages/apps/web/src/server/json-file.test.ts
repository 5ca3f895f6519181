import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { readJsonFile } from './json-file.ts'

it.each([
  [3, '{\r\n"a": [],\r\n}\r\n'],
  [4, '\uFEFF{\n"a": [\n1],\n"b": secret\n}'],
  [2, '{\n"a": "secret\n}'],
])('names line %i of a typing error, and quotes nothing', async (line, text) => {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-json-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'names.json')
  writeFileSync(file, text)
  const message = await readJsonFile(file).catch(String)
  expect(message).toMatch(new RegExp(`names.json.*line ${line},`))
  expect(message).not.toContain('secret')
})
