import { fromHex, toHex } from '@bcos-ts/common'
import { sm2 as smCryptoV2 } from 'sm-crypto-v2'
import { describe, expect, it } from 'vitest'
import { sm2KeyPairOf } from '../src/key-file/index.ts'
import { nodeSm2 } from '../src/node/index.ts'
import {
  initiateSm2Agreement,
  respondToSm2Agreement,
  type Sm2AgreementOptions,
} from '../src/sm2-agreement.ts'
import vectors from '../vectors/sm-messages.json' with { type: 'json' }
import { keysOf, repeating } from './fixed-keys.ts'

const alice = keysOf(2)
const bob = keysOf(3)
const ofAlice = { keys: alice, peerPublicKey: bob.publicKey }
const ofBob = { keys: bob, peerPublicKey: alice.publicKey }
const code = (name: string): unknown => expect.objectContaining({ code: name })
const always = (hex: string) => ({ bytes: () => fromHex(hex) })

describe.each([
  [
    'portable',
    { initiateAgreement: initiateSm2Agreement, respondToAgreement: respondToSm2Agreement },
  ],
  ['OpenSSL', nodeSm2()],
])('SM2 key agreement in %s', (_, sm2) => {
  function begin(a: Sm2AgreementOptions = ofAlice, b: Sm2AgreementOptions = ofBob) {
    const initiator = sm2.initiateAgreement(a)
    return { initiator, responder: sm2.respondToAgreement(initiator.ephemeralKey, b) }
  }
  function run(a: Sm2AgreementOptions, b: Sm2AgreementOptions) {
    const { initiator, responder } = begin(a, b)
    const { key, confirmation } = initiator.finish(responder.reply)
    expect(responder.finish(confirmation)).toEqual(key)
    return {
      key: toHex(key),
      ofResponder: toHex(responder.reply.confirmation),
      ofInitiator: toHex(confirmation),
    }
  }

  it('gives the example of GB/T 32918.5', () => {
    const a = sm2KeyPairOf('81eb26e941bb5af16df116495f90695272ae2cd63d6c4ae1678418be48230029')
    const b = sm2KeyPairOf('785129917d45a9ea5437a59356b82338eaadda6ceb199088f14ae10defa229b5')
    const ra = always('d4de15474db74d06491c440d305e012400990f3e390c7e87153c12db2ea60bb3')
    const rb = always('7e07124814b309489125eaed101113164ebf0f3458c5bd88335c1f9d596243d6')
    expect(
      run(
        { keys: a, peerPublicKey: b.publicKey, random: ra },
        { keys: b, peerPublicKey: a.publicKey, random: rb },
      ),
    ).toEqual({
      key: '6c89347354de2484c60b4ab1fde4c6e5',
      ofResponder: 'd3a0fe15dee185ceae907a6b595cc32a266ed7b3367e9983a896dc32fa20f8eb',
      ofInitiator: '18c7894b3816df16cf07b05c5ec0bef5d655d58f779cc1b400a4f3884644db88',
    })
  })

  it('gives what Bouncy Castle computes in both roles', () => {
    const a = { ...ofAlice, userId: 'alice', peerUserId: 'bob', keyBytes: 48, random: repeating(8) }
    const b = { ...ofBob, userId: 'bob', peerUserId: 'alice', keyBytes: 48, random: repeating(9) }
    expect(run(a, b)).toEqual(vectors.agreement)
  })

  it('agrees without confirmation with sm-crypto-v2, in both roles', () => {
    const theirs = smCryptoV2.generateKeyPairHex('12345')
    const staticKeys = { privateKey: toHex(bob.secretKey), publicKey: `04${toHex(bob.publicKey)}` }
    const keyFor = (ours: Uint8Array, isResponder: boolean) =>
      smCryptoV2.calculateSharedKey(
        staticKeys,
        theirs,
        `04${toHex(alice.publicKey)}`,
        toHex(ours),
        16,
        isResponder,
      )
    const initiator = sm2.initiateAgreement(ofAlice)
    expect(initiator.finishUnconfirmed(fromHex(theirs.publicKey))).toEqual(
      keyFor(initiator.ephemeralKey, true),
    )
    const responder = sm2.respondToAgreement(fromHex(theirs.publicKey), ofAlice)
    expect(responder.finishUnconfirmed()).toEqual(keyFor(responder.reply.ephemeralKey, false))
  })

  it.each([
    ['an impostor', { ...ofBob, keys: { ...keysOf(4), publicKey: bob.publicKey } }],
    ['another id', { ...ofBob, userId: 'eve' }],
  ])('gives no key with %s, and no second attempt', (_name, options) => {
    const { initiator, responder } = begin(ofAlice, options)
    expect(() => initiator.finish(responder.reply)).toThrow(code('CRYPTO_KEY_AGREEMENT'))
    expect(() => initiator.finishUnconfirmed(responder.reply.ephemeralKey)).toThrow('has ended')
  })

  it('refuses a reflected and an empty confirmation', () => {
    const { responder } = begin()
    expect(() => responder.finish(responder.reply.confirmation)).toThrow(
      code('CRYPTO_KEY_AGREEMENT'),
    )
    expect(() => responder.finishUnconfirmed()).toThrow('has ended')
    expect(() => begin().responder.finish(new Uint8Array(0))).toThrow(code('CRYPTO_KEY_AGREEMENT'))
  })

  it('refuses what is no point of the curve', () => {
    for (const point of [new Uint8Array(64), Uint8Array.of(0), bob.publicKey.with(63, 0)]) {
      const invalid = code('CRYPTO_INVALID_KEY')
      expect(() => sm2.respondToAgreement(point, ofBob)).toThrow(invalid)
      expect(() => sm2.initiateAgreement(ofAlice).finishUnconfirmed(point)).toThrow(invalid)
      expect(() => sm2.initiateAgreement({ ...ofAlice, peerPublicKey: point })).toThrow(invalid)
    }
  })

  it('gives a new key each time, and leaves the static keys as they are', () => {
    expect(run(ofAlice, ofBob).key).not.toBe(run(ofAlice, ofBob).key)
    expect(alice).toEqual(keysOf(2))
  })

  it('refuses a misspelt option', () => {
    const options = { ...ofAlice, keyLength: 32 }
    expect(() => sm2.initiateAgreement(options)).toThrow('keyLength')
  })
})
