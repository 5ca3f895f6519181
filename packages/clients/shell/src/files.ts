import { readFile, writeFile } from 'node:fs/promises'
import { textOfSettings } from '@bcos-ts/common/internal'
import { createFile } from '@bcos-ts/common/internal/files'
import { pemOfFile } from '@bcos-ts/crypto/certificate'
import { OutputExistsError, UnreadableFileError, UnwritableFileError } from './errors.ts'
import { unlockAndOpen, unlockAndSeal } from './secrets/secret-files.ts'
import { systemReasonOf } from './system-code.ts'

/** Maximum size, far above that of keys, certificates and host lists. */
const FILE_BYTES_MAX = 4 * 1024 * 1024

/** For `catch`: throws a system error as `CLI_FILE_UNWRITABLE`. */
export function unwritable(file: string): (error: unknown) => never {
  return (error) => {
    throw new UnwritableFileError(file, systemReasonOf(error), error)
  }
}

/** Reads a small file, and opens an encrypted one of a member. Throws `CLI_FILE_UNREADABLE` and `CLI_MEMBER_LOCKED`. */
export async function readBytes(file: string): Promise<Uint8Array> {
  const bytes = await readFile(file).catch((error: unknown) => {
    throw new UnreadableFileError(file, systemReasonOf(error), error)
  })
  const plain = await unlockAndOpen(file, bytes)
  if (plain.length > FILE_BYTES_MAX) {
    throw new UnreadableFileError(file, `it has ${plain.length} bytes, more than ${FILE_BYTES_MAX}`)
  }
  return new Uint8Array(plain.buffer, plain.byteOffset, plain.length)
}

/** Reads a small file of settings, or one with keys or JSON. Throws `CLI_FILE_UNREADABLE`. */
export async function readText(file: string): Promise<string> {
  return textOfSettings(await readBytes(file))
}

/** Reads certificates or a private key in PEM, DER, base64 or PKCS#7, as PEM text. Throws `CLI_FILE_UNREADABLE`. */
export async function readPemText(file: string): Promise<string> {
  return pemOfFile(await readBytes(file))
}

/** Writes and syncs a new file. In an encrypted member, it encrypts a key. Throws `CLI_OUTPUT_EXISTS`, `CLI_FILE_UNWRITABLE` or `CLI_MEMBER_LOCKED`. */
export async function writeNew(
  file: string,
  content: string | Uint8Array,
  mode: number,
): Promise<void> {
  const stored = await unlockAndSeal(file, content)
  try {
    if (createFile(file, stored, mode)) return
  } catch (error) {
    unwritable(file)(error)
  }
  throw new OutputExistsError(file)
}

/** Writes or replaces a file with indented JSON. Throws `CLI_FILE_UNWRITABLE`. */
export async function writeJson(file: string, value: unknown): Promise<void> {
  await writeFile(file, `${JSON.stringify(value, undefined, 2)}\n`).catch(unwritable(file))
}
