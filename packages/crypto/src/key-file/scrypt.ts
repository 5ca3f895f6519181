import { scrypt } from '@noble/hashes/scrypt.js'
import { UnsupportedError } from '../errors.ts'

/** Cost parameters (RFC 7914 §2): `N` rounds over blocks of 128 `r` bytes, `p` times. */
export interface ScryptCost {
  readonly N: number
  readonly r: number
  readonly p: number
  readonly dkLen: number
}

/** Upper limits for the cost of scrypt: four times the 2^21 blocks and 256 MiB of Ethereum tools. */
const BLOCKS_MAX = 2 ** 23
const MEMORY_MAX = 2 ** 30

interface HostScrypt {
  scryptSync(
    password: Uint8Array,
    salt: Uint8Array,
    length: number,
    cost: { readonly N: number; readonly r: number; readonly p: number; readonly maxmem: number },
  ): Uint8Array
}

interface HostProcess {
  getBuiltinModule?(name: 'crypto'): HostScrypt
}

// The scrypt of Node.js is used where it exists. It is five times as fast as portable code, which needs seconds for files of Ethereum
// tools.
const host: HostProcess | undefined = Reflect.get(globalThis, 'process')

/** Derives a key with scrypt. Throws `CRYPTO_UNSUPPORTED` for costs that would take minutes or that no tool writes. */
export function deriveByScrypt(
  password: Uint8Array,
  salt: Uint8Array,
  { N, r, p, dkLen }: ScryptCost,
): Uint8Array {
  const areCounts = [N, r, p].every((value) => Number.isSafeInteger(value) && value >= 1)
  const isPowerOfTwo = N > 1 && Number.isInteger(Math.log2(N))
  if (!areCounts || !isPowerOfTwo || N * r * p > BLOCKS_MAX || 128 * N * r >= MEMORY_MAX) {
    throw new UnsupportedError('the cost of scrypt', `N ${N}, r ${r}, p ${p}`)
  }
  const maxmem = 2 * MEMORY_MAX
  const engine = host?.getBuiltinModule?.('crypto')
  if (engine === undefined) return scrypt(password, salt, { N, r, p, dkLen, maxmem })
  return new Uint8Array(engine.scryptSync(password, salt, dkLen, { N, r, p, maxmem }))
}
