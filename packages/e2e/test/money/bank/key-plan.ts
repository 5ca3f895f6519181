/**
 * The steps with stolen keys, freezing, access lists and new root keys, and how a seed gets them.
 * @module
 */
import { Prng } from '@bcos-ts/testing/simulator'
import type { GroupFeatures, GroupId, MEMBERS, Plan, Step } from './plan.ts'

/** Only these steps use these accounts, so that the model knows all about them. */
export const HOLDERS = ['holder0', 'holder1', 'holder2', 'holder3', 'holder4', 'holder5'] as const
export type Holder = (typeof HOLDERS)[number]
export type Member = (typeof MEMBERS)[number]
/** The member that cheats. */
export const RIVAL = 'member1'
/** The member that registers a holder first. */
export const homeOf = (holder: Holder): Member =>
  HOLDERS.indexOf(holder) % 2 === 0 ? 'member2' : 'member3'

/** What a payment changes. A title is an NFT, and its contract is the one that is frozen and gets an access list. */
export type Holding = 'token' | 'coin' | 'title' | 'row' | 'approval'
/** `impostor` sends `callAs` without being the successor. With `contract`, the successor lets a contract send it. */
export type Route =
  | 'own key'
  | 'successor'
  | 'impostor'
  | 'contract'
  | 'delegation'
  | 'allowance'
  | 'permit'

/** Each is the name of a native function. */
export type Decision =
  | 'retireAccount'
  | 'releaseAccount'
  | 'freezeAccount'
  | 'unfreezeAccount'
  | 'freeze'
  | 'unfreeze'
  | 'grantWrite'
  | 'revokeWrite'
  | 'grantManager'
  | 'revokeManager'
  | 'insert'
  | 'remove'

export interface Registration {
  readonly act: 'register' | 'unregister' | 'setOwner' | 'retire'
  readonly of: Holder
  readonly member: Member
  readonly successor?: Holder | Member
}

export interface Order {
  readonly act: 'decide'
  readonly decision: Decision
  readonly of: Holder
  /** `admin` is a majority of a closed group, or else the committee or the manager. `rival` has no right alone. */
  readonly by: 'admin' | 'rival' | Holder
}

export interface Spending {
  readonly act: 'pay'
  readonly of: Holder
  readonly holding: Holding
  readonly route: Route
  readonly isByWallet?: boolean
  /** The client signs it again with the same nonce, as after an unknown outcome. */
  readonly isReplaced?: boolean
  readonly isWhole?: boolean
}

export type KeyAct =
  | Registration
  | Order
  | Spending
  /** Another account sponsors an authorization of EIP-7702, or pays coin to the holder. */
  | { readonly act: 'delegate' | 'receive'; readonly of: Holder }
  | { readonly act: 'newRoot'; readonly member: Member }

export type KeyAction = { readonly kind: 'key' } & KeyAct

/** A seed that has only these stories keeps this many of its other steps. */
const OTHER_STEPS = 16

/** Adds stories that overlap. Their group is closed, except in every fourth seed without documents and settlement. */
export function withKeys(plan: Plan): Plan {
  const { seed, features } = plan
  const isAlone = seed % 4 === 3
  if (seed < 2000 || !(isAlone || seed % 8 === 6 || [2, 5].includes(seed % 16))) return plan
  const random = new Prng(seed + 3)
  const group: GroupId = features.groups[1].hasDocuments === true ? 1 : features.subscriber.group
  const own = featuresOf(plan, group, isAlone)
  const [isClosed, isLater] = [own.access === 'closed', own.ownership === 'later']
  const others = plan.steps
    .slice(0, isAlone ? OTHER_STEPS : undefined)
    .map((step): Step =>
      isClosed && step.kind === 'seat' ? { kind: 'seat', action: step.action, group } : step,
    )
  const stories = new Stories(random)
  const stepsOf = (acts: Story): readonly Step[] =>
    acts.map((act) => Object.assign({ kind: 'key', group } as const, act))
  const adoption = { kind: 'switchOn', group, extension: 'ownership', chainId: 0 } as const
  const steps = [
    ...(isLater ? [...stepsOf(stories.beforeAdoption()), adoption] : []),
    ...stepsOf(isClosed ? stories.ofClosedGroup(!isAlone) : stories.ofOpenGroup()),
  ]
  const groups = { ...features.groups, [group]: own }
  return {
    seed,
    features: { ...features, isSingle: features.isSingle && !isClosed, groups },
    steps: [...others.slice(0, 1), ...interleave(random, [others.slice(1), steps])],
  }
}

