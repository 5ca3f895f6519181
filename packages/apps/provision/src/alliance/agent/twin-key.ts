/**
 * Derives the node key that replaces a revoked one from the twins' shared secret. Twins have no connection to each
 * other, so each must compute the same key itself.
 * @module
 */
import { hkdfSync } from 'node:crypto'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import type { EcKeyPair } from '@bcos-ts/crypto/key-file'
import { readSecretText } from '@bcos-ts/shell/internal/secrets'
import { twinSecretOf } from './twin-files.ts'

export function keyAfter(
  folder: string,
  nodeId: string,
  { isGuomi }: { readonly isGuomi: boolean },
): EcKeyPair {
  const secret = readSecretText(twinSecretOf(folder)).trim()
  const bytes = new Uint8Array(hkdfSync('sha256', secret, nodeId, 'next node key', 32))
  // Clear the top bit, so that the number is below the order of both secp256k1 and SM2.
  bytes[0]! &= 0x7f
  return {
    ...(isGuomi ? guomiSuite : standardSuite).keyPair(bytes),
    curve: isGuomi ? 'sm2' : 'secp256k1',
  }
}
