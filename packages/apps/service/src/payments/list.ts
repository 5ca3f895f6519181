/**
 * Payments that have happened, with the amounts that the viewing keys of the member read, and their evidence.
 * @module
 */
import { hasReason } from '@bcos-ts/common/internal'
import { discloseLogged, paymentsIn } from '@bcos-ts/privacy/internal'
import type { TransferFilter } from '@bcos-ts/protocol/internal/ports'
import { createEvidence, type TransactionReceipt } from '@bcos-ts/sdk'
import type { EvidenceFile, Page, Payment } from '../api/types.ts'
import type { Scope } from '../chain/action.ts'
import { fail, refuse, unlessOutage } from '../errors.ts'
import { gapsOf, PaymentReader, receiptOf, type ScopeWithOperations } from './payment-reader.ts'

/**
 * Evidence of a transaction needs a block after the transaction's own. This is how long to wait for one, which a busy
 * group makes in time.
 */
const SUCCESSOR_WAIT_MS = 2000
const READS_MAX = 20

export async function listPayments(
  scope: ScopeWithOperations,
  {
    all,
    limit,
    ...filter
  }: TransferFilter & { readonly all?: boolean | undefined; readonly limit: number },
  isWanted = async ({ kind }: Payment): Promise<boolean> =>
    all === true || filter.transaction !== undefined || kind !== 'succession',
): Promise<Page<Payment>> {
  const { group } = scope
  const { transaction } = filter
  const party = all || transaction !== undefined ? filter.party : await group.parties.ownAddresses()
  if (party?.length === 0) return { items: [] }
  const block =
    transaction === undefined ? undefined : (await receiptOf(group, transaction)).blockNumber
  const [reader, gaps] = [new PaymentReader(scope, scope.store), new Set<string>()]
  const items: Payment[] = []
  let next = filter.cursor
  // The node's index also lists transfers of invoices and other NFTs, which are skipped here. So filling one page can take
  // several reads.
  for (let reads = 0; reads < READS_MAX && items.length < limit; reads++) {
    const page = await group.client.index
      .transfers({
        ...filter,
        party,
        fromBlock: block,
        toBlock: block,
        cursor: next,
        limit: limit - items.length,
      })
      .catch(explainCursor)
    for (const gap of gapsOf(page)) gaps.add(gap)
    for (const one of (await reader.showAll(page.items)).filter((shown) => shown !== undefined))
      if (await isWanted(one)) items.push(one)
    next = page.next ?? undefined
    if (next === undefined) break
  }
  return { items, next, ...(gaps.size > 0 && { gaps: [...gaps] }) }
}

function explainCursor(error: unknown): never {
  if (hasReason(error, 'invalidCursor'))
    fail('SERVICE_INVALID_REQUEST', 'cursor: it is not from this list')
  throw error
}

export async function getEvidence(
  scope: Scope,
  hash: string,
  disclose: boolean,
): Promise<EvidenceFile> {
  const { group } = scope
  const { client, parties } = group
  const receipt = await receiptOf(group, hash)
  const { displayName } = await parties.ofAddress(receipt.from)
  const [, writer] = (await group.accounts().catch(unlessOutage))?.[0] ?? []
  const options = {
    names: displayName === undefined ? {} : { [receipt.from]: displayName },
    waitMs: SUCCESSOR_WAIT_MS,
  }
  // The evidence needs a later block, and an idle chain makes none. So let one of this member's accounts send a transaction
  // to cause one. If that fails, for example because the account may not write, try again without it.
  const evidence = await createEvidence(client, hash, { ...options, makeBlockWith: writer }).catch(
    (error: unknown) =>
      writer === undefined ? Promise.reject(error) : createEvidence(client, hash, options),
  )
  return {
    evidence: { ...evidence },
    ...(disclose && { disclosure: { ...(await disclosureOf(scope, receipt)) } }),
  }
}

async function disclosureOf(scope: Scope, receipt: TransactionReceipt): Promise<object> {
  const [logged, second] = paymentsIn(receipt)
  if (logged?.keys === undefined || second !== undefined)
    return refuse('forOperator', {
      message:
        'the transaction does not show exactly one hidden payment; use discloseHiddenPayment of the console',
    })
  const payments = new PaymentReader(scope)
  const reader = await payments.readerOf(logged)
  const { opened } = await payments.references.read(
    { ...receipt, ...logged.payment, sender: receipt.from },
    await scope.names.hiddenAsset(logged.payment.asset),
  )
  return discloseLogged(
    logged,
    reader ??
      refuse('noViewingKey', { message: 'no viewing key of this member reads the payment' }),
    opened,
  )
}
