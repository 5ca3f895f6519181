/**
 * SM4 (GB/T 32907-2016), a block cipher of 128-bit blocks and keys, and its modes CBC, CTR and ECB.
 * @module
 */
import { fromHex } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import type { WithBytes } from './bytes.ts'
import {
  type BlockCipher,
  blockCipherOf,
  blocksArgument,
  type CbcEngine,
  cipherArgument,
  pad,
  portableCbc,
  unpad,
} from './cbc.ts'
import { checkedCtr, type CtrEngine } from './ctr.ts'
import { type EcbEngine, refusingIv } from './ecb.ts'

const BLOCK_BYTES = 16
const KEY_BYTES = 16
const ROUNDS = 32

/** Rotates 32 bits to the left. The result is signed, which keeps the rounds in integer registers. */
const rotl = (x: number, bits: number): number => (x << bits) | (x >>> (32 - bits))

/** S-box, GB/T 32907-2016 §6.2. */
const S: Uint8Array = /* @__PURE__ */ fromHex(
  'd690e9fecce13db716b614c228fb2c052b679a762abe04c3aa44132649860699' +
    '9c4250f491ef987a33540b43edcfac62e4b31ca9c908e89580df94fa758f3fa6' +
    '4707a7fcf37317ba83593c19e6854fa8686b81b27164da8bf8eb0f4b70569d35' +
    '1e240e5e6358d1a225227c3b01217887d40046579fd327524c3602e7a0c4c89e' +
    'eabf8ad240c738b5a3f7f2cef96115a1e0ae5da49b341a55ad933230f58cb1e3' +
    '1df6e22e8266ca60c02923ab0d534e6fd5db3745defd8e2f03ff6a726d6c5b51' +
    '8d1baf92bbddbc7f11d95c411f105ad80ac13188a5cd7bbd2d74d012b8e5b4b0' +
    '8969974a0c96777e65b9f109c56ec68418f07dec3adc4d2079ee5f3ed7cb3948',
)

/** `L(S(x) <<< 24)`: substitution and linear map (§6.2) of the top byte. The other bytes use the rotated value. */
const T: Int32Array = /* @__PURE__ */ (() =>
  Int32Array.from(S, (s) => {
    const b = s << 24
    return b ^ rotl(b, 2) ^ rotl(b, 10) ^ rotl(b, 18) ^ rotl(b, 24)
  }))()

/** System parameter FK, §7.3. */
const FK = [0xa3b1bac6, 0x56aa3350, 0x677d9197, 0xb27022dc] as const

/** The round function's mixing `T`, §6.2. */
function mix(x: number): number {
  return (
    T[x >>> 24]! ^
    rotl(T[(x >>> 16) & 0xff]!, 24) ^
    rotl(T[(x >>> 8) & 0xff]!, 16) ^
    rotl(T[x & 0xff]!, 8)
  )
}

/** The mixing of the key schedule, `T'`, §7.3. */
function mixKey(x: number): number {
  const b =
    (S[x >>> 24]! << 24) |
    (S[(x >>> 16) & 0xff]! << 16) |
    (S[(x >>> 8) & 0xff]! << 8) |
    S[x & 0xff]!
  return b ^ rotl(b, 13) ^ rotl(b, 23)
}

