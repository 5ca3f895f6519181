import { toHex } from '@bcos-ts/common'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { consentDigest } from '@bcos-ts/protocol/internal/groups'
import { readSettings } from '../settings.ts'
import { readRootKey, rootFileOf } from './root-key.ts'

/**
 * Signs a trustee's consent to a mandate with the root key in `folder`. The agent need not be running. Throws `CLI_…`.
 */
export async function signAsTrustee(folder: string, text: string): Promise<string> {
  const settings = readSettings(folder)
  const suites = await createNodeSuites()
  const suite = settings.isGuomi ? suites.guomi : suites.standard
  const { keys } = await readRootKey(rootFileOf(folder, settings, 'key'))
  return toHex(suite.sign(consentDigest(text, suite), keys))
}
