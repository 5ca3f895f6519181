import { expect, it } from 'vitest'
import { ethereumDeclarations } from '../ethereum/methods.ts'
import { methods } from '../methods/index.ts'
import { isRepeatable, setOf } from './rights.ts'

const names = [...methods.keys(), ...ethereumDeclarations.keys()].toSorted()

it.each([
  [
    'node',
    'eth_newPendingTransactionFilter getBlockLanes getConsensusProgress getConsensusStatus getContractVersions getExecutionDifference getGroupPeers getNodeIDList getNodeInfo getPbftView getPeers getPendingTransactions getPendingTxSize getSyncStatus getTransactionTimes queryGroupStatus queryPeers txpool_content txpool_contentFrom txpool_status',
  ],
  [
    'trace',
    'debug_traceBlockByHash debug_traceBlockByNumber debug_traceCall debug_traceTransaction getTransactionTrace',
  ],
  ['management', 'addPeers erasePeers generateGroup recoverGroup removeGroup startGroup stopGroup'],
  [
    'send',
    'eth_sendRawTransaction eth_sendRawTransactionSync eth_sendTransaction eth_sign eth_signTransaction sendRawTransaction sendRawTransactionAndGetProof sendRawTransactionAndHold',
  ],
  ['documents', 'beginDocument checkDocuments getDocumentPiece putDocumentPiece'],
])('gives the set %s to these methods of both dialects', (set, expected) => {
  expect(names.filter((name) => setOf(name) === set).join(' ')).toBe(expected)
})

it('withholds no answer that changes a filter or a subscription', () => {
  expect(names.filter((name) => setOf(name) === 'read' && !isRepeatable(name)).join(' ')).toBe(
    'eth_getFilterChanges eth_newBlockFilter eth_newFilter eth_subscribe eth_uninstallFilter eth_unsubscribe',
  )
})

it.each([
  ['eth_sendBundle', 'send'],
  ['debug_own', 'trace'],
  ['txpool_inspect', 'node'],
  ['eth_own', 'read'],
  ['ownMethod', undefined],
])('gives the added method %s the set %s', (name, set) => {
  expect(setOf(name)).toBe(set)
})