/** Reads a big-endian word of 32 bits. A `DataView` for each block would cost more than its rounds. */
function wordAt(bytes: Uint8Array, at: number): number {
  return (bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!
}

function setWord(bytes: Uint8Array, at: number, word: number): void {
  for (let i = 0; i < 4; i++) bytes[at + i] = word >>> (24 - 8 * i)
}

/** Byte j of the constant CK_i is 7 · (4i + j) mod 256 (§7.3). */
const CK: Int32Array = /* @__PURE__ */ (() => {
  const bytes = Uint8Array.from({ length: 4 * ROUNDS }, (_, i) => 7 * i)
  return Int32Array.from({ length: ROUNDS }, (_, i) => wordAt(bytes, 4 * i))
})()

/** Expands a key into the round keys (§7.3), as a plain array. A typed array of this size would cost more than the rounds of a block. */
function expandKey(key: Uint8Array): readonly number[] {
  const roundKeys: number[] = []
  let a = wordAt(key, 0) ^ FK[0]
  let b = wordAt(key, 4) ^ FK[1]
  let c = wordAt(key, 8) ^ FK[2]
  let d = wordAt(key, 12) ^ FK[3]
  for (let i = 0; i < ROUNDS; i++) {
    const next = a ^ mixKey(b ^ c ^ d ^ CK[i]!)
    roundKeys.push(next)
    a = b
    b = c
    c = d
    d = next
  }
  return roundKeys
}

function crypt(
  roundKeys: readonly number[],
  input: Uint8Array,
  at: number,
  output: Uint8Array,
): void {
  let a = wordAt(input, at)
  let b = wordAt(input, at + 4)
  let c = wordAt(input, at + 8)
  let d = wordAt(input, at + 12)
  for (let i = 0; i < ROUNDS; i++) {
    const next = a ^ mix(b ^ c ^ d ^ roundKeys[i]!)
    a = b
    b = c
    c = d
    d = next
  }
  setWord(output, 0, d)
  setWord(output, 4, c)
  setWord(output, 8, b)
  setWord(output, 12, a)
}

/** SM4 with a key of 16 bytes, block by block. Most callers want {@link portableSm4Cbc}. */
export function sm4(key: Uint8Array): BlockCipher {
  const forward = expandKey(cipherArgument(key, 'key', KEY_BYTES))
  let backward: readonly number[] | undefined
  return blockCipherOf(
    BLOCK_BYTES,
    (input, at, output) => crypt(forward, input, at, output),
    (input, at, output) => crypt((backward ??= forward.toReversed()), input, at, output),
  )
}

/** SM4-CBC with PKCS#7 padding in portable code. */
export const portableSm4Cbc: WithBytes<CbcEngine> = /* @__PURE__ */ portableCbc(
  { keyBytes: KEY_BYTES, blockBytes: BLOCK_BYTES },
  sm4,
)

/** SM4-CBC for texts of whole blocks of 16 bytes: `SM4/CBC/NoPadding` of Java. It cannot notice a wrong key. */
export const portableSm4CbcNoPadding: WithBytes<CbcEngine> = /* @__PURE__ */ portableCbc(
  { keyBytes: KEY_BYTES, blockBytes: BLOCK_BYTES },
  sm4,
  'none',
)

/** SM4-CTR in portable code. It does not detect changes: use SM4-GCM where you have the choice. */
export const portableSm4Ctr: CtrEngine = /* @__PURE__ */ checkedCtr(
  '@bcos-ts/crypto',
  (key, iv, input) => {
    const roundKeys = expandKey(key)
    const counter = new Uint8Array(iv)
    const stream = new Uint8Array(BLOCK_BYTES)
    const output = new Uint8Array(input.length)
    for (let at = 0; at < input.length; at += BLOCK_BYTES) {
      crypt(roundKeys, counter, 0, stream)
      const end = Math.min(BLOCK_BYTES, input.length - at)
      for (let i = 0; i < end; i++) output[at + i] = input[at + i]! ^ stream[i]!
      for (let i = BLOCK_BYTES - 1, carry = 1; i >= 0 && carry > 0; i--) {
        carry += counter[i]!
        counter[i] = carry
        carry >>= 8
      }
    }
    return output
  },
)

export type { CtrEngine, EcbEngine }

function eachBlock(
  cipher: BlockCipher,
  step: 'encryptBlock' | 'decryptBlock',
  input: Uint8Array,
): Uint8Array {
  const output = new Uint8Array(input.length)
  const block = new Uint8Array(BLOCK_BYTES)
  for (let at = 0; at < input.length; at += BLOCK_BYTES) {
    cipher[step](input, at, block)
    output.set(block, at)
  }
  return output
}

/**
 * SM4-ECB, the default of Hutool. **For exchange only**, with programs that demand it: equal blocks give equal cipher
 * text, and changes are not detected. Use SM4-GCM where you have the choice.
 */
export const portableSm4Ecb: WithBytes<EcbEngine> = /* @__PURE__ */ refusingIv({
  encrypt: (key, plain) =>
    eachBlock(sm4(key), 'encryptBlock', pad(bytesArgument(plain, 'plain'), BLOCK_BYTES)),
  decrypt: (key, cipherText) =>
    unpad(
      eachBlock(sm4(key), 'decryptBlock', blocksArgument(cipherText, BLOCK_BYTES, 1)),
      BLOCK_BYTES,
    ),
})

/** {@link portableSm4Ecb} for texts of whole blocks of 16 bytes: `SM4/ECB/NoPadding` of Java. It cannot notice a wrong key. */
export const portableSm4EcbNoPadding: WithBytes<EcbEngine> = /* @__PURE__ */ refusingIv({
  encrypt: (key, plain) => eachBlock(sm4(key), 'encryptBlock', blocksArgument(plain, BLOCK_BYTES)),
  decrypt: (key, cipherText) =>
    eachBlock(sm4(key), 'decryptBlock', blocksArgument(cipherText, BLOCK_BYTES)),
})
export type { BlockCipher } from './cbc.ts'
