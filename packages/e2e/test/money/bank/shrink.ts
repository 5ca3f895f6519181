/**
 * Shortens a plan while it still shows a fault.
 * @module
 */
import type { Features, GroupFeatures, Plan, Step } from './plan.ts'

type Shows = (plan: Plan) => Promise<boolean>

const PLAIN_GROUP: GroupFeatures = {
  consensus: 'pbft',
  access: 'open',
  hasEthereum: false,
  hasHidden: false,
  gasPrice: 0,
  hasSnapshots: false,
}

/** Fewer features first, because they make each later attempt quicker. */
export async function shrink(plan: Plan, shows: Shows): Promise<Plan> {
  let best = plan
  const attempt = async (changes: Partial<Plan>): Promise<boolean> => {
    const next = { ...best, ...changes }
    const isBetter = JSON.stringify(next) !== JSON.stringify(best) && (await shows(next))
    if (isBetter) best = next
    return isBetter
  }
  for (const simplify of SIMPLER_FEATURES) await attempt({ features: simplify(best.features) })
  best = await withFewerSteps(best, shows)
  for (let index = 0; index < best.steps.length; index++) {
    for (const step of simplerSteps(best.steps[index]!)) {
      if (!(await attempt({ steps: best.steps.with(index, step) }))) continue
      index -= 1
      break
    }
  }
  return best
}

/** Leaves out halves of the steps, then quarters, and at last single ones. */
export async function withFewerSteps<TPlan extends { readonly steps: readonly unknown[] }>(
  plan: TPlan,
  shows: (plan: TPlan) => Promise<boolean>,
): Promise<TPlan> {
  let best = plan
  for (
    let size = Math.ceil(best.steps.length / 2);
    size >= 1;
    size = size === 1 ? 0 : Math.ceil(size / 2)
  ) {
    for (let end = best.steps.length; end > 0; end -= size) {
      const steps = best.steps.toSpliced(Math.max(0, end - size), Math.min(size, end))
      if (await shows({ ...plan, steps })) best = { ...plan, steps }
    }
  }
  return best
}

const SIMPLER_FEATURES: readonly ((features: Features) => Features)[] = [
  (features) => ({ ...features, first: 'plain', suite: 'standard' }),
  (features) => ({
    ...features,
    isSingle: Object.values(features.groups).every(
      (one) => one.consensus !== 'rpbft' && !(one.hasKeys === true && one.access === 'closed'),
    ),
  }),
  (features) => ({ ...features, hasBridge: false }),
  (features) => ({ ...features, groups: { ...features.groups, 1: PLAIN_GROUP } }),
  (features) => ({ ...features, groups: { ...features.groups, 2: PLAIN_GROUP } }),
]

function* simplerSteps(step: Step): Generator<Step> {
  const { isAfterPause, ...atOnce } = step
  if (isAfterPause === true) yield atOnce
  if (step.kind !== 'send') return
  const { by, call } = step
  if (by.length > 1) yield { ...step, by: by.slice(0, -1) }
  if (!('program' in call) || call.program.length < 2) return
  for (const index of call.program.keys())
    yield { ...step, call: { ...call, program: call.program.toSpliced(index, 1) } }
}
