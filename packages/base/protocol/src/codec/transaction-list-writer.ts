import type { Transaction } from '../transaction.ts'

const WORD = 4

/** The length of an encoded list of transactions (protocol/blocks §3). */
export function transactionListBytes(transactions: readonly Pick<Transaction, 'raw'>[]): number {
  if (transactions.length === 0) return 0
  return transactions.reduce((sum, { raw }) => sum + WORD + raw.length, 2 * WORD)
}

/** Fills memory of that length, whatever it contains. */
export function writeTransactionList(
  transactions: readonly Pick<Transaction, 'raw'>[],
  bytes: Uint8Array,
): void {
  if (transactions.length === 0) return
  const start = WORD * (transactions.length + 2)
  const view = new DataView(bytes.buffer, bytes.byteOffset, start)
  view.setUint32(0, transactions.length, true)
  view.setUint32(WORD, 0)
  let offset = 0
  transactions.forEach(({ raw }, index) => {
    bytes.set(raw, start + offset)
    offset += raw.length
    view.setUint32(WORD * (index + 2), offset, true)
  })
}
