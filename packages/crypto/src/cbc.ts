/**
 * Cipher block chaining (NIST SP 800-38A §6.2) with or without the padding of PKCS#7 (RFC 5652 §6.3).
 * @module
 */
import { bytesArgument } from '@bcos-ts/common/internal'
import { assertCount, outputArgument, sizeError } from './arguments.ts'
import { type WithBytes, withBytes } from './bytes.ts'
import { CipherError } from './errors.ts'

/** A block cipher with its key. Both functions read a block of `input` at `at` and write to `output`. */
export interface BlockCipher {
  readonly blockBytes: number
  encryptBlock(input: Uint8Array, at: number, output: Uint8Array): void
  decryptBlock(input: Uint8Array, at: number, output: Uint8Array): void
}

/** A cipher in CBC mode. It pads with PKCS#7, unless its name ends in `NoPadding`. */
export interface CbcEngine {
  /** Name of the implementation, for the start-up log. */
  readonly engine: string
  readonly keyBytes: number
  readonly blockBytes: number
  /** Encrypts a plain text. Throws `CRYPTO_CIPHER` for an invalid length of key or IV. */
  encrypt(key: Uint8Array, iv: Uint8Array, plain: Uint8Array): Uint8Array
  /** Decrypts a cipher text. Throws `CRYPTO_CIPHER` for invalid padding, which means another key or changed data. */
  decrypt(key: Uint8Array, iv: Uint8Array, cipherText: Uint8Array): Uint8Array
}

/** The padding of a block cipher. With `none`, a plain text must fill whole blocks. */
export type Padding = 'pkcs7' | 'none'

export function paddingError(isSm4: boolean): CipherError {
  const hint = isSm4
    ? '; for a text without padding, use the NoPadding engine of its mode, such as portableSm4EcbNoPadding'
    : ''
  return new CipherError(`the padding is wrong: another key, or damaged data${hint}`)
}

/** Adds the padding of PKCS#7: 1 to `blockBytes` bytes, each of which holds their number. */
export function pad(plain: Uint8Array, blockBytes: number): Uint8Array {
  const padding = blockBytes - (plain.length % blockBytes)
  const padded = new Uint8Array(plain.length + padding).fill(padding, plain.length)
  padded.set(plain)
  return padded
}

/** Removes the padding of PKCS#7. Serves SM4, whose blocks have 16 bytes, and DES, whose blocks have 8. */
export function unpad(padded: Uint8Array, blockBytes: number): Uint8Array {
  const padding = padded.at(-1) ?? 0
  let difference = padding > 0 && padding <= Math.min(blockBytes, padded.length) ? 0 : 1
  // The whole last block is read, so that the time does not tell which byte is wrong.
  for (let i = 1; i <= blockBytes; i++)
    difference |= ((padded[padded.length - i] ?? 0) ^ padding) & ~((padding - i) >> 8)
  if (difference !== 0) throw paddingError(blockBytes === 16)
  return padded.slice(0, padded.length - padding)
}

function cbcEncrypt(
  cipher: BlockCipher,
  iv: Uint8Array,
  plain: Uint8Array,
  padding: Padding,
): Uint8Array {
  const { blockBytes } = cipher
  const text = padding === 'none' ? new Uint8Array(plain) : pad(plain, blockBytes)
  const block = new Uint8Array(blockBytes)
  for (let at = 0; at < text.length; at += blockBytes) {
    const before = at === 0 ? iv : block
    for (let i = 0; i < blockBytes; i++) block[i] = (before[i] ?? 0) ^ (text[at + i] ?? 0)
    cipher.encryptBlock(block, 0, block)
    for (let i = 0; i < blockBytes; i++) text[at + i] = block[i] ?? 0
  }
  return text
}

/** Decrypts in CBC mode. Throws `CRYPTO_CIPHER` when the padding is invalid. */
function cbcDecrypt(
  cipher: BlockCipher,
  iv: Uint8Array,
  cipherText: Uint8Array,
  padding: Padding,
): Uint8Array {
  const { blockBytes } = cipher
  const plain = new Uint8Array(cipherText.length)
  const block = new Uint8Array(blockBytes)
  for (let at = 0; at < plain.length; at += blockBytes) {
    cipher.decryptBlock(cipherText, at, block)
    const before = at === 0 ? iv : cipherText
    const from = at === 0 ? 0 : at - blockBytes
    for (let i = 0; i < blockBytes; i++) plain[at + i] = (block[i] ?? 0) ^ (before[from + i] ?? 0)
  }
  return padding === 'none' ? plain : unpad(plain, blockBytes)
}

/** Returns bytes that fill whole blocks, at least `least` of them. Throws `CRYPTO_CIPHER`. */
export function blocksArgument(value: unknown, blockBytes: number, least: number = 0): Uint8Array {
  const bytes = bytesArgument(value, 'the input of the cipher')
  if (bytes.length >= least * blockBytes && bytes.length % blockBytes === 0) return bytes
  throw new CipherError(`${bytes.length} bytes are not whole blocks of ${blockBytes}`)
}

/** Returns a key, an IV or a nonce. Throws `CRYPTO_CIPHER` for another length. */
export function cipherArgument(value: unknown, argument: string, length: number): Uint8Array {
  const bytes = bytesArgument(value, argument)
  if (bytes.length === length) return bytes
  throw new CipherError(`the ${argument} has ${bytes.length} bytes instead of ${length}`)
}

/** Adds the checks of all arguments to an implementation. */
export function checkedCbc(engine: CbcEngine, padding: Padding = 'pkcs7'): WithBytes<CbcEngine> {
  const { keyBytes, blockBytes } = engine
  return withBytes<CbcEngine>({
    ...engine,
    encrypt: (key, iv, plain) =>
      engine.encrypt(
        cipherArgument(key, 'key', keyBytes),
        cipherArgument(iv, 'IV', blockBytes),
        padding === 'none' ? blocksArgument(plain, blockBytes) : bytesArgument(plain, 'plain'),
      ),
    decrypt: (key, iv, cipherText) =>
      engine.decrypt(
        cipherArgument(key, 'key', keyBytes),
        cipherArgument(iv, 'IV', blockBytes),
        blocksArgument(cipherText, blockBytes, padding === 'none' ? 0 : 1),
      ),
  })
}

type BlockFunction = BlockCipher['encryptBlock']

/** Makes a cipher that checks its arguments from two functions that do not. */
export function blockCipherOf(
  blockBytes: number,
  encrypt: BlockFunction,
  decrypt: BlockFunction,
): BlockCipher {
  const checked =
    (run: BlockFunction): BlockFunction =>
    (input, at, output) => {
      input = bytesArgument(input, 'input')
      assertCount(at, 'at')
      if (at + blockBytes > input.length) throw sizeError('input', `has no whole block at ${at}`)
      run(input, at, outputArgument(output, 'output', blockBytes))
    }
  return { blockBytes, encryptBlock: checked(encrypt), decryptBlock: checked(decrypt) }
}

/** CBC of a portable block cipher. */
export function portableCbc(
  sizes: { readonly keyBytes: number; readonly blockBytes: number },
  withKey: (key: Uint8Array) => BlockCipher,
  padding: Padding = 'pkcs7',
): WithBytes<CbcEngine> {
  return checkedCbc(
    {
      engine: '@bcos-ts/crypto',
      ...sizes,
      encrypt: (key, iv, plain) => cbcEncrypt(withKey(key), iv, plain, padding),
      decrypt: (key, iv, cipherText) => cbcDecrypt(withKey(key), iv, cipherText, padding),
    },
    padding,
  )
}
