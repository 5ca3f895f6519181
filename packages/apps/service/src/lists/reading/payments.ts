/**
 * Turns the rows of a payment list into payments. It checks them against the group's members and assets, and against
 * the totals and units that the file states.
 * @module
 */
import { Buffer } from 'node:buffer'
import { isBcosError } from '@bcos-ts/common/internal'
import type { ListCheck, ListRefusal, ListRequest } from '../../api/list-types.ts'
import type { Asset, Party, Requests } from '../../api/types.ts'
import { hasLostDigits } from '../../chain/invoice-numbers.ts'
import {
  codesOf,
  type DecimalMark,
  isSignOf,
  requestMoney,
  parsedUnits,
} from '../../chain/typed-amount.ts'
import { problemOf, refuse, ServiceError } from '../../errors.ts'
import { explain, type Explanation } from '../../refusals/reasons.ts'
import { digestOf } from '../../store/digest.ts'
import { comparable, isStableSerial } from '../../store/list-rows.ts'
import { partyName, safe } from '../../text.ts'
import { type LegacyReading, legacyReadingOf } from '../legacy/reading.ts'
import { type FileRow, type ListFile, openList } from './file.ts'
import { isCheck, isTotalLabel, wrongTotals } from './totals.ts'
import { plain, unitsIn, withoutUnits } from './words.ts'

const RECEIVERS_SHOWN = 20
const REFERENCE_MAX = 200
const REMARKS_MAX = 1000
const ASSETS_MAX = 100
const GROUP_HEADER = /^(?:(?:to|target)[ _-]?)?group$|群组/i
const HEADER_CELLS_MAX = 99
const LOST_DIGITS = /^\d(?:[.,]\d+)?E\+\d+$/i
/** The combining characters that strike through the character before them. */
const STRIKE = /[\u0335\u0336]/

/** Lookups of the group's name, parties and assets, which are needed to parse a payment list. */
export interface GroupNames {
  /** Returns the name and the number of the group. */
  group(): Promise<readonly string[]>
  parties(): Promise<readonly Party[]>
  /**
   * Looks up an asset by name. Throws `SERVICE_NOT_FOUND` or `SERVICE_INVALID_REQUEST` if the name does not identify
   * one asset.
   */
  asset(name: string): Promise<Asset>
  assets(): Promise<readonly Asset[]>
}

/** The result of reading a file. `payments` are its valid rows, and `refusals` describe the others. */
export interface Reading extends Pick<ListCheck, 'refusals' | 'layout' | 'header'> {
  readonly payments: readonly ListedPayment[]
}

type RowTexts = Pick<FileRow, 'reference' | 'serial' | 'details'>

export interface ListedPayment extends Pick<FileRow, 'line' | 'serial' | 'invoice'> {
  readonly request: Requests['pay']
  readonly asset: Asset
  readonly units: bigint
  /**
   * A digest of the file's title lines and of the row's cells that are not part of the payment. Empty if there are
   * none. The journal and the API call it `period`.
   */
  readonly cellsDigest: string
  /** The texts of the row's extra columns, which are not part of the payment. They are searched for invoice numbers. */
  readonly remarks: string
  /** A digest of the row's cells that are neither part of the payment nor dates. */
  readonly details: string | undefined
  /** The cells with free text, as the file has them. */
  readonly texts: RowTexts
  /** Those cells without the formats of a workbook, if that makes a difference. The row may have been paid with them. */
  readonly unformattedTexts: (RowTexts & Pick<FileRow, 'invoice'>) | undefined
  /**
   * What a legacy payment for this row can be. It may come from other columns, and must
   * still be recognised.
   */
  readonly legacy: LegacyReading
}

/** Computes a digest of cells that ignores their order and punctuation. Returns an empty text if all cells are empty. */
function digestOfCells(cells: readonly string[]): string {
  const text = cells
    .map((cell) => comparable(cell).replaceAll(/[^\p{L}\p{N}]/gu, ''))
    .filter((cell) => cell !== '')
    .toSorted()
    .join()
  return text && digestOf(text).slice(0, 8)
}

