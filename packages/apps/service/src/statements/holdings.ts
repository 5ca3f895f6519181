/**
 * Reads the balance that an address had after a block, from the state of the asset's contract. The movements of a statement come
 * from the index and from receipts, so the two sources check each other.
 * @module
 */
import { bareHex, bytesToBigInt, isBcosError } from '@bcos-ts/common/internal'
import {
  countRecords,
  hiddenAssetVersion,
  HiddenWallet,
  readAccount,
  readRecord,
} from '@bcos-ts/privacy/internal'
import { everyItem } from '@bcos-ts/sdk'
import type { Freshness } from '../chain/freshness.ts'
import type { Group } from '../chain/group.ts'
import type { KnownAsset } from '../chain/names.ts'
import { refuse, unlessRefused } from '../errors.ts'
import type { PaymentReader } from '../payments/payment-reader.ts'
import { type Journal, padded } from '../store/journal.ts'
import { PastContract, unlessForgotten } from './past-state.ts'
import { type Checkpoint, openSum, sealSum } from './sealed-sums.ts'

/** What all parts of the code for one account statement share: the group, the asset, the journal and the reader of payments. */
export interface Books {
  readonly group: Group
  readonly journal: Journal
  readonly freshness: Freshness
  readonly reader: PaymentReader
  readonly asset: KnownAsset
}

const RECORDS_A_CHECKPOINT = 16

const balanceCall = (owner: string) => ({
  signature: 'balanceOf(address)',
  values: [owner],
  outputs: ['uint256'],
})

export function refuseUnreadable({ name }: KnownAsset, block: number): never {
  return refuse('noViewingKey', {
    message: `no viewing key of this member reads an amount of ${name} in block ${block}. A statement needs the key that the account or the auditor had then, as a file in the folder keys`,
  })
}

/**
 * Returns the balance of an address after a block. For a hidden asset, that includes received payments that are not yet
 * spendable, and money that is locked in offers.
 */
export async function balanceAt(
  books: Books,
  owner: string,
  block: number,
  side: 'opening' | 'closing',
): Promise<bigint> {
  if (block === 0) return 0n
  const { isHidden } = books.asset
  const stored = await (isHidden ? hiddenBalance : tokenBalance)(books, owner, block).catch(
    unlessForgotten,
  )
  if (stored !== undefined) return stored
  if (isHidden) return sumOfRecords(books, owner, block)
  // The token's state at that block is unavailable, so sum its transfers. The opening balance is summed from the first
  // block, and the closing one backwards from the present balance. If the index lacks a transfer, the statement then fails
  // to add up, instead of being silently wrong.
  return side === 'opening'
    ? sumOfTransfers(books, owner, { toBlock: block })
    : fromPresentBalance(books, owner, block)
}

/** Reads a token balance at a past block. `undefined` if the token refuses the call, as a frozen one does. */
async function tokenBalance(
  { group, asset }: Books,
  owner: string,
  block: number,
): Promise<bigint | undefined> {
  const token = new PastContract(group, block, bareHex(asset.id))
  const output = await token.readOutput(balanceCall(owner)).catch(unlessRefused)
  // Before its creation, a token contract answers with no bytes, which gives a balance of 0.
  return output && bytesToBigInt(output.subarray(0, 32))
}

async function sumOfTransfers(
  { group, asset }: Books,
  party: string,
  blocks: { readonly fromBlock?: number; readonly toBlock: number },
): Promise<bigint> {
  let sum = 0n
  for await (const one of everyItem(group.client.index.transfers, {
    ...blocks,
    party,
    token: asset.id,
  }))
    sum += BigInt(one.amount) * signOf(one, party)
  return sum
}

const signOf = ({ from, to }: Readonly<Record<'from' | 'to', string>>, owner: string): bigint =>
  BigInt(to === owner) - BigInt(from === owner)

async function fromPresentBalance(books: Books, owner: string, block: number): Promise<bigint> {
  const { group, asset, freshness } = books
  const { client, hidden } = group
  const { data } = group.unsigned(asset.id, balanceCall(owner))
  const {
    status,
    output,
    blockNumber: toBlock,
  } = await client.call(hidden.account.address, bareHex(asset.id), data)
  if (status !== 0) refuse('noBalances', { asset: asset.name })
  await freshness.assertIndexed(toBlock)
  const later = await sumOfTransfers(books, owner, { fromBlock: block + 1, toBlock })
  return bytesToBigInt(output.subarray(0, 32)) - later
}