function featuresOf({ seed, features }: Plan, group: GroupId, isAlone: boolean): GroupFeatures {
  const before = features.groups[group]
  const needsEthereum = isAlone && features.suite === 'standard' && seed % 5 > 1
  const own = { ...before, hasKeys: true, hasEthereum: before.hasEthereum || needsEthereum }
  // A closed group needs four members, so that one can cheat.
  if (seed % 16 === 15)
    return before.access === 'closed' && features.isSingle ? { ...own, access: 'open' } : own
  const consensus = before.consensus === 'rpbft' ? 'pbft' : before.consensus
  const closed = { ...own, consensus, access: 'closed' } as const
  return seed % 16 === 11 ? { ...closed, ownership: 'later', hasHidden: false } : closed
}

/** The same plan in groups that never get the extension `ownership`. The model still expects what is safe. */
export function withoutOwnership({ seed, features, steps }: Plan): Plan {
  const older = (id: GroupId): GroupFeatures => ({ ...features.groups[id], ownership: 'never' })
  return {
    seed,
    features: { ...features, groups: { 1: older(1), 2: older(2) } },
    // The vote for hidden transfers includes it.
    steps: steps.filter((step) => step.kind !== 'switchOn' || step.extension === 'ethereum'),
  }
}

/** Keeps the order within each list. */
function interleave<T>(random: Prng, lists: readonly (readonly T[])[]): readonly T[] {
  const rests = lists.map((list) => list.slice())
  const turns = rests.flatMap((rest) => rest.map(() => rest))
  return random.shuffled(turns).flatMap((rest) => rest.splice(0, 1))
}

type Story = readonly KeyAct[]

const decide = (decision: Decision, of: Holder, by: Order['by'] = 'admin'): KeyAct => ({
  act: 'decide',
  decision,
  of,
  by,
})

class Stories {
  readonly #random: Prng
  /** The first two lose their keys, and the next two succeed them. */
  readonly #cast: readonly Holder[]

  constructor(random: Prng) {
    this.#random = random
    this.#cast = random.shuffled(HOLDERS)
  }

