import { bareHex, isBcosError } from '@bcos-ts/common/internal'
import { type CryptoSuite, type Receipt, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { HIDDEN_ASSET_ADDRESS } from '@bcos-ts/protocol/internal/hidden'
import type { BlockSource, SourceBlock } from '../block-source.ts'
import { IndexUnavailableError } from '../errors.ts'
import { type GroupTraits, findGaps, visibleNotes } from './without-notes.ts'

/** Blocks that are requested before they are needed. */
const PREFETCH = 4
/** Receipts that are requested together from a node before 2.7. */
const RECEIPTS_AT_ONCE = 32

/** A receipt as the SDK reads it. */
interface ClientReceipt extends Pick<Receipt, 'status' | 'output' | 'contractAddress' | 'logs'> {
  readonly transactionHash: string
}

/** What a source needs of a `Client` of the SDK. */
export interface BlockClient {
  getBlockNumber(): Promise<number>
  getBlockHashByNumber(number: number): Promise<string>
  getFullBlock(number: number): Promise<{
    readonly hash: string
    readonly parentHash: string
    readonly timestamp: bigint
    readonly transactions: readonly {
      readonly hash: string
      readonly from: string
      readonly to: string
      readonly input: Uint8Array
      readonly extraData: Uint8Array
    }[]
  }>
  getBatchReceiptsByBlockNumberAndRange(
    number: number,
  ): Promise<{ readonly receipts: readonly ClientReceipt[] }>
  getTransactionReceipt(hash: string): Promise<ClientReceipt | undefined>
  getCode?(address: string): Promise<Uint8Array>
  getEthereumChainId?(): Promise<number | undefined>
  call?(from: string, to: string, data: Uint8Array): Promise<{ readonly status: number }>
  suite?(): Promise<CryptoSuite>
}

/** The blocks of any node of 2.x, through its JSON-RPC. The node is trusted, and reports nothing that only execution shows. */
export function rpcSource(client: BlockClient): BlockSource {
  const requested = new Map<number, Promise<SourceBlock>>()
  let height = 0
  /** Read after the height, so they apply to all blocks up to it. */
  let traits: Promise<GroupTraits> | undefined
  const traitsOf = () => (traits ??= readTraits(client))
  return {
    hasRows: false,
    height: async () => {
      height = await client.getBlockNumber()
      traits = undefined
      return height
    },
    has: async (number, hash) => bareHex(await client.getBlockHashByNumber(number)) === hash,
    codeOf: (address) => client.getCode?.(address) ?? new Uint8Array(),
    block: async (number) => {
      for (let next = number; next <= Math.min(number + PREFETCH, height); next++) {
        if (requested.has(next)) continue
        const block = readBlock(client, next, traitsOf)
        // The error is reported when the block is needed.
        block.catch(() => {})
        requested.set(next, block)
      }
      try {
        return await (requested.get(number) ?? readBlock(client, number, traitsOf))
      } catch (error) {
        requested.clear()
        throw error
      } finally {
        requested.delete(number)
      }
    },
  }
}

async function readBlock(
  client: BlockClient,
  number: number,
  traitsOf: () => Promise<GroupTraits>,
): Promise<SourceBlock> {
  const { hash, parentHash, timestamp, transactions } = await client.getFullBlock(number)
  const hashes = transactions.map((one) => one.hash)
  const receipts = hashes.length === 0 ? [] : await receiptsOf(client, number, hashes)
  if (
    receipts.length !== hashes.length ||
    receipts.some((one, at) => one?.transactionHash !== hashes[at])
  ) {
    throw new IndexUnavailableError(
      `the node has sent other receipts than those of block ${number}`,
    )
  }
  const results = receipts.filter((one) => one !== undefined)
  const block: SourceBlock = {
    number,
    hash: bareHex(hash),
    parentHash: bareHex(parentHash),
    time: Number(timestamp),
    senders: transactions.map(({ from }) => bareHex(from)),
    values: transactions.map((one) =>
      'value' in one && typeof one.value === 'bigint' ? one.value : 0n,
    ),
    transactions: transactions.map((one) => ({
      hashText: bareHex(one.hash),
      to: bareHex(one.to) === ZERO_ADDRESS ? undefined : bareHex(one.to),
      data: one.input,
      extraData: one.extraData,
    })),
    receipts: results.map(({ status, output, contractAddress, logs }) => ({
      status,
      output,
      contractAddress: bareHex(contractAddress),
      logs: logs.map(({ address, topics, data }) => ({ address: bareHex(address), topics, data })),
    })),
    rows: undefined,
  }
  if (hashes.length === 0) return block
  const traits = await traitsOf()
  const { hasCoin } = traits
  // The node does not say since when it has the extension, under whose rules a call of any address can succeed.
  const older = { ...traits, hasCoin: false }
  const lacks = [...new Set([...findGaps(block, older), ...findGaps(block, traits)])]
  return { ...block, hasCoin, lacks, notes: hasCoin ? [] : visibleNotes(block, traits) }
}

/** What the group has now. It can have had restricted deployment at any time. */
async function readTraits(client: BlockClient): Promise<GroupTraits> {
  const [chainId, suite, probe] = await Promise.all([
    client.getEthereumChainId?.(),
    client.suite?.(),
    client.call?.(ZERO_ADDRESS, HIDDEN_ASSET_ADDRESS, new Uint8Array(4)),
  ])
  return {
    hasCoin: chainId !== undefined,
    isDeploymentRestricted: true,
    hiddenAssets: probe?.status === 0 && suite !== undefined ? { suite } : undefined,
  }
}

async function receiptsOf(
  client: BlockClient,
  number: number,
  hashes: readonly string[],
): Promise<readonly (ClientReceipt | undefined)[]> {
  try {
    return (await client.getBatchReceiptsByBlockNumberAndRange(number)).receipts
  } catch (error) {
    if (!isBcosError(error, 'SDK_RPC_ERROR')) throw error
  }
  const receipts = []
  for (let at = 0; at < hashes.length; at += RECEIPTS_AT_ONCE) {
    const some = hashes.slice(at, at + RECEIPTS_AT_ONCE)
    receipts.push(...(await Promise.all(some.map((hash) => client.getTransactionReceipt(hash)))))
  }
  return receipts
}
