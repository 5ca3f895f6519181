import { randomBytes } from 'node:crypto'
import { until } from '@bcos-ts/chain-builder/internal'
import type { ConsensusType } from '@bcos-ts/protocol/internal'
/** What nodes of two implementations go through together. Each story throws where it goes otherwise. */
import { Client, Consensus, generateAccount, httpTransport } from '@bcos-ts/sdk'
import type { LinkFaults } from '../../test/consensus/chaos/link-faults.ts'
import { readChain4, readNodeIds, Translation } from '../../test/consensus/scenario/recording.ts'
import { StepReplay } from '../../test/consensus/scenario/replay-steps.ts'
import { Load } from './load.ts'
import type { Kind, MixedNetwork, MixedNode } from './network.ts'
import { expectInNoBlock, sendRefusedCalls } from './refusals.ts'

const GO_ON_MS = 120_000
const CATCH_UP_MS = 180_000
const BLOCKS_UNDER_LOAD = 5
const BLOCKS_WITHOUT = 3
const MS = 1000
const MEGABYTE = 1_000_000
const LARGE_MEGABYTES = [2, 7]
const NARROW_BYTES = 2 * MEGABYTE
/** How often a story tries to get a leader of one kind. */
const LEADER_TRIES = 12
const KILL_AFTER_MS = 700
const NOBODY = '99'.padStart(40, '0')

export type Say = (line: string) => void

/** One line of the table at the end. */
export interface Outcome {
  readonly what: string
  readonly blocks: number
  readonly transactions: number
  /** Blocks on which the nodes do not agree. */
  readonly disagreements: readonly string[]
}

/** A C++ chain with every kind of transaction; then a node of ours comes, observes, and is made a sealer. */
export async function observe(
  network: MixedNetwork,
  skipped: RegExp | undefined,
  say: Say,
): Promise<readonly Outcome[]> {
  const guest = network.nodes.find(({ kind }) => kind === 'ts')
  if (guest === undefined) throw new Error('there is a node of ours')
  const hosts = network.nodes.filter((node) => node !== guest)
  const [first, second] = hosts
  if (first === undefined || second === undefined) throw new Error('there are C++ nodes')
  await network.start()
  say(await repeatRecording(network, hosts, skipped))

  const joining = await memberChange(network, first, 'addObserver', guest.member.nodeId)
  const begunMs = performance.now()
  const observed = await network.evenHeight()
  say(
    `${guest.title} has ${observed} blocks after ${secondsSince(begunMs)} s (added in ${joining})`,
  )
  const outcomes = [await compare(network, { what: 'observer, from genesis', from: 0, sent: 0 })]

  const load = await Load.start(network)
  await blocksCome(network, BLOCKS_UNDER_LOAD)
  const refused = await sendRefusedCalls(network)
  say(`${guest.title} has refused ${refused.length} calls, and all C++ sealers still lead`)
  const added = await memberChange(network, first, 'addSealer', guest.member.nodeId)
  say(`${guest.title} is a sealer from block ${added + 1}`)
  await loseAndRegain(network, second, say)
  await loseAndRegain(network, guest, say)
  await load.stop()
  const even = await network.evenHeight()
  say(`sealers and signatures: ${await sharesOf(network, added + 1, even)}`)
  await expectInNoBlock(network, refused)
  const what = 'joined by addObserver, addSealer'
  outcomes.push(await compare(network, { what, from: observed, sent: load.delivered.size }))
  return outcomes
}

/** Sealers of both kinds under load, each lost and regained in turn, and all at once. */
export async function seal(network: MixedNetwork, rounds: number, say: Say): Promise<Outcome> {
  await network.start()
  const load = await Load.start(network)
  const refused = await sendRefusedCalls(network)
  say(`${refused.length} calls are refused, and all C++ sealers still lead`)
  for (let round = 0; round < rounds; round++) {
    for (const node of network.nodes) {
      await blocksCome(network, BLOCKS_UNDER_LOAD)
      await loseAndRegain(network, node, say)
    }
  }
  await blocksCome(network, BLOCKS_UNDER_LOAD)
  await loseAll(network, say)
  await load.stop()
  const height = await network.evenHeight()
  say(`sealers and signatures: ${await sharesOf(network, 1, height)}`)
  await expectDelivered(network, load)
  await expectInNoBlock(network, refused)
  return compare(network, { what: 'sealers', from: 0, sent: load.delivered.size })
}

