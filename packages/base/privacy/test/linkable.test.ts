import { fromHex, toHex, utf8 } from '@bcos-ts/common'
import { describe, expect, it } from 'vitest'
import { linkablePublicKey, signLinkable, verifyLinkable } from '../src/index.ts'
import { found, linkableCases } from './vectors.ts'

const cases = linkableCases.map(({ name, valid, secret, ...one }) => ({
  name,
  valid,
  secret,
  statement: {
    scope: fromHex(one.scope),
    ring: one.ring.map((key) => fromHex(key)),
    message: fromHex(one.message),
  },
  signed: { tag: fromHex(one.tag), signature: fromHex(one.signature) },
}))

describe('a linkable ring signature', () => {
  it.each(cases)('$name', ({ valid, secret, statement, signed }) => {
    expect(verifyLinkable(statement, signed)).toBe(valid)
    if (secret === undefined) return
    const again = signLinkable(statement, fromHex(secret))
    expect(toHex(again.tag)).toBe(toHex(signed.tag))
    expect(again.signature).not.toEqual(signed.signature)
    expect(verifyLinkable(statement, again)).toBe(true)
  })

  it('is invalid when any part is changed', () => {
    const secret = utf8('a secret key that has 32 bytes..')
    const others = [1, 2].map((byte) => new Uint8Array(32).fill(byte))
    const ring = [...others, secret].map(linkablePublicKey)
    const statement = { scope: utf8('vote 1'), ring, message: utf8('yes') }
    const signed = signLinkable(statement, secret)
    expect(verifyLinkable(statement, signed)).toBe(true)
    for (let at = 0; at < signed.signature.length; at += 16) {
      const signature = signed.signature.with(at, found(signed.signature[at]) ^ 1)
      expect(verifyLinkable(statement, { ...signed, signature })).toBe(false)
    }
    for (const tag of [new Uint8Array(33), new Uint8Array(0), found(ring[0])]) {
      expect(verifyLinkable(statement, { ...signed, tag })).toBe(false)
    }
    expect(verifyLinkable({ ...statement, ring: [] }, signed)).toBe(false)
    expect(verifyLinkable({ ...statement, ring: ring.with(0, new Uint8Array(33)) }, signed)).toBe(
      false,
    )
    expect(() => signLinkable({ ...statement, ring: ring.slice(0, 2) }, secret)).toThrow(
      expect.objectContaining({ code: 'PRIVACY_INVALID_INPUT' }),
    )
  })
})
