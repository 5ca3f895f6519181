import { ForeignSignatureError } from '../errors.ts'
import { digestArgument } from '../key-arguments.ts'
import { nativeEcdsa } from '../node/native-ecdsa.ts'
import { portableEcdsa } from '../secp256k1.ts'
import { type BlockingSigner, ecdsaSignatureOf, type Signer } from '../signer.ts'
import { type SecretKey, TokenSession } from './session.ts'
import type { Pkcs11Key } from './uri.ts'

/** A key in a hardware token, and the secret that unlocks it. */
export interface Pkcs11SignerOptions extends Pkcs11Key {
  /** PIN of the token's user. It stays in memory only for a key with `CKA_ALWAYS_AUTHENTICATE`. */
  readonly pin: string
}

/** A signer with an open session. */
export interface Pkcs11Signer extends Signer, BlockingSigner {
  sign(digest: Uint8Array): Promise<Uint8Array>
  /** Signs a digest and blocks this thread. Fails while {@link sign} runs, because a session makes one signature at a time. */
  signNow(digest: Uint8Array): Uint8Array
  /** Ends the session with the token. */
  close(): Promise<void>
}

/**
 * Opens a key on secp256k1 in a token. The token needs both keys of the pair, with the same label or id. Throws
 * `CRYPTO_KEY_MODULE`, `CRYPTO_KEY_NOT_FOUND`, `CRYPTO_WRONG_PIN`, and `CRYPTO_UNSUPPORTED` for a key on another curve.
 */
export async function openPkcs11Signer(options: Pkcs11SignerOptions): Promise<Pkcs11Signer> {
  const { pin } = options
  const session = TokenSession.open(options)
  try {
    session.logIn(pin)
    const secretKey = session.findSecretKey(options, pin)
    const publicKey = session.readPublicKey(session.findPublicKey(options))
    return new TokenSigner(session, { secretKey, publicKey })
  } catch (error) {
    session.close()
    throw error
  }
}

interface TokenKeys {
  readonly secretKey: SecretKey
  readonly publicKey: Uint8Array
}

class TokenSigner implements Pkcs11Signer {
  readonly publicKey: Uint8Array
  readonly #session: TokenSession
  readonly #secretKey: SecretKey
  readonly #verifier = nativeEcdsa() ?? portableEcdsa
  #last: Promise<unknown> = Promise.resolve()

  constructor(session: TokenSession, { secretKey, publicKey }: TokenKeys) {
    this.publicKey = publicKey
    this.#session = session
    this.#secretKey = secretKey
  }

  async sign(digest: Uint8Array): Promise<Uint8Array> {
    // The caller may reuse its memory while earlier signatures are made.
    digest = new Uint8Array(digestArgument(digest))
    const made = await this.#afterOthers(async () => this.#session.sign(this.#secretKey, digest))
    return this.#complete(made, digest)
  }

  signNow(digest: Uint8Array): Uint8Array {
    digest = digestArgument(digest)
    return this.#complete(this.#session.signNow(this.#secretKey, digest), digest)
  }

  async close(): Promise<void> {
    await this.#afterOthers(async () => this.#session.close())
  }

  #complete(made: Uint8Array, digest: Uint8Array): Uint8Array {
    const signature = ecdsaSignatureOf(made, digest, this.publicKey, this.#verifier)
    if (signature === undefined) throw new ForeignSignatureError()
    return signature
  }

  async #afterOthers<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#last.then(work)
    this.#last = result.catch(() => {})
    return result
  }
}
