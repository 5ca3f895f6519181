import { fromHex, toHex, utf8 } from '@bcos-ts/common'
import type { Curve } from '../curve.ts'
import { KeyNotFoundError, UnsupportedError, WrongPinError } from '../errors.ts'
import { isSecp256k1PublicKey } from '../secp256k1.ts'
import { sm2PointOf } from '../sm2.ts'
import { Cryptoki, firstOf, type Item } from './cryptoki.ts'
import { isAboutPin, isWrongPin, meaningOf, ReturnCode } from './return-codes.ts'
import { findToken, type PinState, pinStateOf, type Token } from './slots.ts'
import type { Pkcs11Key } from './uri.ts'

/** Size of the buffer for a public key from a token: more than the largest curve needs. */
const EC_POINT_BYTES = 256
const SIGNATURE_BYTES = 64
const SECRET_BYTES = 32

/** Constants of PKCS#11 2.40. */
const SERIAL_SESSION = 4
const WRITING_SESSION = 2
const USER = 1
const CONTEXT_SPECIFIC = 2
const Attribute = {
  class: 0,
  token: 1,
  private: 2,
  label: 3,
  value: 0x11,
  keyType: 0x100,
  id: 0x102,
  sensitive: 0x103,
  encrypt: 0x104,
  sign: 0x108,
  verify: 0x10a,
  valueLength: 0x161,
  extractable: 0x162,
  ecParameters: 0x180,
  ecPoint: 0x181,
  alwaysAuthenticate: 0x202,
  wrapWithTrusted: 0x210,
} as const
const KeyClass = { public: 2, private: 3 } as const
const SECRET_KEY_CLASS = 4
const GENERIC_SECRET = 0x10
const AES = 0x1f
const AES_ECB: Item = { type: 0x1081, value: null, length: 0 }
const EC_KEY_PAIR: Item = { type: 0x1040, value: null, length: 0 }
/** The object identifiers of the curves, in DER. */
const CURVES: Readonly<Record<Curve, string>> = {
  secp256k1: '06052b8104000a',
  sm2: '06082a811ccf5501822d',
}
const ECDSA: Item = { type: 0x1041, value: null, length: 0 }

/** A key that signs. */
export interface SecretKey {
  readonly handle: bigint
  /** The PIN, only for a key that needs it for each signature. */
  readonly pin: Uint8Array | undefined
}

interface Derivation {
  readonly key: SecretKey
  readonly point: Uint8Array
  readonly attributes: readonly Item[]
}

type KeyName = Pick<Pkcs11Key, 'key' | 'id'>

/** A session with one token. It runs one operation at a time. */
export class TokenSession {
  readonly #module: Cryptoki
  readonly token: Token
  readonly #handle: bigint
  /** The error of a refused PIN. It is kept so that the PIN is not tried again, because the token would lock it. */
  #refusal: WrongPinError | undefined
  /** Whether the token has called the PIN of this session wrong. */
  hasWrongPin = false

  private constructor(module: Cryptoki, token: Token, handle: bigint) {
    this.#module = module
    this.token = token
    this.#handle = handle
  }

  /** Opens a session with the token of a key. Throws `CRYPTO_KEY_MODULE` or `CRYPTO_KEY_NOT_FOUND`. */
  static open(place: Pkcs11Key, isWriting = false): TokenSession {
    const module = Cryptoki.load(place.module)
    const token = findToken(module, place)
    const handle = module.ulongs(0)
    const flags = SERIAL_SESSION | (isWriting ? WRITING_SESSION : 0)
    module.runNow('C_OpenSession', token.slot, flags, null, null, handle)
    return new TokenSession(module, token, firstOf(handle))
  }

  pinState(): PinState {
    return pinStateOf(this.#module, this.token.slot)
  }

  /** Logs in as the user of the token. Throws `CRYPTO_WRONG_PIN`. */
  logIn(pin: string): void {
    const bytes = utf8(pin)
    this.#assertLogin(this.#module.callNow('C_Login', this.#handle, USER, bytes, bytes.length))
  }

  #assertLogin(code: number): void {
    if (isAboutPin(code)) {
      this.hasWrongPin = isWrongPin(code)
      this.#refusal = new WrongPinError(this.token.label, meaningOf(code))
      throw this.#refusal
    }
    // All sessions of a process with a token share the login.
    if (code !== ReturnCode.ok && code !== ReturnCode.userAlreadyLoggedIn) {
      this.#module.fail('C_Login', code)
    }
  }

