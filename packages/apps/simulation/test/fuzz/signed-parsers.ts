/**
 * What other members send outside of consensus: statements, evidence, snapshots, topics and tunnels.
 * @module
 */
import { applyEntry, type Content, REVISION } from '@bcos-ts/alliance/internal'
import { concatBytes, fromHex, fromUtf8, to0x, utf8 } from '@bcos-ts/common/internal'
import { TestLog, TestOrganisation } from '@bcos-ts/fixtures/alliance/organisations'
import { standardSuite as suite } from '@bcos-ts/fixtures/crypto/fast-suites'
import older from '@bcos-ts/fixtures/sdk/vectors/older-evidence.json' with { type: 'json' }
import {
  decodePieceList,
  encodeHeaderPiece,
  encodePieceList,
  HeaderChain,
} from '@bcos-ts/ledger/internal'
import {
  decodeNeighbours,
  decodeSegment,
  encodeTopicList,
  NO_TOPICS,
  openChallenges,
  snappyCompress,
  snappyUncompress,
  withTopicList,
} from '@bcos-ts/network/internal'
import { decodeHeader, decodeList, hashHeader } from '@bcos-ts/protocol'
import { decodeMandate, decodeNodeList } from '@bcos-ts/protocol/internal/groups'
import { decodeInvitation, encodeInvitation } from '@bcos-ts/relay/internal/partners'
import { inspectEvidence } from '@bcos-ts/sdk/internal'
import type { Parser } from './parsers.ts'

const [a, b] = [new TestOrganisation('bank-a'), new TestOrganisation('bank-b')]
const log = new TestLog()
log.found(a, 'majority', { protection: 'closed' })
log.admit(b, [a])
for (const member of [a, b]) log.post(member, { kind: 'revision', revision: REVISION })
log.post(a, { kind: 'group', name: 'trade', sealers: [a.id], observers: [] })

const { nodeId } = a.organisation.place
const [hash, proof] = [log.state.id, '1b'.repeat(65)]
const MANDATE = `mandate:${hash}:${a.id}:1:${'ab'.repeat(20)}:${b.id}:`
const NODES = `nodes:${hash}:${a.id}:1:${nodeId}`
const CONTENTS: readonly Content[] = [
  {
    kind: 'invite',
    invitation: a.id,
    name: 'bank-c',
    untilMs: 5,
    isObserver: true,
    memberKind: 'witness',
  },
  { kind: 'ask', invitation: a.id, proof, organisation: b.organisation, revision: 3 },
  { kind: 'move', place: a.organisation.place },
  { kind: 'revoke', nodeId },
  {
    kind: 'group',
    name: 'loans',
    sealers: [a.id],
    observers: [b.id],
    writers: [b.id],
    documentDays: 30,
  },
  { kind: 'role', groups: ['trade'], member: b.id, role: 'observer', isWriter: true },
  { kind: 'close', group: 2, protection: 'closed', signature: proof },
  { kind: 'accounts', accounts: [b.id], groups: [], label: '银行' },
  { kind: 'addNode', nodeId, host: '2001:db8::1', port: 1, proof, isStandby: true },
  { kind: 'assign', group: 2, node: 'first', isOnly: true },
  {
    kind: 'extensions',
    group: 2,
    genesis: hash,
    proposals: ['ethereum:1:9:7002'],
    signatures: [proof],
  },
  { kind: 'mandate', ...a.signText(MANDATE) },
  { kind: 'consent', ...b.signText(MANDATE) },
  { kind: 'nodes', ...a.signText(NODES) },
]

/** A member can sign any bytes, so the statement gets a valid signature. */
function applyAsStatement(body: Uint8Array): unknown {
  const digest = suite.hash(concatBytes(utf8('statement of an alliance\n'), body))
  const bytes = concatBytes(suite.sign(digest, a.keys), body)
  return applyEntry(log.state, { timeMs: log.nowMs, bytes }, suite)
}

const { evidence } = older.cases.plain
const headers = [...evidence.block.headers, ...evidence.later.headers].map(fromHex)
const { parentHash, sealerList } = decodeHeader(decodeList(headers[0]!))
const frameOf = (payload: Uint8Array) => ({ protocolId: 65, packetType: 1, seq: 0, payload })
const SNAPSHOT = { height: 4096, hash }
const PRIVATE = '#!$TopicNeedVerify_T'

/** Reads the bytes in place of one part of the evidence, because few changes of its JSON text reach that part. */
function partOfEvidence(name: string, sample: string, put: (text: string) => object): Parser {
  return {
    name: `${name} in evidence`,
    kind: 'bytes',
    turns: 1,
    samples: [fromHex(sample)],
    read: (bytes) => inspectEvidence({ ...evidence, ...put(to0x(bytes)) }),
  }
}

export const SIGNED_PARSERS: readonly Parser[] = [
  {
    name: 'statement of an alliance',
    kind: 'json',
    samples: CONTENTS.map((one) =>
      utf8(JSON.stringify({ alliance: hash, at: log.nowMs + 1, ...one })),
    ),
    read: applyAsStatement,
  },
  {
    name: 'mandate or list of nodes',
    kind: 'ini',
    samples: [utf8(MANDATE), utf8(NODES)],
    read: (bytes) => decodeMandate(fromUtf8(bytes)) ?? decodeNodeList(fromUtf8(bytes)),
  },
  {
    name: 'evidence',
    kind: 'json',
    turns: 2,
    samples: Object.values(older.cases).map((one) => utf8(JSON.stringify(one.evidence))),
    read: (bytes) => inspectEvidence(fromUtf8(bytes)),
  },
  partOfEvidence('genesis block', evidence.anchors.headers[0]!, (header) => {
    const own = to0x(hashHeader(decodeHeader(decodeList(fromHex(header))), suite))
    return { anchors: { headers: [header], hashes: [own] } }
  }),
  partOfEvidence('transaction', evidence.block.transaction, (transaction) => ({
    block: { ...evidence.block, transaction },
  })),
  {
    name: 'headers of a snapshot',
    kind: 'bytes',
    samples: [encodeHeaderPiece(headers)],
    read: (bytes) => new HeaderChain({ hash: parentHash, sealers: sealerList }, suite).add(bytes),
  },
  {
    name: 'pieces of a snapshot',
    kind: 'bytes',
    samples: [encodePieceList(SNAPSHOT, [hash, hash])],
    read: (bytes) => decodePieceList(SNAPSHOT, bytes),
  },
  {
    name: 'list of topics',
    kind: 'ini',
    samples: [
      encodeTopicList(7, ['news', PRIVATE, `#!$VerifyChannel_${PRIVATE}_${hash.slice(32)}`]),
    ],
    read: (bytes) => openChallenges(withTopicList(NO_TOPICS, bytes) ?? NO_TOPICS),
  },
  {
    name: 'compressed frame',
    kind: 'bytes',
    samples: headers.map((one) => snappyCompress(one)),
    read: (bytes) => snappyUncompress(bytes, 1_048_576),
  },
  {
    name: 'message of a tunnel',
    kind: 'bytes',
    samples: [fromHex(nodeId + nodeId)],
    read: (bytes) => [decodeSegment(frameOf(bytes)), decodeNeighbours(frameOf(bytes))],
  },
  {
    name: 'invitation of a partner',
    kind: 'pem',
    samples: [
      utf8(
        encodeInvitation({
          url: 'https://bank.example',
          token: 't',
          group: 2,
          account: a.id,
          deployment: `0x${hash}`,
        }),
      ),
    ],
    read: (bytes) => decodeInvitation(fromUtf8(bytes)),
  },
]
