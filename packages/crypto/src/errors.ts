import { BcosError, type ErrorDetails, isBcosError } from '@bcos-ts/common'
import type { CryptoErrorCode } from './error-guide.ts'

export type { CryptoErrorCode }

/** Base of every error of this package. */
export class CryptoError<
  TCode extends CryptoErrorCode = CryptoErrorCode,
  TDetails extends ErrorDetails = ErrorDetails,
> extends BcosError<TCode, TDetails> {
  override readonly name: string = 'CryptoError'
}

/** Whether a thrown value is the error of this package with that code. */
export function isCryptoError(error: unknown, code: CryptoErrorCode): error is CryptoError {
  return isBcosError<CryptoError>(error, code)
}

/** Invalid secret or public key. Never contains key bytes. */
export class InvalidKeyError extends CryptoError<
  'CRYPTO_INVALID_KEY',
  { readonly algorithm: string; readonly reason: string }
> {
  override readonly name = 'InvalidKeyError'
  constructor(algorithm: string, reason: string) {
    super('CRYPTO_INVALID_KEY', `not a usable ${algorithm} key: ${reason}`, {
      details: { algorithm, reason },
    })
  }
}

/** Invalid digest. Signatures need a digest of 32 bytes: hash the message with the suite first. */
export class InvalidDigestError extends CryptoError<
  'CRYPTO_INVALID_DIGEST',
  { readonly length: number }
> {
  override readonly name = 'InvalidDigestError'
  constructor(length: number) {
    super('CRYPTO_INVALID_DIGEST', `a digest has 32 bytes, got ${length}: hash the message first`, {
      details: { length },
    })
  }
}

/** Invalid DER in a key or certificate. */
export class InvalidDerError extends CryptoError<
  'CRYPTO_INVALID_DER',
  { readonly where: string; readonly reason: string }
> {
  override readonly name = 'InvalidDerError'
  constructor(where: string, reason: string) {
    super('CRYPTO_INVALID_DER', `not a valid ${where}: ${reason}`, { details: { where, reason } })
  }
}

/** Text without a valid PEM block. */
export class InvalidPemError extends CryptoError<
  'CRYPTO_INVALID_PEM',
  { readonly reason: string }
> {
  override readonly name = 'InvalidPemError'
  constructor(reason: string) {
    super('CRYPTO_INVALID_PEM', `not valid PEM text: ${reason}`, { details: { reason } })
  }
}

/** Valid file with an unsupported algorithm or size. */
export class UnsupportedError extends CryptoError<
  'CRYPTO_UNSUPPORTED',
  { readonly what: string; readonly value: string }
> {
  override readonly name = 'UnsupportedError'
  constructor(what: string, value: string) {
    super('CRYPTO_UNSUPPORTED', `${what} is not supported: ${value}`, { details: { what, value } })
  }
}

/** The password is wrong or missing, or the file is damaged. */
export class WrongPasswordError extends CryptoError<
  'CRYPTO_WRONG_PASSWORD',
  { readonly file: string }
> {
  override readonly name = 'WrongPasswordError'
  constructor(file: string, isMissing?: boolean) {
    const message =
      isMissing === true
        ? `the ${file} needs a password, and none was given; where none can be given, use a copy without it`
        : `wrong password for the ${file}, or the file is damaged`
    super('CRYPTO_WRONG_PASSWORD', message, { details: { file } })
  }
}

/** Invalid key, IV or data for a cipher. The usual cause is a wrong key. */
export class CipherError extends CryptoError<'CRYPTO_CIPHER', { readonly reason: string }> {
  override readonly name = 'CipherError'
  constructor(reason: string) {
    super('CRYPTO_CIPHER', `encryption or decryption failed: ${reason}`, { details: { reason } })
  }
}

/** An SM2 key agreement gave no key. */
export class KeyAgreementError extends CryptoError<
  'CRYPTO_KEY_AGREEMENT',
  { readonly reason: string }
> {
  override readonly name = 'KeyAgreementError'
  constructor(reason: string) {
    super('CRYPTO_KEY_AGREEMENT', `the key agreement failed: ${reason}`, { details: { reason } })
  }
}

