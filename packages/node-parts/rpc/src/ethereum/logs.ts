/**
 * Searches logs in ranges of blocks (protocol/ethereum-rpc §4).
 * @module
 */
import { fromHex, SteadyClock, whenLoaded } from '@bcos-ts/common/internal'
import { keccak256 } from '@bcos-ts/crypto'
import {
  isMatch,
  type LogEntry,
  type LogPattern,
  type ReceiptPlace,
} from '@bcos-ts/protocol/internal'
import type { JsonObject, JsonValue } from '@bcos-ts/protocol/internal/json'
import type { BlockStore } from '@bcos-ts/protocol/ports'
import { VALUE_BYTES } from '../clients/registrations.ts'
import { areFew, LogGuide } from '../events/log-guide.ts'
import { type Collect, SharedLimit } from '../shared-limit.ts'
import { quantity } from '../views/format.ts'
import { openListing } from './block-listing.ts'
import type { BloomIndex } from './bloom-index.ts'
import type { Context } from './context.ts'
import { invalidParams, overLimit, refused } from './errors.ts'
import {
  blockBloom,
  type BlockHead,
  BLOOM_BYTES,
  listedBlock,
  type ListedLogs,
} from './listed-block.ts'
import { findBlock, listOf, optional, readAddress, readBlockNumber, readHash } from './params.ts'
import { logView } from './views.ts'

/** A search covers this many blocks, or more if they were made within a month. The limits of time and logs bound its work. */
const RANGE_MAX = 100_000
const RANGE_MS = 31 * 86_400_000
const LOGS_MAX = 10_000
const DATA_BYTES_MAX = 33_554_432
/** Memory of a log without its data. */
const LOG_BYTES = 512
const BUSY = 'query returned more than there is room for beside other queries'
const SCAN_MS = 20_000
const TOPICS_MAX = 4
/** Maximum number of addresses in a filter, and of values for one topic. */
const CHOICES_MAX = 1000

/** The values that an address or topic may have. An empty set allows all. */
type Choice = ReadonlySet<string>

function readChoice(read: typeof readHash, value: JsonValue | undefined, name: string): Choice {
  const given: readonly JsonValue[] = Array.isArray(value) ? value : [value ?? null]
  if (given.length > CHOICES_MAX) throw overLimit(`${name} has more than ${CHOICES_MAX} values`)
  // The values are copied, because a slice of a text would keep the whole request in memory.
  return new Set(given.includes(null) ? [] : structuredClone(given.map((one) => read(one, name))))
}

/** The three bits that an item sets in a bloom. */
function bitsOf(item: string): readonly number[] {
  const hash = keccak256(fromHex(item))
  return [0, 2, 4].map((at) => (((hash[at] ?? 0) << 8) | (hash[at + 1] ?? 0)) & 2047)
}

/** The members `address` and `topics` of a filter. */
export class LogCriteria {
  readonly pattern: LogPattern
  /** For each restricted position, the three bits of each value. Only a search pays for their hashes. */
  #bits: readonly Uint16Array[] | undefined

  constructor({ address, topics }: JsonObject) {
    if (Array.isArray(topics) && topics.length > TOPICS_MAX) {
      throw invalidParams(`invalid topics: a log has at most ${TOPICS_MAX}`)
    }
    const readTopics = listOf((one, name) => readChoice(readHash, one, name))
    this.pattern = {
      addresses: readChoice(readAddress, address, 'address'),
      topics: optional(readTopics, topics, 'topics') ?? [],
    }
  }

  /** The memory that the addresses and topics take. */
  get bytes(): number {
    const { addresses, topics } = this.pattern
    return VALUE_BYTES * topics.reduce((sum, { size }) => sum + size, addresses.size)
  }

