/**
 * Adds a warning to answers, or refuses them, while the node is behind its peers or cut off from them.
 * @module
 */
import { isBcosError, recordOf, type Timers } from '@bcos-ts/common/internal'
import { heightSoon, whyOutdated } from '@bcos-ts/sdk/internal'
import { Cache } from '../cache.ts'
import { fail, problemOf, ServiceError } from '../errors.ts'
import type { Group } from './group.ts'

const VALID_MS = 1000

export class Freshness {
  readonly #group: Group
  readonly #timers: Timers
  readonly #warning: Cache<string | undefined>

  constructor(group: Group, timers: Timers) {
    this.#group = group
    this.#timers = timers
    this.#warning = new Cache(group.clock, VALID_MS)
  }

  /**
   * Runs a read request. If the node is behind its peers or cut off from them, adds a warning to the answer's `gaps`,
   * or to a "not found" error.
   */
  async answer(read: () => Promise<unknown>): Promise<unknown> {
    const warning = await this.#readWarning()
    if (warning === undefined) return read()
    const answer = recordOf(
      await read().catch((error: unknown) => {
        if (isBcosError(error, 'SERVICE_NOT_FOUND'))
          throw new ServiceError(
            'SERVICE_NOT_FOUND',
            `${error.message}; ${warning}`,
            problemOf(error),
          )
        throw error
      }),
    )
    const gapCauses = { ...recordOf(answer['gapCauses']), [warning]: { reason: 'outdated' } }
    return { ...answer, gaps: [answer['gaps'] ?? [], warning].flat(), gapCauses }
  }

  /** Throws `SERVICE_UNAVAILABLE` while the node is behind or cut off. */
  async assertCurrent(): Promise<void> {
    const warning = await this.#readWarning()
    if (warning !== undefined)
      fail('SERVICE_UNAVAILABLE', `in ${await this.#group.name()}, ${warning}`)
  }

  /** Waits briefly for the node's index to reach this block. Throws `SERVICE_UNAVAILABLE` if it does not. */
  async assertIndexed(block: number): Promise<void> {
    const { index } = this.#group.client
    const indexed = await heightSoon(
      block,
      async () => (await index.status()).indexedBlock,
      this.#timers,
    )
    if (indexed < block)
      fail(
        'SERVICE_UNAVAILABLE',
        `the index is behind: it has block ${indexed}, and the answer needs block ${block}`,
      )
  }

  #readWarning(): Promise<string | undefined> {
    return this.#warning.get('', () => whyOutdated(this.#group.client, this.#timers))
  }
}
