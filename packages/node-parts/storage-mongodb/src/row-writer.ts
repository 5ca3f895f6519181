import { CorruptStorageError } from '@bcos-ts/storage-crud'
import type { ClientSession, Collection } from 'mongodb'
import { codeOf, type Connection, DUPLICATE_KEY } from './connection.ts'
import { type KeyDocument, ROWS } from './documents.ts'
import { Snapshot } from './snapshot.ts'
import { idsIn, type Journal, NODE } from './state.ts'
import type { Retry, Transactions } from './transactions.ts'
import { type Portion, PORTION_CHANGES } from './write-plan.ts'

/** Enough for a block of a thousand transfers. */
const PORTIONS_AT_ONCE = 4

interface JournalEntry extends Portion {
  readonly _id: string
}

class DocumentExistsError extends CorruptStorageError {}

const entryIdOf = (index: number): string => `journal/${index}`

/**
 * Writes rows atomically. An ordinary block is one transaction. A larger one first becomes durable in a journal, and
 * then reaches the rows in several transactions. After a failure, this or the next holder completes it.
 */
export class RowWriter {
  readonly #connection: Connection
  readonly #transactions: Transactions
  readonly #retry: Retry
  readonly #rows: Collection<KeyDocument>
  readonly #entries: Collection<JournalEntry>
  /** One at first and after a failure, so that a server with little memory gets past the block that it has refused. */
  #portionsAtOnce = 1

  constructor(connection: Connection, transactions: Transactions, retry: Retry) {
    this.#connection = connection
    this.#transactions = transactions
    this.#retry = retry
    this.#rows = connection.db.collection(ROWS)
    this.#entries = connection.db.collection(NODE)
  }

  /** `block` is the last block after it. */
  async write(block: number, portions: readonly Portion[]): Promise<void> {
    const isSmall = portions.length <= this.#portionsAtOnce
    this.#portionsAtOnce = 1
    await (isSmall ? this.#writeAtOnce(block, portions) : this.#writeInSteps(block, portions))
    this.#portionsAtOnce = PORTIONS_AT_ONCE
  }

  /** No more changes fit into the next transaction. */
  get changesAtOnce(): number {
    return this.#portionsAtOnce * PORTION_CHANGES
  }

  /**
   * For a plan that may insert a document that exists, and so must never reach the journal. `false`, and nothing is
   * written, if it does or if it needs several transactions.
   */
  async tryWrite(block: number, portions: readonly Portion[]): Promise<boolean> {
    if (portions.length > this.#portionsAtOnce) return false
    try {
      await this.write(block, portions)
      return true
    } catch (error) {
      if (error instanceof DocumentExistsError) return false
      throw error
    }
  }

  #writeAtOnce(block: number, portions: readonly Portion[]): Promise<void> {
    const all = {
      inserted: portions.flatMap(({ inserted }) => inserted),
      replaced: portions.flatMap(({ replaced }) => replaced),
      deleted: portions.flatMap(({ deleted }) => deleted),
    }
    return this.#transactions.run({ block }, (session) => this.#apply(all, session))
  }

  async #writeInSteps(block: number, portions: readonly Portion[]): Promise<void> {
    const journal = { block, portions: portions.length, applied: 0 }
    for (const [index, portion] of portions.entries()) {
      await this.#transactions.run(index === portions.length - 1 ? { journal } : {}, (session) =>
        this.#entries.replaceOne({ _id: entryIdOf(index) }, portion, { upsert: true, session }),
      )
    }
    return this.#applyJournal(journal, async (index) => portions[index])
  }

  /** Completes or discards a write that has failed. Returns the present. */
  async recover(): Promise<Snapshot> {
    // No earlier transaction can end after this one.
    await this.#transactions.run({})
    const before = await this.present()
    const { journal } = before.state ?? {}
    const filter = { _id: idsIn('journal') }
    if (journal) {
      await this.#applyJournal(journal, (index) =>
        this.#retry(
          async () =>
            (await this.#entries.findOne({ _id: entryIdOf(index) }, { promoteBuffers: true })) ??
            undefined,
        ),
      )
    }
    for (const { _id } of await this.#retry(() =>
      this.#entries.find(filter, { projection: { _id: 1 } }).toArray(),
    )) {
      await this.#transactions.run({}, (session) => this.#entries.deleteOne({ _id }, { session }))
    }
    return journal ? this.present() : before
  }

  /** Shows all writes that have ended. */
  present(): Promise<Snapshot> {
    return this.#retry(async () => {
      const present = await Snapshot.take(this.#connection, this.#transactions.time)
      await this.#transactions.lease.verify(present.state?.token)
      return present
    })
  }

  async #applyJournal(
    journal: Journal,
    portionOf: (index: number) => Promise<Portion | undefined>,
  ): Promise<void> {
    for (let index = journal.applied; index < journal.portions; index++) {
      const portion = await portionOf(index)
      if (portion === undefined)
        throw new CorruptStorageError(
          this.#connection.name,
          `the document "${entryIdOf(index)}" is missing`,
        )
      const applied = index + 1
      const change =
        applied < journal.portions
          ? { journal: { ...journal, applied } }
          : { journal: null, block: journal.block }
      await this.#transactions.run(change, async (session) => {
        await this.#apply(portion, session)
        await this.#entries.deleteOne({ _id: entryIdOf(index) }, { session })
      })
    }
  }

  async #apply({ inserted, replaced, deleted }: Portion, session: ClientSession): Promise<void> {
    // In order, a router would send the documents one by one.
    const options = { session, ordered: false }
    if (deleted.length > 0) await this.#rows.deleteMany({ _id: { $in: deleted } }, { session })
    if (inserted.length > 0) {
      await this.#rows.insertMany(inserted, options).catch((error: unknown) => {
        if (codeOf(error) !== DUPLICATE_KEY) throw error
        throw new DocumentExistsError(this.#connection.name, 'another program has added rows')
      })
    }
    if (replaced.length === 0) return
    const { matchedCount } = await this.#rows.bulkWrite(
      replaced.map((replacement) => ({
        replaceOne: { filter: { _id: replacement._id }, replacement },
      })),
      options,
    )
    if (matchedCount < replaced.length) {
      throw new CorruptStorageError(this.#connection.name, 'its rows were deleted or dropped')
    }
  }

  /** Removes all rows. Only for a database whose state says that they belong to no block. */
  async removeAll(): Promise<void> {
    for (let after = ''; ;) {
      const found = await this.#retry(() =>
        this.#rows
          .find({ _id: { $gt: after } }, { projection: { _id: 1 }, sort: { _id: 1 }, limit: 1000 })
          .toArray(),
      )
      const deleted = found.map(({ _id }) => _id)
      const last = deleted.at(-1)
      if (last === undefined) return
      await this.#writeAtOnce(-1, [{ inserted: [], replaced: [], deleted }])
      after = last
    }
  }
}
