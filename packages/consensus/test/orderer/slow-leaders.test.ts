/** One slow member of a PBFT group costs about as much as a dead one, and nobody can make a quick one look slow. */
import { createLogger } from '@bcos-ts/common'
import { Group } from '@bcos-ts/fixtures/consensus/orderer/group'
import { HEALTHY_LINKS } from '@bcos-ts/testing/internal/simulator'
import { describe, expect, it } from 'vitest'
import { OrdererMessage, typeOf } from '../../src/ordering/messages.ts'
import { kindOf, type Packet, packetIn } from './packets.ts'

const ODD = 3
const NEVER_MS = 1e9

interface Setting {
  readonly size?: number
  /** The delay between each machine and the centre of the network. */
  readonly delayMs?: readonly number[]
}

class WatchedGroup extends Group {
  /** The warnings of slow members, such as `0 names 3`. */
  readonly warnings: string[]
  /** The number of blocks that each member has proposed and got votes for. */
  readonly led: number[]
  /** The number of turns in which each member has sent a proposal, which may be empty. */
  readonly proposed: number[]

  constructor({ size = 4, delayMs }: Setting = {}) {
    const each = <T>(value: T): T[] => Array.from({ length: size }, () => value)
    const warnings: string[] = []
    const disks = each({ latencyMs: { min: 1, max: 3 } })
    super({
      founders: size,
      every: 1000,
      site: { bytesPerMs: each(12_500), delayMs: delayMs ?? each(0.5), disks },
      change: (_, machine) => ({
        logger: createLogger({
          isOn: (level) => level === 'warn',
          write: ({ message, fields }) => {
            if (message.includes('passed over'))
              warnings.push(`${machine} names ${String(fields['index'])}`)
          },
        }),
      }),
    })
    this.warnings = warnings
    this.led = each(0)
    this.proposed = each(0)
    this.cluster.network.setFaults({ ...HEALTHY_LINKS, delayMs: { min: 0, max: 1 } })
    const proposers = new Map<string, number>()
    this.cluster.network.watch(({ from, message }) => {
      const { kind, height, view } = packetIn(message) ?? {}
      const proposer = proposers.get(`${height} ${view}`)
      if (kind === 'proposal' && proposer === undefined) {
        proposers.set(`${height} ${view}`, from)
        this.proposed[from]!++
      }
      if (kind !== 'commit' || proposer === undefined || proposer < 0) return
      this.led[proposer]!++
      proposers.set(`${height} ${view}`, -1)
    })
  }

  /** Delays the packets of the odd member. `leader` leads the view of the packet. */
  delay(heldMs: (packet: Packet, to: number, leader: number | undefined) => number): void {
    const leaders = new Map<string, number>()
    this.cluster.network.hold(({ from, to, message }) => {
      const packet = packetIn(message)
      if (packet === undefined) return 0
      const place = `${packet.height} ${packet.view}`
      if (packet.kind === 'proposal') leaders.set(place, from)
      return from === ODD ? heldMs(packet, to, leaders.get(place)) : 0
    })
  }

  /** The mean time of an answer in this many rounds of all leaders. */
  async meanMs(rounds: number, pauseMs = 0): Promise<number> {
    const count = rounds * this.cluster.size
    let sumMs = 0
    this.led.fill(0)
    this.proposed.fill(0)
    for (let i = 0; i < count; i++) {
      sumMs += await this.answerMs(1, 30_000)
      await this.pass(pauseMs)
    }
    return sumMs / count
  }
}

type Fault = (group: WatchedGroup) => void

const slowDisk =
  (ms: number): Fault =>
  (group) =>
    group.cluster.disk(ODD).slowDown(ms)
const lateProposals =
  (ms: number): Fault =>
  (group) =>
    group.delay(({ kind }) => (kind === 'proposal' ? ms : 0))
