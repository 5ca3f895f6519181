import { equalBytes, fromHex, toHex } from '@bcos-ts/common'
import { SerialQueue } from '@bcos-ts/common/internal'
import { encodeBytes, encodeInteger, encodeList } from '@bcos-ts/protocol'
import type { VoteStore } from '../driver/host.ts'
import { openRecord, quickCheck, sealRecord } from '../driver/sealed-record.ts'
import { StoreDamagedError } from '../errors.ts'
import { BATCH_PREFIX, type BatchLog } from './batch-log.ts'
import { stringsOf } from './bundle.ts'
import { type Background, type Context, otherLog } from './context.ts'
import { decodeStored } from './damage.ts'

const FORMAT = 1
const VOTERS_KEY = 'voters'

export interface StoredVotesInit {
  readonly context: Context
  readonly log: BatchLog
  readonly background: Background
}

/**
 * The votes of the engine, and a second record that shows their loss: `[format, log id, batch, [member, …]]` with a
 * checksum. It names this member once it has voted, and a batch that the log had at that time.
 */
export class StoredVotes implements VoteStore {
  /** Whether the engine waits for a write. */
  isWriting = false
  readonly #init: StoredVotesInit
  readonly #writes = new SerialQueue()
  #hasVoted = false
  #head = 0
  #isChanged = false
  #record: Uint8Array | undefined

  constructor(init: StoredVotesInit) {
    this.#init = init
  }

  /** Returns whether the store names its log. Throws for a damaged store, and for that of another log. */
  open(): boolean {
    const { store, keyring, logId, self } = this.#init.context
    const record = store.get(VOTERS_KEY)
    if (record === undefined) return false
    const items = decodeStored(VOTERS_KEY, () => openRecord(record, keyring.suite, FORMAT))
    if (!equalBytes(items.bytes(1), logId)) throw otherLog()
    this.#head = items.number(2)
    this.#hasVoted = stringsOf(items.list(3)).some((id) => toHex(id) === self)
    return true
  }

  /** Call it when the log is read. Throws if the store lacks the votes, or a batch that they follow. */
  check(): void {
    const { context, log } = this.#init
    const { store, protocol, keyring } = context
    const record = (this.#record = store.get(protocol.votesKey))
    if (record === undefined && this.#hasVoted)
      throw new StoreDamagedError(protocol.votesKey, 'missing')
    const head =
      record && decodeStored(protocol.votesKey, () => protocol.headIn(record, keyring.suite))
    if (Math.max(head ?? 0, this.#head) > log.head)
      throw new StoreDamagedError(`${BATCH_PREFIX}${log.head + 1}`, 'missing')
    if (record !== undefined) this.#noteVote()
  }

  restore(): Uint8Array[] {
    return this.#record === undefined ? [] : [this.#record]
  }

  async persist(record: Uint8Array): Promise<void> {
    const { context, log } = this.#init
    const { store, protocol } = context
    this.isWriting = true
    await store.put(protocol.votesKey, record)
    this.isWriting = false
    this.#record = record
    if (!protocol.namesHead(record) && log.head > this.#head) {
      this.#head = log.head
      this.#isChanged = true
    }
    if (this.#hasVoted) return
    this.#noteVote()
    this.flush()
  }

  #noteVote(): void {
    this.#isChanged ||= !this.#hasVoted
    this.#hasVoted = true
  }

  /** Writes the second record if it has changed. No vote waits for it. */
  flush(): void {
    if (!this.#isChanged || this.isWriting) return
    const { context, background } = this.#init
    this.#isChanged = false
    const voters = encodeList([encodeBytes(fromHex(context.self))])
    const items = [encodeInteger(FORMAT), encodeBytes(context.logId), encodeInteger(this.#head)]
    const record = sealRecord([...items, voters], quickCheck)
    background('persisting a vote', () =>
      this.#writes.run(() => context.store.put(VOTERS_KEY, record)),
    )
  }
}
