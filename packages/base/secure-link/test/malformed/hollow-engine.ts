/**
 * Algorithms that protect nothing, so that damaged messages get past signatures, encryption and authentication to the code
 * behind them, and so that a handshake takes less than a millisecond.
 */
import { concatBytes } from '@bcos-ts/common'
import { portableSm2 } from '@bcos-ts/crypto/sm2'
import type { HandshakeEngine, RecordEngine } from '../../src/national/engine-ports.ts'

const POINT = portableSm2.publicKey(new Uint8Array(32).fill(1))
const TAG = new Uint8Array(16)

export const hollowRecords: RecordEngine = {
  hash: () => new Uint8Array(32),
  hmac: () => new Uint8Array(32),
  encryptCbc: (_key, _iv, plain) => plain,
  decryptCbc: (_key, _iv, cipherText) => cipherText,
  gcm: {
    engine: 'hollow',
    withKey: () => ({
      seal: (_nonce, plain) => concatBytes(plain, TAG),
      open: (_nonce, sealed) => sealed.slice(0, -TAG.length),
    }),
  },
}

export const hollowSm2: HandshakeEngine = {
  sign: () => new Uint8Array(64).fill(1),
  verifier: { engine: 'hollow', verify: () => true },
  signDigest: () => new Uint8Array(64).fill(1),
  verifyDigest: () => true,
  multiplier: { publicKey: () => POINT, multiply: () => POINT },
}
