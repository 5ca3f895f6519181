// @module-tag system
import { isDeepStrictEqual } from 'node:util'
import { utf8ToText } from '@bcos-ts/common'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { createPrivacyVerifier } from '../src/index.ts'
import { readRingNumbers, readRingSignature } from '../src/ring/verify.ts'
import { readBase64, writeBase64 } from '../src/texts.ts'
import { found, groups, paillier, ring } from './vectors.ts'

const verifier = createPrivacyVerifier()

/** One byte per character. */
const byteText = fc
  .array(fc.integer({ min: 0, max: 255 }), { maxLength: 12 })
  .map((bytes) => String.fromCharCode(...bytes))
const piece = fc.oneof(byteText, fc.constantFrom('', '"', '{', '*', '0', '-1', '999999999', '\n'))

/** A text with a part replaced. */
const changed = (text: string) =>
  fc
    .tuple(fc.nat(text.length), fc.nat(8), piece)
    .map(([at, length, by]) => text.slice(0, at) + by + text.slice(at + length))

/** Base64 of a changed text, or changed Base64. */
const changedInside = (text: string) =>
  fc.oneof(
    { weight: 5, arbitrary: changed(found(readBase64(text))).map(writeBase64) },
    { weight: 1, arbitrary: changed(text) },
  )

/** The product modulo n², if both texts are ciphertexts with the same length and the same odd modulus. */
function expectedSum(first: string, second: string, digitCount: number): string | undefined {
  const end = 4 + (digitCount - 4) / 3
  const head = first.slice(0, end)
  const isCiphertext = (text: string) =>
    text.length === digitCount && text.startsWith(head) && /^[\da-f]+$/i.test(text.slice(4))
  if (!isCiphertext(first) || !isCiphertext(second)) return undefined
  const [n = 0n, a = 0n, b = 0n] = [head.slice(4), first.slice(end), second.slice(end)].map(
    (digits) => BigInt(`0x${digits}`),
  )
  if (n % 2n === 0n) return undefined
  return (
    head.slice(4) + ((a * b) % n ** 2n).toString(16).padStart(digitCount - end, '0')
  ).toUpperCase()
}

describe('the contracts answer any text', () => {
  it('as ciphertext', async () => {
    const { cipher1, cipher2 } = found(paillier.add[0])
    const property = fc.property(changed(cipher1), changed(cipher2), (first, second) => {
      for (const pair of [[first, second] as const, [first, first] as const]) {
        const sum = verifier.addPaillier(...pair)
        // The contract reads the four digits of the length leniently.
        const isOtherLength = !pair[0].startsWith(cipher1.slice(0, 4))
        if (isOtherLength && sum === undefined) continue
        expect(sum?.slice(4)).toBe(expectedSum(...pair, cipher1.length))
      }
    })
    await fc.assert(property, { numRuns: 200, examples: [[cipher1, cipher2]] })
  })

  it('as ring signature', async () => {
    const { signature, message, paramInfo } = found(ring.verify[0])
    const property = fc.property(
      fc.oneof(fc.constant(signature), changedInside(signature)),
      fc.oneof(fc.constant(paramInfo), changedInside(paramInfo)),
      (changedSignature, parameters) => {
        const claim = { signature: changedSignature, message: utf8ToText(message), parameters }
        const answer = verifier.verifyRingSignature(claim)
        const [signed, numbers] = [readRingSignature(changedSignature), readRingNumbers(parameters)]
        expect(answer === undefined).toBe(signed === undefined || numbers === undefined)
        // C++ nodes accept a ring without members.
        if (signed?.keys.length === 0) return
        const isSame = isDeepStrictEqual(signed, readRingSignature(signature))
        if (isDeepStrictEqual(numbers, readRingNumbers(paramInfo)))
          expect(answer === true).toBe(isSame)
        else if (!isSame) expect(answer).not.toBe(true)
      },
    )
    await fc.assert(property, { numRuns: 200 })
  })

  it.each(groups)('as group signature: $name', async ({ gpk, param, cases }) => {
    const { signature, message } = found(cases[0])
    const property = fc.property(
      fc.oneof(fc.constant(signature), changedInside(signature)),
      fc.oneof(fc.constant(gpk), changedInside(gpk)),
      fc.oneof(fc.constant(param), changedInside(param)),
      (changedSignature, groupKey, parameters) => {
        const claim = { message: utf8ToText(message), groupKey, parameters }
        const answer = verifier.verifyGroupSignature({ ...claim, signature: changedSignature })
        expect([true, false, undefined]).toContain(answer)
        const isUnchanged =
          changedSignature === signature && groupKey === gpk && parameters === param
        expect(isUnchanged && answer).toBe(isUnchanged)
      },
    )
    await fc.assert(property, { numRuns: 40 })
  })

  it.each(groups)(
    'and refuse a group signature with another digit: $name',
    async ({ gpk, param, cases }) => {
      const { signature, message } = found(cases[0])
      const verify = (text: string) =>
        verifier.verifyGroupSignature({
          signature: writeBase64(text),
          message: utf8ToText(message),
          groupKey: gpk,
          parameters: param,
        })
      const json = found(readBase64(signature))
      const lastDigits = [...json.matchAll(/(?<=: *"[^"]*)[\da-f](?=\W*")/gi)].map(
        ({ index }) => index,
      )
      expect(verify(json)).toBe(true)
      const property = fc.property(fc.constantFrom(...lastDigits), (at) => {
        expect(
          verify(json.slice(0, at) + (json[at] === '1' ? '2' : '1') + json.slice(at + 1)),
        ).toBe(false)
      })
      await fc.assert(property, { numRuns: 3 })
    },
  )
})