const detailsIn = ({ details }: RowTexts): string | undefined => digestOfCells(details) || undefined
const referenceIn = ({ reference }: RowTexts): string => reference.replaceAll(/\s+/g, ' ')
const serialIn = ({ serial }: RowTexts): string =>
  comparable(serial.replace(/^[#(（]?(\d+)(?:[.,]0*|[)）、])?$/, '$1'))

/** The reference, the serial number and the details that a row would have with other texts in its cells. */
export function withTexts(
  { request, serial }: ListedPayment,
  texts: RowTexts,
): Pick<ListedPayment, 'request' | 'serial' | 'details'> {
  return {
    request: { ...request, reference: referenceIn(texts) || undefined },
    serial: serial && serialIn(texts),
    details: detailsIn(texts),
  }
}

interface Known {
  readonly group: readonly string[]
  readonly parties: readonly Party[]
  /** Maps each name and address of a receiver to its normalised name. */
  readonly receivers: ReadonlyMap<string, string>
  /** Maps each asset name in the file to its asset, or to the reason why there is none. */
  readonly assets: ReadonlyMap<string, Asset | Explanation>
  /**
   * The names of all assets of the group, for spotting another asset's name in an extra column. Loaded only if the file
   * has such columns.
   */
  readonly assetNames: ReadonlySet<string>
  /**
   * One asset for each number of decimals that occurs in the group. They are used to work out which amounts a legacy
   * payment for a row can have.
   */
  readonly samples: readonly Asset[]
}

/** Parses a file, and checks its rows and totals. `content` is the file in Base64. `account` is `undefined` for the main account. */
export async function readPayments(
  { content, ...request }: ListRequest & { readonly content: string },
  names: GroupNames,
): Promise<Reading> {
  const parties = await names.parties()
  const receivers = new Map<string, string>()
  for (const { name, address } of parties)
    receivers.set(partyName(name), partyName(name)).set(address, partyName(name))
  const isReceiver = (text: string): boolean => receivers.has(partyName(text))
  let header: Reading['header']
  const onHeader = (cells: readonly string[]): void => {
    header = cells.slice(0, HEADER_CELLS_MAX).map((cell) => cell.slice(0, REFERENCE_MAX))
  }
  const options = { ...request, isReceiver, onHeader }
  let list: ListFile
  try {
    list = await openList(Buffer.from(content, 'base64'), options)
  } catch (error) {
    return { payments: [], refusals: [explanationOf(error)], header }
  }
  const rows = list.rows.map((row) => ({
    ...row,
    asset: (row.asset || (request.asset ?? '')).normalize('NFKC'),
  }))
  const known = {
    group: await names.group(),
    parties,
    receivers,
    ...(await assetsOf(names, rows, request.asset)),
  }
  const file = { ...request, title: list.title, serials: new Map<string, number>() }
  const payments: ListedPayment[] = []
  const refusals: ListRefusal[] = []
  for (const row of rows) {
    try {
      payments.push(paymentOf(row, file, known))
    } catch (error) {
      refusals.push({ line: row.line, ...explanationOf(error) })
    }
  }
  refusals.push(...wrongUnits(list, payments))
  if (refusals.length === 0) refusals.push(...wrongTotals(list.remarks, payments))
  return { payments, refusals, layout: list.layout, header }
}

/** Returns why a file or a row is refused, and rethrows any other error. */
function explanationOf(error: unknown): Explanation {
  if (!isBcosError(error, 'SERVICE_INVALID_REQUEST') && !isBcosError(error, 'SERVICE_NOT_FOUND'))
    throw error
  const { message, reason, values } = problemOf(error)
  return { message: safe(message), ...(reason !== undefined && { reason, values }) }
}

function refuseAs(cause: Explanation): never {
  throw new ServiceError('SERVICE_INVALID_REQUEST', cause)
}

/**
 * Checks one row of a payment list, and turns it into a payment. Refuses an invalid row. `serials`
 * maps the serial numbers seen so far to their lines.
 */
function paymentOf(
  row: FileRow,
  file: ListRequest & { readonly title: string; readonly serials: Map<string, number> },
  known: Known,
): ListedPayment {
  const { to, asset, units, reference } = checkRow(row, known, file.decimalMark)
  return {
    line: row.line,
    request: { to, ...requestMoney(units, asset), reference, account: file.account },
    asset,
    units,
    serial: serialOf(row, file.serials),
    invoice: invoiceOf(row),
    cellsDigest: digestOfCells([...row.unreadCells, file.title]),
    details: detailsIn(row),
    texts: { reference: row.reference, serial: row.serial, details: row.details },
    unformattedTexts: row.unformatted,
    remarks: row.others
      .map(([, cell]) => cell.slice(0, REFERENCE_MAX))
      .join(' and ')
      .slice(0, REMARKS_MAX),
    legacy: legacyReadingOf(row.legacy, known),
  }
}

async function assetsOf(
  group: GroupNames,
  rows: readonly FileRow[],
  usual: string | undefined,
): Promise<Pick<Known, 'assets' | 'assetNames' | 'samples'>> {
  const find = (asset: string): Promise<Asset | Explanation> =>
    group.asset(asset).catch(explanationOf)
  /**
   * Resolves the text in a row's asset column. If no asset has that name, a currency word such as 人民币 means the asset
   * of `--asset` if that fits, and otherwise the only asset that is named after that currency.
   */
  const meaningOf = async (name: string): Promise<Asset | Explanation> => {
    const exact = await find(name)
    if (!('message' in exact)) return exact
    const given = usual === undefined ? exact : await find(usual)
    if (!('message' in given) && isSignOf(name, given)) return given
    const found = (await Promise.all(codesOf(name).map(find))).filter((one) => !('message' in one))
    return (found.length === 1 && exact.reason === 'notInGroup' && found[0]) || exact
  }
  const assets = new Map<string, Asset | Explanation>()
  const names = new Set(rows.filter(({ damage }) => damage === undefined).map(({ asset }) => asset))
  for (const name of [...names].filter((one) => one !== '').slice(0, ASSETS_MAX))
    assets.set(name, await meaningOf(name))
  const hasOthers = rows.some(({ others, legacy }) => others.length + legacy.money.length > 0)
  const all = hasOthers ? await group.assets() : []
  const samples = [...new Map(all.map((one) => [one.decimals, one])).values()]
  return { assets, samples, assetNames: new Set(all.map(({ name }) => plain(name))) }
}

function wrongUnits(
  { units, remarks }: ListFile,
  payments: readonly ListedPayment[],
): Explanation[] {
  const assets = [...new Set(payments.map(({ asset }) => asset))]
  const wrong = (stated: readonly string[]) =>
    assets.flatMap((asset) => {
      const cell = stated.find((one) => !isSignOf(one, asset))
      return cell === undefined ? [] : { cell, asset: asset.name }
    })
  return [
    ...wrong(units).map((values) => explain('unitOfHeader', values)),
    ...remarks
      .filter((one) => !isCheck(one))
      .flatMap(({ line, units: stated }) =>
        wrong(stated).map(({ cell, asset }) => explain('unitOfLine', { cell, asset, line })),
      ),
  ]
}

function checkRow(
  row: FileRow,
  known: Known,
  mark: DecimalMark | undefined,
): Pick<ListedPayment, 'asset' | 'units'> & Pick<Requests['pay'], 'to' | 'reference'> {
  if ([row.to, row.amount, row.asset, row.reference, row.serial].join('').includes('\uFFFD'))
    refuse('lostCharacter')
  if (row.damage !== undefined) refuseAs(row.damage)
  const to = known.receivers.get(partyName(row.to)) ?? refuseReceiver(row, known)
  if (isTotalLabel(row.to))
    refuse('totalOrReceiver', { cell: row.to, label: `${row.to}:`, name: to })
  if (row.asset === '') refuse('rowWithoutAsset')
  const asset = known.assets.get(row.asset) ?? refuse('unknownRowAsset', { cell: row.asset })
  if ('message' in asset) return refuseAs(asset)
  const [column, cell] = row.others.find(([, one]) => contradicts(one, to, asset, known)) ?? []
  if (column !== undefined) refuse('contradictingCell', { cell, column })
  checkGroup(row, known)
  const units = parsedUnits(row.amount, asset, row.isNumber ? '.' : mark)
  return { to, asset, units, reference: referenceOf(row) }
}

function checkGroup({ others }: FileRow, { group }: Known): void {
  for (const [column, cell] of others)
    if (GROUP_HEADER.test(column) && !group.some((one) => comparable(one) === comparable(cell)))
      refuse('otherGroupInRow', { cell, column, group: group[0] })
}

function contradicts(
  cell: string,
  to: string,
  asset: Asset,
  { receivers, assetNames }: Known,
): boolean {
  const named = receivers.get(partyName(cell)) ?? receivers.get(partyName(`${to}/${cell}`))
  // If a cell in an extra column names a receiver other than the row's, refuse the row. Even a word such as "Supplier" could
  // be either a category or a member's name, and only the user can tell.
  if (named !== undefined || /^0x[\da-f]{40}$/i.test(cell)) return named !== to
  if (assetNames.has(plain(cell)))
    return plain(cell) !== plain(asset.name) && !isSignOf(cell, asset)
  const text = cell.length === 3 ? cell.toUpperCase() : cell
  return (
    !/\p{L}{3}|\p{Script=Han}/u.test(withoutUnits(text)) &&
    unitsIn(text).some((unit) => !isSignOf(unit, asset))
  )
}

/** Returns the normalised serial number of a row, and refuses a repeated one. `seen` maps the serial numbers so far to their lines. */
function serialOf(row: FileRow, seen: Map<string, number>): string {
  const serial = serialIn(row)
  if (LOST_DIGITS.test(serial))
    refuse('roundedRowText', { subject: 'serial number', cell: row.serial })
  if (serial.length > REFERENCE_MAX)
    refuse('longRowText', { subject: 'serial number', max: REFERENCE_MAX })
  // A text without digits is no serial number. Templates fill unused cells with words such as NOTPROVIDED.
  if (!/\d/.test(serial)) return ''
  if (isStableSerial(serial) && seen.has(serial))
    refuse('repeatedSerial', { line: seen.get(serial), cell: row.serial })
  seen.set(serial, row.line)
  return serial
}

/**
 * Returns the invoice number of a row, and refuses one that a spreadsheet has damaged. A damaged number would match no
 * invoice, so the real invoice would stay open and be paid a second time.
 */
function invoiceOf(row: FileRow): string {
  const invoice = row.invoice.replaceAll(/\s+/g, ' ').slice(0, REFERENCE_MAX)
  if (hasLostDigits(invoice)) refuse('roundedRowText', { subject: 'invoice number', cell: invoice })
  if (STRIKE.test(invoice)) refuse('struckInvoice')
  return invoice
}

/**
 * Returns the reference text of a row, and refuses one that a spreadsheet has damaged. A damaged text would make a row
 * that is already paid look like a new one.
 */
function referenceOf(row: FileRow): string | undefined {
  const reference = referenceIn(row)
  if (reference.length > REFERENCE_MAX)
    refuse('longRowText', { subject: 'reference', max: REFERENCE_MAX })
  if (hasLostDigits(reference)) refuse('roundedRowText', { subject: 'reference', cell: reference })
  if (reference.includes('?')) refuse('questionMark', { cell: reference })
  return reference || undefined
}

/**
 * Refuses a row whose receiver is unknown. A display name is never accepted, because a member chooses its own, and could choose
 * that of another company.
 */
function refuseReceiver({ to: cell, amount, line }: FileRow, { parties, receivers }: Known): never {
  if (cell === '') refuse('rowWithoutReceiver')
  const shown = parties.find(({ displayName }) => comparable(displayName) === comparable(cell))
  if (shown !== undefined) refuse('displayNameInRow', { cell, name: shown.name.split('/')[0] })
  if (!/\p{Nd}/u.test(amount)) refuse('unknownRowText', { cell, line })
  const names = [...new Set(receivers.values())].slice(0, RECEIVERS_SHOWN).join(', ')
  return refuse('unknownRowReceiver', { cell, names })
}
