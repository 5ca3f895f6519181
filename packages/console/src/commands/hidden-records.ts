/**
 * Tables of the payments, issues and withdrawals of hidden assets.
 * @module
 */
import {
  auditHiddenAsset,
  HIDDEN_ASSET_ADDRESS,
  hiddenAssetVersion,
  type HiddenAudit,
  type HiddenRecord,
  readHiddenPayment,
} from '@bcos-ts/privacy'
import type { NativeContract } from '@bcos-ts/sdk'
import type { Output } from '../output.ts'

const INCOMPLETE = 'payments by contracts, issues and withdrawals are missing here'

export function oldRulesWarning(asset: string): string {
  return `${asset} has the unsafe version 1 of the rules; its issuer can run upgradeHiddenAsset`
}

export function recordsOutput(records: readonly HiddenRecord[], warning?: string): Output {
  const rows = records.map(({ blockNumber, from, to, amount = 'not for this key', kind, memo }) => {
    return [blockNumber, from, to, String(amount), kind, /^0x0*$/.test(memo) ? '' : memo]
  })
  const head = ['block', 'from', 'to', 'amount', 'kind', 'memo']
  if (warning === undefined) {
    return { kind: 'table', head, rows, empty: 'These blocks contain no payments.' }
  }
  return { kind: 'table', head, rows, empty: `No payments were found. ${warning}`, footer: warning }
}

/** The records, and before them what the transactions show of the time with version 1. */
export async function auditOutput(
  contract: NativeContract,
  audit: Required<HiddenAudit>,
): Promise<Output> {
  const { asset, fromBlock, toBlock } = audit
  const { version, since } = await hiddenAssetVersion(contract, asset)
  if (version === 1) {
    const warning = `Warning: ${oldRulesWarning(asset)}. Until then, ${INCOMPLETE}.`
    return recordsOutput(await unrecordedPayments(contract, audit), warning)
  }
  const records = await auditHiddenAsset(contract, audit)
  if (since === 0 || since < fromBlock) return recordsOutput(records)
  const before = await unrecordedPayments(contract, { ...audit, toBlock: Math.min(toBlock, since) })
  const warning = `Warning: up to its upgrade in block ${since}, ${INCOMPLETE}.`
  return recordsOutput([...before, ...records], warning)
}

/** Payments in successful transactions to the contract. Those with a log have a record too. */
async function unrecordedPayments(
  { client }: NativeContract,
  { asset, viewingKey, fromBlock, toBlock }: Required<HiddenAudit>,
): Promise<readonly HiddenRecord[]> {
  const access = { viewingKey, asset, as: 'auditor', suite: await client.suite() } as const
  const payments: HiddenRecord[] = []
  for (let blockNumber = fromBlock; blockNumber <= toBlock; blockNumber++) {
    const { transactions } = await client.getFullBlock(blockNumber)
    for (const { to, input, hash } of transactions) {
      if (to !== `0x${HIDDEN_ASSET_ADDRESS}`) continue
      const receipt = await client.getTransactionReceipt(hash)
      if (receipt?.status !== 0 || receipt.logs.length > 0) continue
      const payment = readHiddenPayment(input, access)
      if (payment !== undefined) payments.push({ ...payment, kind: 'payment', blockNumber })
    }
  }
  return payments
}
