import { systemRandom } from '@bcos-ts/common'
import { assertOptions } from '../arguments.ts'
import { type WithBytes, withBytes } from '../bytes.ts'
import type { EcKeyPair } from '../key-file/ec-key.ts'
import {
  initiateSm2Agreement,
  respondToSm2Agreement,
  type Sm2AgreementOptions,
  type Sm2Initiator,
  type Sm2Responder,
} from '../sm2-agreement.ts'
import {
  decryptSm2,
  encryptSm2,
  ephemeralSm2Keys,
  portableSm2Multiplier,
  type Sm2DecryptionOptions,
  type Sm2EncryptionOptions,
} from '../sm2-encryption.ts'
import type { Sm2Engine } from '../sm2.ts'
import { guomiEngines } from './node-suites.ts'
import { opensslSm2Multiplier } from './openssl-sm2-multiplier.ts'

/** Signatures over messages of any length, and encryption. */
export interface NodeSm2 extends Sm2Engine {
  /** The same as `encryptSm2`. */
  encrypt(
    message: Uint8Array,
    publicKey: Uint8Array,
    options?: Partial<Sm2EncryptionOptions>,
  ): Uint8Array
  /** The same as `decryptSm2`. */
  decrypt(cipherText: Uint8Array, secretKey: Uint8Array, options?: Sm2DecryptionOptions): Uint8Array
}

/** What {@link nodeSm2} returns. */
export interface NodeSm2WithAgreement extends WithBytes<NodeSm2> {
  /** A new key pair. */
  generateKeyPair(): WithBytes<EcKeyPair>
  /** The same as `initiateSm2Agreement`. */
  initiateAgreement(options: Sm2AgreementOptions): Sm2Initiator
  /** The same as `respondToSm2Agreement`. */
  respondToAgreement(ephemeralKey: Uint8Array, options: Sm2AgreementOptions): Sm2Responder
}

/** SM2 with the fastest engines that work here. Keep the result: it has tested its engines, and learns frequent signers. */
export function nodeSm2(): NodeSm2WithAgreement {
  const { sm2, verifier } = guomiEngines()
  const multiplier = opensslSm2Multiplier() ?? portableSm2Multiplier
  function withEngine<T extends object>(options: T): T {
    assertOptions(options)
    return { multiplier, ...options }
  }
  return {
    ...withBytes(sm2),
    engine: `${sm2.engine}, ${verifier.engine} to verify`,
    verify: verifier.verify.bind(verifier),
    encrypt: (message, publicKey, options = {}) =>
      encryptSm2(message, publicKey, withEngine(options)),
    decrypt: (cipherText, secretKey, options = {}) =>
      decryptSm2(cipherText, secretKey, withEngine(options)),
    generateKeyPair: () => ({
      curve: 'sm2',
      ...withBytes(ephemeralSm2Keys(systemRandom, multiplier)),
    }),
    initiateAgreement: (options) => initiateSm2Agreement(withEngine(options)),
    respondToAgreement: (ephemeralKey, options) =>
      respondToSm2Agreement(ephemeralKey, withEngine(options)),
  }
}
