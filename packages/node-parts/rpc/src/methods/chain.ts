import { to0x } from '@bcos-ts/common'
import { type Block, sortNodeIds } from '@bcos-ts/protocol/internal'
import { type BlockParts, recoverSendersNow } from '@bcos-ts/protocol/internal/codecs'
import { ETHEREUM_CHAIN_ID_KEY, GAS_PRICE_KEY } from '@bcos-ts/protocol/internal/ethereum'
import { OWNER_KEY, REPLACED_KEY, TIMED_VOTES_KEY } from '@bcos-ts/protocol/internal/groups'
import type { JsonObject } from '@bcos-ts/protocol/internal/json'
/**
 * Methods about a group and its blocks (protocol/json-rpc §6, §11).
 * @module
 */
import * as declared from '@bcos-ts/protocol/internal/methods'
import type { BlockStore, GroupService } from '@bcos-ts/protocol/ports'
import { RpcError } from '../errors.ts'
import { type Call, memberGroupOf, method, type Method } from '../method.ts'
import { parseAddress, parseBlockNumber, parseHash } from '../params.ts'
import { blockView, fullBlockView, headerView } from '../views/block.ts'
import { quantity } from '../views/format.ts'
import { implement } from './added.ts'

/** Settings that clients may read. */
const READABLE_CONFIG: ReadonlySet<string> = new Set([
  'tx_count_limit',
  'tx_gas_limit',
  'rpbft_epoch_sealer_num',
  'rpbft_epoch_block_num',
  'consensus_timeout',
  'enable_charge_mgr',
  ETHEREUM_CHAIN_ID_KEY,
  GAS_PRICE_KEY,
  OWNER_KEY,
  REPLACED_KEY,
  TIMED_VOTES_KEY,
])

/** The number of a block that exists, or `RPC_BLOCK_NUMBER_NOT_FOUND`. */
export function existingNumber(chain: BlockStore, text: string): number {
  const number = parseBlockNumber(text)
  if (number > chain.height()) throw new RpcError('RPC_BLOCK_NUMBER_NOT_FOUND')
  return number
}

/** The number of the block with this hash, or `RPC_BLOCK_HASH_NOT_FOUND`. */
export function numberOfHash(chain: BlockStore, text: string): number {
  const number = chain.numberOf(parseHash(text))
  if (number === undefined) throw new RpcError('RPC_BLOCK_HASH_NOT_FOUND')
  return number
}

/** An existing block with its hash. */
export function blockAt(
  chain: BlockStore,
  number: number,
): { readonly block: Block; readonly hash: Uint8Array } {
  const block = chain.block(number)
  const hash = chain.hashOf(number)
  if (block === undefined || hash === undefined) throw new RpcError('RPC_BLOCK_NUMBER_NOT_FOUND')
  return { block, hash }
}

/** The parts of an existing block, for reading single transactions and receipts, with the hash of the block. */
export function partsAt(
  chain: BlockStore,
  number: number,
): { readonly parts: BlockParts; readonly hash: Uint8Array } {
  const [parts, hash] = [chain.parts(number), chain.hashOf(number)]
  if (parts === undefined || hash === undefined) throw new RpcError('RPC_BLOCK_NUMBER_NOT_FOUND')
  return { parts, hash }
}

function wholeBlock(
  { suite, turns }: Call,
  group: GroupService,
  number: number,
): Promise<JsonObject> {
  return turns.runOnBlock(group, number, () => {
    const { block, hash } = blockAt(group.chain, number)
    recoverSendersNow(block.transactions, suite)
    return fullBlockView(block, hash, suite)
  })
}

function blockWithHashes(chain: BlockStore, number: number): JsonObject {
  const { parts, hash } = partsAt(chain, number)
  return blockView(chain.header(number)!, hash, parts.transactionHashes())
}

