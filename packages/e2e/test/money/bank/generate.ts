/**
 * Turns a seed into a plan. Each seed uses few topics and few parties, so that its steps meet each other.
 * @module
 */
import { Prng } from '@bcos-ts/testing/simulator'
import { withAgentVote } from './agent-vote.ts'
import { withApprovals } from './approval-plan.ts'
import { withDocuments } from './documents.ts'
import { withGovernors } from './governors.ts'
import { withInvoices } from './invoices.ts'
import { withKeys } from './key-plan.ts'
import { withPartner } from './partner.ts'
import {
  type AccountName,
  type Action,
  type Call,
  type Features,
  type GroupFeatures,
  type GroupId,
  GROUP_IDS,
  MEMBERS,
  type Operation,
  otherGroup,
  type Party,
  type Plan,
  PUPPETS,
  type Step,
} from './plan.ts'
import { withService } from './service.ts'
import { withSettlement, withTampering } from './settlement-plan.ts'
import { withTableOwners } from './tables.ts'
import { withTimedVotes } from './timed-votes.ts'

const STEPS = 48
const TOPICS = [
  'tokens',
  'coins',
  'bridge',
  'inbox',
  'rights',
  'outcomes',
  'evidence',
  'nodes',
  'hidden',
  'groups',
  'creations',
] as const
type Topic = (typeof TOPICS)[number]

/** A weight, and what to make when it is drawn. */
type Choice<T> = readonly [weight: number, make: () => T]

/** In this order, each adds the steps of its feature to the seeds that have it. */
const ADDITIONS: readonly ((plan: Plan) => Plan)[] = [
  withDocuments,
  withSettlement,
  withTampering,
  withKeys,
  withTableOwners,
  withService,
  withApprovals,
  withInvoices,
  withAgentVote,
  withPartner,
  withGovernors,
  withTimedVotes,
]

export const planOf = (seed: number): Plan =>
  ADDITIONS.reduce((plan, add) => add(plan), drawPlan(seed))

function drawPlan(seed: number): Plan {
  const random = new Prng(seed)
  const topics = new Set(random.shuffled(TOPICS).slice(0, random.pick([1, 1, 2, 2, 3])))
  const features = {
    ...featuresOf(random, topics),
    isOlder: seed % 3 === 0,
    hasSmallEpochs: seed % 2 === 1,
    isArchiving: seed % 8 === 1,
  }
  const writer = new StepWriter(random, topics, features)
  const steps = Array.from({ length: STEPS }, () => writer.step())
  const flood = {
    kind: 'flood',
    group: random.pick([1, 2] as const),
    count: 3 + random.below(6),
  } as const
  steps.splice(1 + random.below(STEPS), 0, flood)
  const group = GROUP_IDS.find(
    (id) => !features.isSingle && features.groups[id].access === 'closed',
  )
  for (const action of ['exchange', 'exchange', 'newKey', 'newAccount'] as const) {
    if (group !== undefined)
      steps.splice(1 + random.below(STEPS), 0, { kind: 'seat', group, action })
  }
  if (seed % 4 === 0) steps.push({ kind: 'heavy', group: flood.group })
  return { seed, features, steps }
}

