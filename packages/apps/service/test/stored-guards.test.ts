import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fromHex } from '@bcos-ts/common'
import { expect, it, onTestFinished } from 'vitest'
import { LoginFiles } from '../src/guards/logins.ts'
import { judge } from '../src/guards/version.ts'
import { Marks } from '../src/operations/marks.ts'
import { parseSettings } from '../src/store/settings.ts'

const { secret, noted, settings, files, removed } = JSON.parse(
  readFileSync(join(import.meta.dirname, 'fixtures/guards.json'), 'utf8'),
)

function verdictWith(texts: Readonly<Record<string, string>>) {
  const folder = mkdtempSync(join(tmpdir(), 'guards-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [path, text] of Object.entries(texts)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  return judge({
    settings: parseSettings(JSON.stringify(settings)),
    logins: new LoginFiles(folder).read(),
    noted,
    wasDistrusted: false,
    tagOf: (text) => new Marks(fromHex(secret)).tagOf(text),
  })
}

it('finds the stored version of the guards in the log, and still knows the removed token', () => {
  expect(verdictWith(files)).toMatchObject({ doubts: [], unnoted: undefined })
  expect(verdictWith({ ...files, ...removed }).returned).toEqual(['token:contractor'])
})
