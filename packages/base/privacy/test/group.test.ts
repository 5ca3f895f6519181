// @module-tag system
import { systemRandom, utf8ToText } from '@bcos-ts/common'
import { beforeAll, describe, expect, it } from 'vitest'
import { PairingScheme } from '../src/group/scheme.ts'
import { SignatureGroup } from '../src/group/signature-group.ts'
import { type CreatedGroup, createPrivacyVerifier, createSignatureGroup } from '../src/index.ts'
import { readParameters } from '../src/pairing/parameters.ts'
import { pairingOfTypeE } from '../src/pairing/type-e.ts'
import { readBase64, writeBase64, writeTexts } from '../src/texts.ts'
import { fixedRandom, found, groups as recorded, textsIn } from './vectors.ts'

const groups = recorded.map(({ gpk, param, ...rest }) => ({
  ...rest,
  own: new SignatureGroup({ groupKey: gpk, parameters: param }),
}))

describe('a group of the library of 2.x', () => {
  it('signs with the same numbers, given its random numbers', () => {
    const { own, cases, members } = found(groups[1])
    const one = found(cases.find(({ derivation }) => derivation !== undefined))
    const random = fixedRandom(
      ...Object.values(found(one.derivation).random).map((number) => BigInt(`0x${number}`)),
    )
    const member = found(members[one.signer ?? 0])
    const signature = own.sign(one.message, member.gsk, random)
    expect(textsIn(signature)).toEqual(textsIn(one.signature))
  })

  it.each(groups)('opens signatures: $name', ({ own, cases, members, gmsk }) => {
    const opened = cases.filter((one) => one.signer !== undefined && one.message.length < 40)
    expect(opened.length).toBeGreaterThan(0)
    for (const { signature, message, openedCert, signer = 0 } of opened) {
      const certificate = own.open(signature, message, gmsk)
      expect(certificate).toBe(openedCert)
      expect(certificate).toBe(members[signer]?.cert)
      expect(own.open(signature, `${message}.`, gmsk)).toBeUndefined()
    }
  })

  it.each(groups)('takes new members: $name', ({ own, gamma, gmsk }) => {
    const member = own.createMember(gamma)
    const signature = own.sign('hello', member.key)
    expect(own.verify(signature, 'hello')).toBe(true)
    expect(own.open(signature, 'hello', gmsk)).toBe(member.certificate)
  })

  it('revokes a member like the library', () => {
    const { own, members, gamma, revocation } = found(groups[1])
    const { revokedMember, updatedMember, newGpk, updatedGsk } = found(revocation)
    const revoked = found(members[revokedMember]).gsk
    const next = own.revoke(revoked, gamma)
    expect(next.groupKey).toBe(newGpk)
    expect(next.updateMember(found(members[updatedMember]).gsk, revoked)).toBe(updatedGsk)
  })
})

describe('a new group', () => {
  let created: CreatedGroup
  beforeAll(() => {
    created = createSignatureGroup()
  })

  it('neither verifies nor opens a signature for a longer text that hashes alike', () => {
    const { group: own, openingKey, issuingKey } = created
    const signature = own.sign('pay 1', own.createMember(issuingKey).key)
    // The hash of 2.x repeats a message, with a counter in between.
    const repeated = Array.from({ length: 30 }, (_, at) => `pay 1${String.fromCharCode(at)}`).join(
      '',
    )
    expect(own.verify(signature, 'pay 1')).toBe(true)
    for (const message of [`${repeated} and pay 1,000`, 'pay 1\0pay 1', '']) {
      expect(own.verify(signature, message)).toBe(false)
      expect(own.open(signature, message, openingKey)).toBeUndefined()
    }
  })

  it('verifies its members in the contract, and opens their signatures', () => {
    const { group: own, openingKey, issuingKey } = created
    const { groupKey, parameters } = own
    const [alice, bob] = [own.createMember(issuingKey), own.createMember(issuingKey)]
    const signature = own.sign('同意', bob.key)
    const claim = { groupKey, parameters, signature, message: utf8ToText('同意') }
    expect(createPrivacyVerifier().verifyGroupSignature(claim)).toBe(true)
    expect(own.verify(signature, '反对')).toBe(false)
    expect(own.open(signature, '同意', openingKey)).toBe(bob.certificate)

    const next = own.revoke(bob.key, issuingKey)
    const key = next.updateMember(alice.key, bob.key)
    expect(next.verify(next.sign('a', key), 'a')).toBe(true)
    expect(next.verify(next.sign('a', bob.key), 'a')).toBe(false)
    expect(next.verify(next.sign('a', alice.key), 'a')).toBe(false)
  })

  it.each(['', 'a*b', 'a\0b', 'x'.repeat(128), '中'.repeat(43)])(
    'does not sign what the contract reads in another way: %j',
    (message) => {
      const { group: own, issuingKey } = created
      const { key } = own.createMember(issuingKey)
      expect(() => own.sign(message, key)).toThrow(
        expect.objectContaining({ code: 'PRIVACY_UNSIGNABLE_MESSAGE' }),
      )
    },
  )

  it('has the size that was asked for', () => {
    const { group: own } = createSignatureGroup({ orderBits: 160, fieldBits: 512 })
    expect(readBase64(own.parameters)).toMatch(/^type a\nq \d{154,155}\nh \d+\nr \d{48,49}\n/)
    expect(() => createSignatureGroup({ fieldBits: 256 })).toThrow(
      expect.objectContaining({ code: 'PRIVACY_INVALID_INPUT' }),
    )
  })
})

