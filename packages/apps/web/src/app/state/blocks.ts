import { isBcosError, LruMap } from '@bcos-ts/common/internal'
import type { BlockHeaderView, ReceiptSummary } from '@bcos-ts/sdk/internal'
import type { Chain } from './chain.ts'

/** What lists show about a block. */
export interface BlockSummary {
  readonly header: BlockHeaderView
  readonly transactionCount: number
  readonly leader: string | undefined
}

const KEPT_MAX = 1000
/** The cache of block summaries: blocks do not change. Parts of a page that ask for the same block at the same time share the request. */
const known = new LruMap<string, Promise<BlockSummary>>(KEPT_MAX)
const NO_RECEIPTS = -40_099

/** The blocks with these numbers, from the newest on. */
export async function loadBlocks(
  chain: Pick<Chain, 'client' | 'groupId'>,
  newest: number,
  count: number,
): Promise<readonly BlockSummary[]> {
  const numbers = Array.from({ length: count }, (_, index) => newest - index)
  return Promise.all(numbers.filter((number) => number >= 0).map((one) => loadBlock(chain, one)))
}

function loadBlock(
  { client, groupId }: Pick<Chain, 'client' | 'groupId'>,
  number: number,
): Promise<BlockSummary> {
  const key = `${groupId}/${number}`
  const stored = known.get(key)
  if (stored !== undefined) return stored
  const loading = askForBlock(client, number).catch((error: unknown) => {
    known.delete(key)
    throw error
  })
  known.set(key, loading)
  return loading
}

async function askForBlock(client: Chain['client'], number: number): Promise<BlockSummary> {
  const [header, { count }] = await Promise.all([
    client.getBlockHeaderByNumber(number),
    loadReceipts(client, number, { from: 0, count: 0 }),
  ])
  return { header, transactionCount: count, leader: header.sealerList[header.sealer] }
}

export interface ReceiptPage {
  readonly receipts: readonly ReceiptSummary[]
  /** The number of receipts in the whole block. */
  readonly count: number
}

export async function loadReceipts(
  client: Chain['client'],
  number: number,
  range: { readonly from: number; readonly count: number },
): Promise<ReceiptPage> {
  try {
    const answer = await client.getBatchReceiptsByBlockNumberAndRange(number, range)
    return { receipts: answer.receipts, count: answer.receiptCount }
  } catch (error) {
    // Nodes answer with the error `NO_RECEIPTS` for a block without transactions.
    const isEmpty = isBcosError(error, 'SDK_RPC_ERROR') && error.details['rpcCode'] === NO_RECEIPTS
    if (isEmpty) return { receipts: [], count: 0 }
    throw error
  }
}
