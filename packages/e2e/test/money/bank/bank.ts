/**
 * Runs a plan: two groups, their clients, a relay, a regulator and a subscriber, beside the model.
 * @module
 */
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { messageOf, sleep } from '@bcos-ts/common/internal'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { Client } from '@bcos-ts/sdk'
import { webSocketTransport } from '@bcos-ts/sdk/websocket'
import { type DatabaseServer, type DatabaseSystem, reservePorts } from '@bcos-ts/testing/servers'
import { askAgentForVote } from './agent-vote.ts'
import { ApprovalSteps } from './approvals.ts'
import { audit } from './audit.ts'
import { claimPublicAssets, endDelegations } from './bank-run.ts'
import { Books } from './books.ts'
import { Bridge } from './bridge.ts'
import { callsIn } from './calls.ts'
import { Clients } from './clients.ts'
import { DocumentSteps } from './documents.ts'
import { prove } from './evidence.ts'
import { switchOn } from './extension.ts'
import { type Finding, type Report, Violation } from './findings.ts'
import { replaceThief } from './governors.ts'
import { Group } from './group.ts'
import { HiddenAsset } from './hidden.ts'
import { claimInvoices } from './invoices.ts'
import { auditSuccessors, claimHoldings } from './key-run.ts'
import { Keys } from './keys.ts'
import { Crossings, NOWHERE } from './model.ts'
import { Network, type NetworkInit } from './network.ts'
import { Partner } from './partner.ts'
import {
  describe,
  GROUP_IDS,
  type GroupId,
  otherGroup,
  PARTIES,
  type Plan,
  PUPPETS,
  type Step,
} from './plan.ts'
import { Seats } from './seats.ts'
import { select } from './servers.ts'
import { type ServiceParts, ServiceSteps } from './service.ts'
import { contractNames, contractOf, setUpContracts, setUpRights } from './set-up.ts'
import { Settlement } from './settlement.ts'
import { flood, type FloodParts, sendHeavy } from './shares.ts'
import { Subscriber } from './subscriber.ts'
import { OwnedTables } from './tables.ts'
import { realTime, SimulatedTime } from './time.ts'
import { voteOverDays } from './timed-votes.ts'

/** Longer than every wait of the bridge for a named relay. */
const PAUSE_MS = 61_000
/** Longer than the longest pause of an account whose transactions have needed too much work. */
const SENDER_PAUSE_MS = 81_000
const ALLOWANCE = 1_000_000
/** Plans run one after the other, and a process keeps the ports that it reserves. */
const port = await reservePorts(1)

export interface Result {
  /** The first finding of each fault. */
  readonly findings: readonly Finding[]
  /** How often things have really happened, such as `payment coin` or `node restore`. */
  readonly counts: ReadonlyMap<string, number>
}

export interface RunOptions {
  /** Gives the server for a plan whose first node has a database. */
  readonly serverOf: (system: DatabaseSystem) => Promise<DatabaseServer>
  readonly trace?: ((line: string) => void) | undefined
}

export async function runPlan(plan: Plan, { serverOf, trace }: RunOptions): Promise<Result> {
  const { features } = plan
  const { first, suite } = features
  for (const name of contractNames(features)) contractOf(name, suite)
  const server = first === 'postgres' || first === 'mysql' ? await serverOf(first) : undefined
  // A disk in memory makes each sync of a vote or a block quick.
  const folder = mkdtempSync(join(existsSync('/dev/shm') ? '/dev/shm' : tmpdir(), 'bank-'))
  const database = server && { server, name: `bank_${folder.slice(-6).toLowerCase()}` }
  const findings = new Map<string, Finding>()
  const report: Report = (rule, fault, details = '') => {
    if (!findings.has(fault)) trace?.(`  ${rule}: ${fault}`)
    if (!findings.has(fault)) findings.set(fault, { rule, fault, details })
  }

  const time = first === 'own thread' ? realTime : new SimulatedTime()
  const bank = new Bank({ features, folder, port, database, time, report })
  try {
    await bank.open(plan.steps.find(({ kind }) => kind === 'partner')?.group)
    for (const step of plan.steps) {
      trace?.(describe(step))
      await bank.take(step)
    }
    await bank.settle()
  } catch (error) {
    if (error instanceof Violation) report(error.rule, error.fault, error.details)
    else
      report(
        'error',
        messageOf(error).replaceAll(/(?:0x)?[\da-f]{8,}|\d+/g, '…'),
        error instanceof Error ? error.stack : '',
      )
  } finally {
    await bank.stop()
    time.stop()
    rmSync(folder, { recursive: true, force: true })
  }
  return { findings: [...findings.values()], counts: bank.counts() }
}

