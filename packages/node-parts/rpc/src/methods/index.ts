/**
 * All methods of the dialect 2.x by name, with the rights that each needs and the thread that answers it.
 * @module
 */
import type { Declaration, RoutedMethod } from '../method.ts'
import * as chain from './chain.ts'
import { getCommitProof } from './commit-proof.ts'
import { getContractVersions } from './contract-versions.ts'
import * as documents from './documents.ts'
import * as execution from './execution.ts'
import { getExtensions } from './extensions.ts'
import { findTableRows } from './find-rows.ts'
import { getGroupFaults } from './group-faults.ts'
import * as groups from './groups.ts'
import { indexMethods } from './index-queries.ts'
import * as node from './node.ts'
import * as peers from './peers.ts'
import * as status from './status.ts'
import * as tables from './tables.ts'
import { getTransactionTrace } from './trace.ts'
import * as transactions from './transactions.ts'

/** An entry in the table of the built-in methods of 2.x. */
export type BuiltInMethod = Declaration &
  RoutedMethod & {
    /**
     * An exception for the web console, which otherwise passes a method on by its `access`. `none`: never passed. `upload`: only for those
     * who may send documents.
     */
    readonly web?: 'none' | 'upload'
  }

const TABLE: Readonly<Record<string, BuiltInMethod>> = {
  addPeers: { access: 'management', target: 'node', method: peers.addPeers },
  beginDocument: {
    access: 'documents',
    web: 'upload',
    target: 'group',
    method: documents.beginDocument,
  },
  call: { access: 'read', target: 'group', method: execution.call },
  checkDocuments: {
    access: 'documents',
    web: 'none',
    target: 'group',
    method: documents.checkDocuments,
  },
  erasePeers: { access: 'management', target: 'node', method: peers.erasePeers },
  findTableRows: { access: 'read', target: 'group', method: findTableRows },
  generateGroup: { access: 'management', target: 'node', method: groups.generateGroup },
  getBalance: { access: 'read', web: 'none', target: 'group', method: chain.getBalance },
  getBatchReceiptsByBlockHashAndRange: {
    access: 'read',
    target: 'group',
    method: transactions.getBatchReceiptsByBlockHashAndRange,
  },
  getBatchReceiptsByBlockNumberAndRange: {
    access: 'read',
    target: 'group',
    method: transactions.getBatchReceiptsByBlockNumberAndRange,
  },
  getBlockByHash: { access: 'read', target: 'group', method: chain.getBlockByHash },
  getBlockByNumber: { access: 'read', target: 'group', method: chain.getBlockByNumber },
  getBlockHashByNumber: { access: 'read', target: 'group', method: chain.getBlockHashByNumber },
  getBlockHeaderByHash: { access: 'read', target: 'group', method: chain.getBlockHeaderByHash },
  getBlockHeaderByNumber: { access: 'read', target: 'group', method: chain.getBlockHeaderByNumber },
  getBlockLanes: { access: 'node', target: 'group', method: status.getBlockLanes },
  getBlockNumber: { access: 'read', target: 'group', method: chain.getBlockNumber },
  getClientVersion: { access: 'read', target: 'node', method: node.getClientVersion },
  getCode: { access: 'read', target: 'group', method: chain.getCode },
  getCommitProof: { access: 'read', target: 'group', method: getCommitProof },
  getConsensusProgress: { access: 'node', target: 'group', method: status.getConsensusProgress },
  getConsensusStatus: { access: 'node', target: 'group', method: status.getConsensusStatus },
  getContractVersions: { access: 'node', target: 'group', method: getContractVersions },
  getDocumentCopies: { access: 'read', target: 'group', method: documents.getDocumentCopies },
  getDocumentPiece: { access: 'documents', target: 'group', method: documents.getDocumentPiece },
  getEpochSealersList: { access: 'read', target: 'group', method: chain.getEpochSealersList },
  getExecutionDifference: {
    access: 'node',
    target: 'group',
    method: status.getExecutionDifference,
  },
  getExtensions: { access: 'read', target: 'group', method: getExtensions },
  getGroupFaults: { access: 'node', target: 'group', method: getGroupFaults },
  getGroupList: { access: 'read', target: 'node', method: node.getGroupList },
  getGroupPeers: { access: 'node', target: 'group', method: chain.getGroupPeers },
  getNodeIDList: { access: 'node', target: 'node', method: node.getNodeIDList },
  getNodeInfo: { access: 'node', target: 'node', method: node.getNodeInfo },
  getObserverList: { access: 'read', target: 'group', method: chain.getObserverList },
  getPbftView: { access: 'node', target: 'group', method: status.getPbftView },
  getPeers: { access: 'node', target: 'node', method: node.getPeers },
  getPendingTransactions: {
    access: 'node',
    web: 'none',
    target: 'group',
    method: transactions.getPendingTransactions,
  },
  getPendingTxSize: { access: 'node', target: 'group', method: transactions.getPendingTxSize },
  getSealerList: { access: 'read', target: 'group', method: chain.getSealerList },
  getSyncStatus: { access: 'node', target: 'group', method: status.getSyncStatus },
  getSystemConfigByKey: { access: 'read', target: 'group', method: chain.getSystemConfigByKey },
  getTableRows: { access: 'read', target: 'group', method: tables.getTableRows },
  getTables: { access: 'read', target: 'group', method: tables.getTables },
  getTotalTransactionCount: {
    access: 'read',
    target: 'group',
    method: chain.getTotalTransactionCount,
  },
  getTransactionByBlockHashAndIndex: {
    access: 'read',
    target: 'group',
    method: transactions.getTransactionByBlockHashAndIndex,
  },
  getTransactionByBlockNumberAndIndex: {
    access: 'read',
    target: 'group',
    method: transactions.getTransactionByBlockNumberAndIndex,
  },
  getTransactionByHash: {
    access: 'read',
    target: 'group',
    method: transactions.getTransactionByHash,
  },
  getTransactionByHashWithProof: {
    access: 'read',
    target: 'group',
    method: transactions.getTransactionByHashWithProof,
  },
  getTransactionReceipt: {
    access: 'read',
    target: 'group',
    method: transactions.getTransactionReceipt,
  },
  getTransactionReceiptByHashWithProof: {
    access: 'read',
    target: 'group',
    method: transactions.getTransactionReceiptByHashWithProof,
  },
  getTransactionTimes: {
    access: 'node',
    web: 'none',
    target: 'group',
    method: transactions.getTransactionTimes,
  },
  callAtBlock: { access: 'read', target: 'group', method: execution.callAtBlock },
  getTransactionTrace: { access: 'trace', target: 'group', method: getTransactionTrace },
  putDocumentPiece: {
    access: 'documents',
    web: 'upload',
    target: 'group',
    method: documents.putDocumentPiece,
  },
  queryGroupStatus: {
    access: 'node',
    target: 'node',
    namesGroup: true,
    method: groups.queryGroupStatus,
  },
  queryPeers: { access: 'node', web: 'none', target: 'node', method: node.queryPeers },
  recoverGroup: {
    access: 'management',
    target: 'node',
    namesGroup: true,
    method: groups.recoverGroup,
  },
  removeGroup: {
    access: 'management',
    target: 'node',
    namesGroup: true,
    method: groups.removeGroup,
  },
  rpc_modules: { access: 'read', web: 'none', target: 'node', method: node.rpcModules },
  sendRawTransaction: { access: 'send', target: 'intake', method: execution.sendRawTransaction },
  sendRawTransactionAndGetProof: {
    access: 'send',
    web: 'none',
    target: 'intake',
    method: execution.sendRawTransactionAndGetProof,
  },
  sendRawTransactionAndHold: {
    access: 'send',
    target: 'intake',
    method: execution.sendRawTransactionAndHold,
  },
  startGroup: { access: 'management', target: 'node', namesGroup: true, method: groups.startGroup },
  stopGroup: { access: 'management', target: 'node', namesGroup: true, method: groups.stopGroup },
}

/** The built-in methods of the dialect 2.x, by name. */
export const methods: ReadonlyMap<string, BuiltInMethod> = new Map<string, BuiltInMethod>([
  ...Object.entries(TABLE),
  ...Object.entries(indexMethods).map(
    ([name, method]) => [name, { access: 'read', target: 'group', method }] as const,
  ),
])

/** Whether the first parameter is the id of a group, whose limits then apply (protocol/channel §18). */
export function isOfGroup({ target, namesGroup }: RoutedMethod): boolean {
  return target !== 'node' || namesGroup === true
}