/** Raft sealers of both kinds under load. The leader is lost and regained four times in a round, then each node. */
export async function loseLeaders(
  network: MixedNetwork,
  rounds: number,
  say: Say,
): Promise<Outcome> {
  await network.start()
  const load = await Load.start(network)
  for (let round = 0; round < rounds; round++) {
    for (let turn = 0; turn < network.nodes.length; turn++) {
      await blocksCome(network, BLOCKS_UNDER_LOAD)
      await loseAndRegain(network, await raftLeader(network), (line) => say(`leader ${line}`))
    }
    for (const node of network.nodes) {
      await blocksCome(network, BLOCKS_UNDER_LOAD)
      await loseAndRegain(network, node, say)
    }
  }
  await blocksCome(network, BLOCKS_UNDER_LOAD)
  await loseAll(network, say)
  await load.stop()
  say(`sealers: ${await sharesOf(network, 1, await network.evenHeight())}`)
  await expectDelivered(network, load)
  return compare(network, { what: 'Raft sealers', from: 0, sent: load.delivered.size })
}

/** The main recording once more, but for what the program is said not to have. */
async function repeatRecording(
  { journal }: MixedNetwork,
  hosts: readonly MixedNode[],
  skipped: RegExp | undefined,
): Promise<string> {
  const members = hosts
    .map(({ member }) => member)
    .toSorted((a, b) => (a.nodeId < b.nodeId ? -1 : 1))
  const ids = members.map(({ nodeId }) => nodeId)
  const translation = new Translation(readNodeIds('chain4'), ids)
  const blocks = readChain4().blocks.map(({ number, getBlockByNumber, transactions }) => ({
    number,
    getBlockByNumber,
    transactions: transactions.filter(({ label }) => skipped?.test(label) !== true),
  }))
  const recording = {
    blocks: blocks.filter(({ number, transactions: { length } }) => number === 0 || length > 0),
    exchanges: [],
    rejected: [],
  }
  const replay = new StepReplay({ recording, translation, groupId: 1, members, journal })
  await replay.run()
  return `the C++ nodes did ${journal.steps.length} recorded transactions again`
}

async function memberChange(
  { suite }: MixedNetwork,
  at: MixedNode,
  kind: 'addObserver' | 'addSealer',
  nodeId: string,
): Promise<number> {
  const { client } = at.member.process
  const account = generateAccount(suite)
  const { code, message, receipt } = await new Consensus({ client, account })[kind](nodeId)
  if (code !== 1 || receipt === undefined) throw new Error(`${kind}: ${code} ${message}`)
  return receipt.blockNumber
}

async function loseAndRegain(network: MixedNetwork, node: MixedNode, say: Say): Promise<void> {
  const { process } = node.member
  const before = await network.height()
  const killedMs = performance.now()
  await process.kill()
  await blocksCome(network, BLOCKS_WITHOUT)
  const without = secondsSince(killedMs)
  const startedMs = performance.now()
  process.start()
  await until(`${node.title} catches up`, CATCH_UP_MS, async () => {
    const [own, highest] = [await node.member.heightOf(1), await network.height()]
    return own >= before + BLOCKS_WITHOUT && own >= highest - 1
  })
  say(
    `${node.title} killed at block ${before}: ${BLOCKS_WITHOUT} blocks without it in ${without} s, back among the others after ${secondsSince(startedMs)} s`,
  )
}

async function loseAll(network: MixedNetwork, say: Say): Promise<void> {
  const before = await network.height()
  await Promise.all(network.nodes.map(({ member }) => member.process.kill()))
  for (const { member } of network.nodes) member.process.start()
  const startedMs = performance.now()
  await until('blocks come after all were killed', CATCH_UP_MS, async () => {
    return (await network.height()) >= before + BLOCKS_WITHOUT
  })
  say(
    `all killed at block ${before}: ${BLOCKS_WITHOUT} blocks more after ${secondsSince(startedMs)} s`,
  )
}