function featuresOf(random: Prng, topics: ReadonlySet<Topic>): Features {
  const suite = random.chance(0.15) ? 'guomi' : 'standard'
  const hasBridge = topics.has('bridge') || topics.has('inbox')
  const hasPeers = topics.has('outcomes') || topics.has('evidence') || topics.has('nodes')
  const isSingle = random.chance(hasPeers ? 0.1 : 0.7)
  const ethereumChance =
    topics.has('coins') || topics.has('inbox') ? 0.85 : topics.has('creations') ? 0.25 : 0.5
  const groupOf = (): GroupFeatures => {
    const drawn = random.pick(['pbft', 'pbft', 'pbft', 'rpbft', 'raft'] as const)
    const isPossible = drawn === 'raft' ? !hasBridge : !isSingle
    const consensus = isPossible ? drawn : 'pbft'
    const access = random.pick([
      'open',
      topics.has('creations') ? 'restricted' : 'open',
      'restricted',
      consensus === 'rpbft' ? 'restricted' : 'closed',
    ] as const)
    const hasEthereum = suite === 'standard' && random.chance(ethereumChance)
    const gasPrice = hasEthereum && random.chance(0.25) ? 1 + random.below(1000) : 0
    return {
      consensus,
      access,
      hasEthereum,
      gasPrice,
      hasSnapshots: !isSingle && consensus !== 'raft' && topics.has('nodes') && random.chance(0.3),
      hasHidden: topics.has('hidden') && random.chance(0.7),
    }
  }
  const servers = topics.has('nodes') ? (['postgres', 'mysql', 'postgres'] as const) : []
  const first = random.chance(topics.has('nodes') ? 0.7 : 0.25)
    ? random.pick(['lanes', 'encrypted', 'own thread', 'encrypted', 'lanes', ...servers] as const)
    : 'plain'
  return {
    suite,
    isSingle,
    groups: { 1: groupOf(), 2: groupOf() },
    hasBridge,
    isLenient: !hasBridge && random.chance(topics.has('creations') ? 0.6 : 0.1),
    first,
    subscriber: { group: random.pick([1, 2]), transport: random.pick(['polling', 'websocket']) },
  }
}

class StepWriter {
  readonly #random: Prng
  readonly #topics: ReadonlySet<Topic>
  /** Most steps happen here. */
  readonly #home: GroupId
  readonly #accounts: readonly [AccountName, ...AccountName[]]
  readonly #puppets: readonly [Party, ...Party[]]
  /** Accounts that have delegated to the code of the puppets. */
  readonly #delegated: Party[] = []
  readonly #canDelegate: boolean
  #amount = 0

  constructor(random: Prng, topics: ReadonlySet<Topic>, features: Features) {
    this.#random = random
    this.#topics = topics
    this.#home = features.subscriber.group
    const first = topics.has('inbox') ? 'relay' : topics.has('rights') ? 'member0' : 'alice'
    const others = random.shuffled(['alice', 'bob', 'member1', 'bank'] as const)
    this.#accounts = [first, ...others.slice(0, random.below(3))]
    const [puppet = 'puppet', ...more] = random.shuffled(PUPPETS)
    this.#puppets = [puppet, ...more.slice(0, random.below(2))]
    this.#canDelegate = features.groups[this.#home].hasEthereum || topics.has('groups')
  }

  step(): Step {
    const action = this.#action()
    const isOutgoing = action.kind === 'send' && ['message', 'cross'].includes(action.call.do)
    const isAway = this.#random.chance(
      isOutgoing ? 0.7 + this.#on('inbox', 0.25) : this.#topics.has('groups') ? 0.4 : 0.1,
    )
    const group = isAway ? otherGroup(this.#home) : this.#home
    if (action.kind === 'delegate' && action.isOn && !isAway) this.#delegated.push(action.by)
    const isAfterPause = this.#random.chance(this.#on('inbox', 0.35) + 0.02)
    return { group, ...action, ...(isAfterPause && { isAfterPause }) }
  }

