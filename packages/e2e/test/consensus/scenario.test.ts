// @module-tag long
/**
 * One story of a network of four processes: every native contract, every JSON-RPC method, groups that come and go,
 * roles that change, applications that listen. Where a real chain recorded the same step, the result is the same.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { folderOf } from '@bcos-ts/fixtures/packages'
import { ResultCode } from '@bcos-ts/protocol/internal'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import {
  askEverything,
  exchangeMessages,
  hearEvents,
  reachOtherCodes,
  recordedLogs,
  runEventsExample,
} from './scenario/clients.ts'
import { repeatManagement, stopOneOfThree } from './scenario/group-life.ts'
import {
  evenHeight,
  expectEqualChains,
  makeGroup,
  type Member,
  type Network,
  startNetwork,
} from './scenario/network.ts'
import {
  blockLimitOf,
  readChain4,
  readGov1,
  readNodeIds,
  type Recording,
  Translation,
} from './scenario/recording.ts'
import { type Difference, StepReplay } from './scenario/replay-steps.ts'
import { joinAndLeave } from './scenario/roles.ts'

interface Excuse {
  readonly step: RegExp
  readonly what: RegExp
  readonly reason: string
  /** It depends on the moment; else the difference is there in every run. */
  readonly isChance?: boolean
}

/** What cannot be the same on another network, and what is not offered yet. */
const EXCUSES: readonly Excuse[] = [
  {
    step: /^at start: client version$/,
    what: /\.(?:Build|Git)/,
    reason: 'says who built the node',
  },
  {
    step: /^at start: nodes$/,
    what: /result$/,
    reason: 'in order of connection, which now and then is that of the recording',
    isChance: true,
  },
  { step: /^at start: node info$/, what: /\.(?:IPAndPort|Node)$/, reason: 'where the node is' },
  {
    step: /^at start: node info$/,
    what: /\.CryptoEngines$/,
    reason: 'an addition: which engines compute; SDKs skip fields they do not know',
  },
  {
    step: /^Counter env/,
    what: /output$|receiptsRoot$/,
    reason: 'answers with the time, and with the hash of the block before',
  },
  {
    step: /^(?:sendRawTransaction|error:) /,
    what: /error\.message$/,
    reason: 'the trace of an exception names source files of the reference',
  },
  {
    step: /^error: (?:block hash by number|batch receipts compressed)$/,
    what: /result$/,
    reason: 'the hash of a block, as it is or compressed',
  },
  {
    step: /^error: (?:pending |total tx count$)/,
    what: /result/,
    reason: 'two transactions were still waiting there when this was asked, and one of them fails',
    isChance: true,
  },
]

/** Codes that no step can bring about, with the reason. */
const OUT_OF_REACH: ReadonlyMap<number, string> = new Map([
  [ResultCode.transferTableMissing, 'the contract makes the table when it is not there'],
  [ResultCode.groupSignatureFailed, 'no recorded step has a group signature'],
  [ResultCode.voteCounted, 'only closed groups return it, which 2.x does not have'],
  [ResultCode.voteRepeated, 'the same'],
])

const GOVERNED_GROUP = 3
/** The recorded pools kept the order of arrival, and sealed what a sender could not pay. */
const AS_RECORDED = { 'shares.enable': 'false' }

let network: Network
const chain4 = readChain4()

beforeAll(async () => {
  network = await startNetwork([], AS_RECORDED)
})

afterAll(() => network.chain.dispose())

function expectOnlyExcused(differences: readonly Difference[], excuses: readonly Excuse[]): void {
  const isExcused = ({ label, what }: Difference) =>
    excuses.some((excuse) => excuse.step.test(label) && excuse.what.test(what))
  expect(differences.filter((one) => !isExcused(one))).toEqual([])
  const isNeeded = ({ step, what, isChance = false }: Excuse) =>
    isChance || differences.some((one) => step.test(one.label) && what.test(one.what))
  expect(excuses.filter((one) => !isNeeded(one))).toEqual([])
}

interface Story {
  readonly recording: Recording
  readonly name: 'chain4' | 'gov1'
  readonly groupId: number
  readonly members: readonly Member[]
  readonly excuses: readonly Excuse[]
}