/** Made for this test: y² = x³ + x has q - 1 points, and q - 1 = h·r². */
const TYPE_E = `type e
q 2462625790930427906103632221291131503032877861634693950908518882768734314298372071562324143991362259642315503422017
r 1461501637330902918203684832716283019655932542983
h 1152921693585415744
a 1
b 0
exp2 160
exp1 3
sign1 1
sign0 -1
`

describe('a pairing of type e', () => {
  const pairing = found(pairingOfTypeE(found(readParameters(TYPE_E))))
  const scheme = new PairingScheme(pairing)
  const [p, q] = [scheme.randomPoint(systemRandom), scheme.randomPoint(systemRandom)]

  it('is bilinear', () => {
    const { first, target, order } = pairing
    const value = pairing.pair(p, q)
    expect(value).not.toBe(target.one)
    expect(first.sum([p, order])).toBeUndefined()
    const square = target.normal(target.square(value))
    expect(target.normal(pairing.pair(first.sum([p, 2n]), q))).toBe(square)
    expect(target.normal(pairing.pair(p, first.sum([q, 2n])))).toBe(square)
  })

  it('carries a group', () => {
    const keys = scheme.createGroup(q, systemRandom)
    const own = new SignatureGroup({
      groupKey: writeTexts(keys.groupKey),
      parameters: writeBase64(TYPE_E),
    })
    const member = own.createMember(writeBase64(found(keys.issuingKey['gamma'])))
    const signature = own.sign('hello', member.key)
    expect(own.verify(signature, 'hello')).toBe(true)
    expect(own.open(signature, 'hello', writeTexts(keys.openingKey))).toBe(member.certificate)
  })
})

describe('the contract for group signatures answers at once', () => {
  const verifier = createPrivacyVerifier()
  const { cases, gpk: groupKey, param } = found(recorded[1])
  const { signature, message } = found(cases[0])
  const text = found(readBase64(param))
  const check = (parameters: string) =>
    verifier.verifyGroupSignature({
      signature,
      message,
      groupKey,
      parameters: writeBase64(parameters),
    })

  it.each([
    ['nothing changed', text, true],
    ['a comment', text.replace('\n', ' # comment\n'), true],
    ['a modulus of 0', text.replace(/q \d+/, 'q 0'), false],
    ['an even modulus', text.replace(/q \d+/, 'q 1024'), false],
    ['a huge exponent', text.replace(/exp2 \d+/, 'exp2 99999999999'), false],
    ['a number that is none', text.replace(/h \d+/, 'h x'), false],
    ['a tiny field', 'type a q 59 h 12 r 5 exp2 2 exp1 1 sign1 1 sign0 -1', false],
    ['type a1 without a prime', 'type a1 p 35 n 3 l 12', false],
    ['type f with numbers that do not fit', 'type f q 13 r 7 b 1 beta 2 alpha0 1 alpha1 1', false],
    ['type e with numbers that do not fit', TYPE_E.replace(/h \d+/, 'h 4'), false],
    ['an unknown type', text.replace('type a', 'type d'), undefined],
    ['no text', '', undefined],
  ])('for %s', (_name, parameters, answer) => {
    expect(check(parameters)).toBe(answer)
  })
})
