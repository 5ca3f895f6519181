import { isAbsolute } from 'node:path'
import { bytesArgument, concatBytes, isBcosError, messageOf, utf8 } from '@bcos-ts/common/internal'
import type { Curve } from '../curve.ts'
import { InvalidKeyUriError, KeyModuleError } from '../errors.ts'
import { digestArgument, publicKeyArgument } from '../key-arguments.ts'
import { readPoint } from '../key-file/ec-parameters.ts'
import { sm2Z } from '../sm2.ts'
import { sm3 } from '../sm3.ts'
import type { TokenCall } from './token-call.ts'
import { callToken, tokenStatus } from './token-client.ts'
import { readPkcs11Uri } from './uri.ts'

/** The deadline for a command and for a starting node. It is long, because they have no clients that wait. */
const DEADLINE_MS = 60_000
const CLOSE_MS = 1000
const NOTHING = new Uint8Array()

/** A key in a token for a program that runs unattended. Each call blocks the thread, at most until its deadline. */
export class TokenKey {
  readonly address: string
  readonly curve: Curve
  readonly #module: string
  readonly #leastDeadlineMs: number
  #publicKey: Uint8Array | undefined
  #deadlineMs: number | undefined

  /** `address` is a `pkcs11:` URI. Throws `CRYPTO_INVALID_KEY_URI` for an invalid one. */
  constructor(address: string) {
    this.address = address
    const { module, pinFile = module, sm2Mechanism, deadlineMs = 0 } = readPkcs11Uri(address)
    if (!isAbsolute(module) || !isAbsolute(pinFile)) {
      throw new InvalidKeyUriError(
        'in a key file, module-path and pin-source must be absolute paths',
      )
    }
    this.#module = module
    this.#leastDeadlineMs = deadlineMs
    this.curve = sm2Mechanism === undefined ? 'secp256k1' : 'sm2'
  }

  /** The public key, for which the token is asked only once. Throws the errors of `openPkcs11Signer`. */
  readPublicKey(): Uint8Array {
    this.#publicKey ??= this.#call({ operation: 'open', input: NOTHING })
    return this.#publicKey
  }

  /** Lets the token create the key of this address, unless it has one. `model` is the address of a key whose rule for backups it gets. */
  generate(model: string): void {
    this.#call({ operation: 'generate', input: utf8(model) })
  }

  /** Signs in the token: a digest with ECDSA, or a message with SM2. Throws `CRYPTO_KEY_MODULE`. */
  sign(data: Uint8Array): Uint8Array {
    data = bytesArgument(data, 'data')
    const isSm2 = this.curve === 'sm2'
    return this.signDigest(isSm2 ? sm3(concatBytes(sm2Z(this.readPublicKey()), data)) : data)
  }

  /** Signs a digest in the token, without hashing it again. Throws `CRYPTO_KEY_MODULE`. */
  signDigest(digest: Uint8Array): Uint8Array {
    return this.#use({ operation: 'sign', input: digestArgument(digest) })
  }

  /** The ECDH secret of this key and a public key, computed in the token. Throws `CRYPTO_KEY_MODULE`. */
  derive(publicKey: Uint8Array): Uint8Array {
    return this.#use({ operation: 'derive', input: publicKeyArgument(publicKey) })
  }

  /** Encrypts blocks in the token, with the ECDH secret of this key and a public key. Throws `CRYPTO_KEY_MODULE`. */
  deriveAndEncrypt(publicKey: Uint8Array, blocks: Uint8Array): Uint8Array {
    // The point is checked here, because a token may not do so. A point of another curve would reveal a part of the secret key.
    const input = readPoint(this.curve, Uint8Array.of(4, ...publicKeyArgument(publicKey)))
    return this.#use({ operation: 'derive', input, blocks: bytesArgument(blocks, 'blocks') })
  }

  setDeadline(deadlineMs: number): void {
    this.#deadlineMs = Math.max(deadlineMs, this.#leastDeadlineMs)
  }

  status(): ReturnType<typeof tokenStatus> {
    return tokenStatus()
  }

  close(): void {
    try {
      this.#call({ operation: 'close', input: NOTHING }, CLOSE_MS)
    } catch (error) {
      // A token that does not answer is no error here: its session ends with the process of its module.
      if (!isBcosError(error)) throw error
    }
  }

  #use(work: Work): Uint8Array {
    try {
      return this.#call(work)
    } catch (cause) {
      if (isBcosError(cause, 'CRYPTO_KEY_MODULE')) throw cause
      throw new KeyModuleError(this.#module, messageOf(cause), cause)
    }
  }

  #call(work: Work, deadlineMs = this.#deadlineMs ?? DEADLINE_MS): Uint8Array {
    const pin = process.env['BCOS_TS_PIN']
    // The input is copied, because a view would be sent with the whole of its buffer.
    const input = Uint8Array.from(work.input)
    const call = { ...work, input, address: this.address, publicKey: this.#publicKey, pin }
    const isServing = this.#deadlineMs !== undefined
    return callToken({ call, module: this.#module, deadlineMs, isServing })
  }
}

type Work = Pick<TokenCall, 'operation' | 'input' | 'blocks'>
