/** Finds the fewest transactions on which two nodes still disagree. */
import type { PlannedTransaction, Scene } from './scene.ts'

export type Plan = readonly (readonly PlannedTransaction[])[]

/** The same blocks once more. */
export function planned(plan: Plan): Scene {
  const blocks = [...plan]
  return { next: () => blocks.shift() }
}

/** Leaves out more and more, as long as they disagree. */
export async function shrink(plan: Plan, differs: (plan: Plan) => Promise<boolean>): Promise<Plan> {
  let best = plan
  for (
    let size = Math.ceil(count(plan) / 2);
    size >= 1;
    size = size === 1 ? 0 : Math.ceil(size / 2)
  ) {
    for (let from = 0; from < count(best);) {
      const smaller = without(best, from, size)
      if (await differs(smaller)) best = smaller
      else from += size
    }
  }
  return best
}

function count(plan: Plan): number {
  return plan.reduce((sum, block) => sum + block.length, 0)
}

function without(plan: Plan, from: number, size: number): Plan {
  let index = 0
  return plan
    .map((block) =>
      block.filter(() => {
        const isOut = index >= from && index < from + size
        index += 1
        return !isOut
      }),
    )
    .filter((block) => block.length > 0)
}
