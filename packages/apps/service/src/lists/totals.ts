/**
 * Computes the totals of a payment list for each asset, and reads the balance that must cover them.
 * @module
 */
import type { ListRow, ListTotal } from '../api/list-types.ts'
import type { Scope } from '../chain/action.ts'
import { amountText, unitsOf } from '../chain/amounts.ts'
import { auditorOf } from '../chain/money.ts'
import type { KnownAsset } from '../chain/names.ts'
import { partyText } from '../chain/party-text.ts'
import { refuse, ServiceError } from '../errors.ts'
import { MAIN } from '../host.ts'
import { listBalances } from '../payments/balances.ts'
import type { ListedFile } from './listed-file.ts'

/** An asset in which a payment list pays. `id` is the `asset` value in the payment requests of its rows. */
export interface ListedAsset extends Pick<ListTotal, 'assetId' | 'auditor' | 'notice'> {
  readonly id: string
  readonly asset: KnownAsset
}

export function assetsOf(scope: Scope, file: ListedFile): Promise<readonly ListedAsset[]> {
  return Promise.all(
    file.rowOfEachAsset.map(async ({ request, asset: { assetId, name } }) => ({
      id: request.asset,
      assetId,
      // Keep the asset name that the payment list's rows were given, even if the asset is now shown under another. The
      // totals select their rows by that name.
      asset: { ...(await scope.names.asset(request.asset)), name },
      ...(await auditorOf(scope, request)),
    })),
  )
}

/** Sums the rows in this asset that have one of the statuses, in smallest units. */
export const unitsIn = (
  rows: readonly ListRow[],
  asset: KnownAsset,
  ...statuses: ListRow['status'][]
): bigint =>
  rows.reduce(
    (sum, row) =>
      row.asset === asset.name && statuses.includes(row.status)
        ? sum + unitsOf(row.amount, asset)
        : sum,
    0n,
  )

export function totalOf(
  { asset, assetId, auditor, notice }: ListedAsset,
  all: readonly ListRow[],
): ListTotal {
  const rows = all.filter((row) => row.asset === asset.name)
  const due = rows.filter(({ status }) => status === 'notStarted')
  const sumOf = (some: readonly ListRow[]): string =>
    amountText(
      some.reduce((sum, { amount }) => sum + unitsOf(amount, asset), 0n),
      asset,
    )
  return {
    asset: asset.name,
    assetId,
    issuer: partyText(asset.issuer),
    auditor,
    notice,
    rows: rows.length,
    amount: sumOf(rows),
    dueRows: due.length,
    dueAmount: sumOf(due),
  }
}

/**
 * Reads the balance of an account in smallest units. Throws `SERVICE_NOT_FOUND` for an unknown account, and
 * `SERVICE_REFUSED` if the balance cannot be read.
 */
export async function balanceOf(
  scope: Scope,
  account: string,
  asset: KnownAsset,
  assetId: string,
): Promise<bigint> {
  const found = (await listBalances(scope, assetId)).items.find((one) => one.account === account)
  if (found === undefined && account !== MAIN) refuse('noListAccount', { account })
  if (found?.problem !== undefined)
    throw new ServiceError('SERVICE_REFUSED', { ...found.cause, message: found.problem })
  return unitsOf(found?.amount ?? '0', asset)
}
