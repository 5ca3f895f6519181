import { LruMap } from '@bcos-ts/common/internal'
import { BLOOM_BYTES } from './listed-block.ts'

const PAGE_BLOCKS = 256
/** Maximum number of cached pages of blooms: 64 MiB. The most recently used half of them is never evicted, and is enough for a query of 100,000 blocks. */
const PAGES_MAX = 1024

interface Page {
  readonly blooms: Uint8Array
  readonly isKnown: Uint8Array
}

/** The blooms of the blocks that queries have read. Stored headers have none, so each costs the decoding of a block. */
export class BloomIndex {
  readonly #pages = new LruMap<number, Page>(PAGES_MAX)

  get(number: number): Uint8Array | undefined {
    const page = this.#pages.get(Math.floor(number / PAGE_BLOCKS))
    const at = number % PAGE_BLOCKS
    if (page?.isKnown[at] !== 1) return undefined
    return page.blooms.subarray(at * BLOOM_BYTES, (at + 1) * BLOOM_BYTES)
  }

  set(number: number, bloom: Uint8Array): void {
    const key = Math.floor(number / PAGE_BLOCKS)
    const page = this.#pages.get(key) ?? {
      blooms: new Uint8Array(PAGE_BLOCKS * BLOOM_BYTES),
      isKnown: new Uint8Array(PAGE_BLOCKS),
    }
    page.blooms.set(bloom, (number % PAGE_BLOCKS) * BLOOM_BYTES)
    page.isKnown[number % PAGE_BLOCKS] = 1
    this.#pages.set(key, page)
  }

  clear(): void {
    this.#pages.clear()
  }
}