  mayMatch(bloom: Uint8Array): boolean {
    this.#bits ??= [this.pattern.addresses, ...this.pattern.topics]
      .filter(({ size }) => size > 0)
      .map((choice) => Uint16Array.from([...choice].flatMap(bitsOf)))
    if (this.#bits.length === 0) return bloom.some((byte) => byte !== 0)
    const isSet = (bit: number) => ((bloom[BLOOM_BYTES - 1 - (bit >> 3)] ?? 0) >> (bit & 7)) & 1
    return this.#bits.every((bits) => {
      for (let at = 0; at < bits.length; at += 3) {
        if ((isSet(bits[at]!) & isSet(bits[at + 1]!) & isSet(bits[at + 2]!)) === 1) return true
      }
      return false
    })
  }

  /** The matching logs of some transactions of a block. */
  logsOf(block: BlockHead, transactions: readonly ListedLogs[]): BlockLogs {
    const logs: JsonObject[] = []
    let bytes = 0
    for (const one of transactions) {
      one.receipt.logs.forEach((log, at) => {
        if (!this.#matches(log)) return
        logs.push(logView(block, one, at))
        bytes += log.data.length
      })
    }
    return { logs, bytes }
  }

  /** Whether a log matches the criteria. Unlike in 2.x, the log needs a topic even at a position without a condition. */
  #matches(log: LogEntry): boolean {
    return log.topics.length >= this.pattern.topics.length && isMatch(log, this.pattern)
  }
}

interface BlockLogs {
  readonly logs: readonly JsonObject[]
  /** The total size of the data of the logs. */
  readonly bytes: number
}

export interface LogSearch {
  readonly criteria: LogCriteria
  readonly from: number
  readonly to: number
}

export interface FoundLogs {
  readonly logs: readonly JsonObject[]
  /** The first block that was not searched. */
  readonly next: number
  /** The limit that has ended the search early. */
  readonly limit?: string
}

/** Limits the logs that unfinished searches have collected. Memory belongs to the thread, so all its groups have one limit. */
const unfinished = new SharedLimit(DATA_BYTES_MAX)

/** Searches whole blocks until a limit is reached, and always the first one. Pauses for other work. */
export function scanLogs(
  context: Context,
  index: BloomIndex,
  search: LogSearch,
): Promise<FoundLogs> {
  return unfinished.run((collect) => scan(context, index, search, collect))
}

async function scan(
  context: Context,
  index: BloomIndex,
  { criteria, from, to }: LogSearch,
  collect: Collect,
): Promise<FoundLogs> {
  const { turns, suite, group } = context
  const clock = new SteadyClock(context.clock)
  const endMs = clock.nowMs() + SCAN_MS
  const logs: JsonObject[] = []
  let bytes = 0
  let next = from
  const guide = new LogGuide(criteria.pattern)
  const readFew = () => logsAt(context, criteria, next, guide.placesIn(next))
  const readWhole = () => {
    // A development chain can be rewound while the search pauses, so this block may no longer exist.
    if (next > group.chain.height()) return undefined
    const block = listedBlock(context, next)
    const bloom = blockBloom(block, suite)
    index.set(next, bloom)
    return criteria.mayMatch(bloom) ? criteria.logsOf(block, block.transactions) : undefined
  }
  const read = async () =>
    (await whenLoaded(readFew)) ?? turns.runOnBlock(group, next, () => whenLoaded(readWhole))
  for (; next <= to; next++) {
    if (next > from && clock.nowMs() > endMs) {
      return { logs, next, limit: `query timeout exceeded (${SCAN_MS / 1000} s)` }
    }
    const asking = guide.prepare(group, next, to)
    if (asking !== undefined) await asking
    const candidate = guide.skip(next)
    if (candidate > next) {
      next = candidate - 1
      continue
    }
    if (turns.isOver) await turns.run(() => {})
    const known = index.get(next)
    if (known !== undefined && !criteria.mayMatch(known)) continue
    const found = await read()
    if (found === undefined) continue
    bytes += found.bytes
    const limit = next > from ? exceeded(logs.length + found.logs.length, bytes) : undefined
    if (limit !== undefined) return { logs, next, limit }
    for (const log of found.logs) logs.push(log)
    // The data count twice, because the answer has two hexadecimal digits for each byte.
    const hasRoom = collect(2 * found.bytes + LOG_BYTES * found.logs.length)
    if (!hasRoom && next < to) return { logs, next: next + 1, limit: BUSY }
  }
  return { logs, next }
}

