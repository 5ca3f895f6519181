import { makeFolderAsync, replaceFileAsync } from '@bcos-ts/common/internal/files'
import { unwritable } from '@bcos-ts/shell/internal'
import { unlockAndSeal } from '@bcos-ts/shell/internal/secrets'

const OWNER_ONLY = 0o600
const OWNER_ONLY_FOLDER = 0o700

/** Creates a folder for secrets, unless it exists. Throws `CLI_FILE_UNWRITABLE`. */
export async function makePrivateFolder(folder: string): Promise<void> {
  await makeFolderAsync(folder, OWNER_ONLY_FOLDER).catch(unwritable(folder))
}

/** Replaces a file with secrets durably. An encrypted member encrypts the file of its webhooks. Throws `CLI_FILE_UNWRITABLE`. */
export async function replacePrivateFile(file: string, text: string): Promise<void> {
  await replaceFileAsync(file, await unlockAndSeal(file, text), OWNER_ONLY).catch(unwritable(file))
}
