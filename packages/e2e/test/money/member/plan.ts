/**
 * Turns a seed into a plan. Each seed has only a few kinds of steps and takes them often, so that they meet each other (swarm testing).
 * @module
 */
import { Prng } from '@bcos-ts/testing/simulator'
import type { Features, ShapeName } from './alliances.ts'
import { AGENT_SERVICE } from './steps/agent-service.ts'
import { BACKUPS } from './steps/backups.ts'
import { BATCHES } from './steps/batches.ts'
import { BUSINESS } from './steps/business.ts'
import { CHAINS } from './steps/chains.ts'
import { CHEATS } from './steps/cheats.ts'
import { COMPANY_LOGIN } from './steps/company-login.ts'
import { DEBTS } from './steps/debts.ts'
import { EMERGENCIES } from './steps/emergencies.ts'
import { ENCRYPTION } from './steps/encryption.ts'
import { GUARDS } from './steps/guards.ts'
import { INVOICES } from './steps/invoices.ts'
import { LISTS } from './steps/lists.ts'
import { MAJORITY } from './steps/majority.ts'
import { PLACES } from './steps/places.ts'
import { READINGS } from './steps/readings.ts'
import { REDEMPTIONS } from './steps/redemptions.ts'
import { SOLE_SEALER } from './steps/sole-sealer.ts'
import { STAFF } from './steps/staff.ts'
import { STOLEN_KEYS } from './steps/stolen-keys.ts'
import { TRANSFERS } from './steps/transfers.ts'
import { TRUSTEES } from './steps/trustees.ts'
import { UNATTENDED } from './steps/unattended.ts'
import { VIEWING_KEYS } from './steps/viewing-keys.ts'
import { type Moves, type Topic, TOPICS } from './world.ts'

export const MOVES: Moves = {
  ...BUSINESS,
  ...INVOICES,
  ...DEBTS,
  ...LISTS,
  ...BATCHES,
  ...CHAINS,
  ...PLACES,
  ...READINGS,
  ...REDEMPTIONS,
  ...STAFF,
  ...GUARDS,
  ...COMPANY_LOGIN,
  ...CHEATS,
  ...EMERGENCIES,
  ...BACKUPS,
  ...ENCRYPTION,
  ...STOLEN_KEYS,
  ...VIEWING_KEYS,
  ...MAJORITY,
  ...TRUSTEES,
  ...UNATTENDED,
  ...AGENT_SERVICE,
  ...SOLE_SEALER,
  ...TRANSFERS,
}
const STEPS = 30
const TAKEN_MAX = 14
/** The money, the rule, the heavy step, and some steps around it. */
const AFTER_SWARM = 7
const HEAVY_CHANCE = 0.5

/** The name of a move, and its parameters. */
export interface Step {
  readonly kind: string
}

export interface Plan {
  readonly seed: number
  readonly features: Features
  readonly steps: readonly Step[]
  /** A run ends after so many steps that have found something to act on. */
  readonly takenMax?: number
}

const isHeavy = (kind: string): boolean => MOVES[kind]?.isHeavy === true
const weightOf = (kind: string, topics: readonly Topic[]): number =>
  topics.reduce((sum, topic) => sum + (MOVES[kind]?.weights[topic] ?? 0), 0)
const fits = (kind: string, shape: ShapeName): boolean =>
  MOVES[kind]?.shapes?.includes(shape) ?? true

/** Every plan has `firstMoney`, which has no weight. */
export const KINDS: readonly string[] = Object.keys(MOVES).filter(
  (kind) => weightOf(kind, TOPICS) > 0,
)

const drawOne = <T>(random: Prng, choices: readonly T[]): T =>
  choices[random.below(choices.length)]!

function drawByWeight<T>(random: Prng, choices: readonly T[], weigh: (one: T) => number): T {
  const lots = choices.flatMap((one) =>
    Array.from({ length: Math.ceil(2 * weigh(one)) }, () => one),
  )
  return drawOne(random, lots)
}

const SHAPES = ['lender', 'supplier', 'pair', 'guide'] as const

/** The one step of a seed that starts a node, if it has one. */
function drawHeavy(random: Prng, lead: string): string | undefined {
  if (isHeavy(lead)) return lead
  if (!random.chance(HEAVY_CHANCE)) return undefined
  const usable = KINDS.filter(
    (kind) => isHeavy(kind) && SHAPES.some((shape) => fits(kind, shape) && fits(lead, shape)),
  )
  return drawByWeight(random, usable, (kind) => weightOf(kind, TOPICS) ** 2)
}

/** Larger alliances cost more, so mostly the seeds about votes get them. */
function drawFeatures(random: Prng, lead: string, heavy = lead): Features {
  const isLarge = random.chance(weightOf(lead, ['votes']) > 0 ? 0.4 : 0.1)
  const all = SHAPES.filter((one) => fits(lead, one) && fits(heavy, one))
  const wanted = all.filter((one) => (one === 'pair' || one === 'guide') === isLarge)
  const shape = drawOne(random, wanted.length > 0 ? wanted : all)
  return { shape, suite: shape === 'supplier' && random.chance(0.3) ? 'guomi' : 'standard' }
}

/** The kinds with all that they need, each after its needs. */
const withNeeds = (kinds: readonly string[]): readonly string[] => [
  ...new Set(kinds.flatMap((kind) => [...withNeeds(MOVES[kind]?.needs ?? []), kind])),
]

/** The few kinds that a seed takes often. */
function drawSwarm(random: Prng, lead: string, heavy: string | undefined, shape: ShapeName) {
  const topics = [drawByWeight(random, TOPICS, (one) => weightOf(lead, [one])), random.pick(TOPICS)]
  const isUsable = (kind: string): boolean => fits(kind, shape) && !isHeavy(kind)
  const further = Array.from({ length: 2 + random.below(3) }, () =>
    drawByWeight(random, KINDS.filter(isUsable), (kind) => Math.sqrt(weightOf(kind, topics))),
  )
  return withNeeds([lead, ...further, heavy ?? lead]).filter(isUsable)
}

/** Consecutive seeds begin with different kinds, so a run of as many seeds as there are kinds has them all. */
export function planOf(seed: number): Plan {
  const random = new Prng(seed)
  const lead = KINDS[seed % KINDS.length]!
  const heavy = drawHeavy(random, lead)
  const features = drawFeatures(random, lead, heavy)
  const light = drawSwarm(random, lead, heavy, features.shape)
  // Each kind comes once after its needs. The heavy step follows, so that it has a past and the others meet its result.
  const later = Array.from({ length: STEPS - light.length }, () => drawOne(random, light))
  const kinds = [...light, ...later.toSpliced(random.below(3), 0, ...(heavy ? [heavy] : []))]
  const stepOf = (kind: string): Step => ({ kind, ...MOVES[kind]!.draw(random) })
  const steps = kinds.map(stepOf)
  const early = Array.from({ length: random.below(3) }, () => stepOf(drawOne(random, light)))
  const rule = random.chance(0.85) ? [{ kind: 'setRule', by: 'ann' }] : []
  return {
    seed,
    features,
    takenMax: Math.max(TAKEN_MAX, early.length + light.length + AFTER_SWARM),
    steps: [...early, { kind: 'firstMoney' }, ...rule, ...steps],
  }
}
