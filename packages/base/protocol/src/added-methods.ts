/**
 * The JSON-RPC methods that bcos-ts adds to those of 2.x, for the server and its clients (reference/json-rpc). Each takes the
 * id of a group before its `params`. The queries of the index are declared by `ChainIndex`. It can change in any release.
 * @module
 */
import type { JsonTypes, Shape, Shaped } from './json-shape.ts'

export * from './json-shape.ts'

/** The name, the parameters and the result of a method. */
export interface AddedMethod {
  readonly name: string
  readonly params: readonly (keyof JsonTypes)[]
  readonly result: Shape
  /** Whether the node answers null for what it does not know, or what its parts do not support. */
  readonly mayBeNull?: true
}

/** What a method answers. */
export type ResultOf<TMethod extends AddedMethod> =
  | Shaped<TMethod['result']>
  | (TMethod extends { readonly mayBeNull: true } ? null : never)

/** The coins of an address, in wei. */
export const getBalance = { name: 'getBalance', params: ['string'], result: 'string' } as const

/** The commit votes for the newest block, by its hash. */
export const getCommitProof = {
  name: 'getCommitProof',
  params: ['string'],
  result: 'string',
  mayBeNull: true,
} as const

/** What the group needs for its next block. */
export const getConsensusProgress = {
  name: 'getConsensusProgress',
  params: [],
  result: {
    groupId: 'integer',
    nodeId: 'string',
    height: 'integer',
    'view?': 'number',
    'toView?': 'number',
    'leader?': 'string',
    'quorum?': 'integer',
    stage: 'string',
    missing: 'string',
    'lock?': { view: 'number', hash: 'string' },
    'proposal?': 'string',
    'patienceMs?': 'number',
    pendingTransactions: 'integer',
    'clockOffsetMs?': 'number',
    sealers: [
      {
        nodeId: 'string',
        isSelf: 'boolean',
        isConnected: 'boolean',
        'linkForMs?': 'number',
        'heardAgoMs?': 'number',
        hasSigned: 'boolean',
        hasCommitted: 'boolean',
        'view?': 'number',
        'asksForView?': 'number',
      },
    ],
  },
  mayBeNull: true,
} as const

/** The defective transactions and the slow sealers that the node knows of. */
export const getGroupFaults = {
  name: 'getGroupFaults',
  params: [],
  result: {
    defectiveTransactions: [
      {
        hash: 'string',
        sender: 'string',
        'contract?': 'string',
        selector: 'string',
        defect: 'string',
        isDropped: 'boolean',
        agoMs: 'number',
      },
    ],
    slowSealers: [{ nodeId: 'string', cause: 'string' }],
  },
} as const

/** The report on a block that has another result on this node. */
export const getExecutionDifference = {
  name: 'getExecutionDifference',
  params: [],
  result: 'object',
  mayBeNull: true,
} as const

/** The extensions that the node knows: whether the group has each, and why no vote can switch it on. */
export const getExtensions = {
  name: 'getExtensions',
  params: [],
  result: { '*': { isOn: 'boolean', 'obstacle?': 'string' } },
} as const

/** The versions of custom native contracts on this node, and on the other members that have reported them. */
export const getContractVersions = {
  name: 'getContractVersions',
  params: [],
  result: {
    height: 'integer',
    versions: [{ address: 'integer', since: 'integer', fingerprint: 'string' }],
    members: [
      {
        nodeId: 'string',
        'versions?': [{ address: 'integer', since: 'integer', fingerprint: 'string' }],
      },
    ],
  },
} as const

/** When the node has received, executed and committed the transaction with a hash. */
export const getTransactionTimes = {
  name: 'getTransactionTimes',
  params: ['string'],
  result: {
    nodeId: 'string',
    'from?': 'string',
    'receivedMs?': 'number',
    'blockNumber?': 'integer',
    'executionStartMs?': 'number',
    'executionEndMs?': 'number',
    'committedMs?': 'number',
  },
  mayBeNull: true,
} as const

/** The calls and the changed rows of the transaction with a hash; only `oldestBlock` if the state before it is gone. */
export const getTransactionTrace = {
  name: 'getTransactionTrace',
  params: ['string'],
  result: 'object',
  mayBeNull: true,
} as const

/** `call` with its object, on the state after the block with a number. */
export const callAtBlock = {
  name: 'callAtBlock',
  params: ['object', 'integer'],
  result: { status: 'string', output: 'string' },
  mayBeNull: true,
} as const

/** Which transactions of the block with a number can run at the same time. */
export const getBlockLanes = {
  name: 'getBlockLanes',
  params: ['string'],
  result: [{ start: 'integer', end: 'integer', 'units?': [['integer']] }],
  mayBeNull: true,
} as const

/** The tables after a name, up to a count. `next` is the last name of a page that others follow. */
export const getTables = {
  name: 'getTables',
  params: ['string', 'integer'],
  result: {
    tables: [{ name: 'string', keyField: 'string', valueFields: ['string'], 'owner?': 'string' }],
    'next?': 'string',
  },
  mayBeNull: true,
} as const

/** The rows of a table from a position on, up to a count. The first position is empty text, and `next` is that of the next page. */
export const getTableRows = {
  name: 'getTableRows',
  params: ['string', 'string', 'integer'],
  result: { rows: [{ '*': 'string' }], 'next?': 'string' },
  mayBeNull: true,
} as const

/** What {@link findTableRows} looks for. With `isWrite`, the answer ends with the first row that the chain would misread. */
export const ROW_SEARCH = {
  keyField: 'string',
  comparisons: [{ field: 'string', operation: 'string', value: 'string' }],
  isWrite: 'boolean',
  'count?': 'integer',
} as const

/** The first rows that meet a {@link ROW_SEARCH}, by table and key. Null for too many: the client then reads the key in pages. */
export const findTableRows = {
  name: 'findTableRows',
  params: ['string', 'string', 'object'],
  result: [{ '*': 'string' }],
  mayBeNull: true,
} as const

/** Takes a signed transaction, and answers its hash once enough sealers have it. */
export const sendRawTransactionAndHold = {
  name: 'sendRawTransactionAndHold',
  params: ['string'],
  result: 'string',
} as const

/** The member of the node, and which copy it has of each document of a list with commas. */
export const getDocumentCopies = {
  name: 'getDocumentCopies',
  params: ['string'],
  result: { 'member?': 'string', copies: ['string'] },
} as const

/** Begins the upload of an account with a manifest, and answers its id. */
export const beginDocument = {
  name: 'beginDocument',
  params: ['string', 'string'],
  result: 'string',
} as const

/** Takes the id of an upload, the number of a piece, and its bytes. */
export const putDocumentPiece = {
  name: 'putDocumentPiece',
  params: ['string', 'integer', 'string'],
  result: 'boolean',
} as const

/** The bytes of a piece, by the id of its document and its number. */
export const getDocumentPiece = {
  name: 'getDocumentPiece',
  params: ['string', 'integer'],
  result: 'string',
} as const

/** Reads documents, and says which of them are missing or damaged (protocol/documents §6). */
export const checkDocuments = {
  name: 'checkDocuments',
  params: [],
  result: { missing: ['string'], damaged: ['string'], unread: 'integer', 'fault?': 'string' },
} as const
