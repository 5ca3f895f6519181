/**
 * A backup is the state of one member without its votes: `[title, format, log id, position, snapshot format, size of the
 * kept calls, data]`, and the hash of that list. It begins a new log, as the snapshot of batch 1.
 * @module
 */
import { concatBytes, equalBytes, utf8 } from '@bcos-ts/common'
import { copyOfArgument } from '@bcos-ts/common/internal'
import {
  decodeList,
  encodeBytes,
  encodeInteger,
  encodeList,
  NewerDataError,
} from '@bcos-ts/protocol/internal'
import { InvalidOrdererError } from '../errors.ts'
import type { SavedState } from './application.ts'
import type { Context } from './context.ts'
import { firstState, LogFormat } from './log-state.ts'
import type { Manifest } from './snapshot.ts'

const TITLE = 'bcos-ts/orderer/backup'
/** The newest format of a backup. A backup of format 1 begins a log of format 2, and one of format 2 a log of format 3. */
const FORMAT = 2
const HASH_BYTES = 32

/** The first batch of a log that begins with a backup. */
export type Origin = SavedState & Pick<Manifest, 'header' | 'state'>

export function encodeBackup(
  { data, callsSize }: SavedState,
  {
    position,
    format,
    hasLastingKeys,
  }: { position: number; format: number; hasLastingKeys: boolean },
  { keyring, logId }: Context,
): Uint8Array {
  const ownFormat = hasLastingKeys ? FORMAT : 1
  const head = [encodeBytes(utf8(TITLE)), encodeInteger(ownFormat), encodeBytes(logId)]
  const numbers = [position, format, callsSize].map(encodeInteger)
  const list = encodeList([...head, ...numbers, encodeBytes(data)])
  return concatBytes(list, keyring.suite.hash(list))
}

/** Decodes a backup into the first batch of a new log. Throws `CONSENSUS_INVALID_ORDERER` and `PROTOCOL_NEWER_DATA`. */
export function originOf(backup: Uint8Array, context: Context): Origin {
  const bytes = copyOfArgument(backup, 'backup')
  const list = bytes.subarray(0, -HASH_BYTES)
  const hash = bytes.slice(-HASH_BYTES)
  if (!equalBytes(context.keyring.suite.hash(list), hash))
    throw new InvalidOrdererError(
      'its backup is damaged, is no result of backup(), or was made with another hash',
    )
  const items = decodeList(list)
  if (items.number(1) > FORMAT) throw new NewerDataError('this backup', items.number(1), FORMAT)
  // The new log needs another id, or the signatures of the old log would be valid in it.
  if (equalBytes(items.bytes(2), context.logId))
    throw new InvalidOrdererError(
      'a backup begins a new log, so all members need a new name and an empty store',
    )
  const first = { number: 1, timestamp: 1n, parentHash: context.logId, stateRoot: hash }
  const counters = { position: items.number(3), snapshotFormat: items.number(4), entries: 1 }
  const format = items.number(1) === FORMAT ? LogFormat.lastingKeys : LogFormat.metadata
  return {
    header: { ...context.firstHeader, ...first, extraData: [] },
    state: { ...firstState(context), ...counters, format },
    callsSize: items.number(5),
    data: items.bytes(6),
  }
}
