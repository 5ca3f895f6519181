/**
 * An uploaded payment list after parsing, with the names and digests that identify the file and its rows.
 * @module
 */
import { parse } from 'node:path'
import { groupBy } from '@bcos-ts/common/internal'
import { foldedName } from '@bcos-ts/sdk/internal/text'
import type { ListRequest } from '../api/list-types.ts'
import { mapInSlices } from '../operations/slices.ts'
import { digestOf } from '../store/digest.ts'
import { isStableSerial } from '../store/list-rows.ts'
import { type Traits, traitsOf } from './entries.ts'
import { otherReadingsOf, type RowReading } from './garbled.ts'
import { contentOf } from './keys.ts'
import { type ListedPayment, withTexts } from './reading/payments.ts'

export const ID_LENGTH = 12
const FILE_NAME_MAX = 80

export interface Row extends ListedPayment, Traits {
  /** What the row's bytes give in other encodings. Computed at the first call. */
  readonly otherReadings: () => readonly RowReading[]
  /** The row with the values that its workbook stores, if it shows other texts. A change of format makes no new debt. */
  readonly unformatted?: Row | undefined
}

/** Identifies a payment list. `batch` is the name that the user gave it with `--batch`, or an empty text. */
export interface ListName {
  readonly id: string
  readonly batch: string
}

export interface ListedFile {
  /** The file name without its extension, followed by the name of the sheet if the user chose one. */
  readonly name: string
  /** A digest of all rows of the file, whatever their order. The journal and the API call it `edition`. */
  readonly contentDigest: string
  readonly rows: readonly Row[]
  readonly rowOfEachAsset: readonly Row[]
  /** The paying account. `undefined` for the main account. */
  readonly account: string | undefined
  /** The payment list that the request names with `--batch`, or else the new list that this file would begin. */
  readonly own: ListName
  /** The name of the payment list as the user has typed it, before normalisation. */
  readonly title: string | undefined
  /** Whether the user has declared with `--repeat-rows` that this named list pays rows of earlier lists again. */
  readonly repeatsRows: boolean
  /**
   * The value of `--continue`: the id of the payment list of which this file is a new version. Six more digits can
   * follow, by which the user confirms that rows which repeat other payments are new debts.
   */
  readonly continued: string | undefined
  /** For each row, how many rows of the file equal it in all cells, including itself. */
  readonly copies: ReadonlyMap<Row, number>
  /** For each row, how many rows of the file equal it if dates and serial numbers are ignored. */
  readonly dateCopies: ReadonlyMap<Row, number>
}

export const shortDigest = (value: unknown): string => digestOf(value).slice(0, ID_LENGTH)
export const listIdOf = (name: unknown, account: string | undefined): string =>
  shortDigest([name, account])

const countsOf = (rows: readonly Row[], nameOf: (row: Row) => string): ReadonlyMap<Row, number> =>
  new Map(
    [...groupBy(rows, nameOf).values()].flatMap((same) => same.map((row) => [row, same.length])),
  )

export async function listedFileOf(
  request: ListRequest,
  payments: readonly ListedPayment[],
): Promise<ListedFile> {
  const { account, sheet } = request
  const given = [parse(request.name).name, sheet ?? []].flat().join(', ')
  const name = given.length > FILE_NAME_MAX ? shortDigest(given) : given
  const assets = new Map(payments.map(({ request: { asset: id }, asset }) => [id, asset]))
  const rows = await mapInSlices(payments, (one) => {
    const asset = assets.get(one.request.asset) ?? one.asset
    let readings: readonly RowReading[] | undefined
    const otherReadings = () => (readings ??= otherReadingsOf({ ...one, asset }))
    const rowOf = (read: ListedPayment): Row => ({
      ...read,
      asset,
      otherReadings,
      ...traitsOf({ ...read.request, asset: asset.name }),
    })
    const texts = one.unformattedTexts
    const unformatted = texts && rowOf({ ...one, ...withTexts(one, texts), invoice: texts.invoice })
    return { ...rowOf(one), unformatted }
  })
  const cells = await mapInSlices(
    rows,
    (row) => `${contentOf('', row)} ${row.serial} ${row.cellsDigest}`,
  )
  const contentDigest = shortDigest(cells.toSorted())
  const batch = foldedName(request.batch ?? '')
  return {
    name,
    contentDigest,
    rows,
    rowOfEachAsset: [...new Map(rows.map((row) => [row.request.asset, row])).values()],
    account,
    own: { id: listIdOf(batch || [name, contentDigest], account), batch },
    title: request.batch,
    repeatsRows: request.repeatsRows === true,
    continued: request.continue,
    copies: countsOf(rows, (row) =>
      isStableSerial(row.serial) ? row.serial : `${row.debt} ${row.cellsDigest}`,
    ),
    dateCopies: countsOf(rows, (row) => `${row.debt} ${row.details}`),
  }
}