async function tell({ recording, name, groupId, members, excuses }: Story): Promise<void> {
  const ids = members.map(({ nodeId }) => nodeId)
  const translation = new Translation(readNodeIds(name), ids, groupId)
  const { journal } = network
  const replay = new StepReplay({ recording, translation, groupId, members, journal })
  await replay.run()
  expectOnlyExcused(replay.differences, excuses)
}

describe('a network of four processes', () => {
  it('gives the results of the recorded chain, through every kind of contract', async () => {
    const { members } = network
    await tell({ recording: chain4, name: 'chain4', groupId: 1, members, excuses: EXCUSES })
    // Refusals depend on the height, so the member must have all blocks.
    await evenHeight(1, members)
    await expectRefusals(members[2]!)
    await expectEqualChains(1, members)
  }, 900_000)

  it('governs itself as recorded, in a group of one that was made a moment ago', async () => {
    const members = network.members.slice(0, 1)
    await makeGroup(GOVERNED_GROUP, members, AS_RECORDED)
    const excuses = [
      { step: /^genesis$/, what: /extraData$/, reason: 'the group has another number' },
    ]
    const recording = readGov1()
    await tell({ recording, name: 'gov1', groupId: GOVERNED_GROUP, members, excuses })
  })

  it('makes, starts, stops, removes and recovers groups as recorded', async () => {
    expect(
      (await repeatManagement(network)).filter(
        ({ label, what }) =>
          // The hash of a block with other sealers, and the trace of an exception.
          !(label.startsWith('genesis block') || what === 'sendRawTransaction'),
      ),
    ).toEqual([])
    await stopOneOfThree(network)
  })

  it('lets a node join as an observer, makes it a sealer, and lets it go', async () => {
    await joinAndLeave(network)
  })

  it('answers every question the same way over HTTP and over the Channel protocol', async () => {
    expect(await askEverything(network)).toEqual([])
  })

  it('tells every event and every block to those who listen, once, in order', async () => {
    const recorded = recordedLogs(chain4.blocks)
    const heard = await hearEvents(network, recorded.length)
    expect(heard.slice(0, recorded.length)).toEqual(recorded)
    expect(heard).toHaveLength(recorded.length + 2)
  })

  it('carries messages between applications of different nodes', async () => {
    await exchangeMessages(network)
  })

  it('runs the example of events and messages', async () => {
    const printed = await runEventsExample(network)
    expect(printed).toContain('Noted(3, 9)')
    expect(printed).toContain('hello, world')
  })

  it('has every code of its contracts, and every method, in this story', async () => {
    await reachOtherCodes(network, GOVERNED_GROUP)
    const { codes, methods, steps } = network.journal
    const missing = Object.values(ResultCode).filter(
      (code) => code < 0 && !codes.has(code) && !OUT_OF_REACH.has(code),
    )
    expect(missing).toEqual([])
    const { cases }: { readonly cases: readonly { readonly method: string }[] } = JSON.parse(
      readFileSync(join(folderOf('fixtures'), 'rpc/vectors/methods.json'), 'utf8'),
    )
    expect(cases.map(({ method }) => method).filter((method) => !methods.has(method))).toEqual([])
    expect(new Set(steps).size).toBeGreaterThan(700)
  })
})

/** Block limits are as far from the height as they were when the recorded chain refused them. */
async function expectRefusals(member: Member): Promise<void> {
  const tooFar = chain4.rejected.find(({ label }) => label.endsWith('block limit +1001'))
  const recordedHeight = blockLimitOf(tooFar!.raw) - 1001
  const shift = (await member.heightOf(1)) - recordedHeight
  const translation = new Translation([], [])
  for (const { label, error, ...sent } of chain4.rejected) {
    const raw = translation.raw(sent, label.includes('block limit') ? shift : 0)
    const params = [1, raw]
    const answer = await member.post({
      jsonrpc: '2.0',
      method: 'sendRawTransaction',
      params,
      id: 1,
    })
    network.journal.steps.push(label)
    expect(answer['error'], label).toMatchObject({ code: error.code })
    // Of the trace of an exception, clients know the word of the pool; the rest names source files.
    const word = /TransactionRefused[^]*= (\w+)/.exec(error.message)?.[1] ?? ''
    expect(JSON.stringify(answer['error']), label).toContain(word)
  }
}
