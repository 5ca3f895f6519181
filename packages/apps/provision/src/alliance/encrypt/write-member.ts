/**
 * Creates the folder of a member. With a key manager, none of its keys reaches the disk unencrypted.
 * @module
 */
import { rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { writeChain } from '@bcos-ts/chain-builder/internal'
import type { PlannedFile } from '@bcos-ts/chain-builder/internal/scripts'
import { systemRandom } from '@bcos-ts/common'
import { makeFolder } from '@bcos-ts/common/internal/files'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { enableEncryption, writeSecurity } from '@bcos-ts/node/internal'
import { memberPath, writeNew } from '@bcos-ts/shell/internal'
import { isPlainSecret, unlockWith } from '@bcos-ts/shell/internal/secrets'

/** With a key manager, the folder gets a data key of its own. After an error, such as `NODE_KEY_MANAGER`, it does not exist. */
export async function writeMember(
  files: readonly PlannedFile[],
  folder: string,
  { isGuomi, keyManager }: { readonly isGuomi: boolean; readonly keyManager: string | undefined },
): Promise<void> {
  if (keyManager === undefined) {
    await writeChain({ files }, folder)
    return
  }
  const suite = isGuomi ? guomiSuite : standardSuite
  const secrets = files.filter(({ path, content }) => isPlainSecret(path, content))
  await writeChain({ files: files.filter((file) => !secrets.includes(file)) }, folder)
  try {
    const configFile = memberPath(folder, 'config')
    const { dataKey } = await enableEncryption({
      keyManager,
      suite,
      random: systemRandom,
      configFile,
    })
    const cipher = await unlockWith(suite.name, dataKey)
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
