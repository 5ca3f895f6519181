/**
 * The last signed view change of each other sealer. Together they prove this node's view. A sealer that has restarted in
 * view 0 gets them as forwarded messages, and joins that view by the usual rules, although their authors may be down or
 * may have forgotten them.
 */
export class ViewRequests {
  /** Encoded messages by committed height and by the index of their author. */
  readonly #heights = new Map<number, Map<number, Uint8Array>>()

  /** Stores a sealer's view change. Its signatures must be valid, and it must be later than the last one of its author. */
  note(
    { height, index }: { readonly height: number; readonly index: number },
    data: Uint8Array,
  ): void {
    const requests = this.#heights.get(height) ?? new Map<number, Uint8Array>()
    // Copies the message, because it is a view of a network frame, which may be large.
    this.#heights.set(height, requests.set(index, new Uint8Array(data)))
  }

  at(height: number): ReadonlyMap<number, Uint8Array> {
    return this.#heights.get(height) ?? new Map()
  }

  dropBelow(height: number): void {
    for (const known of this.#heights.keys()) if (known < height) this.#heights.delete(known)
  }
}
