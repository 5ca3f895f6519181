import { describe, expect, it } from 'vitest'
import {
  createPrivacyVerifier,
  createRingKey,
  findRingSigner,
  signInRing,
  verifyInRing,
} from '../src/index.ts'
import { writeBase64, writeTexts } from '../src/texts.ts'
import { fixedRandom, found, ring, textsIn } from './vectors.ts'

const invalid = expect.objectContaining({ code: 'PRIVACY_INVALID_INPUT' })

/** The public keys that a signature contains. */
function keysIn(signature: string): string[] {
  const texts = textsIn(signature)
  const count = Number(texts.get('num'))
  return Array.from({ length: count }, (_, i) => writeBase64(found(texts.get(`pk${i}`))))
}

describe('a ring signature', () => {
  it('has the numbers of the library of 2.x, given its random numbers', () => {
    const one = found(ring.verify.find(({ derivation }) => derivation !== undefined))
    const { secret, u, responses } = found(one.derivation)
    const privateKey = writeTexts({ pos: '1', prk_x: `${secret}.` })
    const random = fixedRandom(...[u, responses['2'], responses['0']].map(BigInt))
    const members = { publicKeys: keysIn(one.signature), parameters: one.paramInfo }
    const signature = signInRing(
      one.message,
      privateKey,
      { ...members, revealsSigner: true },
      random,
    )
    expect(textsIn(signature)).toEqual(textsIn(one.signature))
  })

  it('does not hide its signer', () => {
    const signed = ring.verify.filter(({ privateKeyInfo }) => privateKeyInfo !== undefined)
    expect(signed.length).toBeGreaterThan(5)
    for (const { signature, paramInfo, privateKeyInfo } of signed) {
      const position = Number(textsIn(found(privateKeyInfo)).get('pos'))
      expect(findRingSigner(signature, paramInfo)).toBe(position)
    }
  })

  it.each([undefined, false, 'false'])('is not made with revealsSigner: %s', (revealsSigner) => {
    const { publicKey, privateKey } = createRingKey()
    const options = { publicKeys: [publicKey], revealsSigner: revealsSigner as never }
    expect(() => signInRing('a', privateKey, options)).toThrow('use signLinkable')
  })

  it('is made and verified with new keys', () => {
    const keys = [createRingKey(), createRingKey(), createRingKey()]
    const publicKeys = keys.map(({ publicKey }) => publicKey)
    for (const [i, { privateKey }] of keys.entries()) {
      const signature = signInRing('转账', privateKey, { publicKeys, revealsSigner: true })
      expect(verifyInRing(signature, '转账', { publicKeys })).toBe(true)
      expect(verifyInRing(signature, '转帐', { publicKeys })).toBe(false)
      expect(verifyInRing(signature, '转账', { publicKeys: publicKeys.toReversed() })).toBe(false)
      expect(findRingSigner(signature)).toBe(i)
    }
    const stranger = createRingKey()
    expect(() => signInRing('a', stranger.privateKey, { publicKeys, revealsSigner: true })).toThrow(
      invalid,
    )
  })

  it('of an empty ring is invalid, although the contract accepts it', () => {
    const empty = found(ring.verify.find(({ name }) => name.startsWith('num 0')))
    const claim = { ...empty, parameters: empty.paramInfo }
    expect(createPrivacyVerifier().verifyRingSignature(claim)).toBe(true)
    const members = { publicKeys: [], parameters: empty.paramInfo }
    expect(verifyInRing(empty.signature, empty.message, members)).toBe(false)
  })
})

describe('the contract for ring signatures', () => {
  const verifier = createPrivacyVerifier()
  const valid = found(ring.verify[0])
  const check = (signature: Record<string, string>, parameters: Record<string, string> = {}) => {
    const merged = (text: string, changes: Record<string, string>) =>
      writeTexts({ ...Object.fromEntries(textsIn(text)), ...changes })
    return verifier.verifyRingSignature({
      signature: merged(valid.signature, signature),
      message: valid.message,
      parameters: merged(valid.paramInfo, parameters),
    })
  }
  const huge = `${'f'.repeat(2049)}h`

  it.each([
    ['nothing changed', {}, {}, true],
    ['blanks before the count', { num: ' +4 members' }, {}, true],
    ['a count without digits', { num: 'four' }, {}, true],
    ['a negative count', { num: '-1' }, {}, undefined],
    ['a huge count', { num: '4000000000' }, {}, undefined],
    ['a negative response', { s0: '-1.' }, {}, false],
    ['a negative start', { C: '-1.' }, {}, false],
    ['a start that no hash reaches', { C: huge }, {}, false],
    ['a response of more than 8192 bits', { s0: huge }, {}, undefined],
    ['a modulus of more than 8192 bits', {}, { p: huge }, undefined],
    ['a modulus of 1', {}, { p: '1.' }, false],
    ['an even modulus', {}, { p: '10.' }, false],
    ['a modulus of 0', {}, { p: '0.' }, 'failed'],
  ])('answers for %s', (_name, signature, parameters, answer) => {
    expect(check(signature, parameters)).toBe(answer)
  })
})