const lateMessages =
  (ms: number): Fault =>
  ({ cluster }) =>
    cluster.network.hold(({ from }) => (from === ODD ? ms : 0))
const passing: Fault = ({ cluster }) =>
  cluster.network.drop(({ to, message }) => to === ODD && kindOf(message) === 'value')
const justInTime =
  (proposalMs: number, voteMs: number): Fault =>
  (group) =>
    group.delay(({ kind }, to, leader) => {
      if (leader !== ODD || kind === 'viewChange') return 0
      return to === 0 ? NEVER_MS : kind === 'proposal' ? proposalMs : voteMs
    })

async function compare(fault: Fault, setting: Setting = {}, pauseMs = 0) {
  const [slow, dead] = [new WatchedGroup(setting), new WatchedGroup(setting)]
  for (const group of [slow, dead]) await group.meanMs(1)
  fault(slow)
  dead.cluster.crash(ODD)
  await slow.meanMs(12, pauseMs)
  await dead.meanMs(2, pauseMs)
  const ratio = (await slow.meanMs(8, pauseMs)) / (await dead.meanMs(8, pauseMs))
  return { slow, ratio }
}

describe('a slow leader', () => {
  it.each([
    ['has writes of 150 ms', slowDisk(150)],
    ['proposes after 2.7 s', lateProposals(2700)],
    ['votes without proposing', lateProposals(NEVER_MS)],
    ['passes its turns', passing],
    ['is 200 ms late with everything', lateMessages(200)],
    ['sends everything just in time to two others', justInTime(2700, 5500)],
    ['proposes to two others, and votes late', justInTime(0, 1000)],
  ])('is passed over and named once if it %s, and leads again afterwards', async (_, fault) => {
    const { slow, ratio } = await compare(fault)
    expect(ratio).toBeLessThan(1.5)
    expect(slow.warnings.toSorted()).toEqual(['0 names 3', '1 names 3', '2 names 3'])
    slow.cluster.disk(ODD).slowDown(0)
    slow.cluster.network.hold(() => 0)
    slow.cluster.network.drop(() => false)
    await slow.pass(3000)
    await slow.meanMs(9)
    await slow.meanMs(3)
    expect(slow.led).toEqual([3, 3, 3, 3])
  })

  it('is passed over although all values are too large for the usual hand-over', async () => {
    const group = new WatchedGroup()
    await group.meanMs(1)
    lateProposals(900)(group)
    for (let i = 0; i < 48; i++)
      await group.outcome(group.machine(1).orderer.order(new Uint8Array(20_000).fill(i)))
    expect(group.warnings.toSorted()).toEqual(['0 names 3', '1 names 3', '2 names 3'])
  })

  const SETTINGS: readonly Setting[] = [{}, { size: 7 }, { delayMs: [20, 20, 20, 20] }]
  it.each(SETTINGS.flatMap((setting) => [0, 330].map((pauseMs) => [setting, pauseMs] as const)))(
    'costs at most half as much again as a dead one in %j, with pauses of %i ms',
    { tags: 'long', timeout: 120_000 },
    async (setting, pauseMs) => {
      const high: string[] = []
      for (const fault of [slowDisk, lateProposals, lateMessages]) {
        for (const ms of [30, 70, 250, 1400, 4000]) {
          const { ratio } = await compare(fault(ms), setting, pauseMs)
          if (ratio > 1.5) high.push(`${fault.name} ${ms}: ${ratio.toFixed(2)}`)
        }
      }
      expect(high).toEqual([])
    },
  )
})

