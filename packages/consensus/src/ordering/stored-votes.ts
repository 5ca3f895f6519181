import { equalBytes, fromHex, toHex } from '@bcos-ts/common'
import { SerialQueue } from '@bcos-ts/common/internal'
import { encodeBytes, encodeInteger, encodeList, type NodeId } from '@bcos-ts/protocol'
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
  readonly onFirstVote: () => void
}

/**
 * The votes of the engine, and a second record that shows their loss: `[format, log id, batch, [member, …]]` with a
 * checksum. It lists the members that are known to have voted, and a batch that the log had when this one voted.
 */
export class StoredVotes implements VoteStore {
  /** Whether the engine waits for a write. */
  isWriting = false
  readonly #init: StoredVotesInit
  readonly #voters = new Set<NodeId>()
  readonly #writes = new SerialQueue()
  #head = 0
  #isChanged = false
  #record: Uint8Array | undefined

  constructor(init: StoredVotesInit) {
    this.#init = init
  }

  /** Returns whether the store names its log. Throws for a damaged store, and for that of another log. */
  open(): boolean {
    const { store, keyring, logId } = this.#init.context
    const record = store.get(VOTERS_KEY)
    if (record === undefined) return false
    const items = decodeStored(VOTERS_KEY, () => openRecord(record, keyring.suite, FORMAT))
    if (!equalBytes(items.bytes(1), logId)) throw otherLog()
    this.#head = items.number(2)
    for (const id of stringsOf(items.list(3))) this.#voters.add(toHex(id))
    return true
  }

  /** Call it when the log is read. Throws if the store lacks the votes, or a batch that they follow. */
  check(): void {
    const { context, log } = this.#init
    const { store, protocol, keyring, self } = context
    const record = (this.#record = store.get(protocol.votesKey))
    if (record === undefined && this.hasVoted(self))
      throw new StoreDamagedError(protocol.votesKey, 'missing')
    const head =
      record && decodeStored(protocol.votesKey, () => protocol.headIn(record, keyring.suite))
    if (Math.max(head ?? 0, this.#head) > log.head)
      throw new StoreDamagedError(`${BATCH_PREFIX}${log.head + 1}`, 'missing')
    if (record !== undefined) this.noteVoter(self)
  }

  restore(): Uint8Array[] {
    return this.#record === undefined ? [] : [this.#record]
  }

  async persist(record: Uint8Array): Promise<void> {
    const { context, log, onFirstVote } = this.#init
    const { store, protocol, self } = context
    this.isWriting = true
    await store.put(protocol.votesKey, record)
    this.isWriting = false
    this.#record = record
    if (!protocol.namesHead(record) && log.head > this.#head) {
      this.#head = log.head
      this.#isChanged = true
    }
    if (this.hasVoted(self)) return
    this.noteVoter(self)
    this.flush()
    onFirstVote()
  }

  hasVoted(id: NodeId): boolean {
    return this.#voters.has(id)
  }

  noteVoter(id: NodeId): void {
    this.#isChanged ||= !this.hasVoted(id)
    this.#voters.add(id)
  }

  /** Writes the second record if it has changed. No vote waits for it. */
  flush(): void {
    if (!this.#isChanged || this.isWriting) return
    const { context, background } = this.#init
    this.#isChanged = false
    const voters = encodeList([...this.#voters].map((id) => encodeBytes(fromHex(id))))
    const items = [encodeInteger(FORMAT), encodeBytes(context.logId), encodeInteger(this.#head)]
    const record = sealRecord([...items, voters], quickCheck)
    background('persisting a vote', () =>
      this.#writes.run(() => context.store.put(VOTERS_KEY, record)),
    )
  }
}
