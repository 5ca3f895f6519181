import { equalBytes } from '@bcos-ts/common'
import { SerialQueue } from '@bcos-ts/common/internal'
import {
  decodeList,
  encodeBytes,
  encodeInteger,
  encodeList,
  type NodeId,
} from '@bcos-ts/protocol/internal'
import { HistoryDiffersError, StoreDamagedError } from '../errors.ts'
import { stringsOf } from './bundle.ts'
import { type Context, otherLog } from './context.ts'
import { decodeStored, requireEnd } from './damage.ts'
import type { LogState } from './log-state.ts'
import { learnersOf } from './member-votes.ts'

export const CHANGE_PREFIX = 'members/'

/** The members from the end of one batch on. */
interface Epoch {
  readonly batch: number
  readonly members: readonly NodeId[]
  readonly learners: readonly NodeId[]
  /** The digest of the change of the members that began this epoch. */
  readonly digest: Uint8Array
}

/**
 * Encodes a change of the members as `[number of the change, batch, [voter, …], [learner, …]]` with public keys, from the state after its
 * batch. The last item is left out if there is no learner.
 */
export function encodeChange(state: LogState, batch: number): Uint8Array {
  const voters = [...state.members.values()].map(({ key }) => encodeBytes(key))
  const learners = learnersOf(state).map(([, { key }]) => encodeBytes(key))
  const lists = learners.length === 0 ? [voters] : [voters, learners]
  return encodeList([
    ...[state.changes, batch].map(encodeInteger),
    ...lists.map((one) => encodeList(one)),
  ])
}

const isIn = ({ members, learners }: Epoch, id: NodeId): boolean =>
  members.includes(id) || learners.includes(id)

export function digestOfChange(change: Uint8Array, { keyring, logId }: Context): Uint8Array {
  return keyring.digest('members', logId, change)
}

/**
 * All changes of the members, each proven by the members before it. They outlive the log, so that a member that knows
 * only the founders can tell whose signatures count for a snapshot. A record is `[change, proof]`.
 */
export class MemberHistory {
  readonly #context: Context
  readonly #writes = new SerialQueue()
  readonly #epochs: Epoch[]
  #latest: Epoch

  constructor(context: Context) {
    this.#context = context
    const members = context.keyring.founders.map(({ id }) => id)
    this.#latest = { batch: 0, members, learners: [], digest: context.logId }
    this.#epochs = [this.#latest]
  }

  /** The number of known changes. The history can be ahead of the log, but never behind it. */
  get changes(): number {
    return this.#epochs.length - 1
  }

  /** The voters after the last known change. */
  latest(): readonly NodeId[] {
    return this.#latest.members
  }

  /** The voters and the learners after the last known change. */
  everyone(): readonly NodeId[] {
    return [...this.#latest.members, ...this.#latest.learners]
  }

  /** The batch of the last known change. */
  get latestBatch(): number {
    return this.#latest.batch
  }

  /** Resolves when no write is in progress. */
  idle(): Promise<void> {
    return this.#writes.settled()
  }

  membersAfter(batch: number): readonly NodeId[] {
    return this.#epochs.findLast((epoch) => epoch.batch <= batch)?.members ?? []
  }

  /** The number of changes that a member may learn: a removed member learns nothing after its removal. */
  changesFor(id: NodeId): number {
    const last = this.#epochs.findLastIndex((epoch) => isIn(epoch, id))
    return Math.min(last + 1, this.changes)
  }

  isRemoved(id: NodeId): boolean {
    return this.#context.keyring.get(id) !== undefined && !isIn(this.#latest, id)
  }

  /** The stored record of a change of the members. Changes are numbered from 1. */
  record(change: number): Uint8Array | undefined {
    return this.#context.store.get(`${CHANGE_PREFIX}${change}`)
  }

  /**
   * Reads the stored changes of the members. Unless `isOfThisLog` is set, an invalid first change is reported as the store of another log,
   * and not as damage.
   */
  open(isOfThisLog: boolean): void {
    for (let record; (record = this.record(this.changes + 1));) {
      const [key, bytes] = [`${CHANGE_PREFIX}${this.changes + 1}`, record]
      if (!decodeStored(key, () => this.isNext(bytes))) {
        throw isOfThisLog || this.changes > 0 ? new StoreDamagedError(key, 'damaged') : otherLog()
      }
      this.#push(decodeList(record).raw(0))
    }
    requireEnd(this.#context, CHANGE_PREFIX, this.changes + 1)
  }

  /** Whether the record is the next change, and proven. Throws a typed error for malformed bytes. */
  isNext(record: Uint8Array): boolean {
    const { protocol, keyring } = this.#context
    const items = decodeList(record, 2)
    if (items.list(0).number(0) !== this.changes + 1) return false
    const digest = digestOfChange(items.raw(0), this.#context)
    return protocol.isChangeProven(items.bytes(1), digest, this.latest(), keyring)
  }

  /** Stores a proven change, unless it is known. Returns whether it was new. */
  add(change: Uint8Array, proof: Uint8Array): Promise<boolean> {
    return this.#writes.run(async () => {
      const number = decodeList(change).number(0)
      const known = this.#epochs[number]
      if (known === undefined) {
        await this.#context.store.put(
          `${CHANGE_PREFIX}${number}`,
          encodeList([change, encodeBytes(proof)]),
        )
        this.#push(change)
      } else if (!equalBytes(known.digest, digestOfChange(change, this.#context))) {
        throw new HistoryDiffersError(known.batch, 'a proven change of the members')
      }
      return known === undefined
    })
  }

  #push(change: Uint8Array): void {
    const items = decodeList(change)
    const idsAt = (index: number): NodeId[] =>
      index < items.length
        ? stringsOf(items.list(index)).map((key) => this.#context.keyring.add(key))
        : []
    const digest = digestOfChange(change, this.#context)
    this.#latest = { batch: items.number(1), members: idsAt(2), learners: idsAt(3), digest }
    this.#epochs.push(this.#latest)
  }
}
