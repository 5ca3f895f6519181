/** The least folder of an encrypted member, for the tests of its files. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { utf8 } from '@bcos-ts/common'
import type { SuiteName } from '@bcos-ts/crypto'
import { knownCiphers, type MemberCipher, unlockWith } from '@bcos-ts/shell/internal/secrets'
import { onTestFinished } from 'vitest'

export interface TestMember {
  readonly folder: string
  /** From then on, the member is encrypted. Its `config.ini` names a key manager at this port of the test. */
  encrypt(port?: number): Promise<MemberCipher>
}

export function createTestMember(suite: SuiteName = 'standard'): TestMember {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-member-'))
  mkdirSync(join(folder, 'node0'))
  onTestFinished(() => {
    knownCiphers.clear()
    rmSync(folder, { recursive: true })
  })
  return {
    folder,
    async encrypt(port = 0) {
      const cipher = await unlockWith(suite, utf8('123456'))
      const keys = `key_manager_ip=127.0.0.1\nkey_manager_port=${port}\ncipher_data_key=00`
      const text = `[storage_security]\nenable=true\n${keys}\nmember_key_id=${cipher.id}\n`
      writeFileSync(join(folder, 'node0/config.ini'), text)
      return cipher
    },
  }
}
