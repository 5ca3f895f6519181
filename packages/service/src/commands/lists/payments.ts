/**
 * Turns the rows of a list into payments. It checks them against the names of the group, and against the rest of their file.
 * @module
 */
import { isBcosError, messageOf } from '@bcos-ts/common'
import { hasWording } from '@bcos-ts/common/internal'
import { parseAmount } from '@bcos-ts/sdk'
import { UsageError } from '@bcos-ts/shell'
import type { Asset, Party, Requests } from '../../api/types.ts'
import { comparable, isLasting } from '../../operations/list-index.ts'
import { counted, type Desk, partyName, safe, signerOf } from '../desk.ts'
import { requestMoney } from '../money.ts'
import { digestOf } from '../pending-key.ts'
import { codesOf, type DecimalMark, isSignOf, readingsOf, typedUnits } from '../typed-amount.ts'
import type { Refuse } from './columns.ts'
import { type ListFile, type ListRow, openList, type ReadingOptions } from './file.ts'
import { SHOWN_MAX } from './texts.ts'
import { isCheck, isTotalLabel, skipAdvice, wrongTotals } from './totals.ts'
import { plain, unitsIn, withoutUnits } from './words.ts'

const REFERENCE_MAX = 200
const ASSETS_MAX = 100
const LOST_DIGITS = /^\d(?:[.,]\d+)?E\+\d+$/i

/** The options of `pay --list`. */
export interface ListOptions extends Omit<ReadingOptions, 'isReceiver'> {
  readonly file: string
  /** For rows that name none. */
  readonly asset: string | undefined
  readonly batch: string | undefined
  /** The id of the list that the file continues. */
  readonly continued?: string | undefined
  readonly isAgreed: boolean
}

export interface ListedPayment extends Pick<ListRow, 'line' | 'serial' | 'formerReference'> {
  readonly request: Requests['pay']
  readonly asset: Asset
  readonly units: bigint
  /** A digest of the titles and of the row's unread cells, or an empty text. */
  readonly period: string
  /** A digest of the unread cells that are no dates. */
  readonly details: string | undefined
  /** What 0.2.0 may have paid for this row, if it took other columns. */
  readonly formerReadings: readonly Pick<Requests['pay'], 'to' | 'amount' | 'reference'>[]
  /** The same readings in the asset that 0.2.0 would pay. */
  readonly formerPayments: readonly Pick<ListedPayment, 'request' | 'units'>[]
}

/** It ignores order and punctuation, and is empty for empty cells. */
function digestOfCells(cells: readonly string[]): string {
  const text = cells
    .map((cell) => comparable(cell).replaceAll(/[^\p{L}\p{N}]/gu, ''))
    .filter((cell) => cell !== '')
    .toSorted()
    .join()
  return text && digestOf(text).slice(0, 8)
}

interface Known {
  readonly parties: readonly Party[]
  /** The usual name for each name and address of a receiver. */
  readonly receivers: ReadonlyMap<string, string>
  /** Each asset, or why its name means none. */
  readonly assets: ReadonlyMap<string, Asset | string>
  /** The names of the group's assets, if the list has cells that are not read. */
  readonly assetNames: ReadonlySet<string>
  /** One asset for each number of decimals in the group, if 0.2.0 has read other columns. */
  readonly samples: readonly Asset[]
}

