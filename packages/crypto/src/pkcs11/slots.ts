/**
 * Finds a token among the slots of a module.
 * @module
 */
import { fromUtf8 } from '@bcos-ts/common/internal'
import { KeyNotFoundError } from '../errors.ts'
import type { Cryptoki } from './cryptoki.ts'
import { ReturnCode } from './return-codes.ts'
import type { Pkcs11Key, TokenAttribute } from './uri.ts'

/** Size of the buffer for `CK_INFO`, `CK_SLOT_INFO` and `CK_TOKEN_INFO`: more than they have on any platform. */
const INFO_BYTES = 256
/** Position of the flags in `CK_TOKEN_INFO`, after its four texts. */
const FLAGS_AT = 96
const TOKEN_INITIALIZED = 0x400n
const USER_PIN_LOCKED = 0x4_00_00n
/** The flags by which a token shows wrong PINs: `CKF_USER_PIN_COUNT_LOW` and `CKF_USER_PIN_FINAL_TRY`. */
const USER_PIN_FAILURES = 0x3_00_00n

export interface PinState {
  readonly isLocked: boolean
  /** Whether the token has got a wrong PIN since the last login. */
  readonly hasFailures: boolean
}

type Attributes = Partial<Record<TokenAttribute, string>>

export interface Token {
  readonly slot: bigint
  readonly label: string
  readonly has: Readonly<Record<string, string>>
}

/**
 * Finds a token by its label and attributes, or throws `CRYPTO_KEY_NOT_FOUND`. Without a label only one token may match, because trying the
 * PIN on the wrong token could lock that token.
 */
export function findToken(
  module: Cryptoki,
  { token, tokenAttributes = {} }: Pick<Pkcs11Key, 'token' | 'tokenAttributes'>,
): Token {
  const wanted = Object.entries(tokenAttributes)
  const tokens = tokensOf(
    module,
    wanted.map(([name]) => name),
  )
  const found = tokens.filter(
    ({ label, has }) =>
      (token === '' || label === token) && wanted.every(([name, value]) => has[name] === value),
  )
  const [first] = found
  if (first !== undefined && (token !== '' || found.length === 1)) return first
  const what = ['token', token, shown(wanted)].filter((part) => part !== '').join(' ')
  const names = (first === undefined ? tokens : found).map(({ label, has }) =>
    wanted.length === 0 ? label : `${label} (${shown(wanted.map(([name]) => [name, has[name]]))})`,
  )
  if (names.length === 0) throw new KeyNotFoundError(what, 'the module has no token')
  throw new KeyNotFoundError(
    what,
    `${first === undefined ? 'it has' : 'several match:'} ${names.join(', ')}`,
  )
}

/** What a token says about the PIN of its user. Not every token sets these flags. */
export function pinStateOf(module: Cryptoki, slot: bigint): PinState {
  const info = new Uint8Array(INFO_BYTES)
  module.runNow('C_GetTokenInfo', slot, info)
  const flags = module.ulongAt(info, FLAGS_AT)
  return {
    isLocked: (flags & USER_PIN_LOCKED) !== 0n,
    hasFailures: (flags & USER_PIN_FAILURES) !== 0n,
  }
}

/** Initialised tokens, with at least these attributes. */
function tokensOf(module: Cryptoki, names: readonly string[]): readonly Token[] {
  const asks = (start: string): boolean => names.some((name) => name.startsWith(start))
  const library = asks('library-') ? libraryAttributes(module) : {}
  const tokens: Token[] = []
  for (const slot of slotsOf(module)) {
    const info = new Uint8Array(INFO_BYTES)
    // A reader may contain a card that the module does not know.
    if (module.callNow('C_GetTokenInfo', slot, info) !== ReturnCode.ok) continue
    const label = textAt(info, 0, 32)
    if (label === '' && (module.ulongAt(info, FLAGS_AT) & TOKEN_INITIALIZED) === 0n) continue
    const has = {
      ...library,
      ...(asks('slot-') && slotAttributes(module, slot)),
      manufacturer: textAt(info, 32, 32),
      model: textAt(info, 64, 16),
      serial: textAt(info, 80, 16),
    }
    tokens.push({ slot, label, has })
  }
  return tokens
}

const shown = (pairs: readonly (readonly (string | undefined)[])[]): string =>
  pairs.map((pair) => pair.join('=')).join(';')

/** Slots with a token. Their number can grow between the two calls (PKCS#11 2.40 §5.5). */
function slotsOf(module: Cryptoki): readonly bigint[] {
  for (;;) {
    const count = module.ulongs(0)
    module.runNow('C_GetSlotList', 1, null, count)
    if (Number(count[0]) === 0) return []
    const slots = module.room(Number(count[0]))
    const code = module.callNow('C_GetSlotList', 1, slots, count)
    if (code === ReturnCode.ok) return [...slots].slice(0, Number(count[0])).map(BigInt)
    if (code !== ReturnCode.bufferTooSmall) module.fail('C_GetSlotList', code)
  }
}

function slotAttributes(module: Cryptoki, slot: bigint): Attributes {
  const info = new Uint8Array(INFO_BYTES)
  module.runNow('C_GetSlotInfo', slot, info)
  return {
    'slot-id': String(slot),
    'slot-description': textAt(info, 0, 64),
    'slot-manufacturer': textAt(info, 64, 32),
  }
}

function libraryAttributes(module: Cryptoki): Attributes {
  const info = new Uint8Array(INFO_BYTES)
  module.runNow('C_GetInfo', info)
  // A version of two bytes, the manufacturer and flags come first.
  const at = module.afterUlong(34)
  return {
    'library-manufacturer': textAt(info, 2, 32),
    'library-description': textAt(info, at, 32),
    'library-version': `${info[at + 32]}.${info[at + 33]}`,
  }
}

/** Reads a text field of a PKCS#11 structure without its padding: spaces, and in some modules zeros. */
function textAt(info: Uint8Array, start: number, length: number): string {
  return fromUtf8(info.subarray(start, start + length))
    .replaceAll('\0', ' ')
    .trimEnd()
}
