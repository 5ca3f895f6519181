import { equalBytes, fromHex, toHex } from '@bcos-ts/common'
import { SerialQueue } from '@bcos-ts/common/internal'
import { encodeBytes, encodeInteger, encodeList, type NodeId } from '@bcos-ts/protocol/internal'
import type { VoteStore } from '../driver/host.ts'
import { openRecord, quickCheck, sealRecord } from '../driver/sealed-record.ts'
import { StoreDamagedError } from '../errors.ts'
import { BATCH_PREFIX, type BatchLog } from './batch-log.ts'
import { stringsOf } from './bundle.ts'
import { type Background, type Context, otherLog } from './context.ts'
import { decodeStored } from './damage.ts'
import { LogFormat } from './log-state.ts'
import type { Progress } from './progress.ts'

const FORMAT = 1
const VOTERS_KEY = 'voters'
/** The log formats for which the second record lists, from its fifth item on, the members that know them. */
const LISTED_FORMATS = [LogFormat.metadata, LogFormat.lastingKeys]

export interface StoredVotesInit {
  readonly context: Context
  readonly log: BatchLog
  readonly progress: Progress
  readonly background: Background
}

/**
 * Stores the votes of the engine, and a second record by which their loss is detected: `[format, log id, batch, [member, …], …]` with a
 * checksum. That record names this member once it has voted, a batch that the log had at that time, and the members that know each log
 * format.
 */
export class StoredVotes implements VoteStore {
  /** Whether the engine waits for a write. */
  isWriting = false
  readonly #init: StoredVotesInit
  readonly #writes = new SerialQueue()
  #hasVoted = false
  #head = 0
  #isChanged = false
  /** The lists of upgraded members in the record, as text. */
  #upgraded = ''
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
    for (const [i, format] of LISTED_FORMATS.slice(0, items.length - 4).entries()) {
      for (const id of stringsOf(items.list(4 + i)))
        this.#init.progress.formats.set(toHex(id), format)
    }
    this.#upgraded = this.#upgradedLists().join(' ')
    return true
  }

  /** Throws if the store lacks the votes, or a batch that they follow. Call it when the log is read. */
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

  #upgradedLists(): NodeId[][] {
    const { progress } = this.#init
    const known = [...progress.formats]
    return LISTED_FORMATS.map((least) =>
      known.filter(([, format]) => format >= least).map(([id]) => id),
    )
  }

  #noteVote(): void {
    this.#isChanged ||= !this.#hasVoted
    this.#hasVoted = true
  }

  /** Writes the record that shows a loss of the votes, if it has changed. No vote waits for it. */
  flush(): void {
    const { context, background } = this.#init
    const upgraded = this.#upgradedLists()
    this.#isChanged ||= this.#hasVoted && upgraded.join(' ') !== this.#upgraded
    if (!this.#isChanged || this.isWriting) return
    this.#isChanged = false
    this.#upgraded = upgraded.join(' ')
    const lists = [[context.self], ...upgraded].map((ids) =>
      encodeList(ids.map((id) => encodeBytes(fromHex(id)))),
    )
    const items = [encodeInteger(FORMAT), encodeBytes(context.logId), encodeInteger(this.#head)]
    const record = sealRecord([...items, ...lists], quickCheck)
    background('persisting a vote', () =>
      this.#writes.run(() => context.store.put(VOTERS_KEY, record)),
    )
  }
}
