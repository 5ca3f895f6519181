/**
 * A third chain of one node, with a channel and a bridged token to a group of the bank. It is restored, halts, lets the
 * channel expire, and changes its sealers. Its guardians do what the guide says.
 * @module
 */
import { join } from 'node:path'
import { isBcosError, toHex } from '@bcos-ts/common'
import {
  ChainPort,
  ChannelControl,
  compiledContract,
  connectChains,
  type ConnectedChain,
  findChannelProblems,
  reconcileChannel,
  type RelayChain,
  type TrustOptions,
} from '@bcos-ts/relay/internal'
import { Consensus, Contract } from '@bcos-ts/sdk'
import { reservePorts } from '@bcos-ts/testing/servers'
import { Prng } from '@bcos-ts/testing/simulator'
import type { Bridge } from './bridge.ts'
import { Network, type NetworkInit } from './network.ts'
import type { GroupFeatures, GroupId, PartnerAction, Plan, Step } from './plan.ts'
import { until } from './time.ts'

const DAY_MS = 86_400_000
/** A plan lets less time pass than the channel between the groups of the bank needs to expire. */
const TRUST = { trustDays: 6 }
const ISSUED = 10_000
const GROUP: GroupFeatures = {
  consensus: 'pbft',
  access: 'open',
  hasEthereum: false,
  hasHidden: false,
  gasPrice: 0,
  hasSnapshots: false,
}
const port = await reservePorts(1)

/** The bank, and the partner. */
type Pair<T> = readonly [T, T]

/**
 * Seeds from 5000 on have these steps if they have a bridge and a simulated clock. Those that let days pass come last, so
 * that the other steps still meet their deadlines.
 */
export function withPartner(plan: Plan): Plan {
  const { seed, features } = plan
  if (seed < 5000 || !features.hasBridge || features.first === 'own thread') return plan
  const random = new Prng(seed + 11)
  const group = random.pick([1, 2] as const)
  let amount = 0
  const stepOf = (act: PartnerAction['act']): Step => ({
    kind: 'partner',
    group,
    act,
    ...((act === 'send' || act === 'receive') && {
      amount: (amount += 7),
      isLate: random.chance(0.15),
    }),
  })
  const traffic = () =>
    Array.from({ length: 2 + random.below(4) }, () =>
      random.pick(['send', 'receive', 'relay'] as const),
    )
  const during = [
    ...traffic(),
    ...random
      .shuffled([
        ['backup', ...traffic(), random.pick(['relay', 'relay', 'send'] as const), 'restore'],
        ['halt', 'send', 'relay', 'resume'],
      ] as const)
      .flatMap((acts) => [acts, traffic()].flat()),
  ]
  const places = during.map(() => random.below(plan.steps.length)).toSorted((a, b) => a - b)
  const steps = plan.steps.flatMap((step, index) => [
    step,
    ...during.filter((_, at) => places[at] === index).map(stepOf),
  ])
  const after = [
    'relay',
    'repair',
    ...traffic(),
    'expire',
    'send',
    'receive',
    'repair',
    ...traffic(),
    'sealers',
    'send',
    'receive',
    'repair',
    ...traffic(),
  ] as const
  return { ...plan, steps: [...steps, ...after.map(stepOf)] }
}

interface Parts {
  readonly init: NetworkInit
  /** Of the partner. */
  readonly network: Network
  readonly bridge: Bridge
}

/** A transfer that the partner has sent since its backup. */
interface Sent {
  readonly sequence: number
  readonly amount: number
}

export class Partner {
  readonly #init: NetworkInit
  readonly #network: Network
  readonly #bridge: Bridge
  #ends: Pair<ConnectedChain>
  readonly #tokens: Pair<Contract>
  #sinceBackup: Sent[] = []
  /** What the bank has credited, and the partner has forgotten to have sent. */
  #surplus = 0
  #isHalted = false
  #isExpired = false
  /** Whether a restore may have made or lost tokens, which the next repair corrects. */
  #isRestored = false

  private constructor(parts: Parts, ends: Pair<ConnectedChain>, tokens: Pair<Contract>) {
    this.#init = parts.init
    this.#network = parts.network
    this.#bridge = parts.bridge
    this.#ends = ends
    this.#tokens = tokens
  }

  static async connect(init: NetworkInit, bridge: Bridge, group: GroupId): Promise<Partner> {
    const groups = { 1: GROUP, 2: GROUP }
    const features = {
      ...init.features,
      groups,
      isSingle: true,
      isArchiving: false,
      first: 'plain',
    } as const
    const folder = join(init.folder, 'partner')
    const network = new Network({ ...init, features, folder, port, database: undefined })
    await network.start()
    try {
      return await Partner.#deploy({ init, network, bridge }, group)
    } catch (error) {
      await network.stop()
      throw error
    }
  }

