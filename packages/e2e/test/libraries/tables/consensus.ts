import * as consensus from '@bcos-ts/consensus/internal'
import * as wire from '@bcos-ts/consensus/internal/wire'
import { standardSuite as suite } from '@bcos-ts/crypto'
import {
  GENESIS_DEFAULTS,
  genesisHeader,
  hashHeader,
  transactionsRoot,
} from '@bcos-ts/protocol/internal'
import type { Row, Table } from '../table.ts'

const view = 'README.md, Tools'
const HASH = 'ab'.repeat(32)
const BODY = { height: 1, view: 0, index: 0, timestamp: 1n, hash: HASH }

const VOTES = { height: 1, view: 0, signed: HASH, lock: undefined }
const HEARTBEAT = {
  type: 'heartbeat',
  index: 0,
  term: 1,
  height: 1,
  blockHash: HASH,
  leader: 0,
  blockNumber: 2,
} as const
const sealers = ['ab'.repeat(64)]
const genesis = genesisHeader(
  { ...GENESIS_DEFAULTS, groupId: 1, sealers, epochSealerCount: 1 },
  suite,
)
const header = { ...genesis, sealerList: sealers, transactionsRoot: transactionsRoot([], suite) }
const BLOCK = { header, transactions: [], receipts: [], signatures: [] }
const TERMS = {
  hash: wire.completeProposal(BLOCK, suite).hash,
  committee: consensus.committeeOf({ sealers, workingSealers: sealers }, ''),
  txCountLimit: 1,
  suite,
}

/** The rows of an encoder that gets bytes in a member, and of its decoder. */
function codec(
  name: string,
  encode: (bytes: Uint8Array) => Uint8Array,
  decode: Row['call'],
): Row[] {
  return [
    { name: `encode${name}`, bytes: (random) => [random(65)], call: encode },
    { name: `decode${name}`, bytes: (random) => [encode(random(65))], call: decode, view },
  ]
}

const bodyOf = (signature: Uint8Array) => ({ ...BODY, signature, signature2: signature })

/** A member alone, which needs no real signatures. */
function ordererOf(key: Uint8Array, delivered: Uint8Array[] = []) {
  return consensus.createOrderer({
    members: [key],
    self: 0,
    store: 'memory',
    batchMs: 1,
    hash: suite.hash,
    sign: (digest) => digest,
    verify: () => true,
    send: () => {},
    deliver: (value) => void delivered.push(value),
  })
}

export const table: Table = {
  rows: [
    {
      name: 'createOrderer, submit and receive',
      bytes: (random) => [random(32), random(1, 80), random(1, 80)],
      runs: 1,
      call: (key, value, message) => {
        const delivered: Uint8Array[] = []
        const orderer = ordererOf(key, delivered)
        orderer.submit(value)
        orderer.receive(message, 1)
        return async () => {
          await orderer.start()
          await orderer.order(new Uint8Array(), { timeoutMs: Infinity })
          await orderer.stop()
          return delivered
        }
      },
    },
    ...codec(
      'Envelope',
      (data) =>
        consensus.encodeEnvelope({
          packetId: 1,
          ttl: 1,
          isEmptyBlock: false,
          data,
          forward: undefined,
        }),
      consensus.decodeEnvelope,
    ),
    ...codec('Body', (signature) => consensus.encodeBody(bodyOf(signature)), consensus.decodeBody),
    ...codec(
      'Prepare',
      (block) => consensus.encodePrepare({ ...bodyOf(new Uint8Array(65)), block }),
      consensus.decodePrepare,
    ),
    ...codec(
      'LockProof',
      (block) => consensus.encodeLockProof({ ...BODY, executedHash: HASH, block, signs: [] }),
      consensus.decodeLockProof,
    ),
    ...codec(
      'TransactionsAnswer',
      (raw) => consensus.encodeTransactionsAnswer({ ...BODY, transactions: [raw] }),
      consensus.decodeTransactionsAnswer,
    ),
    ...codec(
      'RaftMessage',
      (block) => consensus.encodeRaftMessage({ ...HEARTBEAT, block }),
      consensus.decodeRaftMessage,
    ),
    {
      name: 'decodeTransactionsRequest',
      bytes: () => [consensus.encodeTransactionsRequest({ ...BODY, missing: [] })],
      call: consensus.decodeTransactionsRequest,
    },
    {
      name: 'decodeProposal',
      bytes: () => [wire.encodeWholeProposal(BLOCK, suite)],
      call: (bytes) => consensus.decodeProposal(bytes, TERMS, suite),
      view,
    },
    {
      name: 'decodeVoteRecord in newestRecord',
      bytes: () => [wire.encodeVoteRecord({ sequence: 1, votes: VOTES }, suite)],
      call: (record) => wire.newestRecord([record], suite),
    },
    {
      name: 'decodeRaftRecord of a torn record',
      bytes: (random) => [random(40)],
      call: (record) => wire.decodeRaftRecord(record, suite),
    },
    {
      name: 'refusesSyncedHeader in checkSyncedBlock',
      bytes: () => [hashHeader(header, suite)],
      call: (hash) => consensus.checkSyncedBlock(BLOCK, hash, TERMS),
    },
  ],
  withoutRow: {},
}
