import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { isBcosError } from '@bcos-ts/common'
import type { LinkTarget } from '@bcos-ts/protocol/internal/ports'
import { type Credentials, type LinkFailedError, secureLinks } from '@bcos-ts/secure-link/internal'
import { readPemText } from './files.ts'

/** Subfolder for national TLS in the SDK folder of `build-chain -g`. */
const NATIONAL_FOLDER = 'gm'
const NATIONAL_KEY = 'gmsdk.key'

/**
 * Reads the key and certificates of an SDK folder from `build-chain`. If it contains a set for each kind of TLS, the
 * node at `target`, a Channel port, determines the right one. Throws `CLI_FILE_UNREADABLE`.
 */
export async function readSdkFiles(folder: string, target: LinkTarget): Promise<Credentials> {
  if (existsSync(join(folder, NATIONAL_KEY))) return readNational(folder)
  const credentials = await readSet(folder, ['ca.crt', 'sdk.crt', 'sdk.key'])
  const inner = join(folder, NATIONAL_FOLDER)
  const hasBoth = existsSync(join(inner, NATIONAL_KEY))
  return hasBoth && (await wantsAnotherTls(target, credentials)) ? readNational(inner) : credentials
}

async function wantsAnotherTls(target: LinkTarget, credentials: Credentials): Promise<boolean> {
  try {
    const link = await secureLinks({ credentials }).dial(target)
    link.abort()
    return false
  } catch (error) {
    if (!isBcosError<LinkFailedError>(error, 'LINK_FAILED')) throw error
    return error.details.kind === 'no-common-cipher'
  }
}

async function readNational(folder: string): Promise<Credentials> {
  const set = await readSet(folder, ['gmca.crt', 'gmsdk.crt', NATIONAL_KEY])
  return {
    ...set,
    encryptionCertificate: await readPemText(join(folder, 'gmensdk.crt')),
    encryptionKey: await readPemText(join(folder, 'gmensdk.key')),
  }
}

async function readSet(
  folder: string,
  [ca, certificate, key]: readonly [string, string, string],
): Promise<Credentials> {
  return {
    ca: await readPemText(join(folder, ca)),
    certificate: await readPemText(join(folder, certificate)),
    key: await readPemText(join(folder, key)),
  }
}
