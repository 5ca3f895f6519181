import type { Client, MinedTransaction, TransactionReceipt } from '@bcos-ts/sdk/internal'

/** The zero address, which is the `to` of a creation and the `contractAddress` of a call. */
export const NO_ADDRESS = `0x${'0'.repeat(40)}`

/** The contract that a transaction has created, or else its receiver. */
export const targetOf = ({
  contractAddress,
  to,
}: Record<'contractAddress' | 'to', string>): string =>
  contractAddress === NO_ADDRESS ? to : contractAddress

export interface FoundTransaction {
  readonly transaction: MinedTransaction
  readonly receipt: TransactionReceipt
  /** The time of the transaction's block. */
  readonly timeMs: number
}

export async function loadTransaction(
  client: Client,
  hash: string,
): Promise<FoundTransaction | undefined> {
  const [transaction, receipt] = await Promise.all([
    client.getTransactionByHash(hash),
    client.getTransactionReceipt(hash),
  ])
  if (transaction === undefined || receipt === undefined) return undefined
  const { timestamp } = await client.getBlockHeaderByNumber(receipt.blockNumber)
  return { transaction, receipt, timeMs: Number(timestamp) }
}
