/**
 * Serves the `pay --list` commands of releases 0.2.0 and 0.3.0, which send the rows of a payment list one by one, and
 * keeps them from paying a row twice. A *run* of the 0.3.0 command first reads earlier payments, and then sends its
 * unpaid rows. The run is *outdated* once somebody else has ordered a row, and the command then starts a new run.
 * @module
 */
import type { Operation, Page } from '../../api/types.ts'
import type { ListQuery, ServiceCall } from '../../call.ts'
import { fail } from '../../errors.ts'
import { MAIN } from '../../host.ts'
import type { OperationStore } from '../../operations/operation-store.ts'
import type { Operations } from '../../operations/operations.ts'
import { mayTakeEffect, shownOperation } from '../../operations/record.ts'

/**
 * The `pay --list` command of release 0.3.0 recognises this error text and then compares its file again, so the text
 * must not change.
 */
const OUTDATED = 'the list must be compared with the earlier payments again'
const LISTED_AT_ONCE = 500

interface Parts {
  readonly store: OperationStore
  readonly operations: Operations
  readonly exclusively: (account: string, task: () => Promise<void>) => Promise<void>
  readonly hasBatch: (account: string) => boolean
}

export class LegacyCommands {
  readonly #parts: Parts
  readonly #currentRuns = new Set<string>()

  constructor(parts: Parts) {
    this.#parts = parts
  }

  outdateRuns(except?: string): void {
    for (const run of this.#currentRuns) if (run !== except) this.#currentRuns.delete(run)
  }

  async find(query: ListQuery): Promise<Page<Operation> | undefined> {
    const { store, operations } = this.#parts
    const { event, run = '', keys = [], hints = [], list, cursor } = query
    if (event !== undefined)
      return void this.#currentRuns[event === 'start' ? 'add' : 'delete'](run)
    await operations.scanner.height()
    await store.lists.complete()
    const listed = list === undefined ? [] : await store.lists.ofList(list, cursor, LISTED_AT_ONCE)
    const found = [...hints.flatMap(store.lists.finder()), ...listed].map(({ id, key }) => ({
      id,
      key,
    }))
    for (const key of keys) found.push({ id: operations.idOf(key), key })
    const reopened = await operations.checkEndings(
      found.map(({ id }) => id),
      'all',
    )
    await Promise.all(Array.from(reopened, (id) => operations.outcome(id, 0)))
    await store.durable()
    const items = found.flatMap(({ id, key }) => {
      const record = store.get(id)
      return record === undefined ? [] : shownOperation({ ...record, key })
    })
    return { items, next: listed.length === LISTED_AT_ONCE ? listed.at(-1)?.id : undefined }
  }

  /**
   * Handles a row of a payment list that a command of release 0.3.0 or older sends as a single request. Calls `start`
   * to pay it, or throws `SERVICE_REFUSED` if it may already be paid under another key.
   */
  admit({ key = '', run, list, input }: ServiceCall, start: () => Promise<void>): Promise<void> {
    const { store, operations, exclusively, hasBatch } = this.#parts
    const account = typeof input['account'] === 'string' ? input['account'] : MAIN
    return exclusively(account, async () => {
      const known = store.get(operations.idOf(key))
      const isSameRow = mayTakeEffect(known) && known?.terms.list?.edition === list?.edition
      if (run !== undefined && !isSameRow && !this.#currentRuns.has(run))
        fail('SERVICE_REFUSED', OUTDATED)
      if (mayTakeEffect(known) || (known !== undefined && input['retry'] !== true)) return start()
      if (hasBatch(account) || (list === undefined && (await store.lists.hasOrderFor(key))))
        fail(
          'SERVICE_REFUSED',
          'this key belongs to a row of a list, and a batch has already ordered an equal row, or is unfinished. If an earlier release has sent it, run the list with the present one',
        )
      this.outdateRuns(run)
      return start()
    })
  }
}
