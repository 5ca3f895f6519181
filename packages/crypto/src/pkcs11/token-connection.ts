import { readFileSync } from 'node:fs'
import {
  type Clock,
  equalBytes,
  fromUtf8,
  messageOf,
  monotonicClock,
  textOfSettings,
} from '@bcos-ts/common/internal'
import type { Curve } from '../curve.ts'
import {
  ForeignSignatureError,
  InvalidKeyUriError,
  KeyModuleError,
  KeyNotFoundError,
} from '../errors.ts'
import { nativeEcdsa } from '../node/native-ecdsa.ts'
import { portableEcdsa } from '../secp256k1.ts'
import { ecdsaSignatureOf } from '../signer.ts'
import { verifySm2Digest } from '../sm2.ts'
import { Cryptoki } from './cryptoki.ts'
import { PinGuard } from './pin-guard.ts'
import { type SecretKey, TokenSession } from './session.ts'
import type { TokenCall } from './token-call.ts'
import { type Pkcs11Uri, readPkcs11Uri } from './uri.ts'

/** How long a call is retried for a token that has not failed before. SoftHSM, for one, hides a token while another process logs in. */
const RETRY_FOR_MS = 2000
const RETRY_MS = 50

interface OpenKey {
  readonly session: TokenSession
  readonly secretKey: SecretKey
  readonly publicKey: Uint8Array
}

const CONNECTIONS = new Map<string, TokenConnection>()

/** Carries a call out on this thread, and blocks it for as long as the module takes. */
export function runTokenCall(call: TokenCall): Uint8Array {
  const connection = CONNECTIONS.get(call.address) ?? new TokenConnection(call.address)
  CONNECTIONS.set(call.address, connection)
  return connection.run(call)
}

/** The session for one key. It connects again after a failure. */
class TokenConnection {
  readonly #place: Pkcs11Uri
  readonly #curve: Curve
  readonly #clock: Clock
  readonly #ecdsa = nativeEcdsa() ?? portableEcdsa
  readonly #guard = new PinGuard()
  #open: OpenKey | undefined
  #hasFailed = false

  constructor(address: string, clock: Clock = monotonicClock) {
    this.#clock = clock
    this.#place = readPkcs11Uri(address)
    this.#curve = this.#place.sm2Mechanism === undefined ? 'secp256k1' : 'sm2'
  }

  run(call: TokenCall): Uint8Array {
    const { operation } = call
    // Other operations start with a new session. An old handle may by now refer to another key, which only the check of a signature would
    // reveal.
    if (operation !== 'sign' && operation !== 'open') this.#disconnect()
    if (operation === 'close') return new Uint8Array()
    try {
      const result = this.#retry(call)
      this.#hasFailed = false
      return result
    } catch (error) {
      this.#hasFailed = true
      throw error
    }
  }

  /**
   * Retries a call with the present session, with a new one, and after a restart of the module. Some modules do not see their token again
   * without a restart.
   */
  #retry(call: TokenCall): Uint8Array {
    const endMs = this.#clock.nowMs() + (this.#hasFailed ? 0 : RETRY_FOR_MS)
    for (let step = this.#open === undefined ? 1 : 0; ; step++) {
      try {
        this.#open ??= this.#connect(call)
        return this.#attempt(call, this.#open)
      } catch (error) {
        // A card asks for the PIN at each signature, so the failure can be a refused PIN.
        if (this.#open !== undefined) this.#guard.noteRefusal(this.#open.session)
        this.#disconnect()
        const canPass = [KeyModuleError, KeyNotFoundError, ForeignSignatureError].some(
          (kind) => error instanceof kind,
        )
        if (!canPass || (step >= 2 && this.#clock.nowMs() >= endMs)) throw error
      }
      if (step >= 1) this.#restartModule()
      if (step >= 2) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RETRY_MS)
    }
  }

  #restartModule(): void {
    // Forgets all sessions with this module, because it may give their handles to new sessions after the restart.
    for (const other of CONNECTIONS.values())
      if (other.#place.module === this.#place.module) other.#open = undefined
    Cryptoki.finalize(this.#place.module)
  }

  #attempt({ operation, input, blocks }: TokenCall, key: OpenKey): Uint8Array {
    if (operation === 'open' || operation === 'generate') return key.publicKey
    if (operation === 'sign') return this.#sign(input, key)
    const point = Uint8Array.of(4, ...input)
    return blocks === undefined
      ? key.session.derive(key.secretKey, point)
      : key.session.deriveAndEncrypt(key.secretKey, point, blocks)
  }

  #sign(digest: Uint8Array, { session, secretKey, publicKey }: OpenKey): Uint8Array {
    const { module, sm2Mechanism } = this.#place
    const made = session.signNow(secretKey, digest, sm2Mechanism)
    if (sm2Mechanism !== undefined) {
      if (verifySm2Digest(made, digest, publicKey)) return made
      throw new KeyModuleError(
        module,
        'the signature is invalid: x-sm2-mechanism must sign a digest without hashing it',
      )
    }
    const signature = ecdsaSignatureOf(made, digest, publicKey, this.#ecdsa)
    if (signature === undefined) throw new ForeignSignatureError()
    return signature
  }

  #connect(call: TokenCall): OpenKey {
    const place = this.#place
    const pin = pinOf(place, call.pin)
    const session = TokenSession.open(place, call.operation === 'generate')
    try {
      this.#guard.logIn(session, pin)
      if (call.operation === 'generate')
        session.generate(place, this.#curve, readPkcs11Uri(fromUtf8(call.input)))
      const secretKey = session.findSecretKey(place, pin)
      const publicKey = session.readPublicKey(session.findPublicKey(place), this.#curve)
      if (equalBytes(publicKey, call.publicKey ?? publicKey))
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

function pinOf({ pinFile }: Pkcs11Uri, pin: string | undefined): string {
  if (pinFile === undefined) {
    if (pin !== undefined) return pin
    throw new InvalidKeyUriError(
      'the PIN is missing: name its file with pin-source, or set BCOS_TS_PIN',
    )
  }
  let stored: string
  try {
    stored = textOfSettings(readFileSync(pinFile)).split(/[\r\n]/)[0] ?? ''
  } catch (error) {
    throw new InvalidKeyUriError(`pin-source cannot be read: ${messageOf(error)}`)
  }
  if (!stored.includes('\uFFFD')) return stored
  throw new InvalidKeyUriError('pin-source is not UTF-8 text: save it in UTF-8')
}
