/** The votes of the agents bring the real contract GroupMembers to what the log says about witnesses and assigned groups. */
import { ok } from 'node:assert/strict'
import { agreedGroups, nodeDigest, REVISION, towardsAssignments } from '@bcos-ts/alliance/internal'
import {
  type ActualRoles,
  executedGroups,
  forwardingPlan,
  Seats,
  stepsOf,
} from '@bcos-ts/alliance/internal/agent'
import { toHex } from '@bcos-ts/common'
import { TestLog, TestOrganisation } from '@bcos-ts/fixtures/alliance/organisations'
import { type Call, ClosedChain, type Party } from '@bcos-ts/fixtures/node/closed-chain'
import { decodeClosedGroup, GROUP_MEMBERS_ADDRESS as MEMBERS } from '@bcos-ts/protocol/internal'
import { describe, expect, it } from 'vitest'

const named = (name: string) => new TestOrganisation(name)
const [a, b, c, d, regulator] = [named('a'), named('b'), named('c'), named('d'), named('regulator')]
const [x, y, standby] = [named('x'), named('y'), named('standby')]
const ALL = [a, b, c, d, regulator, x, y, standby]
const idOf = ({ organisation }: TestOrganisation): string => organisation.place.nodeId
const nameOf = (nodeId: string) => ALL.find((one) => idOf(one) === nodeId)?.name ?? nodeId
const partyOf = (one: TestOrganisation): Party => ({
  keys: one.keys,
  nodeKeys: one.nodeKeys,
  address: one.id,
  nodeId: idOf(one),
})

class World {
  readonly log = new TestLog()
  /** The nodes that are off, and those that have not fetched the blocks yet. */
  readonly off = new Set<TestOrganisation>()
  readonly behind = new Set<TestOrganisation>()
  readonly #banks: readonly TestOrganisation[]
  readonly #seats = new Seats()
  #chain!: ClosedChain
  #nowMs = 0

  private constructor(banks: readonly TestOrganisation[]) {
    this.#banks = banks
  }

  static async open(banks: readonly TestOrganisation[], isWitness = false): Promise<World> {
    const world = new World(banks)
    const { log } = world
    log.release = { revision: REVISION }
    log.found(a, 1, { protection: 'closed' })
    for (const one of banks.slice(1)) log.admit(one, [a])
    log.admit(regulator, [a], true)
    for (const one of [...banks, regulator]) log.post(one, { kind: 'revision', revision: REVISION })
    const members = { sealers: banks.map(({ id }) => id), observers: [regulator.id] }
    log.post(a, {
      kind: 'group',
      name: 'loans',
      ...members,
      witnesses: isWitness ? [regulator.id] : [],
    })
    for (const one of [...banks.slice(1), regulator])
      log.post(one, { kind: 'answer', groups: ['loans'], isYes: true })
    world.#chain = await ClosedChain.open({ sealers: banks.map(partyOf) })
    return world
  }

  addNode(owner: TestOrganisation, node: TestOrganisation): void {
    const proof = toHex(a.suite.sign(nodeDigest(owner.id, a.suite), node.nodeKeys))
    const place = { nodeId: idOf(node), host: 'example.org', port: 1 }
    this.log.post(owner, { kind: 'addNode', ...place, proof, isStandby: node === standby })
  }

  assign(owner: TestOrganisation, node: TestOrganisation, isOnly = true): string | undefined {
    const chosen = node === owner ? 'first' : idOf(node)
    return this.log.post(owner, { kind: 'assign', group: 2, node: chosen, isOnly })
  }

  actual(): ActualRoles {
    const closed = decodeClosedGroup(this.#chain.read(partyOf(a), [MEMBERS, 'describe()']))!
    const idsOf = (isObserver: boolean) =>
      closed.members
        .filter(({ role }) => (role === 'observer') === isObserver)
        .map(({ nodeId }) => nodeId)
    const running = ALL.filter((one) => !this.off.has(one))
    const connected = new Set(running.map(idOf))
    const current = new Set(running.filter((one) => !this.behind.has(one)).map(idOf))
    const consents = this.#chain.read(partyOf(a), [MEMBERS, 'rightsOf(address)', `0x${MEMBERS}`])
    const lists = { sealers: idsOf(false), observers: idsOf(true) }
    return { ...lists, closed, consents, connected, heard: connected, current, near: current }
  }

  /** Lets the agents vote until they have nothing to do for a minute. Resolves with the sealing and the observing nodes. */
  async settle(): Promise<string> {
    for (let [round, idle] = [0, 0]; idle < 6; round++) {
      ok(round < 60, 'the votes end')
      const [actual, agreed] = [this.actual(), agreedGroups(this.log.state)[1]!]
      // A member that the chain drops for a moment would lose its accounts.
      ok(round <= 3 || actual.closed?.members.some(({ member }) => member === regulator.id))
      const next = towardsAssignments(
        this.#seats.choose(agreed, actual, (this.#nowMs += 10_000)),
        actual,
      )
      const votes = this.#banks.flatMap((bank) =>
        stepsOf(next, actual, bank.id).map((step) =>
          this.#chain.transaction(partyOf(bank), callOf(step)),
        ),
      )
      idle = votes.length === 0 ? idle + 1 : 0
      if (votes.length > 0) await this.#chain.mine(votes)
    }
    const { sealers, observers } = this.actual()
    return [sealers, observers].map((ids) => ids.map(nameOf).toSorted().join(' ')).join(' | ')
  }