describe('a quick leader', () => {
  const isVote = ({ kind }: Packet): boolean => kind === 'sign' || kind === 'commit'
  const attacks = (victim: number): readonly (readonly [string, Fault])[] => [
    [
      `delays its votes in the turns of ${victim}`,
      (group) => group.delay((one, _, leader) => (isVote(one) && leader === victim ? 2000 : 0)),
    ],
    [
      `delays its votes to ${victim}`,
      (group) => group.delay((one, to) => (isVote(one) && to === victim ? 2000 : 0)),
    ],
    [
      `delays its proposals to ${victim}`,
      (group) => group.delay(({ kind }, to) => (kind === 'proposal' && to === victim ? 300 : 0)),
    ],
    [
      `sends nothing to ${victim}`,
      (group) => group.delay((_, to) => (to === victim ? NEVER_MS : 0)),
    ],
    [
      `keeps its proposals from ${victim}, and its commit votes from the next`,
      (group) =>
        group.delay(({ kind }, to) =>
          to === (kind === 'commit' ? (victim + 1) % ODD : victim) ? NEVER_MS : 0,
        ),
    ],
  ]

  it.each([0, 1, 2].flatMap(attacks))(
    'keeps its turns beside a member that %s',
    async (_, attack) => {
      const group = new WatchedGroup()
      await group.meanMs(1)
      attack(group)
      await group.meanMs(12)
      // A leader may have passed its first turn just before, while the group was idle.
      await group.meanMs(1 + 3)
      expect(group.warnings.filter((one) => !one.endsWith('names 3'))).toEqual([])
      expect(Math.min(...group.proposed.slice(0, ODD))).toBeGreaterThanOrEqual(3)
    },
  )

  it.each([0, 1, 2].flatMap((victim) => [20, 20_000, 100_000].map((bytes) => [victim, bytes])))(
    'keeps its turns if the only author keeps its values from %i, with %i bytes each',
    async (victim, bytes) => {
      const group = new WatchedGroup()
      await group.meanMs(1)
      const isKept = (message: Uint8Array): boolean =>
        kindOf(message) === 'value' || typeOf(message) === OrdererMessage.fragment
      group.cluster.network.drop(
        ({ from, to, message }) => from === ODD && to === victim && isKept(message),
      )
      for (let i = 0; i < 60; i++)
        await group.outcome(group.machine(ODD).orderer.order(new Uint8Array(bytes).fill(i)))
      expect(group.log).toHaveLength(64)
      expect(group.warnings.filter((one) => !one.endsWith('names 3'))).toEqual([])
    },
  )

  it.each([[[75, 75, 75, 75]], [[0, 0, 100, 100]], [[5, 15, 30, 60]]])(
    'keeps its turns at distances of %j ms',
    async (delayMs) => {
      const group = new WatchedGroup({ delayMs })
      await group.meanMs(12)
      expect([group.warnings, group.led]).toEqual([[], [12, 12, 12, 12]])
    },
  )

  it('keeps its turns at one of two distant sites', async () => {
    const group = new WatchedGroup()
    group.cluster.network.hold(({ from, to }) => (from % 2 === to % 2 ? 0 : 150))
    await group.meanMs(12)
    expect([group.warnings, group.led]).toEqual([[], [12, 12, 12, 12]])
  })

  it('keeps its turns if it gets all large blocks', async () => {
    const group = new WatchedGroup()
    await group.meanMs(1)
    for (let round = 0; round < 10; round++) {
      await group.outcome(group.machine(1).orderer.order(new Uint8Array(500_000).fill(round)))
      await group.order(1, 3)
    }
    expect(group.warnings).toEqual([])
  })
})

describe('the timeouts beside a member that passes its turns', () => {
  it.each([
    ['sign', 8000],
    ['commit', 25_000],
    ['proposal', 14_000],
  ])('grow until a round fits whose %s messages take %i ms', async (slowKind, ms) => {
    const group = new WatchedGroup()
    await group.meanMs(1)
    const { network } = group.cluster
    network.drop(
      ({ to, message }) => to === ODD && ['value', 'proposal'].includes(kindOf(message) ?? ''),
    )
    network.hold(({ from, message }) => (from !== ODD && kindOf(message) === slowKind ? ms : 0))
    expect(await group.answerMs(1, 300_000)).toBeLessThan(Infinity)
  })
})
