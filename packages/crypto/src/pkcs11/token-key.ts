import { readFileSync } from 'node:fs'
import { isAbsolute } from 'node:path'
import {
  type Clock,
  concatBytes,
  equalBytes,
  messageOf,
  monotonicClock,
  textOfFile,
} from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import type { Curve } from '../curve.ts'
import {
  ForeignSignatureError,
  InvalidKeyUriError,
  KeyModuleError,
  KeyNotFoundError,
  WrongPinError,
} from '../errors.ts'
import { digestArgument, publicKeyArgument } from '../key-arguments.ts'
import { nativeEcdsa } from '../node/native-ecdsa.ts'
import { opensslSm2 } from '../node/openssl-sm2.ts'
import { portableEcdsa } from '../secp256k1.ts'
import { ecdsaSignatureOf } from '../signer.ts'
import { portableSm2, sm2Z, verifySm2Digest } from '../sm2.ts'
import { sm3 } from '../sm3.ts'
import { Cryptoki } from './cryptoki.ts'
import { withModuleLock } from './module-lock.ts'
import { type SecretKey, TokenSession } from './session.ts'
import { type Pkcs11Uri, readPkcs11Uri } from './uri.ts'

/** After repeated failures the token is left alone this many times as long as it took, so that its timeouts do not occupy the thread. */
const PAUSE_FACTOR = 4
/** A token that has not failed before gets this long. SoftHSM, for one, hides a token while another process logs in. */
const PATIENCE_MS = 2000
const RETRY_MS = 50

interface OpenKey {
  readonly session: TokenSession
  readonly secretKey: SecretKey
  readonly publicKey: Uint8Array
}

/** A key in a token for a program that runs unattended: it connects again after a failure. Each call blocks the thread. */
export class TokenKey {
  readonly address: string
  readonly curve: Curve
  readonly #place: Pkcs11Uri
  readonly #clock: Clock
  readonly #ecdsa = nativeEcdsa() ?? portableEcdsa
  readonly #sm2 = opensslSm2() ?? portableSm2
  #open: OpenKey | undefined
  #publicKey: Uint8Array | undefined
  #pin = ''
  /** Of `#pin`, which is not tried again, because the token would lock it. */
  #refusal: WrongPinError | undefined
  #pause: { readonly untilMs: number; readonly error: KeyModuleError } | undefined

  /** Throws `CRYPTO_INVALID_KEY_URI`. */
  constructor(address: string, clock: Clock = monotonicClock) {
    this.#clock = clock
    this.address = address
    this.#place = readPkcs11Uri(address)
    const { module, pinFile = module, sm2Mechanism } = this.#place
    if (!isAbsolute(module) || !isAbsolute(pinFile)) {
      throw new InvalidKeyUriError(
        'in a key file, module-path and pin-source must be absolute paths',
      )
    }
    this.curve = sm2Mechanism === undefined ? 'secp256k1' : 'sm2'
  }

  /** Asks the token only once. Throws the errors of `openPkcs11Signer`. */
  readPublicKey(): Uint8Array {
    this.#publicKey ??= withModuleLock(() => this.#retry(({ publicKey }) => publicKey))
    return this.#publicKey
  }

  /** Throws `CRYPTO_KEY_MODULE`. */
  sign(data: Uint8Array): Uint8Array {
    data = bytesArgument(data, 'data')
    if (this.curve !== 'sm2') return this.signDigest(data)
    const publicKey = this.readPublicKey()
    const digest = sm3(concatBytes(sm2Z(publicKey), data))
    return this.#signSm2(digest, (made) => this.#sm2.verify(made, data, publicKey))
  }