  /** What a node of the first bank does with the group. */
  planOf(node: TestOrganisation) {
    const status = { actual: this.actual(), isStalled: false, refusal: undefined }
    const own = { self: a.id, nodeId: idOf(node), statuses: new Map([[2, status]]) }
    const { groups, from } = forwardingPlan(this.log.state, own)
    const executes = executedGroups(this.log.state, own).length > 0
    return { executes, asks: groups.get(2)?.map(nameOf), trusts: from && nameOf(from) }
  }
}

function callOf(step: ReturnType<typeof stepsOf>[number]): Call {
  if (step.kind !== 'member') return [MEMBERS, 'setAccounts(string,string)', MEMBERS, 'write']
  const role = step.isWriter === true ? 'writer' : step.role
  return [MEMBERS, 'setMember(address,string,string)', `0x${step.member}`, role, step.nodeId]
}

describe('a witness', () => {
  it('seals once it has the blocks, and changes its node without leaving', async () => {
    const world = await World.open([a, b, c], true)
    world.behind.add(regulator)
    expect(await world.settle()).toBe('a b c | regulator')
    world.behind.clear()
    expect(await world.settle()).toBe('a b c regulator | ')
    const place = { ...regulator.organisation.place, nodeId: idOf(y) }
    world.log.post(regulator, { kind: 'move', place })
    world.off.add(regulator)
    expect(await world.settle()).toBe('a b c y | ')
  })

  it('lets two banks give the third a new node', async () => {
    const world = await World.open([a, b, c], true)
    await world.settle()
    world.off.add(c)
    world.log.post(c, { kind: 'move', place: { ...c.organisation.place, nodeId: idOf(y) } })
    expect(await world.settle()).toBe('a b regulator y | ')
  })
})

describe('an assigned group', () => {
  it.each([
    [[a], ''],
    [[a, b], 'b '],
    [[a, b, c], 'b c '],
    [[a, b, c, d], 'b c d '],
  ])('moves to a further node, to another one and back, in group %#', async (banks, others) => {
    const world = await World.open(banks)
    for (const node of [x, y]) world.addNode(a, node)
    world.behind.add(x)
    world.assign(a, x, false)
    expect(await world.settle()).toBe(`a ${others}| regulator x y`)
    world.behind.clear()
    expect(await world.settle()).toBe(`${others}x | a regulator y`)
    expect(world.planOf(a)).toMatchObject({ executes: true, asks: ['x', 'y'] })
    world.assign(a, x)
    expect(world.planOf(a).executes).toBe(true)
    expect(await world.settle()).toBe(`${others}x | regulator`)
    expect([a, x, y].map((node) => world.planOf(node).executes)).toEqual([false, true, false])
    expect(world.planOf(x)).toMatchObject({ asks: undefined, trusts: 'a' })
    world.assign(a, y)
    expect(await world.settle()).toBe(`${others}y | regulator`)
    world.assign(a, a, false)
    expect(await world.settle()).toBe(`a ${others}| regulator x y`)
    expect(world.planOf(a)).toMatchObject({ executes: true, asks: undefined })
  })

  it('keeps its standby, which takes over from the assigned node and gives the seat back', async () => {
    const world = await World.open([a, b, c, d])
    for (const node of [x, standby]) world.addNode(a, node)
    world.assign(a, x)
    expect(await world.settle()).toBe('b c d x | regulator standby')
    world.off.add(x)
    expect(await world.settle()).toBe('b c d standby | regulator x')
    expect(world.planOf(a).asks).toEqual(['standby', 'x'])
    world.off.clear()
    expect(await world.settle()).toBe('b c d x | regulator standby')
  })

  it('returns to the first node when its node is lost and removed', async () => {
    const world = await World.open([a, b, c], true)
    world.addNode(a, x)
    world.assign(a, x)
    expect(await world.settle()).toBe('b c regulator x | ')
    world.off.add(x)
    world.log.post(a, { kind: 'removeNode', nodeId: idOf(x) })
    expect(await world.settle()).toBe('a b c regulator | ')
  })

  it.each([false, true])('moves for a regulator too (witness: %s)', async (isWitness) => {
    const world = await World.open([a, b, c], isWitness)
    world.addNode(regulator, x)
    await world.settle()
    world.assign(regulator, x, false)
    expect(await world.settle()).toBe(isWitness ? 'a b c x | regulator' : 'a b c | regulator x')
    world.assign(regulator, x)
    expect(await world.settle()).toBe(isWitness ? 'a b c x | ' : 'a b c | x')
  })

  it('is refused for the node of another member, and for group 1', async () => {
    const world = await World.open([a, b])
    world.addNode(b, x)
    expect(world.assign(a, x)).toMatch(/no such further node/)
    expect(world.log.post(b, { kind: 'assign', group: 1, node: idOf(x), isOnly: true })).toMatch(
      /every node needs/,
    )
  })
})
