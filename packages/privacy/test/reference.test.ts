import { fromHex, toHex, utf8 } from '@bcos-ts/common'
import { expect, it } from 'vitest'
import { publicViewingKey } from '../src/index.ts'
import { referenceKeyOf, SealedReference, sealReference } from '../src/internal.ts'

const KEYS = [1, 2, 3].map((byte) => new Uint8Array(32).fill(byte))
const READERS = KEYS.map((key) => referenceKeyOf(publicViewingKey(key)))
const PARTIES = { from: `0x${'aa'.repeat(20)}`, to: `0x${'bb'.repeat(20)}` }
const NOTHING = [undefined, undefined, undefined]
/** Blocks keep references in this format for ever. */
const STORED = 'FIXTURE'

const wrapped = (digits: string): Uint8Array => utf8(`{"reference":"${digits}"}`)
const textsIn = (data: Uint8Array, parties = PARTIES) =>
  KEYS.map((key, at) => SealedReference.of(data)?.open(at, key, parties)?.text)

it.each(['\uFEFF a\0\n', '订'.repeat(200), 'x'.repeat(64)])(
  'gives all readers the same text: %#',
  (text) => {
    expect(textsIn(sealReference(text, PARTIES, READERS))).toEqual([text, text, text])
  },
)

it('reads a stored reference, but not in a payment between others', () => {
  expect(textsIn(wrapped(STORED))).toEqual(['order 17', 'order 17', 'order 17'])
  expect(textsIn(wrapped(STORED), { ...PARTIES, from: PARTIES.to })).toEqual(NOTHING)
})

it('gives no reader a text if the part of any reader is changed or missing', () => {
  for (let at = 0; at < STORED.length / 2; at += 25) {
    const changed = fromHex(STORED).map((byte, index) => (index === at ? byte ^ 1 : byte))
    expect(textsIn(wrapped(toHex(changed)))).toEqual(NOTHING)
    expect(textsIn(wrapped(STORED.slice(0, 2 * at)))).toEqual(NOTHING)
  }
})
