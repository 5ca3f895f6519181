import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { noteDamage } from '@bcos-ts/storage-crud/internal/maintenance'
import { expect, it, onTestFinished } from 'vitest'
import { damageOfGroup } from './group-damage.ts'

it.each([
  ['000001.blocks', 'has a wrong checksum', 'it has a wrong checksum'],
  ['000005.ldb', 'is damaged (a block has a wrong checksum)', 'a block has a wrong checksum'],
])('gives the cause for %s without repeating the file', (subject, noted, reason) => {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-damage-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const database = join(folder, 'block')
  mkdirSync(database)
  noteDamage(database, { subject, reason: `the file ${subject} ${noted}` })
  expect(damageOfGroup(folder)).toEqual([
    { kind: 'database', file: join(database, subject), reason },
  ])
})
