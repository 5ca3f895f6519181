// Compares the built RLP codec with @ethereumjs/rlp: pnpm --filter @bcos-ts/protocol bench:rlp
// The libraries take turns, and each figure is the median of eleven rounds.
import { decodeList, encodeBytes, encodeList } from '@bcos-ts/protocol/internal'
import { RLP } from '@ethereumjs/rlp'

const ROUNDS = 11
/** The lengths of the 13 fields of a signed transaction with 100 bytes of input. */
const FIELDS = [31, 1, 4, 2, 20, 0, 100, 1, 1, 0, 1, 32, 32].map((length) =>
  new Uint8Array(length).fill(200),
)
const transaction = RLP.encode(FIELDS)
const block = RLP.encode(Array.from({ length: 1000 }, () => FIELDS))

function decodeBlock(): unknown {
  const list = decodeList(block)
  return list.items.map((_, index) => {
    const fields = list.list(index)
    return FIELDS.map((__, at) => fields.bytes(at))
  })
}

function decodeTransaction(): unknown {
  const fields = decodeList(transaction)
  return FIELDS.map((_, at) => fields.bytes(at))
}

function microsecondsOf(work: () => unknown, count: number): number {
  const start = performance.now()
  for (let done = 0; done < count; done++) work()
  return ((performance.now() - start) * 1000) / count
}

const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[ROUNDS >> 1] ?? 0

for (const [name, count, ours, theirs] of [
  ['decode a transaction', 20_000, decodeTransaction, () => RLP.decode(transaction)],
  ['decode 1,000 transactions', 20, decodeBlock, () => RLP.decode(block)],
  [
    'encode a transaction',
    20_000,
    () => encodeList(FIELDS.map(encodeBytes)),
    () => RLP.encode(FIELDS),
  ],
] as const) {
  const ratios = Array.from(
    { length: ROUNDS },
    () => microsecondsOf(theirs, count) / microsecondsOf(ours, count),
  )
  process.stdout.write(
    `${name}: @ethereumjs/rlp needs ${median(ratios).toFixed(1)} times as long\n`,
  )
}
