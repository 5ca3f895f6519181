/**
 * What the index lacks: ranges of blocks, and single transactions whose events are not true.
 * @module
 */
import { fromHex, toHex } from '@bcos-ts/common'
import type { Address, HashText } from '@bcos-ts/protocol'
import type { IndexGap } from '@bcos-ts/protocol/ports'
import type { Addresses } from '../filter.ts'
import type { Entries } from '../store/entries.ts'
import { type BlockTime, PAGE_RECORDS, RecordList } from '../store/record-list.ts'
import { contains, overlaps } from '../store/search.ts'
import type { Extent } from '../store/volume.ts'

export const REBUILD =
  '"bcos-ts index rebuild" on a node of bcos-ts finds them. A group on a database server also finds them when you raise index.replay_limit and remove the folder of its index'

export type GapKind =
  | 'rows'
  | 'calls'
  | 'undone'
  | 'deposits'
  | 'negative-balance'
  | 'fees'
  | 'hidden-amounts'
  | 'undecoded'
  | 'behind'

const REASONS: Readonly<Record<GapKind, string>> = {
  rows: `The changes of rows are not known. ${REBUILD}.`,
  calls: `Payments in the coin and in hidden assets may be missing, and balances of the coin are not shown: the index has not seen the execution of these blocks. ${REBUILD}.`,
  undone: `Transactions in which a refused CREATE undid writes are not marked, so events may be false or missing. ${REBUILD}.`,
  deposits:
    'A token has events Deposit or Withdrawal that are not listed and not counted, because its code does not show a wrapped coin. It may be an unknown proxy. Ask the token for the balances.',
  'negative-balance':
    'A balance is negative: its token changes balances without transfers, or another gap hides them. Ask the token for the balances.',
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
/** Limits of one answer: the transactions that it names, and the pages of them that it reads. */
const NAMED_MAX = 100
const PAGES_MAX = 64
/** Stands for all tokens. A filter with more tokens than `NAMED_MAX` gets their common gap. */
const ALL_TOKENS = ''

type Range = { -readonly [K in keyof Extent]: number } & { kind: GapKind; isOpen: boolean }

const extentOf = ({ number, time }: BlockTime): Extent => ({
  fromBlock: number,
  toBlock: number,
  fromTime: time,
  toTime: time,
})

const joined = (a: Extent, b: Extent = a): Extent => ({
  fromBlock: Math.min(a.fromBlock, b.fromBlock),
  toBlock: Math.max(a.toBlock, b.toBlock),
  fromTime: Math.min(a.fromTime, b.fromTime),
  toTime: Math.max(a.toTime, b.toTime),
})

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
      this.#ranges.push({ kind, ...extentOf({ number, time }), isOpen: true })
    }
  }

  noteUndone(block: BlockTime, hash: HashText): void {
    this.#undone.append(block, fromHex(hash))
    this.#entries.setJson(`undone/${hash}`, { number: block.number, time: block.time })
  }

  /** A deposit or a withdrawal is not counted. Other lists than the contract's own say so once it is a token. */
  noteDeposit(block: BlockTime, contract: Address, isToken: boolean): void {
    this.#widenDeposits(contract, extentOf(block))
    if (isToken) this.#widenDeposits(ALL_TOKENS, extentOf(block))
  }

  /** The gap includes this block, so that a reader who has passed the deposits still meets it. */
  noteToken(block: BlockTime, token: Address): void {
    const earlier = this.#depositsOf(token)
    if (earlier !== undefined) this.#widenDeposits(ALL_TOKENS, joined(earlier, extentOf(block)))
  }

  /** One gap over all deposits and withdrawals of these tokens that are not counted, if it touches the period. */
  deposits(tokens: Addresses, period: Extent): IndexGap[] {
    const asked = tokens === undefined || tokens.size > NAMED_MAX ? [ALL_TOKENS] : [...tokens]
    const found = asked
      .flatMap((one) => this.#depositsOf(one) ?? [])
      .filter((one) => overlaps(one, period))
    return gapOver(
      'deposits',
      found.flatMap(({ fromBlock, toBlock }) => [fromBlock, toBlock]),
    )
  }

  #depositsOf(token: Address): Extent | undefined {
    return this.#entries.getJson<Extent>(`deposits/${token}`)
  }

  #widenDeposits(token: Address, extent: Extent): void {
    this.#entries.setJson(`deposits/${token}`, joined(extent, this.#depositsOf(token)))
  }

  /** The blocks whose execution the index has not seen, from the first to the last. */
  unseen(): Extent | undefined {
    const ranges: Extent[] = this.#ranges.filter(({ kind }) =>
      ['rows', 'calls', 'undone'].includes(kind),
    )
    return ranges.length === 0 ? undefined : ranges.reduce((all, one) => joined(all, one))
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