async function blocksCome(network: MixedNetwork, count: number): Promise<void> {
  const before = await network.height()
  await until(`${count} blocks after ${before}`, GO_ON_MS, async () => {
    return (await network.height()) >= before + count
  })
}

function addOne(counts: Map<string, number>, id: string): void {
  counts.set(id, (counts.get(id) ?? 0) + 1)
}

/** How many blocks each node sealed, and how many it signed. */
async function sharesOf(network: MixedNetwork, from: number, to: number): Promise<string> {
  const [asked] = network.alive
  if (asked === undefined) throw new Error('nobody runs')
  const sealed = new Map<string, number>()
  const signed = new Map<string, number>()
  for (let number = from; number <= to; number++) {
    const name = `0x${number.toString(16)}`
    const header = Object(await asked.member.ask('getBlockHeaderByNumber', 1, name, true))
    const sealers: readonly string[] = header.sealerList
    const signatures: readonly { readonly index: string }[] = header.signatureList
    addOne(sealed, sealers[Number(header.sealer)] ?? '')
    for (const { index } of signatures) addOne(signed, sealers[Number(index)] ?? '')
  }
  return network.nodes
    .map(({ title, member: { nodeId } }) => {
      return `${title} ${sealed.get(nodeId) ?? 0} sealed, ${signed.get(nodeId) ?? 0} signed`
    })
    .join('; ')
}

/** Each receipt that an application got is that of every node. */
async function expectDelivered(network: MixedNetwork, load: Load): Promise<void> {
  for (const [hash, blockNumber] of load.delivered) {
    for (const { member, title } of network.nodes) {
      const receipt = await member.process.client.getTransactionReceipt(hash)
      if (receipt?.blockNumber !== blockNumber) {
        throw new Error(`${title} has ${hash} in ${receipt?.blockNumber}, not in ${blockNumber}`)
      }
    }
  }
}

/** Transactions near the limit, sent while a node of either kind goes and comes back. */
export async function large(network: MixedNetwork, say: Say): Promise<Outcome> {
  await network.start()
  const account = generateAccount(network.suite)
  let sent = 0
  for (const megabytes of LARGE_MEGABYTES) {
    for (const victim of [undefined, ...firstOfEachKind(network)]) {
      // A node of the other kind sends it each time.
      const senders = network.alive.filter((node) => node !== victim)
      const sender = senders.at(sent % 2 === 0 ? 0 : -1)
      if (sender === undefined) throw new Error('nobody runs')
      const data = largeData(megabytes * MEGABYTE)
      const begunMs = performance.now()
      const receipt = patientClient(sender).transact(account, { to: NOBODY, data })
      // It is on its way to the others, or in a proposal.
      if (victim !== undefined) setTimeout(() => void victim.member.process.kill(), KILL_AFTER_MS)
      const { blockNumber } = await receipt
      const lost = victim === undefined ? 'all run' : `${victim.title} killed`
      say(
        `${megabytes} MB through ${sender.title}, ${lost}: block ${blockNumber} after ${secondsSince(begunMs)} s`,
      )
      victim?.member.process.start()
      await network.evenHeight()
      sent += 1
    }
  }
  const load = await Load.start(network)
  await blocksCome(network, BLOCKS_UNDER_LOAD)
  await load.stop()
  return compare(network, { what: 'large transactions', from: 0, sent: sent + load.delivered.size })
}