/** A signed message (PKCS#7) has a wrong signature, none, or one of a signer who is not trusted. */
export class MessageSignatureError extends CryptoError<
  'CRYPTO_MESSAGE_SIGNATURE',
  { readonly reason: string }
> {
  override readonly name = 'MessageSignatureError'
  constructor(reason: string) {
    super('CRYPTO_MESSAGE_SIGNATURE', `the signed message is refused: ${reason}`, {
      details: { reason },
    })
  }
}

/** A signer, such as a hardware module or a key service, returned a signature that is not one of its public key. */
export class ForeignSignatureError extends CryptoError<'CRYPTO_FOREIGN_SIGNATURE'> {
  override readonly name = 'ForeignSignatureError'
  constructor() {
    super(
      'CRYPTO_FOREIGN_SIGNATURE',
      'the signer returned a signature that is not one of its key',
      {
        details: {},
      },
    )
  }
}

/** Invalid address of a key in a PKCS#11 module. */
export class InvalidKeyUriError extends CryptoError<
  'CRYPTO_INVALID_KEY_URI',
  { readonly reason: string }
> {
  override readonly name = 'InvalidKeyUriError'
  constructor(reason: string) {
    const example = 'pkcs11:token=TOKEN;object=KEY?module-path=/path/to/module.so'
    super('CRYPTO_INVALID_KEY_URI', `not the address of a key, ${example}: ${reason}`, {
      details: { reason },
    })
  }
}

/** A PKCS#11 module cannot be loaded, or one of its functions failed. */
export class KeyModuleError extends CryptoError<
  'CRYPTO_KEY_MODULE',
  { readonly module: string; readonly reason: string }
> {
  override readonly name = 'KeyModuleError'
  constructor(module: string, reason: string, cause?: unknown) {
    super('CRYPTO_KEY_MODULE', `PKCS#11 module ${module}: ${reason}`, {
      details: { module, reason },
      cause,
    })
  }
}

/** A PKCS#11 module has no such token, or the token no such key. */
export class KeyNotFoundError extends CryptoError<
  'CRYPTO_KEY_NOT_FOUND',
  { readonly what: string; readonly reason: string }
> {
  override readonly name = 'KeyNotFoundError'
  constructor(what: string, reason: string) {
    super('CRYPTO_KEY_NOT_FOUND', `cannot use the ${what}: ${reason}`, {
      details: { what, reason },
    })
  }
}

/** A token refused the PIN. Most tokens lock it after a few wrong attempts. */
export class WrongPinError extends CryptoError<'CRYPTO_WRONG_PIN', { readonly token: string }> {
  override readonly name = 'WrongPinError'
  constructor(token: string, reason: string) {
    super('CRYPTO_WRONG_PIN', `the token ${token} refuses the PIN: ${reason}`, {
      details: { token },
    })
  }
}

/** Why a certificate chain is invalid. */
export type ChainFailure =
  | 'not-yet-valid'
  | 'expired'
  | 'unknown-issuer'
  | 'bad-signature'
  | 'not-a-ca'
  | 'path-too-long'
  | 'unknown-critical-extension'
  | 'unsupported-algorithm'
  | 'name-not-permitted'
  | 'wrong-purpose'

/** A certificate that does not lead to a trusted one. `subject` names the invalid certificate. */
export class CertificateChainError extends CryptoError<
  'CRYPTO_CERTIFICATE_CHAIN',
  { readonly reason: ChainFailure; readonly subject: string }
> {
  override readonly name = 'CertificateChainError'
  /** The cause and the remedy, where they are known. */
  readonly advice?: string
  /** `name` is the subject of the invalid certificate as people read it. */
  constructor(
    reason: ChainFailure,
    subject: string,
    said?: { readonly name: string; readonly advice?: string | undefined },
  ) {
    const { name = subject, advice } = said ?? {}
    const why = advice === undefined ? reason : `${reason}: ${advice}`
    super('CRYPTO_CERTIFICATE_CHAIN', `the certificate "${name}" is not trusted: ${why}`, {
      details: { reason, subject },
    })
    if (advice !== undefined) this.advice = advice
  }
}