class Bank {
  readonly #init: NetworkInit
  readonly #network: Network
  readonly #clients: Clients
  readonly #books: Readonly<Record<GroupId, Books>>
  readonly #documents: DocumentSteps
  readonly #subscriber: Subscriber
  readonly #crossings = new Crossings()
  readonly #hidden = new Map<GroupId, HiddenAsset>()
  /** Nodes that have lost their history. */
  readonly #renewed = new Set<number>()
  readonly #happened: string[] = []
  #bridge: Bridge | undefined
  #partner: Partner | undefined
  #settlement: Settlement | undefined
  #seats: Seats | undefined
  #keys: Keys | undefined
  #tables: OwnedTables | undefined
  #service: ServiceSteps | undefined
  #approvals: ApprovalSteps | undefined
  #mayHavePausedSenders = false

  constructor(init: NetworkInit) {
    const { features, time, report } = init
    const network = new Network(init)
    const shared = {
      network,
      features,
      report,
      crossings: this.#crossings,
      executed: new Set<string>(),
    }
    const booksOf = (id: GroupId): Books => new Books(new Group(id, network), shared)
    const { group: groupId, transport } = features.subscriber
    const client =
      transport === 'polling'
        ? network.client(groupId)
        : new Client({
            groupId,
            transport: webSocketTransport({ url: network.url.replace('http', 'ws') }),
          })
    this.#init = init
    this.#network = network
    this.#documents = new DocumentSteps(init, network)
    this.#clients = new Clients(network, time)
    this.#books = { 1: booksOf(1), 2: booksOf(2) }
    this.#subscriber = new Subscriber(this.#books[groupId], client)
  }

