/**
 * What the index lacks: ranges of blocks, and single transactions whose events are not true.
 * @module
 */
import { fromHex, toHex } from '@bcos-ts/common'
import type { HashText } from '@bcos-ts/protocol'
import type { IndexGap } from '@bcos-ts/protocol/ports'
import type { Entries } from '../store/entries.ts'
import { type BlockTime, PAGE_RECORDS, RecordList } from '../store/record-list.ts'
import { contains, overlaps } from '../store/search.ts'
import type { Extent } from '../store/volume.ts'

const REBUILD = '"bcos-ts index rebuild" on a node of bcos-ts finds them'

export type GapKind =
  | 'rows'
  | 'calls'
  | 'undone'
  | 'fees'
  | 'hidden-amounts'
  | 'undecoded'
  | 'behind'

const REASONS: Readonly<Record<GapKind, string>> = {
  rows: `The changes of rows are not known. ${REBUILD}.`,
  calls: `Payments in the coin and in hidden assets may be missing, and balances of the coin are not shown: the index has not seen the execution of these blocks. ${REBUILD}.`,
  undone: `Transactions in which a refused CREATE undid writes are not marked, so events may be false or missing. ${REBUILD}.`,
  fees: 'Fees for gas are not listed. The condition "fees" (--fees) adds them.',
  'hidden-amounts':
    "Amounts in hidden assets are encrypted, and pass all limits. The auditor's viewing key reads those of payments.",
  undecoded:
    'Some calls or events may match, but are not listed, because their contract has no ABI for them. Register its ABI, or search by signature without arguments.',
  behind: 'The index has not reached these blocks yet.',
}

const OF_TRANSACTION =
  'A refused CREATE undid writes of this transaction, so its events prove nothing. Its payments, if it made any, are not listed and not counted in balances.'
const OF_MANY =
  'Refused CREATEs undid writes of more transactions, whose payments are not listed. A shorter period names them.'

/** Of one kind. With more, the last one grows. */
const RANGES_MAX = 64
/** One answer names so many transactions, and looks at so many pages of them. */
const NAMED_MAX = 100
const PAGES_MAX = 64

type Range = { -readonly [K in keyof Extent]: number } & { kind: GapKind; isOpen: boolean }

export const gapOf = (kind: GapKind, fromBlock: number, toBlock: number): IndexGap => ({
  kind,
  fromBlock,
  toBlock,
  reason: REASONS[kind],
})

/** No gap, or one over all these blocks. */
export function gapOver(kind: GapKind, blocks: Iterable<number>): IndexGap[] {
  const sorted = [...blocks].toSorted((a, b) => a - b)
  return sorted.length === 0 ? [] : [gapOf(kind, sorted[0]!, sorted.at(-1)!)]
}

export const undoneGap = (block: number, transactionHash: string): IndexGap => ({
  ...gapOf('undone', block, block),
  transactionHash,
  reason: OF_TRANSACTION,
})

export class Gaps {
  readonly #entries: Entries
  readonly #ranges: Range[]
  readonly #undone: RecordList

  constructor(entries: Entries) {
    this.#entries = entries
    this.#ranges = entries.getJson<Range[]>('gaps') ?? []
    this.#undone = new RecordList(entries, 'undone', () => {})
  }

  /** A range grows until a block is known not to belong to it. */
  note(kind: GapKind, { number, time }: BlockTime, isLacking = true): void {
    const own = this.#ranges.filter((range) => range.kind === kind)
    const last = own.at(-1)
    if (!isLacking) {
      if (last !== undefined && own.length < RANGES_MAX) last.isOpen = false
    } else if (last?.isOpen === true) {
      last.toBlock = number
      last.fromTime = Math.min(last.fromTime, time)
      last.toTime = Math.max(last.toTime, time)
    } else {
      const extent = { fromBlock: number, toBlock: number, fromTime: time, toTime: time }
      this.#ranges.push({ kind, ...extent, isOpen: true })
    }
  }

  noteUndone(block: BlockTime, hash: HashText): void {
    this.#undone.append(block, fromHex(hash))
    this.#entries.setJson(`undone/${hash}`, { number: block.number, time: block.time })
  }

  save(): void {
    this.#undone.save()
    this.#entries.setJson('gaps', this.#ranges)
  }

  /** The parts of the ranges of these kinds that lie in a period. */
  ranges(kinds: readonly GapKind[], period: Extent): IndexGap[] {
    return this.#ranges
      .filter((range) => kinds.includes(range.kind) && overlaps(range, period))
      .map(({ kind, fromBlock, toBlock }) =>
        gapOf(kind, Math.max(fromBlock, period.fromBlock), Math.min(toBlock, period.toBlock)),
      )
  }

  /** The transactions of a period with undone writes, or only that with `hash`. */
  undone(period: Extent, hash?: HashText): IndexGap[] {
    if (hash !== undefined) {
      const block = this.#entries.getJson<BlockTime>(`undone/${hash}`)
      return block && contains(period, block) ? [undoneGap(block.number, `0x${hash}`)] : []
    }
    const list = this.#undone
    const gaps: IndexGap[] = []
    const first = list.pageOfBlock(period.fromBlock) / PAGE_RECORDS
    const end = Math.ceil(list.count / PAGE_RECORDS)
    for (let page = first; page < end; page++) {
      for (const record of list.records(page)) {
        if (record.number > period.toBlock) return gaps
        if (gaps.length >= NAMED_MAX || page - first >= PAGES_MAX) {
          const last = Math.min(period.toBlock, list.records(end - 1).at(-1)!.number)
          return [...gaps, { ...gapOf('undone', record.number, last), reason: OF_MANY }]
        }
        if (contains(period, record))
          gaps.push(undoneGap(record.number, `0x${toHex(record.body())}`))
      }
    }
    return gaps
  }
}
