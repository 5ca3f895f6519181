import { StaleSavepointError } from '../errors.ts'

/** The first savepoint of programs. Contracts use positions in the change log as savepoints, and these stay far below. */
const FIRST = 2 ** 40

/** The next savepoint to give out. All blocks share the counter, so that none accepts the savepoint of another. */
let next = FIRST

/** Whether a savepoint was given to a program. */
export const isOfProgram = (savepoint: number): boolean => savepoint >= FIRST

/** The valid savepoints of a program. No number is given twice, so a discarded one never becomes valid again. */
export class Savepoints {
  /** The valid savepoints, by ascending position in the change log. */
  readonly #valid: { readonly savepoint: number; readonly position: number }[] = []

  at(position: number): number {
    const last = this.#valid.at(-1)
    if (last?.position === position) return last.savepoint
    this.#valid.push({ savepoint: next, position })
    return next++
  }

  /** The position of a savepoint in the change log. Throws `STATE_STALE_SAVEPOINT` for a number that is not valid here. */
  positionOf(savepoint: number): number {
    const found = this.#valid.findLast((one) => one.savepoint === savepoint)
    if (found === undefined) throw new StaleSavepointError()
    return found.position
  }

  discardAfter(position: number): void {
    while ((this.#valid.at(-1)?.position ?? position) > position) this.#valid.pop()
  }
}
