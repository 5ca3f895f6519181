import { createDataEncryption, requestCipher, requestDataKey } from '@bcos-ts/chain-data/internal'
import { systemRandom, toHex } from '@bcos-ts/common'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { encryptKeyFile } from '@bcos-ts/crypto/disk-encryption'
import { endpointText } from '../build-chain/node-ini.ts'
import type { PlannedFile } from '../build-chain/planned-file.ts'
import { isLoopback } from './neighbours.ts'
import { type Draft, setKeys } from './own-settings.ts'

const DATA_KEY_BYTES = 32

interface NodeSecrets {
  /** Text of `config.ini`. */
  readonly config: string
  /** The keys and certificates for the node's folder `conf`. */
  readonly keys: readonly PlannedFile[]
}

/**
 * If the model node is encrypted, encrypts the new node's keys with a new data key before they reach the disk.
 * Throws `NODE_KEY_MANAGER`.
 */
export async function withOwnDataKey(draft: Draft, plain: NodeSecrets): Promise<NodeSecrets> {
  const { model, host, notes, steps } = draft
  const { encryption, chain } = model.config
  if (encryption === undefined) return plain
  const { keyManager } = encryption
  const address = endpointText(keyManager.host, keyManager.port)
  const section = /^\s*\[storage_security\]/m.test(plain.config)
    ? 'storage_security'
    : 'data_secure'
  const cipherDataKey = await requestCipher(keyManager, toHex(systemRandom.bytes(DATA_KEY_BYTES)))
  const dataKey = await requestDataKey({ keyManager, cipherDataKey }, { waitMs: 0 })
  const { files } = createDataEncryption(chain.isGuomi ? guomiSuite : standardSuite, dataKey)
  notes.push(`It is encrypted with a data key of its own, from the key manager at ${address}.`)
  if (isLoopback(keyManager.host) && host !== model.host && !isLoopback(host)) {
    steps.push('set key_manager_ip in config.ini to an address that its host can reach')
  }
  return {
    config: setKeys(plain.config, section, { cipher_data_key: cipherDataKey }),
    keys: plain.keys.map((file) =>
      file.path.endsWith('.key') && typeof file.content === 'string'
        ? { ...file, content: encryptKeyFile(files, file.content) }
        : file,
    ),
  }
}
