import { toHex } from '@bcos-ts/common'
import {
  decodeBody,
  decodeEnvelope,
  encodeBody,
  PacketId,
  PbftPacketType,
} from '@bcos-ts/consensus/internal'
import { viewChangeBinding, voteBinding } from '@bcos-ts/consensus/internal/wire'
import { expect, it } from 'vitest'
import { Puppets } from './puppets.ts'

const VIEW = 4000

async function puppets(): Promise<Puppets> {
  const group = new Puppets()
  await group.start()
  return group
}

/** Node 0 brings a request for the late view in the name of `author`, which `signer` has signed. */
function bring(group: Puppets, author: number, { signer = author, isVote = false } = {}): void {
  const hash = toHex(group.node().chain.headHash())
  const bond = isVote
    ? voteBinding('sign', { proposal: hash, executed: hash }, group.suite)
    : viewChangeBinding(hash, group.suite)
  const body = { ...group.sign(signer, { height: 0, view: VIEW, hash, bond }), index: author }
  group.packet(0, { packetId: PacketId.viewChange, data: encodeBody(body), ttl: 1 })
}

async function viewAfter(group: Puppets): Promise<unknown> {
  await group.pass(100)
  const { view, toView } = group.node().engine.status()
  return { view, toView }
}

it('joins a view for which one sealer shows the requests of others', async () => {
  const group = await puppets()
  for (const author of [0, 2]) bring(group, author)
  expect(await viewAfter(group)).toEqual({ view: VIEW, toView: VIEW })
})

it('does not move for the word of one sealer, its forgeries, or votes of others', async () => {
  const group = await puppets()
  bring(group, 0)
  bring(group, 2, { signer: 0 })
  bring(group, 3, { isVote: true })
  expect(await viewAfter(group)).toEqual({ view: 0, toView: 0 })
})

it('proves the view of its last vote after a restart, when all others have forgotten it', async () => {
  const group = await puppets()
  for (const index of [0, 2]) group.viewChange(index, VIEW)
  await group.pass(100)
  group.prepare(0, group.proposal(0, [group.transaction()]), { view: VIEW })
  await group.pass(100)
  expect(group.votes()).toContain(`sign ${VIEW}`)
  group.cluster.crash(1)
  group.sent.length = 0
  group.cluster.start(1)
  await group.pass(500)
  const requests = group
    .payloads(PbftPacketType.packet, 3)
    .map((payload) => decodeEnvelope(payload))
    .filter(({ packetId }) => packetId === PacketId.viewChange)
    .map(({ data }) => decodeBody(data))
  expect(new Set(requests.map(({ index, view }) => `${index}: ${view}`))).toEqual(
    new Set([0, 1, 2].map((index) => `${index}: ${VIEW}`)),
  )
})
