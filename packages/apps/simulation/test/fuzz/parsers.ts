/**
 * Everything that reads what peers, clients and operators write.
 * @module
 */
import { fromUtf8, parseJsonText, silentLogger } from '@bcos-ts/common/internal'
import {
  decodeBody,
  decodeEnvelope,
  decodeLockProof,
  decodePrepare,
  decodeRaftMessage,
  decodeTransactionsAnswer,
  decodeTransactionsRequest,
} from '@bcos-ts/consensus/internal'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { certificatesFromPem, parseCertificate } from '@bcos-ts/crypto/certificate'
import { privateKeyFromPem } from '@bcos-ts/crypto/key-file'
import { decodeSyncPacket } from '@bcos-ts/ledger/internal'
import { FrameDecoder, parseEndpoint } from '@bcos-ts/network/internal'
import { parseGroupConfig, parseNodeConfig } from '@bcos-ts/node/internal'
import {
  decodeBlock,
  decodeList,
  decodeReceipt,
  decodeTransaction,
  decodeTransactionList,
} from '@bcos-ts/protocol'
import { ChannelFrameDecoder, splitTopic } from '@bcos-ts/protocol/channel'
import { decodeAbi, parseAbi, parseAbiType } from '@bcos-ts/protocol/internal/abi'
import { decodeManifest } from '@bcos-ts/protocol/internal/documents'
import { parseGenesisFile } from '@bcos-ts/protocol/internal/ini'
import type { NodeService } from '@bcos-ts/protocol/ports'
import { JsonRpc } from '@bcos-ts/rpc'
import { channelReader } from './channel-client.ts'
import { MEMBER_PARSERS } from './member-parsers.ts'
import { SIGNED_PARSERS } from './signed-parsers.ts'

export interface Parser {
  readonly name: string
  /** Which inputs are worth changing. */
  readonly kind: 'bytes' | 'json' | 'ini' | 'pem'
  /** Valid inputs, for a format that no recording has. */
  readonly samples?: readonly Uint8Array[]
  /** Returns, or throws a typed error. */
  readonly read: (bytes: Uint8Array) => unknown
  /** How often its turn comes in a long run: those that read in a microsecond get more. @default 10 */
  readonly turns?: number
  /** A long run reports an input that takes longer. @default 250 */
  readonly slowMs?: number
}

const named = (type: string) => ({ name: '', type })
const ABI_TYPES = [
  ...['uint256[][]', 'string[]', 'bytes', 'int8[3]'].map(named),
  { ...named('tuple'), components: ['string', 'address[]', 'bytes4'].map(named) },
]

/** Frames of a stream, cut in two places. */
function readStream(
  decoder: { push(piece: Uint8Array): void; next(): unknown },
  bytes: Uint8Array,
): void {
  const cut = bytes.length >> 1
  for (const piece of [bytes.subarray(0, cut), bytes.subarray(cut)]) {
    decoder.push(piece)
    while (decoder.next() !== undefined);
  }
}

/** Requests get as far as a group can be reached. */
const stub = {
  groups: () => [],
  group: () => undefined,
  onGroupChange: () => () => {},
  version: { supported: '2.9.0' },
  amop: {
    topics: () => [],
    publish: () => {},
    attach: () => () => {},
    countSubscribers: () => 0,
    unicast: async () => undefined,
    multicast: () => {},
    setVerified: () => {},
  },
}
// oxlint-disable-next-line typescript/no-unsafe-type-assertion -- nothing else of the node is asked for
const node = stub as unknown as NodeService
const rpc = new JsonRpc({ node, suite: standardSuite }, silentLogger)
const readAsChannelClient = await channelReader(node, rpc)

const text =
  (read: (text: string) => unknown) =>
  (bytes: Uint8Array): unknown =>
    read(fromUtf8(bytes))

export const PARSERS: readonly Parser[] = [
  { name: 'RLP', kind: 'bytes', turns: 100, read: (bytes) => decodeList(bytes) },
  {
    name: 'transaction',
    kind: 'bytes',
    turns: 2,
    read: (bytes) => decodeTransaction(bytes, standardSuite).sender(standardSuite),
  },
  {
    name: 'guomi transaction',
    kind: 'bytes',
    read: (bytes) => decodeTransaction(bytes, guomiSuite),
  },
  { name: 'block', kind: 'bytes', read: (bytes) => decodeBlock(bytes, standardSuite) },
  { name: 'receipt', kind: 'bytes', turns: 100, read: (bytes) => decodeReceipt(decodeList(bytes)) },
  {
    name: 'transaction list',
    kind: 'bytes',
    read: (bytes) => decodeTransactionList(bytes, standardSuite),
  },
  { name: 'ABI data', kind: 'bytes', read: (bytes) => decodeAbi(ABI_TYPES, bytes) },
  {
    name: 'Channel frames',
    kind: 'bytes',
    read: (bytes) => readStream(new ChannelFrameDecoder(), bytes),
  },
  { name: 'Channel topic', kind: 'bytes', turns: 100, read: (bytes) => splitTopic(bytes) },
  { name: 'P2P frames', kind: 'bytes', read: (bytes) => readStream(new FrameDecoder(), bytes) },
  { name: 'sync packet', kind: 'bytes', read: (bytes) => decodeSyncPacket(bytes) },
  { name: 'PBFT envelope', kind: 'bytes', read: (bytes) => decodeEnvelope(bytes) },
  { name: 'PBFT prepare', kind: 'bytes', read: (bytes) => decodePrepare(bytes) },
  { name: 'PBFT vote', kind: 'bytes', turns: 100, read: (bytes) => decodeBody(bytes) },
  { name: 'PBFT lock', kind: 'bytes', turns: 100, read: (bytes) => decodeLockProof(bytes) },
  {
    name: 'PBFT request',
    kind: 'bytes',
    turns: 100,
    read: (bytes) => decodeTransactionsRequest(bytes),
  },
  {
    name: 'PBFT answer',
    kind: 'bytes',
    turns: 100,
    read: (bytes) => decodeTransactionsAnswer(bytes),
  },
  { name: 'Raft message', kind: 'bytes', read: (bytes) => decodeRaftMessage(bytes) },
  { name: 'manifest of a document', kind: 'bytes', read: (bytes) => decodeManifest(bytes) },
  { name: 'JSON', kind: 'json', read: text((one) => parseJsonText(one, { isLenient: true })) },
  { name: 'JSON-RPC', kind: 'json', read: text((one) => rpc.handle(one, { refusals: 'now' })) },
  { name: 'Channel client', kind: 'json', read: readAsChannelClient },
  {
    name: 'ABI file',
    kind: 'json',
    read: text((one) => {
      for (const item of parseAbi(one)) for (const input of item.inputs ?? []) parseAbiType(input)
    }),
  },
  { name: 'endpoint', kind: 'ini', turns: 100, read: text(parseEndpoint) },
  { name: 'config.ini', kind: 'ini', read: text((one) => parseNodeConfig(one, 'config.ini')) },
  { name: 'group.ini', kind: 'ini', read: text((one) => parseGroupConfig(one, 'group.1.ini')) },
  { name: 'genesis', kind: 'ini', read: text((one) => parseGenesisFile(one, 'group.1.genesis')) },
  { name: 'certificate', kind: 'bytes', read: (bytes) => parseCertificate(bytes) },
  { name: 'PEM', kind: 'pem', read: text(certificatesFromPem) },
  { name: 'key file', kind: 'pem', read: text(privateKeyFromPem) },
  ...MEMBER_PARSERS,
  ...SIGNED_PARSERS,
]