  /**
   * Creates a key pair that only signs, and whose secret key never leaves the token in the clear. An HSM backs keys up by wrapping them, so
   * the new key gets the same attributes for wrapping as the key `model`. A repeated call creates no second key pair.
   */
  generate(name: KeyName, curve: Curve, model: KeyName): void {
    if (this.#find('private', name).length > 0) return
    const modelKey = this.#only('private', model, this.#find('private', model))
    const wrapping = [Attribute.extractable, Attribute.wrapWithTrusted].filter((type) =>
      this.#hasFlag(modelKey, type),
    )
    const module = this.#module
    const flag = (type: number, value: 0 | 1): Item => itemOf(type, Uint8Array.of(value))
    const both = [flag(Attribute.token, 1), itemOf(Attribute.label, utf8(name.key))]
    if (name.id !== undefined) both.push(itemOf(Attribute.id, name.id))
    const open = [
      ...both,
      flag(Attribute.verify, 1),
      itemOf(Attribute.ecParameters, fromHex(CURVES[curve])),
    ]
    const secret = [
      ...both,
      ...[Attribute.private, Attribute.sensitive, Attribute.sign].map((type) => flag(type, 1)),
      ...(wrapping.includes(Attribute.extractable)
        ? wrapping.map((type) => flag(type, 1))
        : [flag(Attribute.extractable, 0)]),
    ]
    const templates = [open, open.length, secret, secret.length]
    const handles = [module.ulongs(0), module.ulongs(0)]
    module.runNow('C_GenerateKeyPair', this.#handle, [EC_KEY_PAIR], ...templates, ...handles)
  }

  /** Finds a secret key in the token by its label or id. Throws `CRYPTO_KEY_NOT_FOUND`. */
  findSecretKey(name: KeyName, pin: string): SecretKey {
    const handle = this.#only('private', name, this.#find('private', name))
    const needsPin = this.#hasFlag(handle, Attribute.alwaysAuthenticate)
    return { handle, pin: needsPin ? utf8(pin) : undefined }
  }

  /** Whether a key has a boolean attribute set. An error counts as `false`, because old modules do not know every attribute. */
  #hasFlag(key: bigint, type: number): boolean {
    const value = new Uint8Array(1)
    const flag = itemOf(type, value)
    const code = this.#module.callNow('C_GetAttributeValue', this.#handle, key, [flag], 1)
    return code === ReturnCode.ok && value[0] !== 0
  }

  /** Finds the handle of a public key by its label or id. Throws `CRYPTO_KEY_NOT_FOUND`. */
  findPublicKey(name: KeyName): bigint {
    const found = this.#find('public', name)
    if (found.length > 0 || name.id === undefined) return this.#only('public', name, found)
    // Cards give the keys of a pair the same id, but different labels.
    const byId = { key: '', id: name.id }
    return this.#only('public', byId, this.#find('public', byId))
  }

  /** The handles of up to two keys of a class that have this label and id. */
  #find(kind: keyof typeof KeyClass, { key, id }: KeyName): readonly bigint[] {
    const module = this.#module
    const wanted = [itemOf(Attribute.class, module.ulongs(KeyClass[kind]))]
    if (key !== '' || id === undefined) wanted.push(itemOf(Attribute.label, utf8(key)))
    if (id !== undefined) wanted.push(itemOf(Attribute.id, id))
    const found = module.room(2)
    const count = module.ulongs(0)
    module.runNow('C_FindObjectsInit', this.#handle, wanted, wanted.length)
    module.runNow('C_FindObjects', this.#handle, found, found.length, count)
    module.runNow('C_FindObjectsFinal', this.#handle)
    return [...found].slice(0, Number(count[0])).map(BigInt)
  }

  #only(kind: keyof typeof KeyClass, { key, id }: KeyName, found: readonly bigint[]): bigint {
    const [only] = found
    if (only !== undefined && found.length === 1) return only
    const name = id === undefined ? key : `${key} with the id ${toHex(id)}`.trim()
    const mark = id === undefined ? 'label' : key === '' ? 'id' : 'label and id'
    throw new KeyNotFoundError(
      `${kind} key ${name} in the token ${this.token.label}`,
      `${only === undefined ? 'no key has' : 'several keys have'} this ${mark}`,
    )
  }

  /** X || Y of a public key on this curve. Throws `CRYPTO_UNSUPPORTED` for other curves. */
  readPublicKey(key: bigint, curve: Curve = 'secp256k1'): Uint8Array {
    const value = new Uint8Array(EC_POINT_BYTES)
    const point: Item = { type: Attribute.ecPoint, value, length: value.length }
    this.#module.runNow('C_GetAttributeValue', this.#handle, key, [point], 1)
    // 04 || X || Y inside of an OCTET STRING, which some modules omit.
    for (const start of [3, 1]) {
      const publicKey = value.slice(start, start + 64)
      const isOnCurve =
        curve === 'sm2' ? sm2PointOf(publicKey) !== undefined : isSecp256k1PublicKey(publicKey)
      if (isOnCurve) return publicKey
    }
    throw new UnsupportedError(
      'the curve of a key in a PKCS#11 token',
      `it is not ${curve}; keys of nodes and authorities can be on SM2, with x-sm2-mechanism in their address`,
    )
  }

  /** Signs a digest in the token. Returns r || s, where s may be high or low. */
  async sign({ handle, pin }: SecretKey, digest: Uint8Array): Promise<Uint8Array> {
    if (this.#refusal !== undefined) throw this.#refusal
    const module = this.#module
    const signature = new Uint8Array(SIGNATURE_BYTES)
    const signing = [this.#handle, digest, digest.length, signature, module.ulongs(SIGNATURE_BYTES)]
    await module.run('C_SignInit', this.#handle, [ECDSA], handle)
    const login =
      pin && (await module.call('C_Login', this.#handle, CONTEXT_SPECIFIC, pin, pin.length))
    this.#assertSigned(await module.call('C_Sign', ...signing), login)
    return signature
  }

  /** The same as {@link sign}, but blocks this thread. */
  signNow({ handle, pin }: SecretKey, digest: Uint8Array, type: number = ECDSA.type): Uint8Array {
    if (this.#refusal !== undefined) throw this.#refusal
    const module = this.#module
    const signature = new Uint8Array(SIGNATURE_BYTES)
    const signing = [this.#handle, digest, digest.length, signature, module.ulongs(SIGNATURE_BYTES)]
    module.runNow('C_SignInit', this.#handle, [{ ...ECDSA, type }], handle)
    const login = pin && module.callNow('C_Login', this.#handle, CONTEXT_SPECIFIC, pin, pin.length)
    this.#assertSigned(module.callNow('C_Sign', ...signing), login)
    return signature
  }

  /** X of the product of the secret key and a point in uncompressed form (ECDH). */
  derive(key: SecretKey, point: Uint8Array): Uint8Array {
    const readable = [
      itemOf(Attribute.keyType, this.#module.ulongs(GENERIC_SECRET)),
      itemOf(Attribute.sensitive, Uint8Array.of(0)),
      itemOf(Attribute.extractable, Uint8Array.of(1)),
    ]
    return this.#withDerived({ key, point, attributes: readable }, (derived) => {
      const secret = new Uint8Array(SECRET_BYTES)
      const value = itemOf(Attribute.value, secret)
      this.#module.runNow('C_GetAttributeValue', this.#handle, derived, [value], 1)
      return secret
    })
  }

  /** Encrypts blocks with AES-256 in ECB mode. The key is the result of {@link derive}, and stays in the token. */
  deriveAndEncrypt(key: SecretKey, point: Uint8Array, blocks: Uint8Array): Uint8Array {
    const module = this.#module
    const hidden = [
      itemOf(Attribute.keyType, module.ulongs(AES)),
      itemOf(Attribute.sensitive, Uint8Array.of(1)),
      itemOf(Attribute.extractable, Uint8Array.of(0)),
      itemOf(Attribute.encrypt, Uint8Array.of(1)),
    ]
    return this.#withDerived({ key, point, attributes: hidden }, (derived) => {
      const { length } = blocks
      const encrypted = new Uint8Array(length)
      module.runNow('C_EncryptInit', this.#handle, [AES_ECB], derived)
      module.runNow('C_Encrypt', this.#handle, blocks, length, encrypted, module.ulongs(length))
      return encrypted
    })
  }

  #withDerived(
    { key, point, attributes }: Derivation,
    use: (derived: bigint) => Uint8Array,
  ): Uint8Array {
    const module = this.#module
    const template = [
      itemOf(Attribute.class, module.ulongs(SECRET_KEY_CLASS)),
      itemOf(Attribute.valueLength, module.ulongs(SECRET_BYTES)),
      itemOf(Attribute.token, Uint8Array.of(0)),
      ...attributes,
    ]
    const made = module.ulongs(0)
    const mechanism = module.ecdh(point)
    module.runNow(
      'C_DeriveKey',
      this.#handle,
      mechanism,
      key.handle,
      template,
      template.length,
      made,
    )
    try {
      return use(firstOf(made))
    } finally {
      module.callNow('C_DestroyObject', this.#handle, firstOf(made))
    }
  }

  /** Throws for a failed login or signature. `C_Sign` is also called after a failed login, because only it ends the operation. */
  #assertSigned(code: number, login: number = ReturnCode.ok): void {
    this.#assertLogin(login)
    if (code !== ReturnCode.ok) this.#module.fail('C_Sign', code)
  }

  close(): void {
    // A session that has ended already, such as that of a removed token, needs nothing more.
    this.#module.callNow('C_CloseSession', this.#handle)
  }
}

function itemOf(type: number, value: NonNullable<Item['value']>): Item {
  return { type, value, length: value.byteLength }
}
