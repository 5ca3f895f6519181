/**
 * Calls functions of a PKCS#11 module, a shared library with a C interface, through the npm package koffi.
 * @module
 */
import { createRequire } from 'node:module'
import { messageOf } from '@bcos-ts/common/internal'
import type koffi from 'koffi'
import { KeyModuleError } from '../errors.ts'
import { meaningOf, ReturnCode } from './return-codes.ts'

type Koffi = typeof koffi

/** Numbers of the type `CK_ULONG`, whose size depends on the platform. */
export type Ulongs = BigUint64Array | Uint32Array

/** The first `CK_ULONG` of a list, as a bigint. Handles and slots can use all 64 bits, which a `number` does not have. */
export const firstOf = (values: Ulongs): bigint => BigInt(values[0] ?? 0)

/** Whether structures are packed. PKCS#11 packs them on Windows, and only there (PKCS#11 2.40 §2.1). */
const IS_PACKED = process.platform === 'win32'

/** `CK_ATTRIBUTE` or `CK_MECHANISM`, which have the same layout. */
export interface Item {
  readonly type: number
  readonly value: Uint8Array | Ulongs | null
  readonly length: number
}

type Argument = number | bigint | null | Uint8Array | Ulongs | readonly Item[] | object

/**
 * Functions with their position in `CK_FUNCTION_LIST` and the kinds of their arguments: u for `CK_ULONG`, b for `CK_BBOOL`,
 * p for a pointer to bytes or numbers, i for a pointer to items, s for the settings of `C_Initialize`, e for the
 * mechanism of ECDH.
 */
const FUNCTIONS = {
  C_Initialize: [0, 's'],
  C_Finalize: [1, 'p'],
  C_GetInfo: [2, 'p'],
  C_GetSlotList: [4, 'bpp'],
  C_GetSlotInfo: [5, 'up'],
  C_GetTokenInfo: [6, 'up'],
  C_OpenSession: [12, 'uuppp'],
  C_CloseSession: [13, 'u'],
  C_Login: [18, 'uupu'],
  C_DestroyObject: [22, 'uu'],
  C_GetAttributeValue: [24, 'uuiu'],
  C_FindObjectsInit: [26, 'uiu'],
  C_FindObjects: [27, 'upup'],
  C_FindObjectsFinal: [28, 'u'],
  C_EncryptInit: [29, 'uiu'],
  C_Encrypt: [30, 'upupp'],
  C_SignInit: [42, 'uiu'],
  C_Sign: [43, 'upupp'],
  C_GenerateKeyPair: [59, 'uiiuiupp'],
  C_DeriveKey: [62, 'ueuiup'],
} as const

type FunctionName = keyof typeof FUNCTIONS

/** The settings for `C_Initialize`, with `CKF_OS_LOCKING_OK`, because koffi calls the functions on several threads. */
const SETTINGS = { create: null, destroy: null, lock: null, unlock: null, flags: 2, reserved: null }

const ECDH1_DERIVE = 0x1050
const NO_KDF = 1

interface NativeFunction {
  (...args: readonly unknown[]): number
  async(...args: readonly unknown[]): void
}

/** A loaded and initialised module. */
export class Cryptoki {
  readonly #path: string
  readonly #functions: ReadonlyMap<string, NativeFunction>
  readonly #ulongBytes: number
  readonly #ecdhBytes: number
  /** Buffers of running calls. Koffi does not protect them from the garbage collector. */
  readonly #inUse = new Set<readonly Argument[]>()

  private constructor(path: string, native: Koffi) {
    this.#path = path
    this.#functions = functionsOf(native, path)
    this.#ulongBytes = native.sizeof('ulong')
    this.#ecdhBytes = native.sizeof(ecdhParameters(native))
  }

  /** Loads and initialises the PKCS#11 module at a path. Throws `CRYPTO_KEY_MODULE`. */
  static load(path: string): Cryptoki {
    const module = MODULES.get(path) ?? new Cryptoki(path, loadKoffi(path))
    MODULES.set(path, module)
    const code = module.callNow('C_Initialize', SETTINGS)
    // An initialised module is no error, because another signer of this process may use the same module.
    if (code !== ReturnCode.ok && code !== ReturnCode.alreadyInitialized) {
      module.fail('C_Initialize', code)
    }
    return module
  }

