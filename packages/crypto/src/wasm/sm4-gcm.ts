import { bytesArgument } from '@bcos-ts/common/internal'
import { sizeError } from '../arguments.ts'
import { type WithBytes, withBytes } from '../bytes.ts'
import { blocksArgument, cipherArgument } from '../cbc.ts'
import {
  firstCounter,
  type GcmEngine,
  gcmOf,
  invalidTag,
  lengthsBlock,
  messageOf,
} from '../sm4-gcm.ts'
import { SM4_GCM_WASM } from './binaries/sm4-gcm.ts'
import { wasmSource } from './load.ts'

/** Exports of `wasm/sm4-gcm.ts`. The memory never grows. */
interface GcmExports {
  readonly memory: { readonly buffer: ArrayBuffer }
  textAt(): number
  outputAt(): number
  stateAt(): number
  counterAt(): number
  readonly prepare: () => void
  readonly prepareCipher: () => void
  readonly decryptCbc: (length: number) => void
  readonly crypt: (from: number, length: number) => void
  readonly reset: () => void
  readonly absorb: (length: number) => void
  readonly finish: () => void
}

/** Size of the text buffer. */
const TEXT_BYTES = 65_536
const BLOCK_BYTES = 16
const KEY_BYTES = 16
/** Maximum length of a message that is processed in the text buffer, where a block precedes it and one follows. */
const SHORT_BYTES = TEXT_BYTES - 2 * BLOCK_BYTES
/** Size of the state that the module keeps for a key, and of the part of it that is not for authentication. */
const STATE_BYTES = 10_256
const ROUND_KEYS_BYTES = 2048

/** The module with its memory. Its calls do not overlap, so all keys share it. */
class GcmModule {
  readonly #exports: GcmExports
  readonly #memory: Uint8Array
  readonly #textAt: number
  readonly #stateAt: number
  /** The first block of the text buffer. */
  readonly #first: Uint8Array
  readonly #output: Uint8Array
  /** The state that the module holds now. */
  #current: Uint8Array | undefined

  constructor(exports: GcmExports) {
    this.#exports = exports
    this.#memory = new Uint8Array(exports.memory.buffer)
    this.#textAt = exports.textAt()
    this.#stateAt = exports.stateAt()
    this.#first = this.#memory.subarray(this.#textAt, this.#textAt + BLOCK_BYTES)
    const outputAt = exports.outputAt()
    this.#output = this.#memory.subarray(outputAt, outputAt + BLOCK_BYTES)
  }

  /** The state for a key. */
  prepare(key: Uint8Array): Uint8Array {
    this.#first.set(key)
    this.#exports.prepare()
    this.#current = this.#memory.slice(this.#stateAt, this.#stateAt + STATE_BYTES)
    return this.#current
  }

  #use(state: Uint8Array): void {
    if (this.#current === state) return
    this.#memory.set(state, this.#stateAt)
    this.#current = state
  }

  /** Encrypts `data` of any length with the counter. */
  count(state: Uint8Array, counter: Uint8Array, data: Uint8Array): Uint8Array {
    this.#use(state)
    this.#memory.set(counter, this.#exports.counterAt())
    const result = new Uint8Array(data.length)
    for (let from = 0; from < data.length; from += TEXT_BYTES) {
      const piece = data.subarray(from, from + TEXT_BYTES)
      this.#memory.set(piece, this.#textAt)
      this.#exports.crypt(0, piece.length)
      result.set(this.#memory.subarray(this.#textAt, this.#textAt + piece.length), from)
    }
    return result
  }

  /** GHASH of texts of any length, each padded with zeros. */
  authenticate(state: Uint8Array, texts: readonly Uint8Array[]): Uint8Array {
    this.#use(state)
    const { absorb, finish, reset } = this.#exports
    reset()
    let used = 0
    for (const text of texts) {
      for (let from = 0; from < text.length;) {
        const piece = text.subarray(from, from + TEXT_BYTES - used)
        this.#memory.set(piece, this.#textAt + used)
        from += piece.length
        const end = used + piece.length
        used = wholeBlocks(end)
        this.#memory.fill(0, this.#textAt + end, this.#textAt + used)
        if (used < TEXT_BYTES) continue
        absorb(used)
        used = 0
      }
    }
    absorb(used)
    finish()
    return this.#output.slice()
  }

  /** `seal` for messages that fit into the text buffer, which saves most copies. */
  seal(state: Uint8Array, { nonce, text, associated }: ShortMessage): Uint8Array {
    const { length } = text
    this.#use(state)
    this.#memory.set(text, this.#textAt + BLOCK_BYTES)
    this.#countInPlace(nonce, length)
    const mask = this.#first.slice()
    this.#authenticateInPlace(associated, length)
    const sealed = new Uint8Array(length + BLOCK_BYTES)
    sealed.set(this.#textOf(length))
    for (let i = 0; i < BLOCK_BYTES; i++) sealed[length + i] = this.#output[i]! ^ mask[i]!
    return sealed
  }

  /** `open` for messages that fit into the text buffer. */
  open(state: Uint8Array, { nonce, text, associated }: ShortMessage): Uint8Array {
    const cipherText = messageOf(text)
    const { length } = cipherText
    this.#use(state)
    this.#memory.set(cipherText, this.#textAt + BLOCK_BYTES)
    this.#authenticateInPlace(associated, length)
    this.#countInPlace(nonce, length)
    let difference = 0
    for (let i = 0; i < BLOCK_BYTES; i++) {
      difference |= this.#output[i]! ^ this.#first[i]! ^ text[length + i]!
    }
    if (difference !== 0) throw invalidTag()
    return this.#textOf(length).slice()
  }

  /** A view of the text behind the first block of the text buffer. */
  #textOf(length: number): Uint8Array {
    const at = this.#textAt + BLOCK_BYTES
    return this.#memory.subarray(at, at + length)
  }

  /** Encrypts or decrypts the text; the first block becomes the mask of the tag. */
  #countInPlace(nonce: Uint8Array, length: number): void {
    this.#memory.set(firstCounter(nonce), this.#exports.counterAt())
    this.#first.fill(0)
    this.#exports.crypt(0, BLOCK_BYTES + length)
  }

