/** Several scenes on one chain: what one of them decides, such as who may write what, is felt by the others. */
import { Chance } from '@bcos-ts/fixtures/evm-adapter/programs/generator'
import type { Receipt } from '@bcos-ts/protocol'
import { BLOCK_SIZE } from './reference-node.ts'
import type { PlannedTransaction, Scene } from './scene.ts'

export class MixedScene implements Scene {
  readonly #scenes: readonly Scene[]
  readonly #chance: Chance

  constructor(seed: number, scenes: readonly Scene[]) {
    this.#chance = new Chance(seed)
    this.#scenes = scenes
  }

  next(last: readonly Receipt[]): readonly PlannedTransaction[] | undefined {
    const plans = this.#scenes.map((scene) => scene.next(last))
    const all = plans.flatMap((plan) => plan ?? [])
    if (plans.some((plan) => plan === undefined)) return undefined
    while (all.length > BLOCK_SIZE) all.splice(this.#chance.below(all.length), 1)
    return all
      .map((transaction) => ({ transaction, place: this.#chance.below(2 ** 30) }))
      .toSorted((a, b) => a.place - b.place)
      .map(({ transaction }) => transaction)
  }
}
