import { addCredit, balanceAfter, NO_BALANCE, publicCredit } from '../src/hidden/amounts.ts'
import {
  createViewingKey,
  publicViewingKey,
  type TransferOrder,
  TransferProofs,
} from '../src/index.ts'
import { found } from '../test/vectors.ts'

/** The second payment of an account. The first one is faster, because its balance is not encrypted yet. */
export function transferOrder(): TransferOrder {
  const first = {
    context: new Uint8Array(32),
    viewingKey: createViewingKey(),
    receiver: publicViewingKey(createViewingKey()),
    auditor: publicViewingKey(createViewingKey()),
    balance: found(addCredit(NO_BALANCE, publicCredit(1000n))),
    balanceAmount: 1000n,
    amount: 250n,
  }
  const { statement } = new TransferProofs().prove(first)
  return { ...first, balance: balanceAfter(statement), balanceAmount: 750n }
}