  /** Hashes the associated data in the first block, and the cipher text behind it. */
  #authenticateInPlace(associated: Uint8Array, length: number): void {
    this.#first.fill(0)
    this.#first.set(associated)
    const lengthsAt = BLOCK_BYTES + wholeBlocks(length)
    this.#memory.fill(0, this.#textAt + BLOCK_BYTES + length, this.#textAt + lengthsAt)
    this.#memory.set(lengthsBlock(associated.length, length), this.#textAt + lengthsAt)
    this.#exports.reset()
    this.#exports.absorb(lengthsAt + BLOCK_BYTES)
    this.#exports.finish()
  }
}

interface ShortMessage {
  readonly nonce: Uint8Array
  readonly text: Uint8Array
  /** The associated data: one block at most. */
  readonly associated: Uint8Array
}

function wholeBlocks(length: number): number {
  return Math.ceil(length / BLOCK_BYTES) * BLOCK_BYTES
}

function isShort(text: Uint8Array, associated: Uint8Array): boolean {
  return text.length <= SHORT_BYTES && associated.length <= BLOCK_BYTES
}

function engineOf(exports: GcmExports): GcmEngine {
  const module = new GcmModule(exports)
  return {
    engine: 'wasm',
    withKey(key) {
      key = cipherArgument(key, 'key', KEY_BYTES)
      const state = module.prepare(key)
      const long = gcmOf({
        count: (counter, data) => module.count(state, counter, data),
        authenticate: (associated, cipherText) => {
          const lengths = lengthsBlock(associated.length, cipherText.length)
          return module.authenticate(state, [associated, cipherText, lengths])
        },
      })
      return {
        seal(nonce, plain, associated) {
          const text = bytesArgument(plain, 'plain')
          associated = bytesArgument(associated, 'associated')
          return isShort(text, associated)
            ? module.seal(state, { nonce, text, associated })
            : long.seal(nonce, text, associated)
        },
        open(nonce, sealed, associated) {
          const text = bytesArgument(sealed, 'sealed')
          associated = bytesArgument(associated, 'associated')
          return isShort(text, associated)
            ? module.open(state, { nonce, text, associated })
            : long.open(nonce, text, associated)
        },
      }
    },
  }
}

const source = /* @__PURE__ */ wasmSource<GcmExports>(SM4_GCM_WASM)

/**
 * SM4-GCM in WebAssembly, whose time depends on lengths only; `undefined` where the platform has no WebAssembly with vectors.
 */
export function wasmSm4Gcm(): WithBytes<GcmEngine> | undefined {
  const exports = source.instance()
  return exports && withBytes(engineOf(exports))
}

/** Decrypts whole blocks, whose number a text of 64 KiB limits. Padding is left to the caller. */
export type Sm4CbcDecryption = (iv: Uint8Array, cipherText: Uint8Array) => Uint8Array

/**
 * SM4-CBC for protocols with short texts, such as TLS, by key. Only decryption has vectors: to encrypt a block, CBC needs the
 * one before. `undefined` where the platform has no WebAssembly with vectors.
 */
export function wasmSm4CbcDecryption(): ((key: Uint8Array) => Sm4CbcDecryption) | undefined {
  const exports = source.instance()
  if (exports === undefined) return undefined
  const { decryptCbc, prepareCipher } = exports
  const memory = new Uint8Array(exports.memory.buffer)
  const [textAt, stateAt] = [exports.textAt(), exports.stateAt()]
  let current: Uint8Array | undefined
  return (key) => {
    key = cipherArgument(key, 'key', KEY_BYTES)
    memory.set(key, textAt)
    prepareCipher()
    const roundKeys = memory.slice(stateAt, stateAt + ROUND_KEYS_BYTES)
    current = roundKeys
    return (iv, cipherText) => {
      iv = cipherArgument(iv, 'IV', BLOCK_BYTES)
      cipherText = blocksArgument(cipherText, BLOCK_BYTES)
      if (cipherText.length > TEXT_BYTES) throw sizeError('cipherText', 'is longer than 64 KiB')
      if (current !== roundKeys) {
        memory.set(roundKeys, stateAt)
        current = roundKeys
      }
      memory.set(iv, textAt)
      memory.set(cipherText, textAt + BLOCK_BYTES)
      decryptCbc(cipherText.length)
      return memory.slice(textAt + BLOCK_BYTES, textAt + BLOCK_BYTES + cipherText.length)
    }
  }
}
