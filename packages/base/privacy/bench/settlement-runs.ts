import { concatBytes } from '@bcos-ts/common'
import { pointsOf } from '@bcos-ts/protocol/internal/hidden'
import { pointBytes, readPoint, times } from '../src/curve/points.ts'
import { VALUE } from '../src/hidden/generators.ts'
import { secretOf } from '../src/hidden/keys.ts'
import { publicViewingKey, type TransferOrder } from '../src/index.ts'
import { reencrypt } from '../src/settlement/key-change.ts'
import { DECRYPTION, prove, REENCRYPTION, verify } from '../src/settlement/proofs.ts'
import { found } from '../test/vectors.ts'

/** An offer, a withdrawal and each side of a swap have the proof of a transfer. These are the other proofs. */
export function settlementRuns(
  order: TransferOrder,
): readonly (readonly [name: string, run: () => unknown])[] {
  const { context, viewingKey: secret, receiver: newKey, auditor, balanceAmount: amount } = order
  const [total, handle] = [pointsOf(order.balance, 0), pointsOf(order.balance, 1)]
  const change = () =>
    reencrypt({ context, total, amount, newKey, auditor, readers: [{ secret, handle }] })
  const blinding = pointBytes(found(readPoint(total)).subtract(times(VALUE, amount)))
  const claim = { context, statement: concatBytes(publicViewingKey(secret), blinding, handle) }
  const disclose = () => prove(DECRYPTION, claim, [secretOf(secret)])
  const [changed, disclosed] = [
    { context, ...change() },
    { ...claim, proof: disclose() },
  ]
  if (!verify(REENCRYPTION, changed) || !verify(DECRYPTION, disclosed))
    throw new Error('a proof is invalid')
  return [
    ['prove a change of the viewing key', change],
    ['verify a change of the viewing key', () => verify(REENCRYPTION, changed)],
    ['prove the amount of a payment', disclose],
    ['verify the amount of a payment', () => verify(DECRYPTION, disclosed)],
  ]
}
