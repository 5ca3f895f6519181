/**
 * The steps of hidden settlement, and how a seed gets them.
 * @module
 */
import { Prng } from '@bcos-ts/testing/simulator'
import { type Deal, type Plan, PUPPETS, type Step } from './plan.ts'

const STORIES = 12

/** Adds short stories to a plan. They overlap, and the other steps happen between theirs. */
export function withSettlement(plan: Plan): Plan {
  const { seed, features } = plan
  if (seed < 1000 || (seed % 4 !== 1 && seed % 8 !== 6)) return plan
  const random = new Prng(seed + 1)
  // The group with documents, if the seed has one.
  const group = seed % 8 === 6 ? 1 : features.subscriber.group
  const steps = plan.steps.slice()
  for (let story = 0; story < STORIES; story++) {
    let at = random.below(steps.length)
    for (const deal of storyOf(random, story)) {
      steps.splice(at, 0, { kind: 'deal', group, ...deal, isAfterPause: random.chance(0.2) })
      at += 1 + random.below(4)
    }
  }
  const own = features.groups[group]
  const settles = own.hasEthereum && random.chance(0.5) ? 'coin' : 'token'
  const groups = { ...features.groups, [group]: { ...own, hasHidden: true, settles } }
  return { seed, steps, features: { ...features, groups } }
}

/** Before some hidden payments and key changes, a cheating client sends the same call with a changed argument. */
export function withTampering(plan: Plan): Plan {
  const random = new Prng(plan.seed + 2)
  const steps = plan.steps.flatMap((step): readonly Step[] =>
    (step.kind === 'deal' || step.kind === 'payHidden') && random.chance(0.4)
      ? [
          { ...step, changes: random.below(100_000) },
          { ...step, isAfterPause: false },
        ]
      : [step],
  )
  return { ...plan, steps }
}

function storyOf(random: Prng, story: number): readonly Deal[] {
  const by = random.pick(['alice', 'bob'] as const)
  const other = by === 'alice' ? 'bob' : 'alice'
  const deal = (act: Deal['act'], more: Partial<Deal> = {}): Deal => ({
    act,
    by,
    story,
    amount: 100 + random.below(900),
    ...(random.chance(0.08) && { through: random.pick(PUPPETS) }),
    ...more,
  })
  const end = (): Deal =>
    deal(random.pick(['take', 'take', 'take', 'takeForLess', 'release']), {
      by: random.chance(0.8) ? other : by,
    })
  const sale = () => [
    deal(random.pick(['offer', 'offer', 'offerSwap']), { isShort: random.chance(0.4) }),
    end(),
    end(),
    deal('release', { by: random.pick([by, other]) }),
  ]
  return random.pick([
    sale,
    sale,
    sale,
    () => [deal('deposit'), deal('collect'), deal('withdraw')],
    () => [deal('pay'), deal('replaceKey'), deal('disclose')],
    () => [deal('pay'), deal('replaceAuditor'), deal('pay', { by: other })],
    () => [deal('loseKey'), deal('pay', { by: other }), deal('recover')],
  ])()
}