  ofClosedGroup(needsNewRoot: boolean): Story {
    const random = this.#random
    const newRoot = needsNewRoot || random.chance(0.5) ? this.#newRoot() : []
    const theft = this.#theft(0)
    const main = random.chance(needsNewRoot ? 0.3 : 0.7)
      ? [...theft, ...newRoot]
      : interleave(random, [theft, newRoot])
    const list = random.pick([() => this.#list(), () => this.#table(), () => this.#managers()])
    const all = interleave(random, [main, this.#theft(1), this.#cheat(), list()])
    // A long freeze would hide the refusals of the other stories.
    return all.toSpliced(all.length - random.below(all.length >> 1), 0, ...this.#freeze())
  }

  ofOpenGroup(): Story {
    const freezes = [...this.#freeze(), ...this.#freeze()]
    return interleave(this.#random, [freezes, this.#list(), this.#table(), this.#managers()])
  }

  /** These leave rows of the old rules behind. */
  beforeAdoption(): Story {
    const of = this.#cast[5]!
    const lost: Story = [
      { act: 'setOwner', of, member: homeOf(of) },
      { act: 'delegate', of },
      { act: 'unregister', of, member: homeOf(of) },
      this.#pay(of, 'delegation'),
      { act: 'receive', of },
    ]
    return interleave(this.#random, [lost, this.#freeze()])
  }

  #theft(index: number): Story {
    const random = this.#random
    const [of, successor] = [this.#cast[index]!, this.#cast[index + 2]!]
    const member = homeOf(of)
    const isOwned = index === 0 || random.chance(0.5)
    const retire = (next: Holder | Member, old = of): Story => [
      ...HOLDERS.filter((one) => one === next).map((one): KeyAct => ({
        act: 'register',
        of: one,
        member,
      })),
      { act: 'retire', of: old, member, successor: next },
    ]
    const unregister: KeyAct = { act: 'unregister', of, member }
    const sequels: readonly [Story, ...Story[]] = [
      [{ act: 'setOwner', of: successor, member }, ...retire(this.#cast[4]!, successor)],
      [
        { act: 'unregister', of: successor, member },
        { act: 'register', of: successor, member: RIVAL },
      ],
      retire(member),
      [{ act: 'register', of, member }],
    ]
    const release = [decide('releaseAccount', of), { act: 'register', of, member } as const]
    return [
      ...this.#when(isOwned, { act: 'setOwner', of, member }),
      ...this.#when(random.chance(0.6), { act: 'delegate', of }),
      ...this.#when(random.chance(0.4), { ...this.#pay(of, 'own key'), holding: 'approval' }),
      ...this.#when(random.chance(0.3), { act: 'register', of, member: RIVAL }),
      ...(index === 0 || (isOwned && random.chance(0.5)) ? retire(successor) : [unregister]),
      ...this.#when(!isOwned && random.chance(0.8), decide('retireAccount', of)),
      ...this.#attempts(of, 5),
      this.#pay(of, 'successor'),
      ...(index > 0 && random.chance(0.6) ? release : random.pick(sequels)),
      this.#pay(of, 'successor'),
      this.#pay(of, 'own key'),
    ]
  }

  /** What the holder of a key tries, with a member on its side. */
  #attempts(of: Holder, count: number): Story {
    const routes = ['own key', 'impostor', 'contract', 'delegation', 'allowance', 'permit'] as const
    const all: readonly Story[] = [
      ...routes.map((route) => [this.#pay(of, route)]),
      [{ act: 'register', of, member: RIVAL }, this.#pay(of, 'own key')],
      [{ act: 'setOwner', of, member: RIVAL }],
      [{ act: 'delegate', of }, this.#pay(of, 'delegation')],
      [{ act: 'receive', of }],
    ]
    return this.#random.shuffled(all).slice(0, count).flat()
  }

  #cheat(): Story {
    const of = this.#holder()
    const member = RIVAL
    const all: readonly KeyAct[] = [
      { act: 'unregister', of, member },
      { act: 'retire', of, member, successor: member },
      decide('retireAccount', of, 'rival'),
      decide('releaseAccount', of, 'rival'),
      decide('freezeAccount', of, 'rival'),
      this.#pay(of, 'impostor'),
    ]
    return [
      { act: 'register', of, member },
      ...this.#random.shuffled(all).slice(0, 3),
      this.#pay(of, 'own key'),
    ]
  }

  #freeze(): Story {
    const of = this.#holder()
    const routes = ['own key', 'successor', 'permit', 'delegation'] as const
    return [
      ...this.#when(this.#random.chance(0.4), { act: 'delegate', of }),
      decide('freezeAccount', of),
      ...this.#random.shuffled(routes.map((route) => this.#pay(of, route))).slice(0, 3),
      ...this.#when(this.#random.chance(0.3), decide('unfreezeAccount', of, this.#intruder())),
      ...this.#when(this.#random.chance(0.7), decide('unfreezeAccount', of)),
    ]
  }

  #list(): Story {
    return this.#restriction('title', 'grantWrite', 'revokeWrite')
  }

  #table(): Story {
    return this.#restriction('row', 'insert', 'remove')
  }

  #restriction(holding: Holding, start: Decision, end: Decision): Story {
    const [of, other] = [this.#holder(), this.#holder()]
    return [
      decide(start, of),
      decide(start, other, this.#intruder()),
      ...[of, other].flatMap((one) => this.#use(one, holding)),
      decide(end, of),
      ...this.#use(other, holding),
    ]
  }

  #managers(): Story {
    const of = this.#holder()
    return [
      decide('grantManager', of),
      decide('freeze', of, this.#random.pick([of, 'admin'])),
      ...this.#use(this.#holder(), 'title'),
      decide('revokeManager', of),
      decide('unfreeze', of, of),
      decide('unfreeze', of),
    ]
  }

  #newRoot(): Story {
    const of = this.#cast[0]!
    const member = homeOf(of)
    return [
      this.#pay(of, 'own key'),
      { act: 'newRoot', member },
      this.#pay(of, 'successor'),
      { act: 'register', of: this.#cast[2]!, member },
      this.#pay(of, 'successor'),
    ]
  }

  /** One of the two may succeed. */
  #use(of: Holder, holding: Holding): Story {
    const routes = this.#cast.indexOf(of) < 2 ? (['own key', 'successor'] as const) : undefined
    return (routes ?? (['own key'] as const)).map((route) => ({ act: 'pay', of, holding, route }))
  }

  #pay(of: Holder, route: Route): Spending {
    const random = this.#random
    const drawn = random.pick<Holding>(['token', 'token', 'coin', 'title', 'row', 'approval'])
    const isToken = route === 'delegation' || route === 'allowance'
    const holding = route === 'permit' ? 'title' : isToken ? 'token' : drawn
    const way = random.pick([
      {},
      {},
      { isByWallet: true },
      { isByWallet: true },
      { isReplaced: true },
    ])
    return { act: 'pay', of, holding, route, ...way }
  }

  #intruder(): Order['by'] {
    return this.#random.chance(0.5) ? 'rival' : this.#holder()
  }

  #holder(): Holder {
    return this.#cast[this.#random.pick([0, 0, 1, 2, 2, 3, 4, 5])]!
  }

  #when(isWanted: boolean, act: KeyAct): Story {
    return isWanted ? [act] : []
  }
}
