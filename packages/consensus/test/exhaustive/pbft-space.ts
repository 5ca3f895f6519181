import type { Space } from './explore.ts'
import type { Sizes } from './options.ts'
import { isLive } from './progress.ts'
import { type Rules, Violation } from './sealer.ts'
import { World } from './world.ts'

/** How many of the states that a cluster stands for are asked for progress. */
const CHOICES_MAX = 4

/** The states of four PBFT sealers, one of which lies. */
export function pbftSpace(sizes: Sizes, rules: Rules): Space {
  const world = new World(sizes, rules)
  const { automaton, honest } = world
  const asked = new Set<string>()
  return {
    first: () => world.first(),
    next: (cluster, visit) =>
      world.next(cluster, (next, place, how) => visit(next, honest[place] ?? 0, how)),
    checkProgress(cluster) {
      for (const choice of world.choices(cluster, CHOICES_MAX)) {
        const key = choice.join()
        if (asked.has(key)) continue
        asked.add(key)
        if (isLive(world, choice)) continue
        throw new Violation('progress: the liar is silent, everything arrives, and no block comes')
      }
    },
    counts: () => ({
      sealers: automaton.size,
      sets: world.sets,
      steps: automaton.steps,
      asked: asked.size,
    }),
  }
}
