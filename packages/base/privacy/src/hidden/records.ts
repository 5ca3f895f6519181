/**
 * Reads the records of hidden assets (protocol/hidden-transfers §11). They are rows, so they contain exactly the payments
 * that took effect, also those of contracts.
 * @module
 */
import { toHex } from '@bcos-ts/common'
import type { DecodedAbiValue } from '@bcos-ts/protocol/abi'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { POINT_BYTES } from '../curve/points.ts'
import { type KeyRing, readKeyRing } from '../settlement/key-ring.ts'
import { type HiddenPayment, type PaymentReader, readAmount } from './audit.ts'
import {
  assertVersion2,
  bareAddress,
  bytesOf,
  type HiddenAssetReader,
  integerOf,
  readIfKnown,
} from './contract.ts'

/** The number of records in one cached page. */
const PAGE = 64
const AMOUNT_DIGITS = 20

const FIELDS = ['uint256', 'address', 'address', 'bytes32', 'uint256', 'bytes']
const RECORD_AT = { signature: 'recordAt(string,address,uint256)', outputs: FIELDS }
/** The same with the keys and the offer, in a group with the extension `hidden_settlement`. */
export const PAYMENT_AT: { readonly signature: string; readonly outputs: readonly string[] } = {
  signature: 'paymentAt(string,address,uint256)',
  outputs: [...FIELDS, 'bytes', 'bytes32'],
}

/** An issue comes from the zero address, and a withdrawal goes to it. */
export interface HiddenRecord extends HiddenPayment {
  readonly kind: 'issue' | 'payment' | 'withdrawal'
  readonly blockNumber: number
  /** Its position in the account's list; in an audit, in the sender's. Only with the extension `hidden_settlement`. */
  readonly index?: number
  /** The id of the offer that the payment has settled. */
  readonly offer?: string
}

/** Both ends are included. By default, all blocks. */
export interface BlockRange {
  readonly fromBlock?: number
  readonly toBlock?: number
}

/**
 * Gives the place that keeps some decrypted records, the last of which is in this block. A place must belong to the name, to
 * the node, to the hash of that block and to the viewing key. It must keep its text secret, and return it unchanged or not at all.
 */
export type RecordMemory = (
  block: number,
  name: string,
) => Promise<{ readonly text: string | undefined; keep(text: string): void } | undefined>

/** The asset and the blocks whose payments an auditor reads. */
export interface HiddenAudit extends BlockRange {
  readonly asset: string
  /** Of the auditor. With another key, the amounts of payments are `undefined`. */
  readonly viewingKey: Uint8Array
}

/** The first `count` records of an account. */
interface RecordList extends BlockRange {
  readonly asset: string
  readonly owner: string
  readonly count: bigint
  readonly memory?: RecordMemory | undefined
}

/** A record, and for a payment the points that encrypt its amount. */
export interface StoredRecord {
  readonly record: HiddenRecord
  readonly amounts: Uint8Array
  /** The public keys of that time, if they can have changed. */
  readonly ownerKey: Uint8Array | undefined
  readonly auditorKey: Uint8Array | undefined
}

/**
 * All payments, issues and withdrawals of an asset since it has version 2, by block. Their order within a block is not
 * that of their execution. Throws `PRIVACY_OLD_RULES` for version 1.
 */
export async function auditHiddenAsset(
  contract: HiddenAssetReader,
  {
    asset,
    viewingKey,
    fromBlock = 0,
    toBlock = Infinity,
    memory,
  }: HiddenAudit & { readonly memory?: RecordMemory },
): Promise<readonly HiddenRecord[]> {
  const keys = await readKeyRing(contract, { asset, owner: ZERO_ADDRESS, viewingKey })
  await assertVersion2(contract, asset)
  const { holders, lastBlock } = await readHolders(contract, asset)
  // All accounts are read up to the same block, while the chain grows.
  const range = { fromBlock, toBlock: Math.min(toBlock, lastBlock) }
  const records: HiddenRecord[] = []
  for (const owner of holders) {
    const { count } = await countRecords(contract, asset, owner)
    const list = { asset, owner, count, memory, ...range }
    for await (const record of newestFirst(contract, list, keys, 'audit')) records.push(record)
  }
  return records.toReversed().toSorted((a, b) => a.blockNumber - b.blockNumber)
}

/** The accounts of an asset, and the last complete block. */
export async function readHolders(
  contract: HiddenAssetReader,
  asset: string,
): Promise<{ readonly holders: readonly string[]; readonly lastBlock: number }> {
  const [count, lastBlock] = await contract.read({
    signature: 'holderCount(string)',
    values: [asset],
    outputs: ['uint256', 'uint256'],
  })
  const holders: string[] = []
  for (let index = 0n; index < integerOf(count); index++) {
    const call = { signature: 'holderAt(string,uint256)', values: [asset, index] }
    holders.push(String((await contract.read({ ...call, outputs: ['address'] }))[0]))
  }
  return { holders, lastBlock: Number(lastBlock) }
}

/** Records of an account with the amounts that its owner or the auditor reads, oldest first. */
export async function readOwnRecords(
  contract: HiddenAssetReader,
  list: RecordList,
  viewingKey: Uint8Array,
  as?: 'auditor',
): Promise<readonly HiddenRecord[]> {
  const owner = as === 'auditor' ? ZERO_ADDRESS : list.owner
  const keys = await readKeyRing(contract, { asset: list.asset, owner, viewingKey })
  const records: HiddenRecord[] = []
  for await (const record of newestFirst(contract, list, keys, as ?? 'owner')) records.push(record)
  return records.toReversed()
}

