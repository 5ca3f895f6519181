/** Keeps what was read from the state of a group, until the group has another block. An idle agent then makes no calls. */
export class BlockCache<T> {
  #entry: { readonly block: number | string; value?: T } | undefined

  /** `block` is the number or the hash of the latest block. */
  async get(block: number | string, read: () => Promise<T>): Promise<T> {
    const entry = this.#entry
    if (entry?.block === block) return (entry.value ??= await read())
    // A node can report a block a moment before its calls see it, so the first answer is not kept.
    const value = await read()
    this.#entry = { block }
    return value
  }
}
