/**
 * Turns a seed into a plan. Each seed has two topics, so that its steps meet each other.
 * @module
 */
import { Prng } from '@bcos-ts/testing/simulator'
import type { Features } from './alliances.ts'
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
import { INVOICES } from './steps/invoices.ts'
import { LISTS } from './steps/lists.ts'
import { MAJORITY } from './steps/majority.ts'
import { PLACES } from './steps/places.ts'
import { READINGS } from './steps/readings.ts'
import { REDEMPTIONS } from './steps/redemptions.ts'
import { SOLE_SEALER } from './steps/sole-sealer.ts'
import { STAFF } from './steps/staff.ts'
import { STOLEN_KEYS } from './steps/stolen-keys.ts'
import { UNATTENDED } from './steps/unattended.ts'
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
  ...COMPANY_LOGIN,
  ...CHEATS,
  ...EMERGENCIES,
  ...BACKUPS,
  ...ENCRYPTION,
  ...STOLEN_KEYS,
  ...MAJORITY,
  ...UNATTENDED,
  ...AGENT_SERVICE,
  ...SOLE_SEALER,
}
const STEPS = 30
const TAKEN_MAX = 14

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

/** Larger alliances cost more, so mostly the seeds about votes get them. */
function drawFeatures(random: Prng, topic: Topic): Features {
  const isLarge = random.chance(topic === 'votes' ? 0.8 : topic === 'losses' ? 0.25 : 0.04)
  const shape = random.pick<Features['shape']>(isLarge ? ['pair', 'guide'] : ['lender', 'supplier'])
  return { shape, suite: shape === 'supplier' && random.chance(0.3) ? 'guomi' : 'standard' }
}

export function planOf(seed: number): Plan {
  const random = new Prng(seed)
  const [first, second] = [TOPICS[seed % TOPICS.length]!, random.pick(TOPICS)]
  const features = drawFeatures(random, first)
  let urn = Object.entries(MOVES).flatMap(([kind, { weights, shapes = [features.shape] }]) => {
    const lots = 6 * (weights[first] ?? 0) + 2 * (weights[second] ?? 0)
    return Array.from({ length: shapes.includes(features.shape) ? lots : 0 }, () => kind)
  })
  const opening = random.below(3)
  const steps = Array.from({ length: STEPS }, (_, at): Step => {
    const lots = at < opening ? urn.filter(isLight) : urn
    const kind = lots[random.below(lots.length)]!
    if (!isLight(kind)) urn = urn.filter(isLight)
    return { kind, ...MOVES[kind]!.draw(random) }
  })
  const rule = random.chance(0.85) ? [{ kind: 'setRule', by: 'ann' }] : []
  return {
    seed,
    features,
    takenMax: TAKEN_MAX,
    steps: steps.toSpliced(opening, 0, { kind: 'firstMoney' }, ...rule),
  }
}

const isLight = (kind: string): boolean => MOVES[kind]?.isHeavy !== true