function header(chain: BlockStore, number: number, withSignatures: boolean) {
  const found = chain.header(number)
  const hash = chain.hashOf(number)
  if (found === undefined || hash === undefined) throw new RpcError('RPC_BLOCK_NUMBER_NOT_FOUND')
  return headerView(found, hash, withSignatures ? chain.signatures(number) : undefined)
}

export const getBlockNumber: Method = method(['i'], (call, [groupId]) =>
  quantity(memberGroupOf(call, groupId).chain.height()),
)

export const getSealerList: Method = method(
  ['i'],
  (call, [groupId]) => memberGroupOf(call, groupId).chain.membership().sealersInRowOrder,
)

export const getObserverList: Method = method(
  ['i'],
  (call, [groupId]) => memberGroupOf(call, groupId).chain.membership().observers,
)

export const getEpochSealersList: Method = method(['i'], (call, [groupId]) => {
  const { chain, consensus } = memberGroupOf(call, groupId)
  if (consensus.type !== 'rpbft') {
    throw new RpcError(
      'RPC_WRONG_CONSENSUS',
      `method getEpochSealersList only supported when rpbft is used, current consensus type is ${consensus.type}`,
    )
  }
  return chain.membership().workingSealers
})

export const getGroupPeers: Method = method(['i'], (call, [groupId]) => {
  const { sealers, observers } = memberGroupOf(call, groupId).chain.membership()
  return sortNodeIds([...sealers, ...observers])
})

export const getSystemConfigByKey: Method = method(['i', 's'], (call, [groupId, key]) => {
  const { chain } = memberGroupOf(call, groupId)
  if (!READABLE_CONFIG.has(key)) throw new RpcError('RPC_INVALID_SYSTEM_CONFIG')
  return chain.systemConfig(key)?.value ?? ''
})

export const getTotalTransactionCount: Method = method(['i'], (call, [groupId]) => {
  const { blockNumber, total, failed } = memberGroupOf(call, groupId).chain.transactionCount()
  return {
    blockNumber: quantity(blockNumber),
    failedTxSum: quantity(failed),
    txSum: quantity(total),
  }
})

export const getCode: Method = method(['i', 's'], (call, [groupId, address]) =>
  to0x(memberGroupOf(call, groupId).chain.codeOf(parseAddress(address))),
)

export const getBlockHashByNumber: Method = method(['i', 's'], (call, [groupId, number]) => {
  const { chain } = memberGroupOf(call, groupId)
  const hash = chain.hashOf(existingNumber(chain, number))
  if (hash === undefined) throw new RpcError('RPC_BLOCK_NUMBER_NOT_FOUND')
  return to0x(hash)
})

export const getBlockByNumber: Method = method(
  ['i', 's', 'b'],
  (call, [groupId, number, isFull]) => {
    const group = memberGroupOf(call, groupId)
    const found = existingNumber(group.chain, number)
    return isFull ? wholeBlock(call, group, found) : blockWithHashes(group.chain, found)
  },
)

export const getBlockByHash: Method = method(['i', 's', 'b'], (call, [groupId, text, isFull]) => {
  const group = memberGroupOf(call, groupId)
  const found = numberOfHash(group.chain, text)
  return isFull ? wholeBlock(call, group, found) : blockWithHashes(group.chain, found)
})

export const getBlockHeaderByNumber: Method = method(
  ['i', 's', 'b'],
  (call, [groupId, number, signed]) => {
    const { chain } = memberGroupOf(call, groupId)
    return header(chain, existingNumber(chain, number), signed)
  },
)

export const getBlockHeaderByHash: Method = method(
  ['i', 's', 'b'],
  (call, [groupId, text, signed]) => {
    const { chain } = memberGroupOf(call, groupId)
    return header(chain, numberOfHash(chain, text), signed)
  },
)

export const getBalance: Method = implement(declared.getBalance, (call, [groupId, address]) =>
  quantity(memberGroupOf(call, groupId).chain.accountOf(parseAddress(address)).balance),
)
