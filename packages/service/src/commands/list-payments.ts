/**
 * Checks the rows of a list, and gives each payment its idempotency key.
 *
 * A key comes only from what a row means, and from how many equal rows are above it. So a list can be sorted, corrected and saved in
 * another encoding, and no other row is paid again. Any change to `keyOf` or `comparable` would pay existing lists twice.
 * @module
 */
import { isBcosError, messageOf } from '@bcos-ts/common'
import { foldedName } from '@bcos-ts/sdk/audit'
import { UsageError } from '@bcos-ts/shell'
import type { Asset, Requests } from '../api/types.ts'
import { bareAsset } from '../operations/request-identity.ts'
import { counted, type Desk, partyName, safe, signerOf } from './desk.ts'
import type { ListFile, ListRow } from './list-file.ts'
import { requestMoney } from './money.ts'
import { digestOf } from './pending-key.ts'
import { type DecimalMark, isSignOf, typedUnits } from './typed-amount.ts'

const REFERENCE_MAX = 200
const ASSETS_MAX = 100
const SHOWN_MAX = 20
const TOTAL = /^(?:(?:grand|sub) ?-?)?(?:totals?|sum)\b|^(?:合 *计|总 *计|小 *计|共计|总额|汇总)/i

/** The options of `pay --list`. */
export interface ListOptions {
  readonly file: string
  /** For rows that name none. */
  readonly asset: string | undefined
  readonly batch: string | undefined
  readonly decimalMark: DecimalMark | undefined
  readonly isAgreed: boolean
}

export interface ListedPayment {
  readonly line: number
  readonly key: string
  readonly request: Requests['pay']
  readonly asset: Asset
  readonly units: bigint
}

interface Known {
  /** The usual name for each name and address of a receiver. */
  readonly receivers: ReadonlyMap<string, string>
  /** Each asset, or why its name means none. */
  readonly assets: ReadonlyMap<string, Asset | string>
  readonly unit: string | undefined
}

/** Prints the wrong rows, and then throws `CLI_USAGE`. */
export async function paymentsOf(
  desk: Desk,
  list: ListFile,
  options: ListOptions,
): Promise<readonly ListedPayment[]> {
  const rows = list.rows.map((row) => ({
    ...row,
    asset: (row.asset || (options.asset ?? '')).normalize('NFKC'),
  }))
  const known = { ...(await namesOf(desk, rows)), unit: list.unit }
  const batch = foldedName(options.batch ?? '')
  const counts = new Map<string, number>()
  const payments: ListedPayment[] = []
  const problems: string[] = []
  for (const row of rows) {
    try {
      const { to, asset, units, reference } = checkRow(row, known, options.decimalMark)
      const request = { to, ...requestMoney(units, asset), reference, ...signerOf(desk) }
      const meaning = [
        batch,
        to,
        String(units),
        bareAsset(request.asset),
        comparable(reference),
        request.account,
      ]
      const content = digestOf(meaning)
      counts.set(content, (counts.get(content) ?? 0) + 1)
      payments.push({ line: row.line, key: keyOf(content, counts), request, asset, units })
    } catch (error) {
      if (!isBcosError(error, 'CLI_USAGE')) throw error
      problems.push(messageOf(error))
    }
  }
  if (problems.length === 0) return payments
  for (const problem of problems.slice(0, SHOWN_MAX)) desk.terminal.say(safe(problem))
  const shown = problems.length > SHOWN_MAX ? ` (the first ${SHOWN_MAX} are shown)` : ''
  throw new UsageError(
    options.file,
    `nothing was paid; correct ${counted(problems.length, 'row')}${shown}`,
  )
}

const keyOf = (content: string, counts: ReadonlyMap<string, number>): string =>
  `list-${content}-${counts.get(content)}`

/** A spreadsheet drops the zeros before a number, an encoding drops accents, and people change the case and the width of letters. */
const comparable = (reference = ''): string =>
  reference
    .normalize('NFKD')
    .toLowerCase()
    .replaceAll(/ |[\u0300-\u036F]/g, '')
    .replace(/^0+(?=\d+$)/, '')

async function namesOf(
  { client, group }: Desk,
  rows: readonly ListRow[],
): Promise<Omit<Known, 'unit'>> {
  const receivers = new Map<string, string>()
  for (const party of (await client.call('listParties', { group })).items)
    receivers
      .set(partyName(party.name), partyName(party.name))
      .set(party.address, partyName(party.name))
  const assets = new Map<string, Asset | string>()
  const names = new Set(rows.filter(({ damage }) => damage === undefined).map(({ asset }) => asset))
  for (const asset of [...names].filter((name) => name !== '').slice(0, ASSETS_MAX)) {
    const found = await client.call('getAsset', { group, asset }).catch((error: unknown) => {
      if (isBcosError(error, 'SERVICE_NOT_FOUND') || isBcosError(error, 'SERVICE_INVALID_REQUEST'))
        return messageOf(error)
      throw error
    })
    assets.set(asset, found)
  }
  return { receivers, assets }
}

function checkRow(
  row: ListRow,
  { receivers, assets, unit }: Known,
  mark: DecimalMark | undefined,
): Pick<ListedPayment, 'asset' | 'units'> & Pick<Requests['pay'], 'to' | 'reference'> {
  const place = `line ${row.line}`
  const refuse = (reason: string): never => {
    throw new UsageError(place, reason)
  }
  if ([row.to, row.amount, row.asset, row.reference].join('').includes('\uFFFD'))
    refuse('its encoding is unknown; save the list as "CSV UTF-8"')
  if (row.damage !== undefined) refuse(row.damage)
  const to = receivers.get(partyName(row.to)) ?? refuse(whyNoReceiver(row, receivers))
  if (row.asset === '') refuse('it has no asset; add a column, or --asset')
  const asset = assets.get(row.asset) ?? refuse(`the group has no asset "${row.asset}"`)
  if (typeof asset === 'string') return refuse(asset)
  if (unit !== undefined && !isSignOf(unit, asset))
    refuse(`the header counts in "${unit}", which does not stand for ${asset.name}`)
  const units = typedUnits(row.amount, asset, place, mark)
  return { to, asset, units, reference: referenceOf(row, refuse) }
}

/** A reference that a spreadsheet has damaged would make a paid row look like a new one. */
function referenceOf(row: ListRow, refuse: (reason: string) => never): string | undefined {
  const reference = row.reference.replaceAll(/\s+/g, ' ')
  if (reference.length > REFERENCE_MAX) refuse(`a reference can have ${REFERENCE_MAX} characters`)
  if (/^\d(?:[.,]\d+)?E\+\d+$/i.test(reference))
    refuse(`the reference "${reference}" has lost its digits; give its cell the format Text`)
  if (reference.includes('?'))
    refuse(
      `"?" in the reference "${reference}" may stand for a lost character; save the original as "CSV UTF-8", or remove a real question mark`,
    )
  return reference || undefined
}

function whyNoReceiver({ to, amount }: ListRow, receivers: Known['receivers']): string {
  if (TOTAL.test(to)) return `"${to}" is a total, not a payment; remove the row`
  if (to === '') return 'it has no receiver; remove the row if it is a total'
  const hint = /\d/.test(amount.normalize('NFKC'))
    ? `there are ${[...new Set(receivers.values())].slice(0, SHOWN_MAX).join(', ')}`
    : 'a header needs the columns receiver and amount, and can have asset and reference'
  return `"${to}" is no member and no named account; ${hint}`
}
