import { type Clock, type Logger, messageOf } from '@bcos-ts/common/internal'
import type { IndexData } from './index-data.ts'
import type { IndexArchive } from './store/archived-volumes.ts'

/** The pause after a failure, and while the archive lacks the blocks of a volume. */
const RETRY_MS = 10_000

/** Moves the volumes of archived blocks into the archive, one at a time. The index neither waits for it nor fails with it. */
export class VolumeArchiver {
  readonly #archive: IndexArchive
  readonly #clock: Clock
  readonly #logger: Logger
  #isBusy = false
  #pausedUntilMs = 0
  #problem: string | undefined

  constructor(archive: IndexArchive, clock: Clock, logger: Logger) {
    this.#archive = archive
    this.#clock = clock
    this.#logger = logger
  }

  /** `isOpen` tells whether `data` is still in use. Its next flush makes the move durable. */
  advance(data: IndexData, isOpen: () => boolean): void {
    const { distance } = this.#archive
    if (distance === undefined || this.#isBusy || this.#clock.nowMs() < this.#pausedUntilMs) return
    const list = data.growingLists.find((one) => one.nextToArchive() <= data.head.block - distance)
    if (list === undefined) return
    this.#isBusy = true
    this.#pausedUntilMs = this.#clock.nowMs() + RETRY_MS
    const move = async (): Promise<void> => {
      // This also shows that the right disk is mounted.
      const lastBlock = await this.#archive.lastBlock()
      if (!isOpen() || lastBlock < list.nextToArchive()) return
      await data.archiveVolume(list)
      this.#pausedUntilMs = 0
      this.#problem = undefined
    }
    void move()
      .catch((error: unknown) => isOpen() && this.#report(messageOf(error)))
      .finally(() => (this.#isBusy = false))
  }

  #report(reason: string): void {
    if (this.#problem === undefined)
      this.#logger.warn('Old parts of the index cannot be archived, so they stay for now', {
        reason,
      })
    this.#problem = reason
  }
}
