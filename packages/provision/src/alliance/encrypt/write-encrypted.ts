/**
 * Creates the folder of an encrypted member. None of its keys reaches the disk unencrypted.
 * @module
 */
import { rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { makeFolder } from '@bcos-ts/common/internal/files'
import { enableEncryption, type EncryptNodeInit, writeSecurity } from '@bcos-ts/node/internal'
import { memberPath, writeNew } from '@bcos-ts/shell/internal'
import { isPlainSecret, unlockWith } from '@bcos-ts/shell/internal/secrets'
import type { PlannedFile } from '../../build-chain/planned-file.ts'
import { writeChain } from '../../build-chain/write-chain.ts'

/** The folder gets a data key of its own. After an error, such as `NODE_KEY_MANAGER`, it does not exist. */
export async function writeEncrypted(
  files: readonly PlannedFile[],
  folder: string,
  init: Omit<EncryptNodeInit, 'configFile'>,
): Promise<void> {
  const secrets = files.filter(({ path, content }) => isPlainSecret(path, content))
  await writeChain({ files: files.filter((file) => !secrets.includes(file)) }, folder)
  try {
    const configFile = memberPath(folder, 'config')
    const { dataKey } = await enableEncryption({ ...init, configFile })
    const cipher = await unlockWith(init.suite.name, dataKey)
    writeSecurity(configFile, { member_key_id: cipher.id })
    for (const { path, content, mode } of secrets) {
      makeFolder(dirname(join(folder, path)))
      await writeNew(join(folder, path), content, mode)
    }
  } catch (error) {
    rmSync(folder, { recursive: true, force: true })
    throw error
  }
}
