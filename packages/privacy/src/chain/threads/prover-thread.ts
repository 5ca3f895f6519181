/**
 * A thread that proves the links of chains. Their balances are computed from a known one, so it does not decrypt them.
 * @module
 */
import { systemRandom } from '@bcos-ts/common'
import { serveThread } from '@bcos-ts/common/threads'
import { ownPointSums } from '../../curve/engine.ts'
import { limbsOf } from '../../hidden/amounts.ts'
import { readGenerators } from '../../hidden/generators.ts'
import { proveHalves, type TransferOrder } from '../../hidden/prove.ts'
import type { TransferClaim } from '../../hidden/verify.ts'

export interface ProverThread {
  prove(order: TransferOrder): TransferClaim
}

await serveThread((): ProverThread => {
  const sums = ownPointSums()
  readGenerators(sums)
  return {
    prove(order) {
      const { amount, balanceAmount } = order
      const halves = { values: limbsOf(amount), rest: limbsOf(balanceAmount - amount) }
      return proveHalves(sums, order, halves, systemRandom)
    },
  }
})