  /** Ends all sessions of the process, so that the next {@link load} starts afresh. No other thread may be in a call. */
  static finalize(path: string): void {
    const module = MODULES.get(path)
    if (module !== undefined && module.#inUse.size === 0) module.callNow('C_Finalize', null)
  }

  /** The mechanism of ECDH with this point, without a key derivation function. */
  ecdh(point: Uint8Array): Argument {
    const value = { kdf: NO_KDF, sharedLength: 0, shared: null, pointLength: point.length, point }
    return { type: ECDH1_DERIVE, value, length: this.#ecdhBytes }
  }

  /** Numbers to pass, or room for numbers that a function returns. */
  ulongs(...values: readonly number[]): Ulongs {
    return this.#ulongBytes === 8 ? BigUint64Array.from(values, BigInt) : Uint32Array.from(values)
  }

  /** Room for a list that a function returns. */
  room(count: number): Ulongs {
    return this.#ulongBytes === 8 ? new BigUint64Array(count) : new Uint32Array(count)
  }

  /** The `CK_ULONG` at this position of a structure. */
  ulongAt(structure: Uint8Array, at: number): bigint {
    const one = this.room(1)
    new Uint8Array(one.buffer).set(structure.subarray(at, at + this.#ulongBytes))
    return firstOf(one)
  }

  /** The position after a `CK_ULONG` that follows this many bytes of a structure. */
  afterUlong(bytes: number): number {
    const size = this.#ulongBytes
    return (IS_PACKED ? bytes : Math.ceil(bytes / size) * size) + size
  }

  /** Calls a function on another thread and returns its code. */
  async call(name: FunctionName, ...args: readonly Argument[]): Promise<number> {
    this.#inUse.add(args)
    try {
      return await new Promise<number>((resolve, reject) => {
        this.#functions.get(name)?.async(...args, (error: Error | null, code: number) => {
          if (error === null) resolve(code)
          else reject(new KeyModuleError(this.#path, `${name}: ${error.message}`, error))
        })
      })
    } finally {
      this.#inUse.delete(args)
    }
  }

  /** The same as {@link call}. Throws `CRYPTO_KEY_MODULE` for every code except 0. */
  async run(name: FunctionName, ...args: readonly Argument[]): Promise<void> {
    const code = await this.call(name, ...args)
    if (code !== ReturnCode.ok) this.fail(name, code)
  }

  /** The same as {@link call}, but blocks this thread. */
  callNow(name: FunctionName, ...args: readonly Argument[]): number {
    return this.#functions.get(name)?.(...args) ?? ReturnCode.ok
  }

  /** The same as {@link run}, but blocks this thread. */
  runNow(name: FunctionName, ...args: readonly Argument[]): void {
    const code = this.callNow(name, ...args)
    if (code !== ReturnCode.ok) this.fail(name, code)
  }

  /** Throws `CRYPTO_KEY_MODULE` for a function that has returned an error code. */
  fail(name: FunctionName, code: number): never {
    throw new KeyModuleError(this.#path, `${name}: ${meaningOf(code)}`)
  }
}

/**
 * Modules of this process. A module is initialised once in a process, and koffi would unload it with the last reference to
 * it, although its threads may still run.
 */
const LIBRARIES = new Map<string, ReturnType<Koffi['load']>>()
const MODULES = new Map<string, Cryptoki>()

/** Loads koffi, which is an optional package because few programs need it. */
function loadKoffi(path: string): Koffi {
  try {
    // In a bundle in CommonJS, `import.meta` is empty.
    const native: Koffi = createRequire(import.meta.url ?? __filename)('koffi')
    return native
  } catch (error) {
    const reason = 'the npm package koffi is not installed; run npm install koffi'
    throw new KeyModuleError(path, reason, error)
  }
}

/** The type of the structure `CK_ECDH1_DERIVE_PARAMS` for koffi. */
function ecdhParameters(native: Koffi): ReturnType<Koffi['struct']> {
  const struct = IS_PACKED ? native.pack : native.struct
  return struct({
    kdf: 'ulong',
    sharedLength: 'ulong',
    shared: 'void *',
    pointLength: 'ulong',
    point: 'void *',
  })
}

function functionsOf(native: Koffi, path: string): ReadonlyMap<string, NativeFunction> {
  const struct = IS_PACKED ? native.pack : native.struct
  const item = struct({ type: 'ulong', value: 'void *', length: 'ulong' })
  const pointers = { create: 'void *', destroy: 'void *', lock: 'void *', unlock: 'void *' }
  const settings = struct({ ...pointers, flags: 'ulong', reserved: 'void *' })
  const ecdh = struct({
    type: 'ulong',
    value: native.pointer(ecdhParameters(native)),
    length: 'ulong',
  })
  const kinds = new Map([
    ['u', native.types.ulong],
    ['b', native.types.uchar],
    ['p', native.pointer('void')],
    ['i', native.pointer(item)],
    ['s', native.pointer(settings)],
    ['e', native.pointer(ecdh)],
  ])
  const list = functionList(native, path)
  const pointerBytes = native.sizeof('void *')
  const start = IS_PACKED ? 2 : pointerBytes
  const found = Object.entries(FUNCTIONS).map(([name, [position, letters]]) => {
    const types = Array.from(letters, (letter) => kinds.get(letter) ?? native.types.void)
    const pointer = native.decode(list, start + position * pointerBytes, 'void *')
    const call: NativeFunction = native.decode(pointer, native.proto('ulong', types))
    return [name, call] as const
  })
  return new Map(found)
}

/** Address of the module's `CK_FUNCTION_LIST`. */
function functionList(native: Koffi, path: string): bigint | null {
  const list: [bigint | null] = [null]
  try {
    const output = native.out(native.pointer('void *'))
    const library = LIBRARIES.get(path) ?? native.load(path)
    const code: number = library.func('C_GetFunctionList', 'ulong', [output])(list)
    LIBRARIES.set(path, library)
    if (code === ReturnCode.ok) return list[0]
    throw new Error(meaningOf(code))
  } catch (error) {
    throw new KeyModuleError(path, messageOf(error), error)
  }
}
