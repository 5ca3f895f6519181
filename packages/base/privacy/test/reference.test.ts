import { fromHex, toHex, utf8 } from '@bcos-ts/common'
import { expect, it } from 'vitest'
import { publicViewingKey } from '../src/index.ts'
import { referenceKeyOf, SealedReference, sealReference } from '../src/internal.ts'

const KEYS = [1, 2, 3].map((byte) => new Uint8Array(32).fill(byte))
const READERS = KEYS.map((key) => referenceKeyOf(publicViewingKey(key)))
const PARTIES = { from: `0x${'aa'.repeat(20)}`, to: `0x${'bb'.repeat(20)}` }
const NOTHING = [undefined, undefined, undefined]
/** Blocks keep references in this format for ever. */
const STORED =
  '0300031b84c5567b126440995d3ed5aaba0565d71e1834604819ff9c17f5e9d5dd078f02b434157c54682ca4c2b9b9f8ea792feb0190ae14e38295deb7c7efbdc285f180731e248d2a95e111c1618efcddccd32530cab3f0a8b63e73d705c7924ac7f52700024d4b6cd1361032ca9bd2aeb9d900aa4d45d9ead80ac9423374c451a7254d076602ae2219e34fb82890d09d4d0518f6e7a0448c1e55277b456bf1a6b93a457caeec4d66c95df1ffbec73a576016d7cba5e43fdc55fe906ecf7ef60e4533c4e556d60002531fe6068134503d2723133227c867ac8fa6c83c537e9a44c3c5bdbdcb1fe33702984b4ee4f9211e9345081ace3efacec7e8b627406d2031d435803a059394446dc2a65160a8a6685bf6efb9295cd9168187a94319cca073cdea79634b0cd5f2bef384a14c2ac7e2bd3f3771efa063ca05f7fb33e46fde76bc5f12935da9875848702ddf1f0ca7dfe0661e306d70aac5f15c8ac860083f4361bf278d91d7c0e411'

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
  for (let at = 0; at < STORED.length / 2; at += 40) {
    const changed = fromHex(STORED).map((byte, index) => (index === at ? byte ^ 1 : byte))
    expect(textsIn(wrapped(toHex(changed)))).toEqual(NOTHING)
    expect(textsIn(wrapped(STORED.slice(0, 2 * at)))).toEqual(NOTHING)
  }
})