/** Prints the wrong rows, and then throws `CLI_USAGE`. */
export async function paymentsOf(
  desk: Desk,
  options: ListOptions,
): Promise<Pick<ListFile, 'notes'> & { readonly payments: readonly ListedPayment[] }> {
  const { items: parties } = await desk.client.call('listParties', { group: desk.group })
  const receivers = new Map<string, string>()
  for (const { name, address } of parties)
    receivers.set(partyName(name), partyName(name)).set(address, partyName(name))
  const isReceiver = (text: string): boolean => receivers.has(partyName(text))
  const list = await openList(options.file, { ...options, isReceiver })
  const rows = list.rows.map((row) => ({
    ...row,
    asset: (row.asset || (options.asset ?? '')).normalize('NFKC'),
  }))
  const known = { parties, receivers, ...(await assetsOf(desk, rows, options.asset)) }
  const serials = new Map<string, number>()
  const payments: ListedPayment[] = []
  const problems: string[] = []
  for (const row of rows) {
    const refuse: Refuse = (reason) => {
      throw new UsageError(`line ${row.line}`, reason)
    }
    try {
      const { to, asset, units, reference } = checkRow(row, known, options.decimalMark, refuse)
      const formerReference = row.formerReference.replaceAll(/\s+/g, ' ')
      const formerAsset = known.assets.get(formerAssetOf(row, options.asset))
      payments.push({
        line: row.line,
        request: { to, ...requestMoney(units, asset), reference, ...signerOf(desk) },
        asset,
        units,
        serial: serialOf(row, serials, refuse),
        period: digestOfCells([...row.occasion, list.title]),
        details: digestOfCells(row.details) || undefined,
        formerReference,
        formerReadings: formerPaymentsOf(row, receivers, known.samples).map(({ request }) => ({
          to: request.to,
          amount: request.amount,
          reference: formerReference,
        })),
        formerPayments: formerPaymentsOf(
          row,
          receivers,
          typeof formerAsset === 'object' ? [formerAsset] : [],
        ),
      })
    } catch (error) {
      if (!isBcosError(error, 'CLI_USAGE')) throw error
      problems.push(messageOf(error))
    }
  }
  problems.push(...wrongUnits(list, payments))
  if (problems.length === 0) problems.push(...wrongTotals(list.remarks, payments))
  if (problems.length === 0) return { payments, notes: list.notes }
  for (const problem of problems.slice(0, SHOWN_MAX)) desk.terminal.say(safe(problem))
  const shown = problems.length > SHOWN_MAX ? ` (the first ${SHOWN_MAX} are shown)` : ''
  throw new UsageError(
    options.file,
    `nothing was paid; correct ${counted(problems.length, 'row')}${shown}`,
  )
}

const formerAssetOf = ({ formerMoney }: ListRow, usual = ''): string =>
  formerMoney.length === 0 ? '' : (formerMoney[2] || usual).normalize('NFKC')

function formerPaymentsOf(
  { formerMoney: [name = '', typed = ''] }: ListRow,
  receivers: Known['receivers'],
  assets: readonly Asset[],
): ListedPayment['formerPayments'] {
  const to = receivers.get(partyName(name))
  if (to === undefined) return []
  return readingsOf(withoutUnits(typed).trim()).flatMap((number) =>
    assets.map((asset) => {
      const units = parseAmount(number, asset.decimals) ?? 0n
      return { request: { to, ...requestMoney(units, asset) }, units }
    }),
  )
}

async function assetsOf(
  { client, group }: Desk,
  rows: readonly ListRow[],
  usual: string | undefined,
): Promise<Pick<Known, 'assets' | 'assetNames' | 'samples'>> {
  const find = (asset: string): Promise<Asset | string> =>
    client.call('getAsset', { group, asset }).catch((error: unknown) => {
      if (isBcosError(error, 'SERVICE_NOT_FOUND') || isBcosError(error, 'SERVICE_INVALID_REQUEST'))
        return messageOf(error)
      throw error
    })
  /** A word such as 人民币 means the asset of `--asset` if that fits, and otherwise the only asset with a code of that currency. */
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
  for (const row of rows) names.add(formerAssetOf(row, usual))
  for (const name of [...names].filter((one) => one !== '').slice(0, ASSETS_MAX))
    assets.set(name, await meaningOf(name))
  const hasOthers = rows.some(({ others, formerMoney }) => others.length + formerMoney.length > 0)
  const all = hasOthers ? (await client.call('listAssets', { group })).items : []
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
  row: ListRow,
  known: Known,
  mark: DecimalMark | undefined,
  refuse: Refuse,
): Pick<ListedPayment, 'asset' | 'units'> & Pick<Requests['pay'], 'to' | 'reference'> {
  if ([row.to, row.amount, row.asset, row.reference, row.serial].join('').includes('\uFFFD'))
    refuse('its encoding is unknown; save the list as "CSV UTF-8"')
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
  const units = typedUnits(
    row.amount,
    asset,
    `line ${row.line}`,
    row.format === undefined ? mark : '.',
  )
  if (row.format && !isPlainFormat(row.format, asset))
    refuse(
      `the format ${row.format} shows the amount in another unit than ${asset.name}; give its cell a plain number format`,
    )
  return { to, asset, units, reference: referenceOf(row, refuse) }
}

