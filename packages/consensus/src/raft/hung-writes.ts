import type { Logger } from '@bcos-ts/common'
import type { Keepalive } from './keepalive.ts'
import type { RaftState } from './state.ts'
import { diskWaitMs } from './timing.ts'

export type WriteKind = 'votes' | 'commits'

const WARNINGS: Readonly<Record<WriteKind, string>> = {
  votes: 'This node waits for its storage: the write of a vote does not end',
  commits: 'This node waits for its storage: the commit of a block does not end',
}

export interface HungWritesInit {
  readonly keepalive: Keepalive
  readonly logger: Logger
  /** Called when a write has begun to count as hung, and when it has ended. */
  readonly onChange: () => void
}

/** Notices a write that does not end. The protocol takes no step during a write, and no time of that block can be compared. */
export class HungWrites {
  /** The kind of the write that hangs at present. */
  kind: WriteKind | undefined
  readonly #init: HungWritesInit
  /** The kinds whose last write has hung. A storage that is always this slow causes one warning. */
  readonly #warned = new Set<WriteKind>()

  constructor(init: HungWritesInit) {
    this.#init = init
  }

  /** Waits for a write, and meanwhile shows that this node is alive. */
  async during<T>(kind: WriteKind, write: Promise<T>, state: RaftState): Promise<T> {
    const { keepalive, onChange } = this.#init
    try {
      return await keepalive.during(write, state, () => this.#onHung(kind, state))
    } finally {
      if (this.kind === undefined) this.#warned.delete(kind)
      else {
        this.kind = undefined
        onChange()
      }
    }
  }

  #onHung(kind: WriteKind, state: RaftState): void {
    this.kind = kind
    this.#init.onChange()
    if (this.#warned.has(kind)) return
    this.#warned.add(kind)
    this.#init.logger.warn(WARNINGS[kind], {
      cause: kind,
      num: state.head.number + 1,
      waitedMs: diskWaitMs(state),
      remedy: 'check the disk or the database server of this node',
    })
  }
}
