import { BackupRunningError } from '../errors.ts'

/** The backups of a running group, one at a time. */
export class GroupBackups {
  readonly #groupId: number
  readonly #open: (since: number) => AsyncIterable<Uint8Array> | undefined
  #isBusy = false

  constructor(groupId: number, open: (since: number) => AsyncIterable<Uint8Array> | undefined) {
    this.#groupId = groupId
    this.#open = open
  }

  /** `undefined` when the storage does not support backups. Throws `NODE_BACKUP_RUNNING` while another one is read. */
  read(since = -1): AsyncIterable<Uint8Array> | undefined {
    this.#assertFree()
    const parts = this.#open(since)
    return parts && this.#alone(parts)
  }

  async *#alone(parts: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
    this.#assertFree()
    this.#isBusy = true
    try {
      yield* parts
    } finally {
      this.#isBusy = false
    }
  }

  #assertFree(): void {
    if (this.#isBusy) throw new BackupRunningError(this.#groupId)
  }
}
