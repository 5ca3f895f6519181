import { Memory } from './memory.ts'
import type { Word } from './words.ts'

const STACK_MAX = 1024
/** Number of workspaces, for the usual depth of calls. Deeper frames allocate their own. */
const KEPT_MAX = 64

/** The template of a stack. It has the full length, so that values can be stored in any order. */
const EMPTY_STACK: readonly Word[] = Array.from({ length: STACK_MAX }, (): Word => 0)

/** Stack and memory of a frame. Allocating them costs more than a short call. */
export interface Workspace {
  readonly stack: Word[]
  readonly memory: Memory
}

/** Reuses the workspaces of ended frames. */
export class Workspaces {
  readonly #free: Workspace[] = []

  take(): Workspace {
    return this.#free.pop() ?? { stack: EMPTY_STACK.slice(), memory: new Memory() }
  }

  giveBack(workspace: Workspace): void {
    if (this.#free.length < KEPT_MAX && workspace.memory.reset()) this.#free.push(workspace)
  }
}
