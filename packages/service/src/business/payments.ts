/**
 * Payments that have happened, with the amounts that the viewing keys of the member read, and their evidence.
 * @module
 */
import { Buffer } from 'node:buffer'
import { toHex } from '@bcos-ts/common'
import { hasReason } from '@bcos-ts/common/internal'
import { publicViewingKey } from '@bcos-ts/privacy'
import {
  discloseLogged,
  type LoggedPayment,
  paymentsIn,
  readAmount,
  readKeyRing,
} from '@bcos-ts/privacy/internal'
import { ZERO_ADDRESS } from '@bcos-ts/protocol'
import { pointsOf } from '@bcos-ts/protocol/internal/hidden'
import type { IndexedTransfer, TransferFilter } from '@bcos-ts/protocol/ports'
import { createEvidence, type TransactionReceipt } from '@bcos-ts/sdk'
import type { EvidenceFile, Page, Payment } from '../api/types.ts'
import { fail, unlessOutage } from '../errors.ts'
import type { Scope } from './action.ts'
import { amountText } from './amounts.ts'
import { assetIdOf } from './asset-claims.ts'
import type { Group } from './group.ts'

const NO_PARTY = `0x${ZERO_ADDRESS}`
/** In the order of their keys in the log of a payment. */
const READERS = ['sender', 'receiver', 'auditor'] as const
/** Evidence is final with a later block, which a busy group makes in this time. */
const SUCCESSOR_WAIT_MS = 2000
/** These gaps of the index do not concern a list of payments with amounts. */
const OTHER_GAPS: ReadonlySet<string> = new Set(['hidden-amounts', 'fees'])

interface Reader {
  readonly reader: (typeof READERS)[number]
  /** Its viewing key at the time of the payment. */
  readonly secret: Uint8Array
}

/** The role and the key with which this member reads a hidden payment. */
async function readerOf(
  group: Group,
  { payment, keys }: LoggedPayment,
): Promise<Reader | undefined> {
  const owned = group.keys.viewingKeys()
  const own = new Set((await group.parties.self()).accounts.map(({ address }) => address))
  const { asset } = payment
  for (const [at, reader] of READERS.entries()) {
    const owner = [payment.from, payment.to][at]
    if (owner !== undefined && !own.has(owner)) continue
    for (const viewingKey of owned.values()) {
      // An older payment does not name its keys, and a search with a wrong one is long.
      const isOther =
        keys === undefined &&
        owner !== undefined &&
        toHex(publicViewingKey(viewingKey)) !== (await presentKeyOf(group, asset, owner))
      const ring = isOther
        ? undefined
        : await readKeyRing(group.hidden, { asset, owner: owner ?? ZERO_ADDRESS, viewingKey })
      const secret = ring?.secretFor(keys && pointsOf(keys, at))
      if (secret !== undefined) return { reader, secret }
    }
  }
  return undefined
}

const presentKeyOf = async (group: Group, asset: string, owner: string): Promise<string> =>
  (
    await group.read(group.hidden.address, 'accountOf(string,address)', 'bytes', asset, owner)
  ).slice(2)

async function receiptOf({ client }: Group, hash: string): Promise<TransactionReceipt> {
  return (
    (await client.getTransactionReceipt(hash)) ??
    fail('SERVICE_NOT_FOUND', `no block of this group has the transaction ${hash}`)
  )
}

async function readHidden(
  group: Group,
  { transactionHash, encryptedAmount = '' }: IndexedTransfer,
) {
  // The points for the auditor begin with the commitment of the payment.
  const logged = paymentsIn(await receiptOf(group, transactionHash)).find(({ amounts }) =>
    encryptedAmount.includes(toHex(pointsOf(amounts, 0))),
  )
  const found = logged && (await readerOf(group, logged).catch(unlessOutage))
  return {
    units: logged && found && readAmount(logged.amounts, found.secret, found.reader),
    offer: logged?.payment.offer,
  }
}

/** The index gives an unusual name of a hidden asset as its bytes. */
const exactName = ({ asset = '' }: IndexedTransfer): string =>
  asset.startsWith('0x') ? Buffer.from(asset.slice(2), 'hex').toString() : asset

