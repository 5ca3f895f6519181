/**
 * Blocks with made-up transactions, for tests and benchmarks. The same seed gives the same blocks.
 * @module
 */
import { bigIntToBytes, type Clock, fromHex, utf8 } from '@bcos-ts/common'
import { ManualClock } from '@bcos-ts/common/internal/testing'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { type LogEntry, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { type AbiItem, encodeAbi, encodeDescription } from '@bcos-ts/protocol/internal/abi'
import type { ByteStore } from '@bcos-ts/protocol/ports'
import { createMemoryByteStore } from '@bcos-ts/storage-crud/bytes'
import type { BlockSource, SourceBlock } from '../src/block-source.ts'
import type { IndexPlace } from '../src/index-place.ts'
import { createIndexer } from '../src/index.ts'
import type { Indexer } from '../src/indexer.ts'

export const suite = (await createNodeSuites()).standard
export const START_MS = 1_800_000_000_000
const NO_BYTES = new Uint8Array()

export const addressOf = (n: number): string => (0xa000_0000 + n).toString(16).repeat(5)
export const word = (value: bigint | number): Uint8Array =>
  bigIntToBytes(BigInt.asUintN(256, BigInt(value)), 32)
export const wordOf = (address: string): Uint8Array => fromHex(address.padStart(64, '0'))
export const topicOf = (signature: string): Uint8Array => suite.hash(utf8(signature))

export const TOKEN = addressOf(1_000_001)
export const LEDGER = addressOf(1_000_002)
const TRANSFER = topicOf('Transfer(address,address,uint256)')
const BOOKED = topicOf('Booked(address,string,int256)')
export const LEDGER_ABI: readonly AbiItem[] = [
  { type: 'function', name: 'book', inputs: [] },
  {
    type: 'event',
    name: 'Booked',
    inputs: [
      { name: 'payer', type: 'address', indexed: true },
      { name: 'note', type: 'string' },
      { name: 'amount', type: 'int256' },
    ],
  },
]

export function transferLog(
  from: string,
  to: string,
  amount: bigint | number,
  token = TOKEN,
): LogEntry {
  return { address: token, topics: [TRANSFER, wordOf(from), wordOf(to)], data: word(amount) }
}

/** One transaction with its result. */
export interface Made {
  readonly sender: string
  readonly to?: string | undefined
  readonly created?: string
  readonly data?: Uint8Array
  readonly extraData?: Uint8Array
  readonly status?: number
  readonly output?: Uint8Array
  readonly logs?: readonly LogEntry[]
}

export function blockOf(
  number: number,
  made: readonly Made[],
  time = START_MS + 1000 * number,
): SourceBlock {
  return {
    number,
    hash: String(number).padStart(64, 'b'),
    time,
    senders: made.map(({ sender }) => sender),
    transactions: made.map(({ to, data = NO_BYTES, extraData = NO_BYTES }, index) => {
      const hashText = (Math.imul(number * 65_537 + index, 0x9e37_79b1) >>> 0)
        .toString(16)
        .padStart(8, '0')
      return {
        hashText: `${hashText.repeat(6)}${String(number * 1e6 + index).padStart(16, '0')}`,
        to,
        data,
        extraData,
      }
    }),
    receipts: made.map(({ status = 0, output = NO_BYTES, created = ZERO_ADDRESS, logs = [] }) => {
      return { status, output, contractAddress: created, logs }
    }),
    rows: [],
  }
}

export function deployment(sender: string, created: string, name: string, abi = LEDGER_ABI): Made {
  return { sender, created, extraData: encodeDescription({ name, abi }) }
}

/** Block 1 deploys the ledger. Most transactions of the others are transfers of up to a million. */
export function busyBlock(number: number, size: number, accounts: number): SourceBlock {
  if (number === 1) return blockOf(1, [deployment(addressOf(0), LEDGER, 'Ledger')])
  let state = number
  const below = (end: number): number => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0
    return Math.floor((state / 2 ** 32) * end)
  }
  const made = Array.from({ length: size }, (): Made => {
    const sender = addressOf(below(accounts))
    const kind = below(100)
    if (kind === 0) return { sender, to: TOKEN, status: 22 }
    if (kind > 4) {
      const log = transferLog(sender, addressOf(below(accounts)), below(1_000_000))
      return { sender, to: TOKEN, data: fromHex('a9059cbb'), logs: [log] }
    }
    const data = encodeAbi(
      ['string', 'int256'],
      [`invoice ${below(5000)}`, BigInt(below(2000) - 1000)],
    )
    return {
      sender,
      to: LEDGER,
      logs: [{ address: LEDGER, topics: [BOOKED, wordOf(sender)], data }],
    }
  })
  // The clocks of leaders differ.
  return blockOf(number, made, START_MS + 1000 * number - below(3000))
}

export function sourceOf(blocks: readonly SourceBlock[]): BlockSource {
  return {
    height: () => blocks.length,
    has: async (number, hash) => blocks[number - 1]?.hash === hash,
    block: async (number) => blocks[number - 1]!,
  }
}

/** A place whose data outlive an index. */
export function memoryPlace(): IndexPlace & { store: ByteStore } {
  const place = {
    store: createMemoryByteStore(),
    open: () => place.store,
    remove: async () => void (place.store = createMemoryByteStore()),
  }
  return place
}

/** A started index that has all blocks. */
export async function indexOf(
  blocks: readonly SourceBlock[],
  place: IndexPlace = memoryPlace(),
  workClock: Clock = new ManualClock(),
): Promise<Indexer> {
  const index = createIndexer({
    source: sourceOf(blocks),
    place,
    suite,
    workClock,
  })
  await index.start()
  await index.reached(blocks.length)
  return index
}
