// @module-tag system
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { standardSuite } from '@bcos-ts/crypto'
import {
  createSoftToken,
  HAS_OPENSC,
  SOFTHSM,
  SOFTHSM_HINT,
} from '@bcos-ts/fixtures/crypto/soft-token'
import { newAccountKey } from '@bcos-ts/service/internal'
import { expect, it, onTestFinished } from 'vitest'

it.skipIf(SOFTHSM === undefined || !HAS_OPENSC)(
  `an HSM that creates no keys gives key files only to a member that accepts them${SOFTHSM_HINT}`,
  async () => {
    const [token, folder] = [createSoftToken(), mkdtempSync(join(tmpdir(), 'bcos-ts-hsm-'))]
    onTestFinished(() => {
      token.dispose()
      rmSync(folder, { recursive: true })
    })
    const root = token.generateKey('root').replace(token.module, token.faultyModule())
    token.setFault('no-new-keys', true)
    mkdirSync(join(folder, 'cert'))
    const file = join(folder, 'cert', 'ca.key')
    writeFileSync(file, `${root}\n`)
    await expect(newAccountKey(folder, standardSuite)).rejects.toMatchObject({
      code: 'SERVICE_REFUSED',
      message: expect.stringContaining('&x-account-keys=files'),
    })
    writeFileSync(file, `${root}&x-account-keys=files\n`)
    expect((await newAccountKey(folder, standardSuite)).text).toContain('PRIVATE KEY')
    await expect(newAccountKey(folder, standardSuite, 'was in the HSM')).rejects.toThrow(
      'was in the HSM',
    )
  },
)
