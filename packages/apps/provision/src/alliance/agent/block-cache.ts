/**
 * Caches one value that was read from a group's state until the group has a new block, so that an idle agent makes no
 * contract calls.
 */
export class BlockCache<T> {
  #entry: { readonly block: number | string; value?: T } | undefined

  /** Returns the value cached for `block`, the number or hash of the latest block, or else calls `read`. */
  async get(block: number | string, read: () => Promise<T>): Promise<T> {
    const entry = this.#entry
    if (entry?.block === block) return (entry.value ??= await read())
    // Do not cache the first read for a new block: a node can report a block shortly before calls see its state.
    const value = await read()
    this.#entry = { block }
    return value
  }
}
