/**
 * Turns the rows of a payment list into payments. It checks them against the group's members and assets, and against
 * the totals and units that the file states.
 * @module
 */
import { Buffer } from 'node:buffer'
import { hasWording, isBcosError, messageOf } from '@bcos-ts/common/internal'
import { UsageError } from '@bcos-ts/shell/internal/client'
import type { ListCheck, ListRequest } from '../../api/list-types.ts'
import type { Asset, Party, Requests } from '../../api/types.ts'
import {
  codesOf,
  type DecimalMark,
  isSignOf,
  requestMoney,
  typedUnits,
} from '../../business/typed-amount.ts'
import { digestOf } from '../../digest.ts'
import { hasLostDigits } from '../../invoices/numbers.ts'
import { partyName } from '../../text.ts'
import { comparable, isStableSerial } from '../keys.ts'
import { type LegacyReading, legacyReadingOf } from '../legacy/reading.ts'
import type { Refuse } from './columns.ts'
import { type FileRow, type ListFile, openList } from './file.ts'
import { isCheck, isTotalLabel, skipAdvice, wrongTotals } from './totals.ts'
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
export interface Reading extends Pick<ListCheck, 'refusals' | 'notes' | 'header'> {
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
  readonly assets: ReadonlyMap<string, Asset | string>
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
    list = await openList(request.name, Buffer.from(content, 'base64'), options)
  } catch (error) {
    const message = usageTextOf(error).replace(`${request.name}: `, '')
    return { payments: [], refusals: [{ message }], notes: [], header }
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
  const problems: string[] = []
  for (const row of rows) {
    try {
      payments.push(paymentOf(row, file, known))
    } catch (error) {
      problems.push(usageTextOf(error))
    }
  }
  problems.push(...wrongUnits(list, payments))
  if (problems.length === 0) problems.push(...wrongTotals(list.remarks, payments))
  return {
    payments,
    refusals: problems.map(refusalOf),
    notes: list.notes,
    header,
  }
}

/** Returns the message of an error in the file, and rethrows any other error. */
function usageTextOf(error: unknown): string {
  if (isBcosError(error, 'CLI_USAGE')) return messageOf(error)
  throw error
}

function refusalOf(text: string): Reading['refusals'][number] {
  const [start = '', line] = /^line (\d+): /.exec(text) ?? []
  return { line: line === undefined ? undefined : Number(line), message: text.slice(start.length) }
}

/**
 * Checks one row of a payment list, and turns it into a payment. Throws `CLI_USAGE` if the row is invalid. `serials`
 * maps the serial numbers seen so far to their lines.
 */