  #action(): Action {
    const random = this.#random
    const node = random.pick([0, 0, 1, 2])
    const [which, other] = [random.pick([0, 0, 1, random.below(30)]), random.below(30)]
    const delegating = this.#delegated.length === 0 ? 6 : 1
    return this.#draw<Action>([
      [24, () => this.#send()],
      [1 + this.#on('outcomes', 5), () => ({ kind: 'retry' })],
      [this.#on('bridge', 3) + this.#on('inbox', 0.5), () => ({ kind: 'relay' })],
      [
        this.#on('tokens', 1) + this.#on('nodes', 1),
        () => ({ kind: random.pick(['failListener', 'restartSubscriber']) }),
      ],
      [
        this.#canDelegate ? delegating : 0,
        () => ({ kind: 'delegate', by: this.#account(), isOn: random.chance(0.9) }),
      ],
      [
        this.#on('hidden', 2),
        () => ({
          kind: 'payHidden',
          by: random.pick(['alice', 'bob']),
          amount: this.#nextAmount(),
          links: 1 + (this.#amount % 3),
          ...(random.chance(0.2) && { through: this.#runner() }),
        }),
      ],
      [0.5 + this.#on('groups', 5), () => ({ kind: 'replay', which })],
      [0.3 + this.#on('groups', 3) + this.#on('hidden', 1), () => this.#switchOn()],
      ...this.#memberActions(node, which, other),
    ])
  }

  #memberActions(node: number, which: number, other: number): readonly Choice<Action>[] {
    const random = this.#random
    return [
      [
        this.#on('outcomes', 5) + this.#on('evidence', 4),
        () => ({
          kind: 'cheat',
          cheat: random.pick(
            this.#topics.has('outcomes')
              ? ['omit', 'displace', 'repeat', 'repeat', 'abandon']
              : ['abandon'],
          ),
        }),
      ],
      [
        0.3 + this.#on('nodes', 4),
        () => ({
          kind: 'node',
          node,
          action: random.pick(['restart', 'backup', 'restore', 'join', 'standby']),
        }),
      ],
      [0.5 + this.#on('nodes', 1), () => ({ kind: 'audit', node })],
      [
        0.5 + this.#on('evidence', 4) + this.#on('creations', 3),
        () => ({ kind: 'prove', which, other }),
      ],
      [
        this.#on('evidence', 5),
        () => ({
          kind: 'prove',
          which,
          other,
          forgery: random.pick([
            'anchors',
            'anchors',
            'later',
            'changes',
            'receipt',
            'abandoned',
            'abandoned',
          ]),
        }),
      ],
    ]
  }

  #switchOn(): Action {
    const extension =
      this.#topics.has('hidden') && this.#random.chance(0.7) ? 'hidden_transfers' : 'ethereum'
    return { kind: 'switchOn', extension, chainId: this.#random.pick([7001, 7002]) }
  }

  #send(): Action {
    const random = this.#random
    const call = this.#draw<Call>([
      [6 + this.#on('inbox', 6), () => this.#call(0)],
      [
        2 + this.#on('creations', 8),
        () => ({ do: 'run', on: this.#runner(), program: this.#program(1) }),
      ],
      [
        2 + this.#on('inbox', 2) + this.#on('outcomes', 1),
        () => ({
          do: 'setHook',
          on: this.#runner(),
          program: random.chance(0.1 + this.#on('outcomes', 0.3)) ? [] : this.#program(1),
        }),
      ],
    ])
    const by = this.#draw<readonly AccountName[]>([
      [8, () => [this.#account()]],
      [1, () => [...new Set(this.#accounts)]],
      [
        call.do === 'setHook' ? 0 : this.#on('rights', 6),
        () => MEMBERS.slice(0, 2 + random.below(3)),
      ],
    ])
    const answer =
      random.chance(this.#on('outcomes', 0.15)) && random.pick(['lost', 'refusal'] as const)
    return {
      kind: 'send',
      by,
      call,
      via: random.chance(0.35) ? 'wallet' : 'sdk',
      ...(answer !== false && { answer }),
    }
  }

  #call(depth: number): Call {
    const random = this.#random
    const [to, amount] = [this.#party(), this.#nextAmount()]
    return this.#draw<Call>([
      [
        1 + this.#on('tokens', 8) + this.#on('creations', 6) + this.#on('evidence', 4),
        () => ({ do: 'pay', asset: 'token', to, amount }),
      ],
      [
        0.5 + this.#on('coins', 6) + this.#on('rights', 2),
        () => ({ do: 'pay', asset: 'coin', to, amount }),
      ],
      [
        this.#on('coins', 4),
        () => ({
          do: random.pick(['wrap', 'wrap', 'unwrap', 'burn']),
          amount: random.chance(0.5) ? amount : 1,
        }),
      ],
      [this.#on('coins', 1), () => ({ do: 'pay', asset: 'wrapped', to, amount: 1 })],
      [this.#on('coins', 1) + this.#on('rights', 1), () => ({ do: 'mint', to, amount })],
      [this.#on('bridge', 2), () => ({ do: 'pay', asset: 'bridged', to, amount })],
      [this.#on('bridge', 6) + this.#on('inbox', 0.5), () => ({ do: 'cross', to, amount })],
      [
        depth > 0 ? 0 : this.#on('bridge', 1) + this.#on('inbox', 7),
        () => ({ do: 'message', to: this.#runner() }),
      ],
      [
        this.#on('bridge', 1) + this.#on('inbox', 12),
        () => ({
          do: random.pick(
            random.chance(0.85) ? ['deliver', 'skip', 'skip'] : ['acknowledge', 'skipAnswer'],
          ),
        }),
      ],
      [this.#on('rights', 8), () => this.#vote()],
      [depth > 0 ? 0 : 0.5 + this.#on('nodes', 3), () => ({ do: 'insert', amount })],
      [1 + this.#on('outcomes', 4), () => ({ do: 'visit', to: this.#runner() })],
      [depth === 1 ? 3 : 0, () => ({ do: 'run', on: this.#runner(), program: this.#program(2) })],
    ])
  }

  #vote(): Call {
    const random = this.#random
    const right = random.pick([
      'committee',
      'committee',
      'operator',
      'minter',
      'minter',
      'price',
      'setting',
    ] as const)
    if (right === 'price' || right === 'setting')
      return { do: 'grant', right, value: 500 + random.below(3) }
    const value = random.pick<Party>(['alice', 'member2', ...this.#puppets])
    return { do: random.chance(0.75) ? 'grant' : 'revoke', right, value }
  }

  #program(depth: number): readonly Operation[] {
    const random = this.#random
    const operation = (): Operation =>
      this.#draw<Operation>([
        [12, () => ({ op: 'call', call: this.#call(depth) })],
        [1.5, () => ({ op: random.pick(['delegatecall', 'staticcall']), call: this.#call(depth) })],
        [
          1 + this.#on('creations', 7),
          () => ({
            op: 'create',
            to: this.#party(),
            amount: random.chance(this.#on('coins', 0.7)) ? this.#nextAmount() : 0,
          }),
        ],
        [depth, () => ({ op: random.pick(['revert', 'revert', 'outOfGas']) })],
        [1 + this.#on('creations', 2), () => ({ op: 'write', slots: random.pick([1, 2, 3, 20]) })],
        [this.#on('outcomes', 5), () => ({ op: 'tooMuchWork' })],
      ])
    return Array.from({ length: random.pick([1, 1, 2, 2, 3, 4]) }, operation)
  }

  #account(): AccountName {
    return this.#random.chance(0.6) ? this.#accounts[0] : this.#random.pick(this.#accounts)
  }

  /** A party that probably has code. */
  #runner(): Party {
    const account = this.#delegated[this.#random.below(this.#delegated.length)]
    return account !== undefined && this.#random.chance(0.75)
      ? account
      : this.#random.pick(this.#puppets)
  }

  #party(): Party {
    return this.#random.chance(0.5) ? this.#runner() : this.#random.pick(['alice', 'bob'])
  }

  /** All amounts differ. A few exceed every balance of a token. */
  #nextAmount(): number {
    this.#amount += 1
    return this.#amount + (this.#random.chance(0.03) ? 100_000_000 : 1)
  }

  #on(topic: Topic, weight: number): number {
    return this.#topics.has(topic) ? weight : 0
  }

  #draw<T>(choices: readonly Choice<T>[]): T {
    let rest = this.#random.next() * choices.reduce((sum, [weight]) => sum + weight, 0)
    return (choices.find(([weight]) => (rest -= weight) < 0) ?? choices[0]!)[1]()
  }
}