  /** Throws `CRYPTO_KEY_MODULE`. */
  signDigest(digest: Uint8Array): Uint8Array {
    digest = digestArgument(digest)
    if (this.curve === 'sm2') {
      const publicKey = this.readPublicKey()
      return this.#signSm2(digest, (made) => verifySm2Digest(made, digest, publicKey))
    }
    return this.#use(({ session, secretKey, publicKey }) => {
      const made = session.signNow(secretKey, digest)
      const signature = ecdsaSignatureOf(made, digest, publicKey, this.#ecdsa)
      if (signature === undefined) throw new ForeignSignatureError()
      return signature
    })
  }

  /** Throws `CRYPTO_KEY_MODULE`. */
  derive(publicKey: Uint8Array): Uint8Array {
    publicKey = publicKeyArgument(publicKey)
    // A stale handle may by now be that of another key, which only a signature would reveal.
    this.close()
    return this.#use(({ session, secretKey }) =>
      session.derive(secretKey, Uint8Array.of(4, ...publicKey)),
    )
  }

  close(): void {
    withModuleLock(() => this.#disconnect())
  }

  #signSm2(digest: Uint8Array, isValid: (signature: Uint8Array) => boolean): Uint8Array {
    const { module, sm2Mechanism } = this.#place
    return this.#use(({ session, secretKey }) => {
      const signature = session.signNow(secretKey, digest, sm2Mechanism)
      if (isValid(signature)) return signature
      throw new KeyModuleError(
        module,
        'the signature is invalid: x-sm2-mechanism must sign a digest without hashing it',
      )
    })
  }

  #use<T>(work: (key: OpenKey) => T): T {
    const startMs = this.#clock.nowMs()
    if (this.#pause !== undefined && startMs < this.#pause.untilMs) throw this.#pause.error
    try {
      const result = withModuleLock(() => this.#retry(work))
      this.#pause = undefined
      return result
    } catch (cause) {
      const { module } = this.#place
      const error =
        cause instanceof KeyModuleError
          ? cause
          : new KeyModuleError(module, messageOf(cause), cause)
      const nowMs = this.#clock.nowMs()
      const pauseMs = this.#pause === undefined ? 0 : PAUSE_FACTOR * (nowMs - startMs)
      this.#pause = { error, untilMs: nowMs + pauseMs }
      throw error
    }
  }

  /** Tries the present session, a new one, and a fresh start of the module, without which some do not see their token again. */
  #retry<T>(work: (key: OpenKey) => T): T {
    const endMs = this.#clock.nowMs() + (this.#pause === undefined ? PATIENCE_MS : 0)
    for (let step = this.#open === undefined ? 1 : 0; ; step++) {
      try {
        return this.#attempt(work)
      } catch (error) {
        const canPass = [KeyModuleError, KeyNotFoundError, ForeignSignatureError].some(
          (kind) => error instanceof kind,
        )
        if (!canPass || (step >= 2 && this.#clock.nowMs() >= endMs)) throw error
      }
      if (step >= 1) Cryptoki.finalize(this.#place.module)
      if (step >= 2) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RETRY_MS)
    }
  }

  #attempt<T>(work: (key: OpenKey) => T): T {
    try {
      this.#open ??= this.#connect()
      return work(this.#open)
    } catch (error) {
      if (error instanceof WrongPinError) this.#refusal = error
      this.#disconnect()
      throw error
    }
  }

  #connect(): OpenKey {
    const place = this.#place
    const pin = pinOf(place)
    if (this.#refusal !== undefined && pin === this.#pin) throw this.#refusal
    this.#pin = pin
    this.#refusal = undefined
    const session = TokenSession.open(place)
    try {
      session.logIn(pin)
      const secretKey = session.findSecretKey(place, pin)
      const publicKey = session.readPublicKey(session.findPublicKey(place), this.curve)
      if (equalBytes(publicKey, this.#publicKey ?? publicKey))
        return { session, secretKey, publicKey }
      throw new KeyNotFoundError(`key ${place.key}`, 'the token now has another key in its place')
    } catch (error) {
      session.close()
      throw error
    }
  }

  #disconnect(): void {
    this.#open?.session.close()
    this.#open = undefined
  }
}

function pinOf({ pinFile }: Pkcs11Uri): string {
  if (pinFile === undefined) {
    const pin = process.env['BCOS_TS_PIN']
    if (pin !== undefined) return pin
    throw new InvalidKeyUriError(
      'the PIN is missing: name its file with pin-source, or set BCOS_TS_PIN',
    )
  }
  try {
    return textOfFile(readFileSync(pinFile)).split(/[\r\n]/)[0] ?? ''
  } catch (error) {
    throw new InvalidKeyUriError(`pin-source cannot be read: ${messageOf(error)}`)
  }
}