  async open(withPartner: GroupId | undefined): Promise<void> {
    const { features, time } = this.#init
    const network = this.#network
    const groups = [this.#books[1].group, this.#books[2].group] as const
    await network.start()
    await Promise.all(
      groups.map(async (group) => {
        await network.agree(group.id)
        group.chainId = await group.client.getEthereumChainId()
        group.hasGenesisCoins = group.chainId !== undefined
        await setUpRights(group, network, features)
        await setUpContracts(group, network)
      }),
    )
    if (features.hasBridge) this.#bridge = await Bridge.connect(groups, network, time)
    if (this.#bridge !== undefined && withPartner !== undefined)
      this.#partner = await Partner.connect(this.#init, this.#bridge, withPartner)
    await Promise.all(GROUP_IDS.map((id) => this.#distribute(id)))
    await this.#update()
    await this.#subscriber.restart()
  }

  async #distribute(id: GroupId): Promise<void> {
    const books = this.#books[id]
    const { group } = books
    const bank = this.#network.account('bank')
    const paying = books.assets.flatMap((asset) => {
      if (asset === 'wrapped') return []
      return (asset === 'coin' ? PUPPETS : PARTIES).map(async (to) => {
        const message = await group.encode({ do: 'pay', asset, to, amount: ALLOWANCE }, group)
        await (asset === 'coin'
          ? this.#clients.order(group, 'bank', message)
          : group.client.send(bank, message))
      })
    })
    await Promise.all(paying)
    await books.open()
    const { hasHidden, hasKeys, settles: reserve } = this.#init.features.groups[id]
    const parts = { books, network: this.#network, clients: this.#clients }
    if (hasKeys === true) await (this.#keys = new Keys({ ...this.#init, ...parts })).create()
    if (hasHidden) await this.#createHiddenAsset(id)
    if (reserve === undefined) return
    this.#settlement = new Settlement({ ...this.#init, ...parts, reserve })
    await this.#settlement.create()
  }

  async #createHiddenAsset(id: GroupId): Promise<void> {
    const hidden = new HiddenAsset(this.#books[id], this.#network)
    await hidden.create()
    this.#hidden.set(id, hidden)
  }

  async take(step: Step): Promise<void> {
    this.#mayHavePausedSenders ||= describe(step).includes('tooMuchWork')
    if (step.isAfterPause === true) this.#init.time.leap(PAUSE_MS)
    if (step.kind === 'key') await this.#keys?.takeAll([step])
    else if (step.kind === 'partner') await this.#usePartner(step)
    else if (step.kind === 'governors')
      this.#note('governors', await replaceThief(this.#partsOf(step.group)))
    else await (this.#actAsClient(step) ?? this.#actAsMember(step))
    await this.#update()
  }

  async #update(): Promise<void> {
    for (const id of GROUP_IDS) await this.#books[id].update()
    this.#crossings.check(this.#init.report)
    await this.#bridge?.check(this.#init.report)
  }

  #actAsClient(step: Step): Promise<unknown> | undefined {
    const { group } = this.#books[step.group]
    const clients = this.#clients
    switch (step.kind) {
      case 'send':
        return this.#send(step)
      case 'document':
        this.#note(`document ${step.action}`, true)
        return this.#documents.take(step)
      case 'retry':
        return clients.retry()
      case 'flood':
        this.#note('flood', true)
        return flood(this.#partsOf(step.group), step.count)
      case 'heavy':
        this.#note('heavy', true)
        return sendHeavy(this.#partsOf(step.group))
      case 'replay':
        return clients.sendAgain(group, step.which)
      case 'delegate': {
        const nothing = { to: group.address('bank'), data: new Uint8Array(), value: 0n }
        return clients.sendByWallet(
          group,
          step.by,
          nothing,
          step.isOn ? group.address('puppet') : ZERO_ADDRESS,
        )
      }
      case 'payHidden':
        return this.#hidden.get(step.group)?.pay(step, clients, this.#init.report)
      case 'deal':
        return this.#settlement?.take(step)
      case 'restartSubscriber':
        return this.#subscriber.restart()
      case 'failListener':
        this.#subscriber.isFailing = true
        return undefined
      default:
        return undefined
    }
  }

  #partsOf(id: GroupId): FloodParts & ServiceParts {
    return { ...this.#init, books: this.#books[id], clients: this.#clients, network: this.#network }
  }

  async #send({
    group: id,
    by,
    call,
    via,
    answer,
  }: Step & { readonly kind: 'send' }): Promise<void> {
    const { group } = this.#books[id]
    const message = await group.encode(call, this.#books[otherGroup(id)].group)
    const isByWallet = via === 'wallet' && group.chainId !== undefined
    const clients = this.#clients
    await Promise.all(
      by.map((name) =>
        isByWallet
          ? clients.sendByWallet(group, name, message)
          : clients.order(group, name, message, answer),
      ),
    )
  }

  async #actAsMember(step: Step): Promise<void> {
    const network = this.#network
    const books = [this.#books[step.group], this.#books[otherGroup(step.group)]] as const
    if (step.kind === 'cheat') network.leaders[step.group].cheat = step.cheat
    else if (step.kind === 'audit') await this.#audit(step.group, step.node)
    else if (step.kind === 'node') await this.#operate(step)
    else if (step.kind === 'seat') await this.#changeSeat(step)
    else if (step.kind === 'table') await this.#useTable(step)
    else if (step.kind === 'service') await this.#useService(step)
    else if (step.kind === 'approval') await this.#useApprovals(step)
    else if (step.kind === 'invoices')
      this.#happened.push(
        ...(await claimInvoices(this.#partsOf(step.group), this.#documents, step)),
      )
    else if (step.kind === 'agentVote')
      this.#note('agent vote', await askAgentForVote(this.#partsOf(step.group)))
    else if (step.kind === 'timedVotes')
      this.#note('timed votes', await voteOverDays(this.#partsOf(step.group)))
    else if (step.kind === 'switchOn') await this.#switchOn(step)
    else if (step.kind === 'relay') this.#note('relay', await this.#bridge?.relay())
    else if (step.kind === 'prove')
      this.#note('proof', await prove({ ...this.#init, books, network }, step))
  }

  async #operate({ action, node }: Step & { readonly kind: 'node' }): Promise<void> {
    if (!(await this.#network.operate(action, node))) return
    this.#note(`node ${action}`, true)
    if (action === 'restart' || action === 'backup') return
    this.#renewed.add(node)
    await this.#update()
    // A sealer without its votes takes part again after the next block.
    for (const id of GROUP_IDS) await this.#makeBlock(id)
  }

  async #changeSeat({ group: id, action }: Step & { readonly kind: 'seat' }): Promise<void> {
    const { isSingle, groups } = this.#init.features
    // A shrunk plan may have lost these features.
    if (isSingle || groups[id].access !== 'closed') return
    // While a key is replaced, the other three sealers must all be honest. So must the three that vote beside a witness.
    if (action === 'newKey' || action === 'witness') this.#network.leaders[id].cheat = undefined
    this.#seats ??= new Seats({
      ...this.#init,
      group: this.#books[id].group,
      network: this.#network,
    })
    await this.#seats.take(action)
    this.#note(`seat ${action}`, true)
  }

  async #useTable(step: Step & { readonly kind: 'table' }): Promise<void> {
    const { access, tableOwners } = this.#init.features.groups[step.group]
    // A shrunk plan may have lost these features.
    if (access !== 'closed' || tableOwners === undefined) return
    const [{ group }, network] = [this.#books[step.group], this.#network]
    // A transaction that a leader holds back could change the table behind the model.
    network.leaders[step.group].cheat = undefined
    this.#tables ??= new OwnedTables({ ...this.#init, group, network })
    this.#note(`table ${await this.#tables.take(step)}`, true)
  }

  async #usePartner(step: Step & { readonly kind: 'partner' }): Promise<void> {
    // These steps must know the outcome of each call.
    for (const id of GROUP_IDS) this.#network.leaders[id].cheat = undefined
    this.#note(`partner ${await this.#partner?.take(step)}`, this.#partner !== undefined)
  }

  async #useService(step: Step & { readonly kind: 'service' }): Promise<void> {
    const { act, group } = step
    this.#service ??= new ServiceSteps(this.#partsOf(group))
    this.#note(`service ${await this.#service.take(step)}`, true)
    if (act === 'restart' || act === 'backup' || act === 'restore')
      await this.#approvals?.maintain(act)
  }

  async #useApprovals(step: Step & { readonly kind: 'approval' }): Promise<void> {
    this.#approvals ??= new ApprovalSteps(this.#partsOf(step.group))
    this.#note(`approval ${await this.#approvals.take(step)}`, true)
  }

  async #switchOn(step: Step & { readonly kind: 'switchOn' }): Promise<void> {
    const { group } = this.#books[step.group]
    const isClosed = this.#init.features.groups[step.group].access === 'closed'
    const isDone = await switchOn({ ...this.#init, group, isClosed, network: this.#network }, step)
    this.#note(`switch ${step.extension}`, isDone)
    await this.#network.agree(step.group)
    group.chainId = await group.client.getEthereumChainId()
    if (isDone && step.extension === 'hidden_transfers') await this.#createHiddenAsset(step.group)
  }

  async #audit(id: GroupId, wanted: number): Promise<void> {
    const { features, database } = this.#init
    const node = features.isSingle ? 0 : wanted
    const { index } = this.#network.client(id, this.#network.transport(node))
    const system = features.first === 'mysql' ? 'mysql' : 'postgres'
    const address =
      node === 0
        ? database && { ...database.server, database: `${database.name}_${id}` }
        : undefined
    const tables = address && ((query: string) => select(system, address, query))
    await audit({
      ...this.#init,
      books: this.#books[id],
      index,
      select: tables,
      isLenient: features.isLenient,
      isWhole: !this.#renewed.has(node),
    })
  }

  #makeBlock(id: GroupId): Promise<void> {
    return this.#send({
      kind: 'send',
      group: id,
      by: ['bank'],
      via: 'sdk',
      call: { do: 'pay', asset: 'token', to: 'bank', amount: 1 },
    })
  }

  /** Ends all cheating. Every open order and message must then complete. */
  async settle(): Promise<void> {
    const { time, report } = this.#init
    for (const id of GROUP_IDS) this.#network.leaders[id].cheat = undefined
    await this.#clients.retry()
    await this.#service?.settle()
    await this.#approvals?.settle()
    await this.#partner?.settle()
    await this.#bridge?.settle(report)
    this.#subscriber.isFailing = false
    for (const id of GROUP_IDS) await this.#makeBlock(id)
    await this.#update()
    if (this.#crossings.open.length > 0 && (await this.#bridge?.hasUnsettledAnswers()) !== true) {
      report(
        'balances',
        'bridged tokens have neither arrived nor come back',
        `${this.#crossings.open.length} transfers`,
      )
    }
    await this.#runOnBank()
    for (const id of GROUP_IDS) {
      this.#clients.checkOutcomes(this.#books[id], report)
      await this.#hidden.get(id)?.check(report)
      for (const node of new Set([0, ...this.#renewed])) await this.#audit(id, node)
    }
    await this.#settlement?.check()
    if (this.#keys !== undefined) await auditSuccessors(this.#keys.parts)
    await this.#subscriber.check(time, report)
    await this.#documents.settle()
  }

  /** All owners claim all that they have. */
  async #runOnBank(): Promise<void> {
    const { time, report } = this.#init
    // Pools ignore a leap of the clock.
    if (this.#mayHavePausedSenders) await sleep(time, SENDER_PAUSE_MS)
    await this.#update()
    const parts = GROUP_IDS.map((id) => ({
      books: this.#books[id],
      clients: this.#clients,
      report,
    }))
    // Offers and pending payments must be compared while they exist.
    await this.#settlement?.check()
    if (this.#keys !== undefined) await claimHoldings(this.#keys)
    for (const one of parts) await endDelegations(one)
    await this.#settlement?.redeem()
    for (const hidden of this.#hidden.values()) await hidden.redeem(report)
    await this.#update()
    for (const one of parts) await claimPublicAssets(one)
    await this.#update()
  }

  async stop(): Promise<void> {
    await this.#subscriber.stop()
    await this.#service?.stop()
    await this.#approvals?.stop()
    for (const id of GROUP_IDS) await this.#books[id].group.client.close()
    await this.#partner?.stop()
    await this.#network.stop()
  }

  #note(what: string, hasHappened: boolean | undefined): void {
    if (hasHappened === true) this.#happened.push(what)
  }

  counts(): ReadonlyMap<string, number> {
    const counts = new Map<string, number>()
    const add = (what: string, count = 1): void =>
      void counts.set(what, (counts.get(what) ?? 0) + count)
    for (const what of [...this.#happened, ...(this.#keys?.happened ?? [])]) add(what)
    for (const what of this.#settlement?.model.happened ?? []) add(`hidden ${what}`)
    for (const books of Object.values(this.#books))
      for (const call of callsIn(books, this.#network.suite)) add(call)
    for (const { model, height, openedAt, undone, group } of Object.values(this.#books)) {
      for (const { asset, block } of model.payments) if (block > openedAt) add(`payment ${asset}`)
      const hidden = model.payments.filter(
        ({ asset, from }) => asset === 'hidden' && from !== NOWHERE,
      )
      add(
        'hidden link',
        hidden.length - new Set(hidden.map(({ from, block }) => `${from} ${block}`)).size,
      )
      for (const cheat of this.#network.leaders[group.id].done) add(`cheat ${cheat}`)
      add('block', height)
      add('decision', model.decisions)
      add('undone', undone.size)
    }
    return counts
  }
}