/** `undefined` for what is no money, such as an NFT. */
export async function shownPayment(
  { group, names }: Scope,
  transfer: IndexedTransfer,
): Promise<Payment | undefined> {
  const { standard, token, from, to, transactionHash: transaction } = transfer
  if (standard !== 'hidden' && standard !== 'erc20') return undefined
  const isHidden = standard === 'hidden'
  const assetId = assetIdOf({ id: isHidden ? exactName(transfer) : token, isHidden })
  const asset = await names.asset(assetId).catch(unlessOutage)
  const [payer, receiver] = await Promise.all(
    [from, to].map(async (one) =>
      one === NO_PARTY ? undefined : group.parties.ofAddress(one, () => transfer.time),
    ),
  )
  if (asset !== undefined && receiver?.isOwn === true) names.pinReceived(asset)
  const { units, offer } =
    transfer.isAmountHidden === true
      ? await readHidden(group, transfer)
      : { units: transfer.amount, offer: undefined }
  return {
    from: payer,
    to: receiver,
    asset: asset?.name ?? assetId,
    assetId,
    issuer: asset?.issuer,
    ...(units !== undefined && {
      amount: amountText(units, asset ?? { decimals: 0 }),
      smallestUnits: String(units),
    }),
    offer,
    transaction,
    block: transfer.blockNumber,
    time: new Date(transfer.time).toISOString(),
  }
}

export async function listPayments(
  scope: Scope,
  { all = false, ...filter }: TransferFilter & { readonly all?: boolean | undefined },
  show: typeof shownPayment = shownPayment,
): Promise<Page<Payment>> {
  const { group } = scope
  const { transaction } = filter
  const party = all || transaction !== undefined ? undefined : await group.parties.ownAddresses()
  if (party?.length === 0) return { items: [] }
  const block =
    transaction === undefined ? undefined : (await receiptOf(group, transaction)).blockNumber
  const page = await group.client.index
    .transfers({ ...filter, party, fromBlock: block, toBlock: block })
    .catch((error: unknown) => {
      if (hasReason(error, 'invalidCursor'))
        fail('SERVICE_INVALID_REQUEST', 'cursor: it is not from this list')
      throw error
    })
  const items: (Payment | undefined)[] = []
  for (const transfer of page.items) items.push(await show(scope, transfer))
  const gaps =
    page.gaps?.filter(({ kind }) => !OTHER_GAPS.has(kind)).map(({ reason }) => reason) ?? []
  return {
    items: items.filter((one) => one !== undefined),
    next: page.next ?? undefined,
    ...(gaps.length > 0 && { gaps }),
  }
}

export async function getEvidence(
  { group }: Scope,
  hash: string,
  disclose: boolean,
): Promise<EvidenceFile> {
  const { client, parties } = group
  const receipt = await receiptOf(group, hash)
  const { displayName } = await parties.ofAddress(receipt.from)
  const [, writer] = (await group.accounts().catch(unlessOutage))?.[0] ?? []
  const options = {
    names: displayName === undefined ? {} : { [receipt.from]: displayName },
    waitMs: SUCCESSOR_WAIT_MS,
  }
  // On an idle chain, an account makes the later block, provided that it may write.
  const evidence = await createEvidence(client, hash, { ...options, makeBlockWith: writer }).catch(
    (error: unknown) =>
      writer === undefined ? Promise.reject(error) : createEvidence(client, hash, options),
  )
  return {
    evidence: { ...evidence },
    ...(disclose && { disclosure: { ...(await disclosureOf(group, receipt)) } }),
  }
}

async function disclosureOf(group: Group, receipt: TransactionReceipt): Promise<object> {
  const [logged, second] = paymentsIn(receipt)
  if (logged?.keys === undefined || second !== undefined)
    return fail(
      'SERVICE_REFUSED',
      'the transaction does not show exactly one hidden payment; use discloseHiddenPayment of the console',
    )
  const reader = await readerOf(group, logged)
  return discloseLogged(
    logged,
    reader ?? fail('SERVICE_REFUSED', 'no viewing key of this member reads the payment'),
  )
}
