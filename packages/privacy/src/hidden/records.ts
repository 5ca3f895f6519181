/**
 * Reads the records of hidden assets (protocol/hidden-transfers §11). They are rows, so they contain exactly the payments
 * that took effect, also those of contracts.
 * @module
 */
import { equalBytes } from '@bcos-ts/common'
import { ZERO_ADDRESS } from '@bcos-ts/protocol'
import { type HiddenPayment, readAmount } from './audit.ts'
import {
  assertVersion2,
  bareAddress,
  bytesOf,
  type HiddenAssetReader,
  integerOf,
  readAuditor,
} from './contract.ts'
import { publicViewingKey } from './keys.ts'

/** An issue comes from the zero address, and a withdrawal goes to it. */
export interface HiddenRecord extends HiddenPayment {
  readonly kind: 'issue' | 'payment' | 'withdrawal'
  readonly blockNumber: number
}

/** Both ends are included. By default, all blocks. */
export interface BlockRange {
  readonly fromBlock?: number
  readonly toBlock?: number
}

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
}

/** A record, and for a payment the points that encrypt its amount. */
type StoredRecord = readonly [record: HiddenRecord, amounts: Uint8Array]

/**
 * All payments, issues and withdrawals of an asset since it has version 2, by block. Their order within a block is not
 * that of their execution. Throws `PRIVACY_OLD_RULES` for version 1.
 */
export async function auditHiddenAsset(
  contract: HiddenAssetReader,
  { asset, viewingKey, fromBlock = 0, toBlock = Infinity }: HiddenAudit,
): Promise<readonly HiddenRecord[]> {
  const isAuditor = equalBytes(await readAuditor(contract, asset), publicViewingKey(viewingKey))
  await assertVersion2(contract, asset)
  const [holders, lastBlock] = await contract.read({
    signature: 'holderCount(string)',
    values: [asset],
    outputs: ['uint256', 'uint256'],
  })
  // All accounts are read up to the same block, while the chain grows.
  const range = { fromBlock, toBlock: Math.min(toBlock, Number(integerOf(lastBlock))) }
  const records: HiddenRecord[] = []
  for (let index = 0n; index < integerOf(holders); index++) {
    const call = { signature: 'holderAt(string,uint256)', values: [asset, index] }
    const owner = String((await contract.read({ ...call, outputs: ['address'] }))[0])
    const { count } = await countRecords(contract, asset, owner)
    for await (const [record, amounts] of newestFirst(contract, {
      asset,
      owner,
      count,
      ...range,
    })) {
      // A payment is in the records of both parties.
      if (record.kind === 'payment' && record.from !== owner) continue
      const isReadable = isAuditor && record.kind === 'payment'
      records.push(
        isReadable ? { ...record, amount: readAmount(amounts, viewingKey, 'auditor') } : record,
      )
    }
  }
  return records.toReversed().toSorted((a, b) => a.blockNumber - b.blockNumber)
}

/** Records of an account with the amounts that its owner reads, oldest first. */
export async function readOwnRecords(
  contract: HiddenAssetReader,
  list: RecordList,
  viewingKey: Uint8Array,
): Promise<readonly HiddenRecord[]> {
  const records: HiddenRecord[] = []
  for await (const [record, amounts] of newestFirst(contract, list)) {
    const reader = bareAddress(record.from) === bareAddress(list.owner) ? 'sender' : 'receiver'
    records.push({ ...record, amount: record.amount ?? readAmount(amounts, viewingKey, reader) })
  }
  return records.toReversed()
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

async function* newestFirst(
  contract: HiddenAssetReader,
  { asset, owner, count, fromBlock = 0, toBlock = Infinity }: RecordList,
): AsyncGenerator<StoredRecord> {
  for (let index = count - 1n; index >= 0n; index--) {
    const [block, sender, receiver, memo, amount, amounts] = await contract.read({
      signature: 'recordAt(string,address,uint256)',
      values: [asset, owner, index],
      outputs: ['uint256', 'address', 'address', 'bytes32', 'uint256', 'bytes'],
    })
    const blockNumber = Number(integerOf(block))
    if (blockNumber < fromBlock) return
    if (blockNumber > toBlock) continue
    const [from, to] = [String(sender), String(receiver)]
    const kind = kindOf(from, to)
    const record = { kind, blockNumber, asset, from, to, memo: String(memo) }
    yield [
      { ...record, amount: kind === 'payment' ? undefined : integerOf(amount) },
      bytesOf(amounts),
    ]
  }
}

function kindOf(from: string, to: string): HiddenRecord['kind'] {
  if (bareAddress(from) === ZERO_ADDRESS) return 'issue'
  return bareAddress(to) === ZERO_ADDRESS ? 'withdrawal' : 'payment'
}