/**
 * Decrypts a hidden balance at a past block. `undefined` without the account's own viewing key, because the chain encrypts no
 * balance for the auditor.
 */
async function hiddenBalance(
  { group, asset: { id: asset }, reader }: Books,
  owner: string,
  block: number,
): Promise<bigint | undefined> {
  const past = new PastContract(group, block)
  const account = await readAccount(past, asset, owner).catch(unlessRefused)
  if (account === undefined) return 0n
  const viewingKey = await reader.keys.secretOf({ asset, owner }, account.viewingKey)
  if (viewingKey === undefined) return undefined
  const contract = {
    account: { address: bareHex(owner) },
    read: past.read.bind(past),
    write: () => refuse('forOperator', { message: 'a statement only reads' }),
  }
  try {
    const {
      available,
      pending,
      locked = 0n,
    } = await new HiddenWallet({ contract, asset, viewingKey }).balance()
    return available + pending + locked
  } catch (error) {
    // The balance cannot be decrypted if another program has spent from the account without storing the encrypted copy of
    // the remaining balance that wallets read.
    if (isBcosError(error, 'PRIVACY_UNKNOWN_BALANCE') || isBcosError(error, 'SDK_CALL_FAILED'))
      return undefined
    throw error
  }
}

const prefixOf = ({ group, asset }: Books, owner: string): string =>
  `sealedSums/${group.number}/${owner}/${encodeURIComponent(asset.id)}/`

/**
 * Stores a running sum of an account's hidden payments, with the hash of `block`, which contains the last of them. If
 * the chain is later restored and has other payments up to there, that hash differs, and the sum is not used.
 */
async function keepCheckpoint(
  books: Books,
  owner: string,
  block: number,
  { count, sum }: Checkpoint,
): Promise<void> {
  const key = prefixOf(books, owner) + padded(block)
  const hash = await books.group.client.getBlockHashByNumber(block)
  const entry = sealSum(books.reader.readings, key, { hash, count, sum })
  if (entry !== undefined) void books.journal.write([[key, entry]])
}

async function lastCheckpoint(books: Books, owner: string, block: number): Promise<Checkpoint> {
  const { group, journal, reader } = books
  const prefix = prefixOf(books, owner)
  const range = { gt: prefix, lt: prefix + padded(block + 1), reverse: true }
  for await (const [key, entry] of journal.entries(range)) {
    const kept = openSum(reader.readings, key, entry)
    if (kept === undefined) continue
    if (kept.hash === (await group.client.getBlockHashByNumber(Number(key.slice(prefix.length)))))
      return kept
  }
  return { count: 0, sum: 0n }
}

/**
 * Computes a hidden balance by summing the contract's record of each payment. The journal keeps an encrypted running sum, so few
 * records are read again.
 */
async function sumOfRecords(books: Books, owner: string, block: number): Promise<bigint> {
  const { group, asset, reader } = books
  const place = { asset: asset.id, owner }
  if ((await reader.keys.present(place)) === undefined) return 0n
  await assertRecorded(books, owner)
  const { count: all } = await countRecords(group.hidden, asset.id, owner)
  let { count, sum } = await lastCheckpoint(books, owner, block)
  let last: number | undefined
  while (count < all) {
    const stored = await readRecord(group.hidden, place, count)
    if (stored.record.blockNumber > block) break
    last = stored.record.blockNumber
    const units = (await reader.unitsOfRecord(stored, owner)) ?? refuseUnreadable(asset, last)
    sum += units * signOf(stored.record, owner)
    if (++count % RECORDS_A_CHECKPOINT === 0)
      await keepCheckpoint(books, owner, last, { count, sum })
  }
  if (last !== undefined) await keepCheckpoint(books, owner, last, { count, sum })
  return sum
}

/**
 * Throws if the account has payments from before the hidden asset was upgraded to version 2. The contract has stored no
 * records of those, so the balance cannot be computed by summing its records.
 */
async function assertRecorded(
  { group: { client, hidden }, asset }: Books,
  party: string,
): Promise<void> {
  const { version, since } = await hiddenAssetVersion(hidden, asset.id)
  if (version === 2 && since === 0) return
  const filter = { party, token: `0x${hidden.address}`, toBlock: version === 2 ? since : undefined }
  for await (const one of everyItem(client.index.transfers, filter))
    if (one.asset === asset.id) refuse('oldPayments', { asset: asset.name })
}
