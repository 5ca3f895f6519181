/**
 * Shows which recent transactions would have had another result with the extension `ethereum`.
 * @module
 */
import { equalBytes, toHex } from '@bcos-ts/common'
import {
  type HashText,
  type Receipt,
  statusMessage,
  SystemTableName,
} from '@bcos-ts/protocol/internal'
import { enableEthereum, ETHEREUM_CHAIN_ID_KEY } from '@bcos-ts/protocol/internal/ethereum'
import type { TableStorage } from '@bcos-ts/protocol/ports'
import { createBlockTables } from '@bcos-ts/storage-crud'
import { executeAgain, type ExecuteAgainInit } from './execute-again.ts'

/** Contracts from before the switch do not see the chain id. */
const CHAIN_ID = 1

/** A transaction with another result. Gas is not compared, because all prices change. */
export interface ChangedResult {
  readonly block: number
  readonly hash: HashText
  readonly change: string
}

/**
 * Executes the chain as {@link executeAgain} does. Each block from `firstBlock` on also runs on the same state as if the
 * group had switched just before it.
 */
export async function previewEthereum(
  init: ExecuteAgainInit & { readonly firstBlock: number },
): Promise<readonly ChangedResult[]> {
  const changed: ChangedResult[] = []
  await executeAgain({
    ...init,
    beforeCommit: async (block, storage) => {
      const { number } = block.header
      const isOn = storage.select(SystemTableName.config, ETHEREUM_CHAIN_ID_KEY).length > 0
      if (number < init.firstBlock || isOn) return
      const { executor } = await init.openChain(switched(storage, number - 1, init))
      for (const [index, receipt] of executor.execute(block).block.receipts.entries()) {
        const change = changeOf(block.receipts[index]!, receipt)
        const hash = block.transactions[index]!.hashText
        if (change !== undefined) changed.push({ block: number, hash, change })
      }
    },
  })
  return changed
}

/** The storage with the rows of the extension, for reading. */
function switched(
  storage: TableStorage,
  height: number,
  { suite, rules }: ExecuteAgainInit,
): TableStorage {
  const tables = createBlockTables({ storage, parentNumber: height, hash: suite.hash, rules })
  enableEthereum(tables, { chainId: CHAIN_ID, balances: [], hasDirectCalls: true }, height)
  const { writes } = tables.finish(height)
  return {
    start: () => {},
    stop: () => {},
    select: (table, key) =>
      writes.find((one) => one.table === table && one.key === key)?.rows ??
      storage.select(table, key),
    commit: (batch) => storage.commit(batch),
    committedBlock: () => height,
    scan: () => storage.scan(),
  }
}

function changeOf(before: Receipt, after: Receipt): string | undefined {
  if (before.status !== after.status) {
    return `status ${statusMessage(after.status)} instead of ${statusMessage(before.status)}`
  }
  if (before.contractAddress !== after.contractAddress) return 'another contract address'
  if (before.status === 0 && !equalBytes(before.output, after.output)) return 'another output'
  return logsOf(before) === logsOf(after) ? undefined : 'other events'
}

const logsOf = ({ logs }: Receipt): string =>
  logs.map(({ address, topics, data }) => [address, ...topics.map(toHex), toHex(data)]).join(';')
