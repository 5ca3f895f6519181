/**
 * All methods by name.
 * @module
 */
import type { Method, MethodTable } from '../method.ts'
import * as chain from './chain.ts'
import { documentMethods, getDocumentCopies } from './documents.ts'
import * as execution from './execution.ts'
import { getExtensions } from './extensions.ts'
import * as groups from './groups.ts'
import { indexMethods } from './index-queries.ts'
import * as node from './node.ts'
import * as peers from './peers.ts'
import * as status from './status.ts'
import * as tables from './tables.ts'
import { getTransactionTrace } from './trace.ts'
import * as transactions from './transactions.ts'

/** Methods about one group. Their first parameter is its id, and the limits of the group apply (protocol/channel §18). */
const OF_A_GROUP: Readonly<Record<string, Method>> = {
  call: execution.call,
  getBalance: chain.getBalance,
  getBatchReceiptsByBlockHashAndRange: transactions.getBatchReceiptsByBlockHashAndRange,
  getBatchReceiptsByBlockNumberAndRange: transactions.getBatchReceiptsByBlockNumberAndRange,
  getBlockByHash: chain.getBlockByHash,
  getBlockByNumber: chain.getBlockByNumber,
  getBlockHashByNumber: chain.getBlockHashByNumber,
  getBlockHeaderByHash: chain.getBlockHeaderByHash,
  getBlockHeaderByNumber: chain.getBlockHeaderByNumber,
  getBlockLanes: status.getBlockLanes,
  getBlockNumber: chain.getBlockNumber,
  getCode: chain.getCode,
  getConsensusProgress: status.getConsensusProgress,
  getConsensusStatus: status.getConsensusStatus,
  getDocumentCopies,
  getEpochSealersList: chain.getEpochSealersList,
  getExecutionDifference: status.getExecutionDifference,
  getExtensions,
  getGroupPeers: chain.getGroupPeers,
  getObserverList: chain.getObserverList,
  getPbftView: status.getPbftView,
  getPendingTransactions: transactions.getPendingTransactions,
  getPendingTxSize: transactions.getPendingTxSize,
  getSealerList: chain.getSealerList,
  getSyncStatus: status.getSyncStatus,
  getSystemConfigByKey: chain.getSystemConfigByKey,
  getTableRows: tables.getTableRows,
  getTables: tables.getTables,
  getTotalTransactionCount: chain.getTotalTransactionCount,
  getTransactionByBlockHashAndIndex: transactions.getTransactionByBlockHashAndIndex,
  getTransactionByBlockNumberAndIndex: transactions.getTransactionByBlockNumberAndIndex,
  getTransactionByHash: transactions.getTransactionByHash,
  getTransactionByHashWithProof: transactions.getTransactionByHashWithProof,
  getTransactionReceipt: transactions.getTransactionReceipt,
  getTransactionReceiptByHashWithProof: transactions.getTransactionReceiptByHashWithProof,
  getTransactionTimes: transactions.getTransactionTimes,
  getTransactionTrace,
  queryGroupStatus: groups.queryGroupStatus,
  recoverGroup: groups.recoverGroup,
  removeGroup: groups.removeGroup,
  sendRawTransaction: execution.sendRawTransaction,
  sendRawTransactionAndGetProof: execution.sendRawTransactionAndGetProof,
  sendRawTransactionAndHold: execution.sendRawTransactionAndHold,
  startGroup: groups.startGroup,
  stopGroup: groups.stopGroup,
  ...documentMethods,
  ...indexMethods,
}

const OF_THE_NODE: Readonly<Record<string, Method>> = {
  addPeers: peers.addPeers,
  erasePeers: peers.erasePeers,
  generateGroup: groups.generateGroup,
  getClientVersion: node.getClientVersion,
  getGroupList: node.getGroupList,
  getNodeIDList: node.getNodeIDList,
  getNodeInfo: node.getNodeInfo,
  getPeers: node.getPeers,
  queryPeers: node.queryPeers,
  rpc_modules: node.rpcModules,
}

export const groupMethods: ReadonlySet<string> = new Set(Object.keys(OF_A_GROUP))

/** Those that a group answers itself. The node starts, stops and removes it. */
export const ownGroupMethods: ReadonlySet<string> = new Set(
  Object.keys(OF_A_GROUP).filter((name) => !(name in groups)),
)

export const methods: MethodTable = new Map(Object.entries({ ...OF_A_GROUP, ...OF_THE_NODE }))
