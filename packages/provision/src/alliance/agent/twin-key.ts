/**
 * Twins have no link to each other, so both derive the key that follows a revoked one.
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
  // Below the order of both curves.
  bytes[0]! &= 0x7f
  return {
    ...(isGuomi ? guomiSuite : standardSuite).keyPair(bytes),
    curve: isGuomi ? 'sm2' : 'secp256k1',
  }
}
