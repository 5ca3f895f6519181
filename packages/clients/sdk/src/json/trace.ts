import { recordOf } from '@bcos-ts/common/internal'
import type { TracedRow } from '@bcos-ts/protocol/internal/ports'
import { JsonReader, readList } from './read.ts'

/** A call within a transaction, or the transaction itself. Addresses are `0x` text. */
export interface TracedCall {
  /** `CALL`, `STATICCALL`, `DELEGATECALL`, `CALLCODE`, `CREATE`, `CREATE2` or `SELFDESTRUCT`. */
  readonly type: string
  readonly from: string
  /** The called or created address. A failed creation has none. */
  readonly to: string | undefined
  readonly input: Uint8Array
  readonly output: Uint8Array
  readonly value: bigint
  readonly gasUsed: bigint
  /** Why the call failed, if it did. Its effects and those of its own calls are undone. */
  readonly error: string | undefined
  readonly calls: readonly TracedCall[]
}

/** What a transaction did. */
export interface TransactionTrace {
  readonly call: TracedCall
  /** The changed rows of applications' tables. */
  readonly rows: readonly TracedRow[]
}

/** The answer instead of a trace, when the node no longer has the state before the block of the transaction. */
export interface ExpiredTrace {
  /** The first block whose transactions the node can trace: see `storage.history`. */
  readonly oldestBlock: number
}

const NO_BYTES: Uint8Array = new Uint8Array(0)

export function readTrace(method: string, value: unknown): TransactionTrace | ExpiredTrace {
  const json = new JsonReader(method, value)
  if (!json.has('call')) return { oldestBlock: json.number('oldestBlock') }
  return {
    call: readCall(method, json.raw('call')),
    rows: readList(method, json.raw('rows'), readRow),
  }
}

function readCall(method: string, value: unknown): TracedCall {
  const json = new JsonReader(method, value)
  const text = (name: string) => (json.has(name) ? json.text(name) : undefined)
  return {
    type: json.text('type'),
    from: json.text('from'),
    to: text('to'),
    input: json.bytes('input'),
    output: json.has('output') ? json.bytes('output') : NO_BYTES,
    value: json.has('value') ? json.bigint('value') : 0n,
    gasUsed: json.bigint('gasUsed'),
    error: text('error'),
    calls: readList(method, json.raw('calls') ?? [], readCall),
  }
}

function readRow(method: string, value: unknown): TracedRow {
  const json = new JsonReader(method, value)
  const fields = (name: string): TracedRow['before'] => {
    const texts = Object.entries(recordOf(json.raw(name))).map(
      ([key, one]) => [key, String(one)] as const,
    )
    return (json.raw(name) ?? null) === null ? null : Object.fromEntries(texts)
  }
  const [table, key, row] = [json.text('table'), json.text('key'), json.number('row')]
  return { table, key, row, before: fields('before'), after: fields('after') }
}