  static async #deploy(parts: Parts, group: GroupId): Promise<Partner> {
    const { network, bridge } = parts
    const [account, deployer] = [network.account('relay'), network.account('bob')]
    const partner = { name: 'partner', client: network.client(1), account, deployer }
    const ends = await connectChains(bridge.endOf(group), partner, TRUST)
    const { abi, code } = await compiledContract('BridgedToken', network.suite.name)
    const deploy = (end: ConnectedChain) =>
      Contract.deploy({ ...asGuardian(end), abi }, code, [
        'Partner',
        ISSUED / 2,
        end.messenger,
        end.channel,
      ])
    const tokens = [await deploy(ends[0]), await deploy(ends[1])] as const
    await tokens[0].send('setPeer', tokens[1].address)
    await tokens[1].send('setPeer', tokens[0].address)
    bridge.add(ends[1])
    await network.backUp(0)
    return new Partner(parts, ends, tokens)
  }

  stop(): Promise<void> {
    return this.#network.stop()
  }

  /** Resolves with what has happened, for the counts. */
  async take({ act, amount = 0, isLate = false }: PartnerAction): Promise<string> {
    // A shrunk plan may have lost the step that resumes.
    if (this.#isHalted && !['send', 'relay', 'halt'].includes(act)) await this.#setHalted(false)
    const acts = {
      send: () => this.#transfer(0, amount, isLate),
      receive: () => this.#transfer(1, amount, isLate),
      relay: () => this.#relay(),
      backup: () => this.#backUp(),
      restore: () => this.#restore(),
      halt: () => this.#setHalted(true),
      resume: () => Promise.resolve(),
      expire: () => this.#expire(),
      sealers: () => this.#changeSealers(),
      repair: () => this.#repair(),
    }
    const outcome = (await acts[act]()) ?? act
    if (!this.#isHalted && !this.#isRestored) await this.#checkSupply()
    return outcome
  }

  /** Every transfer must end, with all tokens and no more. */
  async settle(): Promise<void> {
    await this.take({ kind: 'partner', act: 'repair' })
    await this.#relay()
    if ((await this.#underWay()) > 0)
      this.#init.report('progress', 'the channel to the partner has stopped')
    await this.#checkSupply()
  }

  async #transfer(side: 0 | 1, amount: number, isLate: boolean): Promise<string | undefined> {
    const to = asGuardian(this.#ends[side === 0 ? 1 : 0]).account.address
    try {
      const { values } = await this.#tokens[side].send('transferAcross', to, amount, isLate ? 1 : 0)
      if (side === 1 && !isLate) this.#sinceBackup.push({ sequence: Number(values[0]), amount })
      if (this.#isExpired) this.#init.report('balances', 'an expired channel takes tokens')
      return undefined
    } catch (error) {
      if (!this.#isExpired || !isBcosError(error, 'SDK_TRANSACTION_FAILED')) throw error
      return 'refusal'
    }
  }

  async #relay(): Promise<string | undefined> {
    if (this.#isHalted) {
      await this.#bridge.settle(this.#init.report)
      return 'relay while halted'
    }
    const isStopped = (await this.#problems()).has('RELAY_CONTRADICTION')
    const before = await this.#progress()
    await this.#bridge.relayUntilIdle(
      async () => JSON.stringify(await this.#progress()),
      async () => (await this.#underWay()) === 0,
    )
    if (!isStopped) return undefined
    if (JSON.stringify(before) !== JSON.stringify(await this.#progress()))
      this.#init.report('once', 'a relay serves chains that contradict each other')
    return 'relay stopped'
  }

  async #backUp(): Promise<void> {
    await this.#network.backUp(0)
    this.#sinceBackup = []
  }

  async #restore(): Promise<void> {
    const [{ received }] = await this.#progress()
    // After an earlier restore, the bank may have other messages under these numbers.
    const isStopped = (await this.#problems()).has('RELAY_CONTRADICTION')
    for (const { sequence, amount } of this.#sinceBackup.splice(0))
      if (!isStopped && sequence < received) this.#surplus += amount
    await this.#network.abandonLaterBlocks(0)
    this.#isRestored = true
  }

  async #setHalted(isHalted: boolean): Promise<void> {
    if (isHalted !== this.#isHalted) await (isHalted ? this.#network.stop() : this.#network.start())
    this.#isHalted = isHalted
  }

  async #expire(): Promise<void> {
    this.#init.time.leap((TRUST.trustDays + 1) * DAY_MS)
    this.#isExpired = true
    if (!(await this.#problems()).has('RELAY_CLIENT_EXPIRED'))
      this.#init.report('progress', 'nobody is told of an expired channel')
  }

  /** A second sealer comes and goes. A light client that needs a quorum of the known sealers cannot follow the second change. */
  async #changeSealers(): Promise<string | undefined> {
    if (this.#isRestored || this.#isExpired) return 'no change of sealers'
    await this.#replaceClients({ ...TRUST, trustLevel: 'quorum' }, [0])
    const partner = asGuardian(this.#ends[1])
    const keys = this.#network.keysOf('second sealer')
    const [id, consensus] = [toHex(keys.publicKey), new Consensus(partner)]
    const second = await this.#network.startStandby(1, keys)
    const { time, report } = this.#init
    await until(time, 'the second node is connected', async () =>
      (await partner.client.node.getNodeIDList()).includes(id),
    )
    await consensus.addObserver(id)
    const height = await partner.client.getBlockNumber()
    await until(
      time,
      'the second node has the blocks',
      async () => (await second.getBlockNumber().catch(() => 0)) >= height,
    )
    await consensus.addSealer(id)
    await consensus.removeNode(id)
    await new ChainPort(partner).makeBlock()
    if (!(await this.#problems()).has('RELAY_CLIENT_STOPPED'))
      report('progress', 'nobody is told of a light client that has stopped')
    return undefined
  }

  async #repair(): Promise<string> {
    const problems = await this.#problems()
    const outcome = problems.has('RELAY_CONTRADICTION')
      ? 'closing'
      : problems.has('RELAY_CLIENT_EXPIRED') || problems.has('RELAY_CLIENT_STOPPED')
        ? 'new clients'
        : 'no repair'
    if (outcome === 'closing') await this.#replaceChannel()
    if (outcome === 'new clients') await this.#replaceClients()
    this.#isRestored = false
    this.#isExpired = false
    if (outcome !== 'no repair') await this.#backUp()
    return outcome
  }

  async #replaceClients(
    trust: TrustOptions = TRUST,
    sides: readonly (0 | 1)[] = [0, 1],
  ): Promise<void> {
    for (const side of sides) {
      const [control, source] = [controlOf(this.#ends[side]), this.#ends[1 - side]!]
      await control.replaceClient(await control.deployClient(source, trust), source)
    }
    this.#init.time.leap(DAY_MS)
    for (const side of sides) await controlOf(this.#ends[side]).resume()
  }

  async #replaceChannel(): Promise<void> {
    const old = this.#ends
    for (const end of old) await controlOf(end).pause()
    this.#ends = await connectChains(old[0], old[1], TRUST)
    for (const [index, end] of old.entries()) await controlOf(end).close(this.#ends[index]!.channel)
    const reconcile = () => reconcileChannel(old, { chain: old[0].name, channel: old[0].channel })
    for (let days = 0; days < 2; days++) {
      this.#init.time.leap(DAY_MS)
      // Calls see the time of the newest block.
      for (const end of old) await new ChainPort(asGuardian(end)).makeBlock()
      for (const { chain, sequence, action } of (await reconcile()).decisions) {
        const control = controlOf(old.find(({ name }) => name === chain)!)
        if (action === 'revoke') await control.revokeAnswer(sequence)
        else if (action !== 'settle') await control.decideAnswer(sequence, action === 'handled')
        if (action !== 'revoke') await control.settle(sequence)
      }
    }
    const { decisions, supplies } = await reconcile()
    const named = Number(supplies[0]?.total ?? ISSUED) - ISSUED
    if (decisions.length > 0 || named !== this.#surplus)
      this.#init.report(
        'balances',
        'the repair of a channel names a wrong surplus',
        `${named}, not ${this.#surplus}`,
      )
    await this.#tokens[1].send('burn', this.#surplus)
    this.#surplus = 0
    for (const token of this.#tokens) await token.send('useSuccessor')
  }

  /** No token is made, and none is missing unless a transfer is under way. */
  async #checkSupply(): Promise<void> {
    const supplies = await Promise.all(this.#tokens.map((token) => token.call('totalSupply')))
    const total = supplies.reduce((sum, [one]) => sum + Number(one), 0)
    if (total > ISSUED || (total < ISSUED && (await this.#underWay()) === 0))
      this.#init.report(
        'balances',
        'the chains together have another supply',
        `${total} of ${ISSUED}`,
      )
  }

  async #problems(): Promise<ReadonlySet<string>> {
    const problems = await findChannelProblems(this.#ends, this.#init.time)
    const own = new Set(this.#ends.map(({ name, channel }) => `${name}/${channel}`))
    return new Set(
      problems.filter(({ details }) => own.has(String(details['channel']))).map(({ code }) => code),
    )
  }

  async #underWay(): Promise<number> {
    return (await this.#progress()).reduce((sum, { sent, answered }) => sum + sent - answered, 0)
  }

  async #progress() {
    return [await countsOf(this.#ends[0]), await countsOf(this.#ends[1])] as const
  }
}

/** The deployer guards its end, and owns the tokens there. */
const asGuardian = (end: ConnectedChain): RelayChain => ({ ...end, account: end.deployer! })
const controlOf = (end: ConnectedChain) => new ChannelControl(asGuardian(end), end.channel)

async function countsOf(end: ConnectedChain) {
  const { sent, received, answered } = await new ChainPort(end).progress(end.channel)
  return { sent, received, answered }
}
