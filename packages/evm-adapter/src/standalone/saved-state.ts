/**
 * The state as bytes. Each state has exactly one encoding.
 *
 * A line of text names the format, the rules, and the block if one is set. The accounts follow in the order of their addresses: address (20 bytes),
 * nonce (32), balance (32), length of the code (4), number of slots (4), code, and the slots in ascending order, each with
 * key (32) and value (32). Numbers are big-endian. The SHA-256 of all this ends the bytes.
 * @module
 */
import {
  bigIntToBytes,
  bytesToBigInt,
  bytesToText,
  equalBytes,
  fromHex,
  toHex,
  utf8,
} from '@bcos-ts/common'
import { sha256 } from '@bcos-ts/crypto'
import type { Address } from '@bcos-ts/protocol'
import { InvalidEvmStateError } from '../errors.ts'
import { type Account, type Accounts, codeOf, isBlank } from './memory-accounts.ts'

/** The number and the time that a call sees by default. */
export interface Block {
  readonly blockNumber: bigint
  readonly timestamp: bigint
}

const FORMAT = 'bcos-evm-state/1 '
const HEADING_BYTES_MAX = 96
const HEADING = /^(.*?)(?: block (0|[1-9]\d{0,15}) time (0|[1-9]\d{0,18}))?$/s
const ADDRESS = 20
const WORD = 32
const COUNT = 4
const ACCOUNT_HEAD = ADDRESS + 2 * WORD + 2 * COUNT

/** Orders hexadecimal keys by their value. Addresses have one length, and the keys of slots have no leading zeros. */
const byKey = ([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number =>
  a.length - b.length || (a < b ? -1 : 1)

/** Encodes the whole state as bytes. `rules` names the hardfork and the suite. */
export function encodeState(
  accounts: Accounts,
  rules: string,
  { blockNumber, timestamp }: Block,
): Uint8Array<ArrayBuffer> {
  const block = blockNumber + timestamp === 0n ? '' : ` block ${blockNumber} time ${timestamp}`
  const heading = utf8(`${FORMAT}${rules}${block}\n`)
  let length = heading.length + WORD
  for (const { code, slots } of accounts.values())
    length += ACCOUNT_HEAD + code.bytes.length + 2 * WORD * slots.size
  const bytes = new Uint8Array(length)
  let at = 0
  const put = (part: Uint8Array): void => {
    bytes.set(part, at)
    at += part.length
  }
  put(heading)
  for (const [address, { nonce, balance, code, slots }] of [...accounts].toSorted(byKey)) {
    put(fromHex(address))
    put(bigIntToBytes(nonce, WORD))
    put(bigIntToBytes(balance, WORD))
    put(bigIntToBytes(BigInt(code.bytes.length), COUNT))
    put(bigIntToBytes(BigInt(slots.size), COUNT))
    put(code.bytes)
    for (const [key, value] of [...slots].toSorted(byKey)) {
      put(fromHex(key.padStart(2 * WORD, '0')))
      put(bigIntToBytes(value, WORD))
    }
  }
  put(sha256(bytes.subarray(0, at)))
  return bytes
}

/** Decodes a saved state. Throws {@link InvalidEvmStateError} for all bytes that {@link encodeState} does not write for these rules. */
export function decodeState(
  bytes: Uint8Array,
  rules: string,
  hash: (message: Uint8Array) => Uint8Array,
): { readonly accounts: Accounts; readonly block: Block | undefined } {
  const [heading = ''] = bytesToText(bytes.subarray(0, HEADING_BYTES_MAX)).split('\n')
  check(heading.startsWith(FORMAT), 'the bytes are no result of evm.save() of this release')
  const body = bytes.subarray(0, -WORD)
  check(equalBytes(sha256(body), bytes.subarray(-WORD)), 'it is damaged or cut off')
  const [, saved, number, time = 0] = HEADING.exec(heading.slice(FORMAT.length))!
  const block =
    number === undefined ? undefined : { blockNumber: BigInt(number), timestamp: BigInt(time) }
  check(saved === rules, `it was saved with the hardfork and suite "${saved}", not "${rules}"`)
  let at = heading.length + 1
  const take = (length: number): Uint8Array => {
    check(at + length <= body.length, 'it ends within an account')
    return body.subarray(at, (at += length))
  }
  const accounts = new Map<Address, Account>()
  for (let previous = ''; at < body.length;) {
    const address = toHex(take(ADDRESS))
    const nonce = bytesToBigInt(take(WORD))
    const balance = bytesToBigInt(take(WORD))
    const codeBytes = Number(bytesToBigInt(take(COUNT)))
    const slotCount = Number(bytesToBigInt(take(COUNT)))
    const code = codeOf(take(codeBytes), hash)
    const account = { nonce, balance, code, slots: decodeSlots(take(2 * WORD * slotCount)) }
    check(address > previous && !isBlank(account), 'an account is empty or out of order')
    accounts.set((previous = address), account)
  }
  return { accounts, block }
}

function decodeSlots(bytes: Uint8Array): Map<string, bigint> {
  const slots = new Map<string, bigint>()
  let previous = -1n
  for (let at = 0; at < bytes.length; at += 2 * WORD) {
    const slot = bytesToBigInt(bytes.subarray(at, at + WORD))
    const value = bytesToBigInt(bytes.subarray(at + WORD, at + 2 * WORD))
    check(slot > previous && value !== 0n, 'a slot is empty or out of order')
    slots.set((previous = slot).toString(16), value)
  }
  return slots
}

function check(isValid: boolean, reason: string): void {
  if (!isValid) throw new InvalidEvmStateError(reason)
}
