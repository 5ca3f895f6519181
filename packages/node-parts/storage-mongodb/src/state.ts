import { NewerDataError } from '@bcos-ts/protocol/internal'
import { StorageOpenError } from '@bcos-ts/storage-crud/internal'
import type { Connection } from './connection.ts'

/** The collection of the state, the lease, the votes and the journal. It is not sharded. */
export const NODE = 'node'
export const FORMAT = 1

/** Every transaction changes this document, so that two of them never overlap. */
export interface State {
  readonly _id: 'state'
  readonly format: number
  /** The last block whose rows are all there; -1 for none. */
  readonly block: number
  /** Number of the holder that may write. */
  readonly token: number
  /** Number of the holder's last transaction. */
  readonly job: number
  /** The rows belong to no block. */
  readonly isLoading?: boolean
  /** A write that is durable in the journal, and has reached the rows only in part. */
  readonly journal?: Journal | null
}

export interface Journal {
  /** The last block after this write. */
  readonly block: number
  readonly portions: number
  readonly applied: number
}

/** Throws `STORAGE_OPEN_FAILED` for a later format. */
export function assertKnownFormat({ name }: Connection, state: State | undefined): void {
  if (state === undefined || state.format <= FORMAT) return
  throw new StorageOpenError(name, new NewerDataError('its content', state.format, FORMAT).message)
}

/** The documents whose id is the prefix, a slash, and more. */
export const idsIn = (prefix: string): { $gte: string; $lt: string } => ({
  $gte: `${prefix}/`,
  $lt: `${prefix}0`,
})
