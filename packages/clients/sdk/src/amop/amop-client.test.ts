import { fromHex, utf8 } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/crypto'
import { encodeUnsigned } from '@bcos-ts/protocol/internal'
import { expect, it } from 'vitest'
import type { PushTransport, VerifyChallenge } from '../transport.ts'
import { AmopClient } from './amop-client.ts'

const SECRET = new Uint8Array(32).fill(9)
const CREATION = {
  nonce: 1n,
  gasPrice: 1n,
  gas: 100n,
  blockLimit: 100n,
  to: undefined,
  value: 5n,
  data: new Uint8Array(),
  chainId: 1n,
  groupId: 1n,
  extraData: new Uint8Array(),
}

/** What the subscriber of a private topic answers when a stranger sends these bytes as a challenge. */
function answerTo(payload: Uint8Array): Uint8Array | undefined {
  let signature: Uint8Array | undefined
  const listen: PushTransport['listen'] = (topic, listener) => {
    const message = { topic, payload, id: '', answer: (bytes: Uint8Array) => (signature = bytes) }
    if (topic.startsWith('#!$VerifyChannel_')) listener(message)
    return () => {}
  }
  new AmopClient({ listen } as PushTransport).subscribePrivate('salaries', SECRET, () => {})
  return signature
}

it.each([
  ['Java', utf8('92be6ce4dbd311eaae5a983b8fda4e0e')],
  ['Go', fromHex('03e17c5b9a4d0f6e2b8c1a7d3f5e9b0c42')],
  ['Go, with a smaller number', fromHex('e17c5b9a4d0f6e2b8c1a7d3f5e9b0c42')],
])('signs the challenge of a publisher in %s', (_, challenge) => {
  const signer = standardSuite.recover(answerTo(challenge)!, standardSuite.hash(challenge))
  expect(signer).toEqual(standardSuite.keyPair(SECRET).publicKey)
})

it.each([
  ['a payment', encodeUnsigned({ ...CREATION, to: 'ab'.repeat(20) })],
  ['a short creation', encodeUnsigned(CREATION)],
  ['a short Ethereum transaction', fromHex('02c90180010164800580c0')],
  ['a permit', fromHex(`1901${'ab'.repeat(64)}`)],
  ['a statement', utf8('statement of an alliance\n{"kind":"leave"}')],
])('does not sign %s that comes as a challenge', (_, bytes) => {
  expect(answerTo(bytes)).toBeUndefined()
})

it('admits a stranger that passes its challenge on to a subscriber, because the signature names nobody', () => {
  const checks: VerifyChallenge[] = []
  const verifySubscribers: PushTransport['verifySubscribers'] = (_, check) => {
    checks.push(check)
    return () => {}
  }
  const publisher = new AmopClient({ verifySubscribers } as PushTransport)
  publisher.publishPrivate('salaries', [standardSuite.keyPair(SECRET).publicKey])
  const [own, other] = [utf8('ab'.repeat(16)), utf8('cd'.repeat(16))]
  expect([own, other].map((one) => checks[0]?.(own, answerTo(one)!))).toEqual([true, false])
})
