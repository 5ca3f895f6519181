/**
 * Tables of the payments, issues and withdrawals of hidden assets.
 * @module
 */
import {
  HIDDEN_ASSET_ADDRESS,
  hiddenAssetVersion,
  type HiddenAudit,
  type HiddenBacking,
  type HiddenEvent,
  type HiddenRecord,
  readHiddenPayment,
  reportHiddenAsset,
} from '@bcos-ts/privacy/internal'
import type { NativeContract } from '@bcos-ts/sdk'
import type { Output } from '../output.ts'
import type { Listing } from './hidden-shared.ts'

type Row = readonly (string | number)[]

const HEAD = ['block', 'from', 'to', 'amount', 'kind', 'memo']
export const UNREADABLE = 'not for this key'
const INCOMPLETE = 'payments by contracts, issues and withdrawals are missing here'

export function oldRulesWarning(asset: string): string {
  return `${asset} has the unsafe version 1 of the rules; its issuer can run upgradeHiddenAsset`
}

export function backingText(backing: HiddenBacking | undefined): string {
  if (backing === undefined) return 'none: the issuer can create units at will'
  const locks = (backing.restrictions ?? []).map(({ of, isFrozen, writers }) => {
    const list =
      writers.length === 0
        ? []
        : [`only ${writers.join(', ')} may use the ${of} (undo: revokeContractWritePermission)`]
    return `LOCKED: ${[...(isFrozen ? [`the ${of} is frozen (undo: unfreezeContract)`] : []), ...list].join(', and ')}`
  })
  return [...locks, reserveText(backing)].join('; ')
}

function reserveText({ token, reserve, owed = 0n }: HiddenBacking): string {
  if (reserve === undefined)
    return `UNKNOWN: the vault or its token ${token} does not answer, and may be frozen`
  const held = `the vault has ${reserve} of ${token} and owes ${owed}`
  return reserve < owed ? `SHORT by ${owed - reserve}: ${held}` : held
}

/** With the numbers for discloseHiddenPayment, where the group has it. */
export function historyOutput(records: readonly HiddenRecord[]): Output {
  if (records[0]?.index === undefined) return tableOf(HEAD, records.map(rowOf))
  const rows = records.map((one) => rowOf(one).concat(one.index ?? '', one.offer ?? ''))
  return tableOf([...HEAD, 'record', 'offer'], rows)
}

function rowOf({ blockNumber, from, to, amount, kind, memo }: HiddenRecord | HiddenEvent): Row {
  return [
    blockNumber,
    from,
    to,
    String(amount ?? UNREADABLE),
    kind,
    /^0x0*$/.test(memo) ? '' : memo,
  ]
}

/** The column of amounts has only money that has changed its owner. */
function eventRow(event: HiddenEvent): Row {
  const { isMovement, offer, amount = 'a hidden amount', detail = '' } = event
  if (isMovement) return [...rowOf(event), detail]
  return [...rowOf(event).with(3, ''), offer === undefined ? detail : `${amount} for ${detail}`]
}

function tableOf(head: readonly string[], rows: readonly Row[], warning?: string): Output {
  if (warning === undefined) {
    return { kind: 'table', head, rows, empty: 'These blocks contain no payments.' }
  }
  return { kind: 'table', head, rows, empty: `No payments were found. ${warning}`, footer: warning }
}

/** The records, and before them what the transactions show of the time with version 1. */
export async function auditOutput(contract: NativeContract, audit: Listing): Promise<Output> {
  const { asset, fromBlock, toBlock } = audit
  const { version, since } = await hiddenAssetVersion(contract, asset)
  if (version === 1) {
    const warning = `Warning: ${oldRulesWarning(asset)}. Until then, ${INCOMPLETE}.`
    return tableOf(HEAD, (await unrecordedPayments(contract, audit)).map(rowOf), warning)
  }
  const { events, backing, hasSettlement } = await reportHiddenAsset(contract, audit)
  const isWhole = since === 0 || since < fromBlock
  const before = isWhole
    ? []
    : await unrecordedPayments(contract, { ...audit, toBlock: Math.min(toBlock, since) })
  const warning = isWhole
    ? undefined
    : `Warning: up to its upgrade in block ${since}, ${INCOMPLETE}.`
  if (!hasSettlement) return tableOf(HEAD, [...before, ...events].map(rowOf), warning)
  // A row, so that programs get it too.
  const kind = backing?.isCovered === true ? 'reserve' : 'shortfall'
  const reserve = backing === undefined ? [] : [['', '', '', '', kind, '', backingText(backing)]]
  const rows = [...before.map((one) => rowOf(one).concat('')), ...events.map(eventRow), ...reserve]
  return tableOf([...HEAD, 'detail'], rows, warning)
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