export function roleOf({ from }: Pick<HiddenRecord, 'from'>, owner: string): PaymentReader {
  return bareAddress(from) === bareAddress(owner) ? 'sender' : 'receiver'
}

/** What the readable records have added to the account. */
export function sumOfRecords(records: readonly HiddenRecord[], owner: string): bigint {
  let sum = 0n
  for (const { from, to, amount = 0n } of records) {
    if (bareAddress(to) === bareAddress(owner)) sum += amount
    if (bareAddress(from) === bareAddress(owner)) sum -= amount
  }
  return sum
}

function opened(stored: StoredRecord, keys: KeyRing, reader: PaymentReader): HiddenRecord {
  const { record, amounts } = stored
  const key = keys.secretFor(reader === 'auditor' ? stored.auditorKey : stored.ownerKey)
  return { ...record, amount: record.amount ?? (key && readAmount(amounts, key, reader)) }
}

/** The number of records of an account, and that of its pending payments at the same moment. */
export async function countRecords(
  contract: HiddenAssetReader,
  asset: string,
  owner: string,
): Promise<{ readonly count: bigint; readonly payments: bigint }> {
  const [count, payments] = await contract.read({
    signature: 'recordCount(string,address)',
    values: [asset, owner],
    outputs: ['uint256', 'uint256'],
  })
  return { count: integerOf(count), payments: integerOf(payments) }
}

/** A payment is in the records of both parties, so an `audit` takes only that of the sender. */
async function* newestFirst(
  contract: HiddenAssetReader,
  { asset, owner, count, fromBlock = 0, toBlock = Infinity, memory }: RecordList,
  keys: KeyRing,
  view: 'owner' | 'auditor' | 'audit',
): AsyncGenerator<HiddenRecord> {
  const call = keys.hasSettlement ? PAYMENT_AT : RECORD_AT
  const read = async (index: number): Promise<StoredRecord> =>
    storedRecordOf(asset, index, await contract.read({ ...call, values: [asset, owner, index] }))
  const open = (page: readonly StoredRecord[]): readonly HiddenRecord[] =>
    page
      .filter(
        ({ record }) => view !== 'audit' || record.kind !== 'payment' || record.from === owner,
      )
      .map((one) => opened(one, keys, view === 'owner' ? roleOf(one.record, owner) : 'auditor'))
  let end = await countUpTo(toBlock, Number(count), read)
  const start = await countUpTo(fromBlock - 1, end, read)
  while (end > start) {
    const first = Math.max(start, PAGE * Math.floor((end - 1) / PAGE))
    const page = [await read(end - 1)]
    const newest = textOf([page[0]!.record]) + toHex(page[0]!.amounts)
    const name = [view, call.signature, owner, first, end, newest].join(' ')
    const place = await memory?.(page[0]!.record.blockNumber, name)
    if (place?.text === undefined) {
      for (let index = end - 2; index >= first; index--) page.push(await read(index))
      const records = open(page)
      // An unreadable payment may become readable through a later link between keys.
      if (records.every(({ amount }) => amount !== undefined)) place?.keep(textOf(records))
      yield* records
    } else {
      yield* recordsIn(place.text)
    }
    end = first
  }
}

/** How many of the first `count` records are in this block or an earlier one. The search begins with the newest. */
async function countUpTo(
  block: number,
  count: number,
  read: (index: number) => Promise<StoredRecord>,
): Promise<number> {
  if (block === Infinity) return count
  let [low, high] = [0, block < 0 ? 0 : count]
  for (let step = 1; low < high; step *= 2) {
    const index = Math.max(high - step, Math.floor((low + high) / 2))
    if ((await read(index)).record.blockNumber <= block) low = index + 1
    else high = index
  }
  return low
}

/** Its length does not depend on the amounts. */
const textOf = (records: readonly HiddenRecord[]): string =>
  JSON.stringify(records, (key, value) =>
    key === 'amount' ? String(value).padStart(AMOUNT_DIGITS, '0') : value,
  )

const recordsIn = (text: string): readonly HiddenRecord[] =>
  JSON.parse(text, (key, value) => (key === 'amount' ? BigInt(value) : value))

/** One record of an account, with its amount still encrypted. */
export async function readRecord(
  contract: HiddenAssetReader,
  { asset, owner }: Pick<RecordList, 'asset' | 'owner'>,
  index: number,
): Promise<StoredRecord> {
  const values = [asset, owner, index]
  const found = await readIfKnown(contract, { ...PAYMENT_AT, values })
  return storedRecordOf(asset, index, found ?? (await contract.read({ ...RECORD_AT, values })))
}

/** From the answer of `recordAt` or `paymentAt`. */
export function storedRecordOf(
  asset: string,
  index: number,
  values: readonly DecodedAbiValue[],
): StoredRecord {
  const [block, sender, receiver, memo, amount, amounts, both, offer] = values
  const [from, to] = [String(sender), String(receiver)]
  const kind = kindOf(from, to)
  const keys = both === undefined ? undefined : bytesOf(both)
  return {
    record: {
      kind,
      blockNumber: Number(block),
      asset,
      from,
      to,
      memo: String(memo),
      amount: kind === 'payment' ? undefined : integerOf(amount),
      ...(keys && { index }),
      ...(keys && integerOf(offer) !== 0n && { offer: String(offer) }),
    },
    amounts: bytesOf(amounts),
    ownerKey: keys?.subarray(0, POINT_BYTES),
    auditorKey: keys?.subarray(POINT_BYTES),
  }
}

function kindOf(from: string, to: string): HiddenRecord['kind'] {
  if (bareAddress(from) === ZERO_ADDRESS) return 'issue'
  return bareAddress(to) === ZERO_ADDRESS ? 'withdrawal' : 'payment'
}
