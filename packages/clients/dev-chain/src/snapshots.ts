import type { Ledger, Snapshot } from './ledger.ts'

/** The numbered snapshots of a ledger. A return discards all later ones. */
export class Snapshots {
  readonly #ledger: Ledger
  readonly #onReturn: () => void
  readonly #start: Snapshot
  readonly #taken = new Map<bigint, Snapshot>()
  #lastId = 0n

  /** `onReturn` is called after the chain has gone back. */
  constructor(ledger: Ledger, onReturn: () => void) {
    this.#ledger = ledger
    this.#onReturn = onReturn
    this.#start = ledger.snapshot()
  }

  /** Returns the id of the new snapshot, as a quantity. */
  take(): string {
    this.#taken.set((this.#lastId += 1n), this.#ledger.snapshot())
    return `0x${this.#lastId.toString(16)}`
  }

  /** Returns whether the snapshot exists. It can be used again. */
  revert(id: bigint): boolean {
    const snapshot = this.#taken.get(id)
    if (snapshot !== undefined) this.#returnTo(snapshot, id)
    return snapshot !== undefined
  }

  discard(id: bigint): boolean {
    return this.#taken.delete(id)
  }

  /** Returns to the start of the chain. */
  reset(): void {
    this.#returnTo(this.#start, 0n)
  }

  #returnTo(snapshot: Snapshot, lastValid: bigint): void {
    for (const id of this.#taken.keys()) if (id > lastValid) this.#taken.delete(id)
    this.#ledger.returnTo(snapshot)
    this.#onReturn()
  }
}
