/** A sealer passes on what others have signed, and changes what no signature covers. Node 1 is under test. */
import { concatBytes, fromHex, toHex } from '@bcos-ts/common'
import {
  decodeBody,
  decodeEnvelope,
  decodeTransactionsAnswer,
  encodeBody,
  encodeLockProof,
  encodePrepare,
  encodeTransactionsRequest,
  PacketId,
  PbftPacketType,
  type SignedBody,
} from '@bcos-ts/consensus/internal'
import {
  encodeVoteRecord,
  encodeWholeProposal,
  prepareBinding,
  viewChangeBinding,
} from '@bcos-ts/consensus/internal/wire'
import {
  decodeList,
  encodeBytes,
  encodeHeader,
  encodeHexList,
  encodeList,
  type Transaction,
} from '@bcos-ts/protocol/internal'
import { describe, expect, it } from 'vitest'
import { modelTransaction } from '../src/model/transaction.ts'
import stored from '../vectors/votes-with-view-proof.json' with { type: 'json' }
import { Puppets } from './puppets.ts'

const CHEATER = 3
const FOREIGN_HASH = 'ab'.repeat(32)

/** Node 2 has no connection to node 1, so forwarded messages in its name are read. */
async function withStranger(): Promise<Puppets> {
  const group = new Puppets()
  group.cluster.network.unlink(1, 2)
  await group.start()
  return group
}

function request(group: Puppets, author: number, place: Partial<SignedBody>): SignedBody {
  const { height = 0, view = 1, hash = toHex(group.node().chain.headHash()) } = place
  return group.sign(author, { height, view, hash, bond: viewChangeBinding(hash, group.suite) })
}

const withPadding = (body: Uint8Array): Uint8Array =>
  encodeList([encodeBytes(concatBytes(decodeList(body).bytes(0), encodeBytes(new Uint8Array(99))))])

describe('a lock proof', () => {
  async function votesAfterProof(
    change: (signed: Transaction[], other: Transaction) => Transaction[],
  ) {
    const group = await withStranger()
    const signed = [group.transaction()]
    const proposal = group.proposal(0, signed)
    const signs = [0, 2, 3].map((index) => group.voteBody('sign', index, proposal))
    const transactions = change(signed, group.transaction())
    const block = encodeWholeProposal({ ...proposal.block, transactions }, group.suite)
    const proof = { height: 1, view: 0, executedHash: signs[0]!.hash, block, signs }
    group.packet(CHEATER, { packetId: PacketId.lockProof, data: encodeLockProof(proof) })
    for (const index of [0, CHEATER]) group.viewChange(index, 1)
    await group.pass(100)
    return group.votes()
  }

  it('makes the next leader repeat its block', async () => {
    expect(await votesAfterProof((signed) => signed)).toContain('sign 1')
  })

  it('is refused with other transactions under the signed header', async () => {
    expect(await votesAfterProof((_, other) => [other])).toEqual(['view-change 1'])
  })
})

describe('a forwarded vote', () => {
  it.each(['the other kind', 'another hash', 'a late view of another group'])(
    'with %s does not displace the real one, which may come before the proposal',
    async (change) => {
      const group = await withStranger()
      const proposal = group.proposal(0, [group.transaction()])
      const real = group.voteBody('sign', 2, proposal)
      const foreign = request(group, 2, { height: 1, view: 5000, hash: FOREIGN_HASH })
      const { hash, signature } = foreign
      const forged = {
        'the other kind': group.voteBody('commit', 2, proposal),
        'another hash': { ...real, hash, signature },
      }[change]
      group.packet(CHEATER, { packetId: PacketId.sign, data: encodeBody(forged ?? foreign) })
      await group.pass(20)
      group.packet(0, { packetId: PacketId.sign, data: encodeBody(real) })
      await group.pass(20)
      group.prepare(0, proposal)
      group.vote('sign', 0, proposal)
      await group.pass(100)
      expect(group.votes()).toContain('commit 0')
    },
  )
})

