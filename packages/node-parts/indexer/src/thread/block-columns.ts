/**
 * A block on its way to the thread of the index. Objects would cost the sender as much as indexing them.
 * @module
 */
import type { Address, LogEntry } from '@bcos-ts/protocol'
import type { PackedCells } from '@bcos-ts/protocol/internal/cells'
import type { PreparedBlock } from '../prepared-block.ts'

/** A block on its way to the thread of the index. Its form can change in any release. */
export interface BlockColumns extends Omit<PreparedBlock, 'logs' | 'rows' | 'notes'> {
  readonly logs: PackedLogs
  readonly cells: PackedCells | undefined
  /** JSON. With cells, that of the other keys. */
  readonly rows: string | undefined
  readonly notes: string | undefined
}

interface PackedLogs {
  readonly addresses: readonly Address[]
  /** The number of logs of each transaction, each followed by its logs: address, number of topics, and the lengths of topics and data. */
  readonly numbers: Uint32Array
  readonly bytes: Uint8Array
}

export function packColumns(block: PreparedBlock): BlockColumns {
  const { rows, notes } = block
  const { cells, keys } = rows !== undefined && 'cells' in rows ? rows : { keys: rows }
  const logs = packLogs(block.logs)
  return {
    ...block,
    logs,
    cells,
    rows: keys && JSON.stringify(keys),
    notes: notes && JSON.stringify(notes),
  }
}

export function unpackColumns({
  logs,
  cells,
  rows,
  notes = '[]',
  ...block
}: BlockColumns): PreparedBlock {
  const keys = rows === undefined ? undefined : JSON.parse(rows)
  return {
    ...block,
    logs: unpackLogs(logs),
    rows: cells === undefined ? keys : { cells, keys },
    notes: JSON.parse(notes),
  }
}

function packLogs(lists: PreparedBlock['logs']): PackedLogs {
  const addresses: Address[] = []
  const numbers: number[] = []
  const parts: Uint8Array[] = []
  let end = 0
  const addPart = (part: Uint8Array): void => {
    numbers.push(part.length)
    parts.push(part)
    end += part.length
  }
  const addLog = ({ address, topics, data }: LogEntry): void => {
    if (address !== addresses.at(-1)) addresses.push(address)
    numbers.push(addresses.length - 1, topics.length)
    topics.forEach(addPart)
    addPart(data)
  }
  lists.forEach((logs) => {
    numbers.push(logs.length)
    logs.forEach(addLog)
  })
  const bytes = new Uint8Array(end)
  for (let part; (part = parts.pop());) bytes.set(part, (end -= part.length))
  return { addresses, numbers: new Uint32Array(numbers), bytes }
}

function unpackLogs({ addresses, numbers, bytes }: PackedLogs): PreparedBlock['logs'] {
  let [at, end] = [0, 0]
  const listOf = <T>(read: () => T): T[] => {
    const items = []
    for (let left = numbers[at++]!; left > 0; left--) items.push(read())
    return items
  }
  const part = (): Uint8Array => bytes.subarray(end, (end += numbers[at++]!))
  const log = (): LogEntry => ({
    address: addresses[numbers[at++]!]!,
    topics: listOf(part),
    data: part(),
  })
  const lists = []
  while (at < numbers.length) lists.push(listOf(log))
  return lists
}