function contradicts(
  cell: string,
  to: string,
  asset: Asset,
  { receivers, assetNames }: Known,
): boolean {
  const named = receivers.get(partyName(cell)) ?? receivers.get(partyName(`${to}/${cell}`))
  // "Supplier" can be the kind of a payee as well as a member, so only the user can tell.
  if (named !== undefined || /^0x[\da-f]{40}$/i.test(cell)) return named !== to
  if (assetNames.has(plain(cell)))
    return plain(cell) !== plain(asset.name) && !isSignOf(cell, asset)
  const text = cell.length === 3 ? cell.toUpperCase() : cell
  return (
    !/\p{L}{3}|\p{Script=Han}/u.test(withoutUnits(text)) &&
    unitsIn(text).some((unit) => !isSignOf(unit, asset))
  )
}

/** A number format can add a currency, or show thousands or percent. Its first section is the one for positive numbers. */
function isPlainFormat(format: string, asset: Asset): boolean {
  const [shown = ''] = format.replaceAll(/\[\$([^\]-]{0,9})[^[\]]*\]|[_*]./g, ' $1 ').split(';')
  if (/%|[0#],+(?![0#?,])|[!\\"]\."?0/.test(shown)) return false
  return unitsIn(shown.replaceAll(/["\\]/g, '').replaceAll(/[0#]/g, ' ')).every((unit) =>
    isSignOf(unit, asset),
  )
}

/** `seen` has the lines of the serial numbers above. */
function serialOf(row: ListRow, seen: Map<string, number>, refuse: Refuse): string {
  const serial = comparable(row.serial.replace(/^[#(（]?(\d+)(?:[.,]0*|[)）、])?$/, '$1'))
  if (LOST_DIGITS.test(serial))
    refuse(`the serial number "${row.serial}" has lost its digits; give its cell the format Text`)
  if (serial.length > REFERENCE_MAX) refuse(`a serial number can have ${REFERENCE_MAX} characters`)
  // Templates fill an unused cell with a word such as NOTPROVIDED.
  if (!/\d/.test(serial)) return ''
  if (isLasting(serial) && seen.has(serial))
    refuse(
      `line ${seen.get(serial)} has the same serial number "${row.serial}"; correct one, or add --columns ignore=COLUMN`,
    )
  seen.set(serial, row.line)
  return serial
}

/** A reference that a spreadsheet has damaged would make a paid row look like a new one. */
function referenceOf(row: ListRow, refuse: Refuse): string | undefined {
  const reference = row.reference.replaceAll(/\s+/g, ' ')
  if (reference.length > REFERENCE_MAX) refuse(`a reference can have ${REFERENCE_MAX} characters`)
  if (LOST_DIGITS.test(reference))
    refuse(`the reference "${reference}" has lost its digits; give its cell the format Text`)
  if (reference.includes('?'))
    refuse(
      `"?" in the reference "${reference}" may stand for a lost character; save the original as "CSV UTF-8", or remove a real question mark`,
    )
  return reference || undefined
}

/** A member chooses its own display name, and could choose that of another company. So such a name is never paid. */
function whyNoReceiver({ to, amount, line }: ListRow, { parties, receivers }: Known): string {
  if (to === '') return 'it has no receiver; if it is a total, write "Total" in that cell'
  const shown = parties.find(({ displayName }) => comparable(displayName) === comparable(to))
  if (shown !== undefined)
    return `"${to}" is a display name, which a member chooses itself; write ${shown.name.split('/')[0]} if you mean that member`
  const hint = /\p{Nd}/u.test(amount)
    ? `there are ${[...new Set(receivers.values())].slice(0, SHOWN_MAX).join(', ')}`
    : skipAdvice(line)
  return `"${to}" is no member and no named account; ${hint}`
}
