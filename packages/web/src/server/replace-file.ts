import { mkdir, rename, writeFile } from 'node:fs/promises'
import { systemReasonOf, UnwritableFileError } from '@bcos-ts/shell'

const OWNER_ONLY = 0o600
const OWNER_ONLY_FOLDER = 0o700

/** Creates a folder for secrets, unless it exists. Throws `CLI_FILE_UNWRITABLE`. */
export async function makePrivateFolder(folder: string): Promise<void> {
  await mkdir(folder, { recursive: true, mode: OWNER_ONLY_FOLDER }).catch((error: unknown) => {
    throw new UnwritableFileError(folder, systemReasonOf(error), error)
  })
}

/** Replaces a file with secrets at once, so that neither a reader nor a crash meets half of it. */
export async function replaceFile(file: string, text: string): Promise<void> {
  try {
    await writeFile(`${file}.new`, text, { mode: OWNER_ONLY, flush: true })
    await rename(`${file}.new`, file)
  } catch (error) {
    throw new UnwritableFileError(file, systemReasonOf(error), error)
  }
}
