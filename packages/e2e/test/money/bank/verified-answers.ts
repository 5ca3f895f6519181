/**
 * Reads a transaction and the receipts of its block with a client that verifies, from an honest node and from one that lies.
 * @module
 */
import { Buffer } from 'node:buffer'
import { deflateSync, inflateSync } from 'node:zlib'
import { isBcosError, messageOf } from '@bcos-ts/common/internal'
import { Client, type Transport } from '@bcos-ts/sdk'
import type { Books, Entry } from './books.ts'
import type { Report } from './findings.ts'

/** Reports the first transaction of a batch with another status: a failed payment as made, or the reverse. */
function withFalseStatus(answer: unknown): string {
  const text = inflateSync(Buffer.from(String(answer), 'base64')).toString()
  const lie = text.replace(/"status":"(\w+)"/, (_, was) => `"status":"0x${was === '0x0' ? 16 : 0}"`)
  return deflateSync(lie).toString('base64')
}

export async function readVerified({ group }: Books, entry: Entry, report: Report): Promise<void> {
  const { hash, blockNumber, blockHash } = entry.transaction
  const honest = group.client.transport
  const lying: Transport = {
    request: async (method, params) => {
      const answer = await honest.request(method, params)
      return method.startsWith('getBatchReceipts') ? withFalseStatus(answer) : answer
    },
    close: async () => {},
  }
  const init = {
    groupId: group.id,
    suite: await group.client.suite(),
    verify: { trusted: { number: blockNumber, hash: blockHash } },
  }
  try {
    const client = new Client({ ...init, transport: honest })
    await client.getTransactionReceipt(hash)
    await client.getBatchReceiptsByBlockNumberAndRange(blockNumber)
  } catch (error) {
    // A node that has started from a snapshot may lack the block.
    if (!isBcosError(error, 'SDK_RPC_ERROR'))
      report('evidence', 'a true answer is refused', messageOf(error))
    return
  }
  try {
    await new Client({ ...init, transport: lying }).getBatchReceiptsByBlockNumberAndRange(
      blockNumber,
    )
    report('evidence', 'a false receipt is verified', `block ${blockNumber}`)
  } catch (error) {
    if (!isBcosError(error)) throw error
  }
}
