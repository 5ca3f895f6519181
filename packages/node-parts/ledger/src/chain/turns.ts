/**
 * rPBFT before 2.6: sealers work in turn, according to the block height (protocol/rpbft §1).
 * @module
 */
import { type NodeId, SystemTableName } from '@bcos-ts/protocol/internal'
import type { Membership, TableStorage } from '@bcos-ts/protocol/ports'

/**
 * The sealers that vote on the block after `height`, in rPBFT with a fixed rotation. `sealers` must
 * be in ascending order.
 */
export function workersInTurn(
  storage: Pick<TableStorage, 'select'>,
  sealers: readonly NodeId[],
  height: number,
): Pick<Membership, 'workingSealers' | 'firstTurn'> {
  const count = sealers.length
  const seats = Math.min(settingOf(storage, 'rpbft_epoch_sealer_num')?.value ?? count, count)
  const epoch = settingOf(storage, 'rpbft_epoch_block_num')
  if (count === 0 || epoch === undefined) return { workingSealers: sealers }
  // In each epoch the first working sealer leaves and the next one joins.
  const first = Math.floor((height - epoch.enableNumber) / epoch.value) % count
  const places = Array.from({ length: seats }, (_, i) => (first + i) % count)
  const ascending = places.toSorted((a, b) => a - b)
  return {
    workingSealers: ascending.map((place) => sealers[place] ?? ''),
    firstTurn: ascending.indexOf(first),
  }
}

/** Reads a setting that is a positive integer, with the block from which it applies. `undefined` if missing or invalid. */
function settingOf(
  storage: Pick<TableStorage, 'select'>,
  key: string,
): { readonly value: number; readonly enableNumber: number } | undefined {
  const row = storage.select(SystemTableName.config, key).find(({ isRemoved }) => !isRemoved)
  const value = Number(row?.fields.get('value'))
  if (!Number.isSafeInteger(value) || value < 1) return undefined
  return { value, enableNumber: Number(row?.fields.get('enable_num')) }
}
