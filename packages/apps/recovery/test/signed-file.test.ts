/** Whoever keeps a recovery file changes each of its fields in turn, and computes the checksum again. */
import { utf8 } from '@bcos-ts/common'
import { keepsFields, uncoveredAlterations } from '@bcos-ts/fixtures/common/alterations'
import { expect, it } from 'vitest'
import {
  isAuthentic,
  parseRecoveryFile,
  recoveryText,
  withDestination,
} from '../src/recovery-file.ts'

it.each(['standard', 'guomi'] as const)(
  'takes no changed field with the suite %s',
  async (suite) => {
    const indexKey = '12'.repeat(32)
    const fields = { name: 'bank-a', suite, destination: '', tag: '' }
    const keys = { publicKey: 'ab'.repeat(64), salt: 'cd'.repeat(32), sealedKey: 'ef'.repeat(60) }
    const found = await uncoveredAlterations({
      message: withDestination({ file: { ...fields, ...keys }, indexKey }, 's3://backups/a').file,
      // The reader takes each other name of a suite as `standard`.
      isTried: (name) => keepsFields(name) && !name.includes('suite'),
      receive: (changed) => {
        const file = parseRecoveryFile(utf8(recoveryText(changed)), 'file')
        return isAuthentic({ file, indexKey }) ? file : undefined
      },
    })
    expect(found).toEqual([])
  },
)
