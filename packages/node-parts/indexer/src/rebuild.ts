import { rm } from 'node:fs/promises'
import { moveFileAsync } from '@bcos-ts/common/internal/files'
import type { StoreCipher } from '@bcos-ts/protocol/ports'
import { IndexUnavailableError } from './errors.ts'
import { indexFolder } from './index-place.ts'
import { createIndexer, type Indexer } from './indexer.ts'
import { chainSource, type ChainSourceInit } from './sources/chain-source.ts'

/** An index that is built beside the one in use, while a chain is executed again. */
export class IndexDraft {
  readonly #path: string
  readonly #draft: string
  readonly #cipher: StoreCipher | undefined
  #index: Indexer | undefined

  constructor(path: string, cipher?: StoreCipher) {
    this.#path = path
    this.#draft = `${path}.new`
    this.#cipher = cipher
  }

  /** Begins to follow a chain without blocks. */
  async follow(chain: ChainSourceInit): Promise<void> {
    await this.discard()
    const place = indexFolder(this.#draft, this.#cipher)
    this.#index = createIndexer({ source: chainSource(chain), place, suite: chain.suite })
    await this.#index.start()
  }

  /** Resolves when a block is indexed. Throws `INDEX_UNAVAILABLE`. */
  async reached(block: number): Promise<void> {
    await this.#index?.reached(block)
  }

  /** Replaces the index in use, which must be closed. */
  async publish(): Promise<void> {
    await this.#index?.stop()
    // The last write happens at the stop.
    const { problem = null } = (await this.#index?.status()) ?? {}
    if (problem !== null) throw new IndexUnavailableError(problem)
    await rm(this.#path, { recursive: true, force: true })
    await moveFileAsync(this.#draft, this.#path)
  }

  async discard(): Promise<void> {
    await this.#index?.stop()
    await rm(this.#draft, { recursive: true, force: true })
  }
}
