/**
 * All that a step of the member test can use, and the form of a step.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import type { Account, Client } from '@bcos-ts/sdk'
import type { Prng } from '@bcos-ts/testing/simulator'
import type { Finding, Report } from '../bank/findings.ts'
import { type Features, type ShapeName, SHAPES } from './alliances.ts'
import { Machine, type MachineName, type Trace } from './machine.ts'
import { type GroupName, Model, type Name } from './model.ts'
import { Office } from './office.ts'

export const TOPICS = [
  'orders',
  'people',
  'rules',
  'keys',
  'names',
  'groups',
  'losses',
  'votes',
] as const
export type Topic = (typeof TOPICS)[number]

/** A kind of step. */
export interface Move<TChoice extends object = object> {
  /** How much it has to do with each topic. A seed draws its further kinds of steps from the topics of its first kind. */
  readonly weights: Readonly<Partial<Record<Topic, number>>>
  /** The kinds of steps that give it something to act on. A seed that has this kind has those too. */
  readonly needs?: readonly string[]
  /** @default all */
  readonly shapes?: readonly ShapeName[]
  /** It starts a node, which takes seconds. A plan has at most one such step. */
  readonly isHeavy?: boolean
  /** Its parameters, as plain data. */
  draw(random: Prng): TChoice
  take(world: World, choice: TChoice): Promise<void>
}

export type Moves = Readonly<Record<string, Move>>
export const move = <TChoice extends object>(one: Move<TChoice>): Move => one

export class Skipped extends Error {}

/** Ends a step that has found nothing to act on. */
export function skip(): never {
  throw new Skipped()
}

/** A number for {@link recent}. */
export const drawRecent = (random: Prng): number => (random.chance(0.6) ? 0 : random.below(12))
/** Chooses among what has happened so far, counted from the latest. */
export const recent = <T>(list: readonly T[], which: number): T | undefined =>
  list.at(-1 - (which % list.length))

/** A key that the honest member has never chosen as one of its accounts. */
export interface PrivateKey {
  readonly holder: Name | 'rival'
  readonly account: Account
  readonly client: Client
}

const suites = await createNodeSuites()
export const WAIT_SECONDS = 30
export const GROUP_NUMBERS = { business: 2, loans: 3 } as const

export class World {
  readonly features: Features
  readonly suite: CryptoSuite
  readonly trace: Trace
  readonly model: Model = new Model()
  readonly office: Office
  readonly rival: Machine
  readonly rivalOffice: Office
  readonly keys: PrivateKey[] = []
  /** What dishonest actors have prepared, and may try at any later time. */
  readonly schemes: (() => Promise<unknown>)[] = []
  readonly findings: Finding[] = []
  readonly counts: Map<string, number> = new Map()
  /** Whether the regulator is the trustee of the honest member. */
  hasTrustee: boolean
  /** False when it has lost the recovery file that is in force, and has no trustee. */
  canConsent = true
  /** The banks that have joined during the run. */
  readonly newBanks: MachineName[] = []
  /** How long the staff waits for the outcome of an order. */
  waitSeconds: number = WAIT_SECONDS

  constructor(features: Features, trace: Trace) {
    this.features = features
    this.suite = suites[features.suite]
    this.trace = trace
    this.hasTrustee = features.shape === 'guide'
    this.office = new Office(this.machine('home'), this.model, trace)
    this.rival = this.machine('rival')
    this.rivalOffice = new Office(this.rival, new Model(), trace)
  }

  get home(): Machine {
    return this.office.machine
  }

  /** The banks beside the honest member. */
  get otherBanks(): readonly Machine[] {
    const { banks } = SHAPES[this.features.shape]
    return [...banks, ...this.newBanks]
      .filter((name) => name !== 'home')
      .map((name) => this.machine(name))
  }

  machine(name: MachineName): Machine {
    return new Machine(name, this.trace)
  }

  /** The chain as the node of `rival` has it. */
  ledger(group: GroupName = 'business'): Client {
    return this.rival.client(GROUP_NUMBERS[group], this.suite)
  }

  readonly report: Report = (rule, fault, details = '') => {
    if (this.findings.some((one) => one.fault === fault)) return
    this.trace(`FINDING ${rule}: ${fault}: ${details}`)
    this.findings.push({ rule, fault, details })
  }

  count(what: string): void {
    this.counts.set(what, (this.counts.get(what) ?? 0) + 1)
  }

  /** The product may refuse a dishonest actor in any way. */
  async attempt<T>(work: () => Promise<T>): Promise<T | undefined> {
    try {
      return await work()
    } catch (error) {
      if (!isBcosError(error)) throw error
      this.trace(`  refused: ${error.message}`)
      return undefined
    }
  }
}
