import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { maintenanceNote } from './node-maintenance.ts'

const noteOn = (version: string, time: string) => maintenanceNote(version, Date.parse(time))
const read = (path: string): string =>
  readFileSync(new URL(`../../../../${path}`, import.meta.url), 'utf8')

it('mentions a release from the day after its maintenance', () => {
  expect(noteOn('26.1.0', '2029-04-30T23:59:59Z')).toBeUndefined()
  expect(noteOn('26.1.0', '2029-05-01')).toContain('Node.js 26 ended on 2029-04-30')
})

it('says that it does not know a later release', () => {
  expect(noteOn('99.0.0', '2027-01-03')).toContain('does not know how long Node.js 99')
})

it('knows the release that the READMEs recommend and the image has', () => {
  const major = read('.nvmrc').trim()
  for (const page of ['README.md', 'docs/zh/README.md'])
    expect(read(page)).toContain(`Node.js ${major}`)
  expect(read('Dockerfile')).toContain(`BASE=node:${major}-`)
  expect(noteOn(major, '2027-01-03')).toBeUndefined()
})
