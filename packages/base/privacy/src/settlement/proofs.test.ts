import { concatBytes, utf8 } from '@bcos-ts/common'
import { pointsOf } from '@bcos-ts/protocol/internal/hidden'
import { expect, it } from 'vitest'
import { BASE, pointBytes, readPoint, times } from '../curve/points.ts'
import { VALUE } from '../hidden/generators.ts'
import { createViewingKey, publicViewingKey, secretOf } from '../hidden/keys.ts'
import { reencrypt } from './key-change.ts'
import { prove, REENCRYPTION, verify } from './proofs.ts'

const context = utf8('context')
const secret = createViewingKey()
const order = {
  context,
  total: pointBytes(times(BASE, 7n).add(times(VALUE, 500n))),
  amount: 500n,
  newKey: publicViewingKey(createViewingKey()),
  auditor: publicViewingKey(createViewingKey()),
  readers: [{ secret, handle: pointBytes(times(BASE, 7n * secretOf(secret))) }],
}

it('a reencryption verifies only with its amount, context and scalars', () => {
  const claim = { context, ...reencrypt(order) }
  expect(verify(REENCRYPTION, claim)).toBe(true)
  const { proof, statement } = claim
  const others = [
    reencrypt({ ...order, amount: 501n }),
    reencrypt({ ...order, amount: 499n }),
    { context: utf8('another') },
    { statement: statement.subarray(33) },
    { statement: statement.with(0, 9) },
    { proof: concatBytes(proof, proof) },
    { proof: proof.map(() => 0xff) },
    ...[31, 63, 95, 127].map((at) => ({ proof: proof.with(at, proof[at]! ^ 1) })),
  ]
  for (const other of others) expect(verify(REENCRYPTION, { ...claim, ...other })).toBe(false)
})

it('a prover who knows all secrets can change no point of the statement', () => {
  // The reader has the private key 1, and the new blinding factor is 1.
  const balance = pointBytes(BASE.add(times(VALUE, 500n)))
  const keys = [order.newKey, order.auditor]
  const honest = concatBytes(
    order.total,
    ...keys,
    balance,
    ...keys,
    pointBytes(BASE),
    pointBytes(times(BASE, 7n)),
  )
  const verifies = (statement: Uint8Array): boolean =>
    verify(REENCRYPTION, {
      context,
      statement,
      proof: prove(REENCRYPTION, { context, statement }, [500n, 1n, 1n]),
    })
  expect(verifies(honest)).toBe(true)
  for (let at = 0; at < 8; at++) {
    const statement = honest.slice()
    statement.set(pointBytes(readPoint(pointsOf(honest, at))!.add(VALUE)), 33 * at)
    expect(verifies(statement), `point ${at}`).toBe(false)
  }
})
