import { toHex } from '@bcos-ts/common'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { consentDigest } from '@bcos-ts/protocol/internal/groups'
import { readSettings } from '../settings.ts'
import { readRootKey, rootFileOf } from './root-key.ts'

/** Signs the text of a mandate with the root key in a folder, whose agent need not run. Throws `CLI_…`. */
export async function signAsTrustee(folder: string, text: string): Promise<string> {
  const settings = readSettings(folder)
  const suites = await createNodeSuites()
  const suite = settings.isGuomi ? suites.guomi : suites.standard
  const { keys } = await readRootKey(rootFileOf(folder, settings, 'key'))
  return toHex(suite.sign(consentDigest(text, suite), keys))
}