/** A large transaction on narrow links meets a leader of each kind, and every node gets its block. */
export async function narrow(
  network: MixedNetwork,
  { links, consensus }: { readonly links: LinkFaults; readonly consensus: ConsensusType },
  say: Say,
): Promise<Outcome> {
  await network.start()
  const account = generateAccount(network.suite)
  const leaders = new Set<Kind>()
  let sent = 0
  for (const sender of firstOfEachKind(network).toReversed()) {
    // PBFT leaders take turns, so only chance and the head start of the sender choose one.
    for (let tries = 0; !leaders.has(sender.kind); tries++) {
      if (tries === LEADER_TRIES) throw new Error(`no ${sender.kind} node has led a large block`)
      if (consensus === 'raft') await electRaftLeader(network, sender.kind)
      links.isNarrow = true
      const data = new Uint8Array(randomBytes(NARROW_BYTES))
      const begunMs = performance.now()
      const { blockNumber } = await patientClient(sender).transact(account, { to: NOBODY, data })
      const committed = secondsSince(begunMs)
      await network.evenHeight()
      links.isNarrow = false
      const leader = await leaderOf(network, blockNumber)
      say(
        `2 MB through ${sender.title}: block ${blockNumber} of ${leader?.title} after ${committed} s, on all nodes after ${secondsSince(begunMs)} s`,
      )
      // A C++ leader of Raft fills its link with copies of the block, so another node usually takes over.
      const kind = consensus === 'raft' ? sender.kind : leader?.kind
      if (kind !== undefined) leaders.add(kind)
      sent += 1
    }
  }
  return compare(network, { what: 'large blocks on narrow links', from: 0, sent })
}

async function leaderOf({ nodes }: MixedNetwork, number: number): Promise<MixedNode | undefined> {
  const name = `0x${number.toString(16)}`
  const { sealer, sealerList } = Object(
    await nodes[0]?.member.ask('getBlockHeaderByNumber', 1, name, false),
  )
  return nodes.find(({ member }) => member.nodeId === sealerList[Number(sealer)])
}

/** Restarts Raft leaders until one is of this kind. */
async function electRaftLeader(network: MixedNetwork, kind: Kind): Promise<void> {
  for (let tries = 0; tries < LEADER_TRIES; tries++) {
    const leader = await raftLeader(network)
    if (leader.kind === kind) return
    await leader.member.process.kill()
    await raftLeader(network)
    leader.member.process.start()
    await network.evenHeight()
  }
  throw new Error(`no ${kind} node was elected`)
}

/** Waits until exactly one node names itself as the leader. A C++ follower may name none, even under a stable leader. */
async function raftLeader(network: MixedNetwork): Promise<MixedNode> {
  let leaders: readonly MixedNode[] = []
  await until('one node leads', GO_ON_MS, async () => {
    const { alive } = network
    const answers = await Promise.all(
      alive.map(({ member }) => member.ask('getConsensusStatus', 1)),
    )
    leaders = alive.filter(({ member }, at) => Object(answers[at])[0]?.leaderId === member.nodeId)
    return leaders.length === 1
  })
  return leaders[0]!
}

/** Compression saves little of it, and with every other byte 0 its gas is within the limit of a chain. */
function largeData(length: number): Uint8Array {
  const data = new Uint8Array(length)
  let state = length
  for (let index = 0; index < length; index += 2) {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0
    data[index] = state >>> 24
  }
  return data
}

function patientClient({ member }: MixedNode): Client {
  const url = `http://127.0.0.1:${member.ports.rpc}`
  const transport = httpTransport({ url, timeoutMs: GO_ON_MS })
  return new Client({ transport, receiptTimeoutMs: CATCH_UP_MS })
}

function firstOfEachKind({ nodes }: MixedNetwork): readonly MixedNode[] {
  return (['C++', 'ts'] as const).flatMap(
    (kind) => nodes.findLast((one) => one.kind === kind) ?? [],
  )
}

async function compare(
  network: MixedNetwork,
  { what, from, sent }: { readonly what: string; readonly from: number; readonly sent: number },
): Promise<Outcome> {
  const to = await network.evenHeight()
  const [first] = network.alive
  const total = await first?.member.process.client.getTotalTransactionCount()
  return {
    what,
    blocks: to - from,
    transactions: sent === 0 ? (total?.txSum ?? 0) : sent,
    disagreements: await network.disagreements(from, to),
  }
}

function secondsSince(ms: number): string {
  return ((performance.now() - ms) / MS).toFixed(1)
}
