import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { tokenKeyOf } from '@bcos-ts/crypto/pkcs11'
import { openNodeFolder } from '@bcos-ts/node/internal'
import type { Credentials } from '@bcos-ts/secure-link/internal'
import { UnreadableFileError } from '@bcos-ts/shell/internal'
import { type AllianceSettings, filesOf } from '../settings.ts'

/**
 * Loads a node's keys and certificates, with which its agent also authenticates. `read` returns the text of a file in
 * the node's `conf` folder.
 */
export function nodeCredentials(
  read: (name: string) => string,
  { isGuomi }: Pick<AllianceSettings, 'isGuomi'>,
): Credentials {
  const key = read(isGuomi ? 'gmnode.key' : 'node.key')
  const own = { key, tokenKey: tokenKeyOf(key) }
  if (!isGuomi) return { ca: read('ca.crt'), certificate: read('node.crt'), ...own }
  return {
    ca: read('gmca.crt'),
    certificate: read('gmnode.crt'),
    ...own,
    encryptionCertificate: read('gmennode.crt'),
    encryptionKey: read('gmennode.key'),
  }
}

const isReadable = (key: string | undefined): boolean => key?.includes('-----BEGIN') !== false

/**
 * Loads the keys and certificates of the node in an organisation's folder. Asks the key manager if `bcos-ts encrypt`
 * has encrypted the keys.
 */
export async function openCredentials(
  folder: string,
  settings: Pick<AllianceSettings, 'isGuomi'>,
  keyManager?: Parameters<typeof openNodeFolder>[1],
): Promise<Credentials> {
  const { conf, config } = filesOf(folder)
  const keyFile = join(conf, settings.isGuomi ? 'gmnode.key' : 'node.key')
  if (!existsSync(keyFile))
    throw new UnreadableFileError(
      keyFile,
      `it is missing; run "bcos-ts alliance recover --folder ${folder}"`,
    )
  const stored = nodeCredentials((name) => readFileSync(join(conf, name), 'utf8'), settings)
  if ((stored.tokenKey !== undefined || isReadable(stored.key)) && isReadable(stored.encryptionKey))
    return stored
  const { node } = (await openNodeFolder(config, keyManager)).files
  return { ...node, tokenKey: tokenKeyOf(node.key) }
}
