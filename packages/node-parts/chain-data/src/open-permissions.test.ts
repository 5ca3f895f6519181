import { createLogger } from '@bcos-ts/common'
import { versionRules } from '@bcos-ts/protocol'
import { expect, it } from 'vitest'
import { warnOfOpenPermissions } from './open-permissions.ts'

it.each([
  ['2.11.0', [false, true], 1],
  ['2.11.0', [false, false], 0],
  ['2.11.0', [], 0],
  ['2.9.0', [false], 0],
])('a chain of %s with the removed members %j has %i warnings', (version, removed, count) => {
  const rows = removed.map((isRemoved, id) => ({
    id,
    blockNumber: 1,
    isRemoved,
    fields: new Map(),
  }))
  const records: unknown[] = []
  const logger = createLogger({ isOn: () => true, write: (record) => void records.push(record) })
  warnOfOpenPermissions(
    { select: (table) => (table === '_sys_table_access_' ? rows : []) },
    { rules: versionRules(version) },
    logger,
  )
  expect(records).toHaveLength(count)
})