/** The time between two blocks. Block 0 has the time of the genesis file, which can be long before the first transaction. */
function spanMsOf({ group: { chain } }: Context, from: number, to: number): number {
  const [first, last] = [chain.header(Math.max(from, 1)), chain.header(to)]
  return first && last ? Number(last.timestamp - first.timestamp) : Infinity
}

/** The logs of the receipts that the index has named. `undefined` when the whole block must be read, or is cheaper. */
function logsAt(
  context: Context,
  criteria: LogCriteria,
  number: number,
  places: readonly ReceiptPlace[] | undefined,
): BlockLogs | undefined {
  if (places === undefined) return undefined
  const listing = openListing(context, number)
  if (!areFew(places, listing)) return undefined
  return criteria.logsOf(
    listing,
    places.flatMap((place) => listing.logsAt(place) ?? []),
  )
}

function exceeded(logs: number, bytes: number): string | undefined {
  if (logs > LOGS_MAX) return `query returned more than ${LOGS_MAX} results`
  return bytes > DATA_BYTES_MAX ? `query returned more than ${DATA_BYTES_MAX} bytes` : undefined
}

function rangeOf({ group: { chain } }: Context, filter: JsonObject): readonly [number, number] {
  const { blockHash = null, fromBlock = null, toBlock = null } = filter
  if (blockHash !== null) {
    if ((fromBlock ?? toBlock) !== null) {
      throw invalidParams('cannot specify both blockHash and fromBlock/toBlock')
    }
    const number = findBlock(chain, { blockHash })
    if (number === undefined) throw refused('unknown block')
    return [number, number]
  }
  const from = readBlockNumber(chain, fromBlock, 'fromBlock')
  const to = readBlockNumber(chain, toBlock, 'toBlock')
  if (from > to) {
    const latest = `the latest block of this node is ${chain.height()}`
    throw invalidParams(`invalid block range: fromBlock is after toBlock; ${latest}`)
  }
  assertReached(chain, to)
  return [from, to]
}

/**
 * Throws when the chain has not reached a block. A client may know the height from a faster node, and would take a shortened range for the
 * whole one.
 */
function assertReached(chain: BlockStore, block: number): void {
  if (block <= chain.height()) return
  throw invalidParams(
    `block range extends beyond current head block: the latest block of this node is ${chain.height()}`,
  )
}

/** All logs of a filter, or an error that names a range within the limits. */
export async function allLogs(
  context: Context,
  index: BloomIndex,
  filter: JsonObject,
  criteria: LogCriteria = new LogCriteria(filter),
): Promise<JsonValue> {
  const [from, to] = rangeOf(context, filter)
  const advice = (end: number) => `try with this block range [${quantity(from)}, ${quantity(end)}]`
  const first = context.group.chain.firstBlock()
  if (Math.max(from, 1) < first && to > 0) {
    throw refused(`this node has the blocks from ${first} on and still downloads the older ones`)
  }
  if (to - from >= RANGE_MAX && (await whenLoaded(() => spanMsOf(context, from, to))) > RANGE_MS) {
    throw overLimit(`exceed maximum block range: ${RANGE_MAX}; ${advice(from + RANGE_MAX - 1)}`)
  }
  const { logs, next, limit } = await scanLogs(context, index, { criteria, from, to })
  if (limit !== undefined) throw overLimit(`${limit}; ${advice(next - 1)}`)
  // The height is checked again, because a development chain can be rewound during the search.
  assertReached(context.group.chain, to)
  return logs
}