describe('a forwarded view change', () => {
  it('of a later block of another group does not silence its author', async () => {
    const group = await withStranger()
    const data = encodeBody(request(group, 0, { height: 1, hash: FOREIGN_HASH }))
    group.packet(CHEATER, { packetId: PacketId.viewChange, data })
    await group.pass(20)
    for (const index of [0, CHEATER]) group.viewChange(index, 2)
    await group.pass(100)
    expect(group.node().engine.status().view).toBe(2)
  })

  it.each([
    ['2^32 added to its view', (body: SignedBody) => encodeBody({ ...body, view: 2 ** 32 + 1 })],
    ['a further item', (body: SignedBody) => withPadding(encodeBody(body))],
  ])('with %s moves no view', async (_, encode) => {
    const group = await withStranger()
    for (const author of [0, 2])
      group.packet(CHEATER, {
        packetId: PacketId.viewChange,
        data: encode(request(group, author, {})),
      })
    await group.pass(100)
    expect(group.node().engine.status()).toMatchObject({ view: 0, toView: 0 })
  })
})

/** The view changes that the node sends after it has started from a record of votes, as `author: view`. */
async function requestsAfterStart(group: Puppets, record: Uint8Array): Promise<string[]> {
  void group.cluster.disk(1).write('votes', record)
  await group.pass(20)
  group.cluster.crash(1)
  group.cluster.start(1)
  await group.pass(500)
  return group
    .payloads(PbftPacketType.packet, CHEATER)
    .map((payload) => decodeBody(decodeEnvelope(payload).data))
    .map((one) => `${one.index}: ${one.view}`)
    .toSorted()
}

it('a node that has stored a view with more than 32 bits starts in the signed view, and proves it', async () => {
  const group = await withStranger()
  const view = 2 ** 32 + 9
  const viewRequests = [0, 2].map((author) =>
    withPadding(encodeBody({ ...request(group, author, { view: 9 }), view })),
  )
  const votes = { height: 1, view, signed: FOREIGN_HASH, lock: undefined }
  const record = encodeVoteRecord({ sequence: 1, votes, viewRequests }, group.suite)
  expect(await requestsAfterStart(group, record)).toEqual(['0: 9', '1: 9', '2: 9'])
})

it('a node proves its view from a record of votes of release 0.6.0', async () => {
  const group = await withStranger()
  expect(await requestsAfterStart(group, fromHex(stored.record))).toEqual(['0: 9', '1: 9', '2: 9'])
})

describe('a proposal', () => {
  it('without transactions, of another group, takes no turn from the leader', async () => {
    const group = await withStranger()
    group.prepare(0, group.proposal(0, [], { parentHash: new Uint8Array(32).fill(1) }))
    await group.pass(100)
    expect(group.votes()).toEqual([])
  })

  it('with a further item in its header gets no vote, because its lock would have another hash', async () => {
    const group = await withStranger()
    const transaction = group.transaction()
    group.node().submit(transaction)
    const fields = decodeList(encodeHeader(group.proposal(0, [transaction]).header))
    const header = encodeList([...fields.items.map((_, i) => fields.raw(i)), Uint8Array.of(1)])
    const digest = group.suite.hash(header)
    const hash = toHex(digest)
    const block = encodeList([header, encodeHexList([transaction.hashText]), encodeBytes(digest)])
    const body = group.sign(0, {
      height: 1,
      view: 0,
      hash,
      bond: prepareBinding(hash, group.suite),
    })
    group.packet(0, { packetId: PacketId.prepare, data: encodePrepare({ ...body, block }) })
    await group.pass(100)
    expect(group.votes()).toEqual([])
  })
})

describe('requests for transactions', () => {
  /** The number of transactions in each answer to the malicious sealer. */
  async function answers(dataBytes: number, requests: readonly (readonly number[])[]) {
    const group = await withStranger()
    const transaction = modelTransaction(1, group.suite, { dataBytes })
    const proposal = group.proposal(0, [transaction])
    group.prepare(0, proposal)
    await group.pass(50)
    for (const positions of requests) {
      const missing = positions.map((position) => ({ hash: transaction.hashText, position }))
      const payload = encodeTransactionsRequest({ height: 1, hash: proposal.hash, missing })
      group.raw(CHEATER, PbftPacketType.requestTransactions, payload)
    }
    await group.pass(50)
    return group
      .payloads(PbftPacketType.transactions, CHEATER)
      .map((payload) => decodeTransactionsAnswer(payload).transactions.length)
  }

  it('get each transaction once', async () => {
    expect(await answers(4, [[0], [0, 0]])).toEqual([1])
  })

  it('get 200 MB at once, and no more', async () => {
    const count = (
      await answers(
        5_000_000,
        Array.from({ length: 500 }, () => [0]),
      )
    ).length
    expect(count).toBeGreaterThanOrEqual(40)
    expect(count).toBeLessThan(50)
  })
})
