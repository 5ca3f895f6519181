import type { Credentials } from '@bcos-ts/secure-link'
import type { AllianceSettings } from './settings.ts'

/** Key and certificates of a node, which also identify the agent. `read` returns a file of its `conf` folder. */
export function nodeCredentials(
  read: (name: string) => string,
  { isGuomi }: Pick<AllianceSettings, 'isGuomi'>,
): Credentials {
  if (!isGuomi) return { ca: read('ca.crt'), certificate: read('node.crt'), key: read('node.key') }
  return {
    ca: read('gmca.crt'),
    certificate: read('gmnode.crt'),
    key: read('gmnode.key'),
    encryptionCertificate: read('gmennode.crt'),
    encryptionKey: read('gmennode.key'),
  }
}
