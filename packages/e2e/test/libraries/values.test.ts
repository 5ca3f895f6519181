/** Arguments other than bytes, as a program without types may pass them. */
import { Buffer } from 'node:buffer'
import { bigIntToMinimalBytes, fromHex, systemRandom, toHex, utf8 } from '@bcos-ts/common/internal'
import { standardSuite as suite } from '@bcos-ts/crypto'
import { encodeFrame } from '@bcos-ts/network/internal'
import { decodeAbi, encodeAbi } from '@bcos-ts/protocol/abi'
import {
  encodeInteger,
  encodeList,
  encodeSigned,
  merkleLeaf,
  merkleProof,
  signTransaction,
  ZERO_HASH,
} from '@bcos-ts/protocol/internal'
import { withTopic } from '@bcos-ts/protocol/internal/channel'
import {
  accountOf,
  addressOf,
  Client,
  formatAmount,
  parseAmount,
  Tables,
} from '@bcos-ts/sdk/internal'
import { linkCode } from '@bcos-ts/solidity'
import { expect, it } from 'vitest'
import { FIELDS, KEYS } from './samples.ts'

const untyped = (value: unknown): never => value as never
const withCode = (code: string): unknown => expect.objectContaining({ code })

/** Its node answers each request with the last parameter. */
const client = new Client({
  transport: { request: async (_, params) => params.at(-1), close: async () => {} },
})
const tables = new Tables(client, accountOf(KEYS.secretKey, suite))

it.each<[string, () => unknown]>([
  ['a number as text', () => utf8(untyped(12))],
  ['bytes as hexadecimal text', () => fromHex(untyped(ZERO_HASH))],
  ['a negative integer as bytes', () => bigIntToMinimalBytes(-1n)],
  ['a negative number of random bytes', () => systemRandom.bytes(-8)],
  ['a fraction in RLP', () => encodeInteger(1.5)],
  ['null in RLP', () => encodeInteger(untyped(null))],
  [
    'a negative value of a transaction',
    () => signTransaction({ ...FIELDS, value: -200n }, KEYS, suite),
  ],
  [
    'a transaction without a nonce',
    () => signTransaction({ ...FIELDS, nonce: untyped(undefined) }, KEYS, suite),
  ],
  ['a signature without v', () => encodeSigned(FIELDS, new Uint8Array(64))],
  ['a fraction as the index of a leaf', () => merkleProof([ZERO_HASH], 0.5, suite)],
  ['a topic of 255 bytes', () => withTopic('a'.repeat(255), ZERO_HASH)],
  [
    'a packet type of 17 bits',
    () =>
      encodeFrame(
        { protocolId: 1, packetType: 65_536, seq: 0, payload: ZERO_HASH },
        { isCompressing: false },
      ),
  ],
  [
    'a library without an address',
    () => linkCode(untyped({ code: ZERO_HASH, libraries: [{ library: {}, positions: [0] }] }), []),
  ],
  ['null as an address', () => addressOf(untyped(null))],
  ['a fraction of the smallest unit', () => formatAmount('1.5', 2)],
  ['an amount without decimals', () => parseAmount('1.5', untyped(undefined))],
  [
    'a condition without a value',
    () => tables.remove('t', 'key', { id: { eq: untyped(undefined) } }),
  ],
  [
    'a Map as a condition',
    () => tables.remove('t', 'key', untyped(new Map([['id', { eq: '1' }]]))),
  ],
])('refuses %s', async (_, call) => {
  await expect(async () => call()).rejects.toEqual(withCode('COMMON_INVALID_ARGUMENT'))
})

it('reads decimal digits as the number that they show', async () => {
  expect(await client.getBlockHashByNumber(untyped('10'))).toBe('0xa')
  expect(formatAmount(5n, untyped('2'))).toBe('0.05')
})

it('leaves nothing of a refused call in the next result', () => {
  expect(() => encodeList([ZERO_HASH, untyped(null)])).toThrow('must be bytes')
  expect(toHex(encodeInteger(5))).toBe('05')
  expect(() => merkleLeaf(1, untyped(null))).toThrow('must be bytes')
  expect(merkleLeaf(1, ZERO_HASH)).toHaveLength(33)
})

it.each<[string, unknown, unknown]>([
  ['bool', 1, true],
  ['bool', 'false', false],
  ['uint256', 1e18, 10n ** 18n],
  ['uint256', '0x10', 16n],
  ['int8', { toString: () => '-5' }, -5n],
])('encodes as %s the value %o', (type, value, meaning) => {
  expect(decodeAbi([type], encodeAbi([type], [untyped(value)]))).toEqual([meaning])
})

it.each<[string, unknown]>([
  ['bool', 'yes'],
  ['bool', 2],
  ['bool', null],
  ['uint256', undefined],
  ['uint256', null],
  ['uint256', ' '],
  ['uint256', []],
  ['uint256', Buffer.from('1')],
  ['uint256', 2 ** 53 + 1],
  ['uint256', 1e23],
  ['uint256[]', [1, undefined]],
  ['string', 5],
])('refuses as %s the value %o', (type, value) => {
  expect(() => encodeAbi([type], [untyped(value)])).toThrow(withCode('PROTOCOL_INVALID_ABI'))
})