function paymentOf(
  row: FileRow,
  file: ListRequest & { readonly title: string; readonly serials: Map<string, number> },
  known: Known,
): ListedPayment {
  const refuse: Refuse = (reason) => {
    throw new UsageError(`line ${row.line}`, reason)
  }
  const { to, asset, units, reference } = checkRow(row, known, file.decimalMark, refuse)
  return {
    line: row.line,
    request: { to, ...requestMoney(units, asset), reference, account: file.account },
    asset,
    units,
    serial: serialOf(row, file.serials, refuse),
    invoice: invoiceOf(row, refuse),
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
  const find = (asset: string): Promise<Asset | string> =>
    group.asset(asset).catch((error: unknown) => {
      if (isBcosError(error, 'SERVICE_NOT_FOUND') || isBcosError(error, 'SERVICE_INVALID_REQUEST'))
        return messageOf(error)
      throw error
    })
  /**
   * Resolves the text in a row's asset column. If no asset has that name, a currency word such as 人民币 means the asset
   * of `--asset` if that fits, and otherwise the only asset that is named after that currency.
   */
  const meaningOf = async (name: string): Promise<Asset | string> => {
    const exact = await find(name)
    if (typeof exact !== 'string') return exact
    const given = usual === undefined ? '' : await find(usual)
    if (typeof given !== 'string' && isSignOf(name, given)) return given
    const found = (await Promise.all(codesOf(name).map(find))).filter(
      (one) => typeof one !== 'string',
    )
    return (found.length === 1 && hasWording(exact, 'noSuchAsset') && found[0]) || exact
  }
  const assets = new Map<string, Asset | string>()
  const names = new Set(rows.filter(({ damage }) => damage === undefined).map(({ asset }) => asset))
  for (const name of [...names].filter((one) => one !== '').slice(0, ASSETS_MAX))
    assets.set(name, await meaningOf(name))
  const hasOthers = rows.some(({ others, legacy }) => others.length + legacy.money.length > 0)
  const all = hasOthers ? await group.assets() : []
  const samples = [...new Map(all.map((one) => [one.decimals, one])).values()]
  return { assets, samples, assetNames: new Set(all.map(({ name }) => plain(name))) }
}

function wrongUnits({ units, remarks }: ListFile, payments: readonly ListedPayment[]): string[] {
  const assets = [...new Set(payments.map(({ asset }) => asset))]
  const wrong = (place: string, stated: readonly string[], advice = ''): string[] =>
    assets.flatMap((asset) => {
      const unit = stated.find((one) => !isSignOf(one, asset))
      return unit === undefined
        ? []
        : `${place} counts in "${unit}", which does not stand for ${asset.name}; name the right asset, or write the full amounts and remove that unit${advice}`
    })
  return [
    ...wrong('the header or the name of the sheet', units),
    ...remarks.flatMap((one) =>
      isCheck(one) ? [] : wrong(`line ${one.line}`, one.units, `; ${skipAdvice(one.line)}`),
    ),
  ]
}

function checkRow(
  row: FileRow,
  known: Known,
  mark: DecimalMark | undefined,
  refuse: Refuse,
): Pick<ListedPayment, 'asset' | 'units'> & Pick<Requests['pay'], 'to' | 'reference'> {
  if ([row.to, row.amount, row.asset, row.reference, row.serial].join('').includes('\uFFFD'))
    refuse('it has the sign for a lost character; type its text again')
  if (row.damage !== undefined) refuse(row.damage)
  const to = known.receivers.get(partyName(row.to)) ?? refuse(whyNoReceiver(row, known))
  if (isTotalLabel(row.to))
    refuse(
      `"${row.to}" can be a total or a payment; write "${row.to}:" for a total, or ${to}/main for that member`,
    )
  if (row.asset === '') refuse('it has no asset; add a column, or --asset')
  const asset = known.assets.get(row.asset) ?? refuse(`the group has no asset "${row.asset}"`)
  if (typeof asset === 'string') return refuse(asset)
  const [column, cell] = row.others.find(([, one]) => contradicts(one, to, asset, known)) ?? []
  if (column !== undefined)
    refuse(
      `"${cell}" in the column "${column}" may name another receiver, currency or unit; say what that column is with --columns "ROLE=${column}", where ROLE is receiver, asset or ignore`,
    )
  checkGroup(row, known, refuse)
  const units = typedUnits(row.amount, asset, `line ${row.line}`, row.isNumber ? '.' : mark)
  return { to, asset, units, reference: referenceOf(row, refuse) }
}

function checkGroup({ others }: FileRow, { group }: Known, refuse: Refuse): void {
  for (const [column, cell] of others)
    if (GROUP_HEADER.test(column) && !group.some((one) => comparable(one) === comparable(cell)))
      refuse(
        `"${cell}" in the column "${column}" may name another group, but this list is paid in ${group[0]}; pay such a row by itself with --to-group, or add --columns "ignore=${column}"`,
      )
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
function serialOf(row: FileRow, seen: Map<string, number>, refuse: Refuse): string {
  const serial = serialIn(row)
  if (LOST_DIGITS.test(serial))
    refuse(`the serial number "${row.serial}" has lost its digits; give its cell the format Text`)
  if (serial.length > REFERENCE_MAX) refuse(`a serial number can have ${REFERENCE_MAX} characters`)
  // A text without digits is no serial number. Templates fill unused cells with words such as NOTPROVIDED.
  if (!/\d/.test(serial)) return ''
  if (isStableSerial(serial) && seen.has(serial))
    refuse(
      `line ${seen.get(serial)} has the same serial number "${row.serial}"; correct one, or add --columns ignore=COLUMN`,
    )
  seen.set(serial, row.line)
  return serial
}

/**
 * Returns the invoice number of a row, and refuses one that a spreadsheet has damaged. A damaged number would match no
 * invoice, so the real invoice would stay open and be paid a second time.
 */
function invoiceOf(row: FileRow, refuse: Refuse): string {
  const invoice = row.invoice.replaceAll(/\s+/g, ' ').slice(0, REFERENCE_MAX)
  if (hasLostDigits(invoice))
    refuse(`the invoice number "${invoice}" has lost its digits; give its cell the format Text`)
  if (STRIKE.test(invoice))
    refuse('the cell of its invoice is partly struck through; remove the struck text')
  return invoice
}

/**
 * Returns the reference text of a row, and refuses one that a spreadsheet has damaged. A damaged text would make a row
 * that is already paid look like a new one.
 */
function referenceOf(row: FileRow, refuse: Refuse): string | undefined {
  const reference = referenceIn(row)
  if (reference.length > REFERENCE_MAX) refuse(`a reference can have ${REFERENCE_MAX} characters`)
  if (hasLostDigits(reference))
    refuse(`the reference "${reference}" has lost its digits; give its cell the format Text`)
  if (reference.includes('?'))
    refuse(
      `"?" in the reference "${reference}" may stand for a lost character; save the original as "CSV UTF-8", or remove a real question mark`,
    )
  return reference || undefined
}

/**
 * Explains why a row's receiver is unknown. A display name is never accepted, because a member chooses its own, and could choose
 * that of another company.
 */
function whyNoReceiver({ to, amount, line }: FileRow, { parties, receivers }: Known): string {
  if (to === '') return 'it has no receiver; if it is a total, write "Total" in that cell'
  const shown = parties.find(({ displayName }) => comparable(displayName) === comparable(to))
  if (shown !== undefined)
    return `"${to}" is a display name, which a member chooses itself; write ${shown.name.split('/')[0]} if you mean that member`
  const hint = /\p{Nd}/u.test(amount)
    ? `there are ${[...new Set(receivers.values())].slice(0, RECEIVERS_SHOWN).join(', ')}`
    : skipAdvice(line)
  return `"${to}" is no member and no named account; ${hint}`
}
