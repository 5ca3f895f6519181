/**
 * Matches the rows of an uploaded file with the payments and waiting rows (*entries*) of one payment list. A match is
 * *exact* if receiver, amount, asset, reference, serial number, the file's title and all other cells are equal. It is
 * *rewritten* if the row differs only in ways that a new export or a spreadsheet causes, and *garbled* if one of the two
 * was also read in a wrong encoding. Both need the user's consent.
 * @module
 */
import { assert, groupBy } from '@bcos-ts/common/internal'
import { mapInSlices } from '../operations/slices.ts'
import { isStableSerial } from '../store/list-rows.ts'
import type { Entry } from './entries.ts'
import type { RowReading } from './garbled.ts'
import { contentIn, contentOf } from './keys.ts'
import { legacyContentOf } from './legacy/keys.ts'
import type { Row } from './listed-file.ts'
import { isSameReference } from './references.ts'

/**
 * `pairs` maps each row of a file to the earlier payment or waiting row that it matches, one to one. `rewritten` are
 * those rows that match only if reformatting by a spreadsheet or a new export, or a wrong encoding, is ignored.
 */
export interface Pairing {
  readonly pairs: ReadonlyMap<Row, Entry>
  readonly rewritten: ReadonlyMap<Row, 'rewritten' | 'garbled'>
}

/**
 * Matches the rows of a file with the payments or waiting rows (`entries`) of a payment list, exact matches first.
 * `batch` is the list's name. `all` are the rows of the whole file, and `candidates` are those that may still be
 * matched.
 */
export async function pairingOf(
  batch: string,
  entries: readonly Entry[],
  all: readonly Row[],
  candidates: readonly Row[] = all,
): Promise<Pairing> {
  const pairs = new Map<Row, Entry>()
  const money = new Set(entries.map((entry) => entry.money))
  const hasUnreadable = entries.some(({ terms }) => terms.to === undefined)
  const rows = candidates.filter((row) => hasUnreadable || money.has(row.money))
  const pair = async (find: (row: Row) => Entry | undefined): Promise<Row[]> => {
    const open = rows.filter((row) => !pairs.has(row))
    await mapInSlices(open, (row) => {
      const entry = find(row)
      if (entry !== undefined) pairs.set(row, entry)
    })
    return open.filter((row) => pairs.has(row))
  }
  await pair(exactFinder(batch, entries, all))
  const paired = new Set(pairs.values())
  const left = entries.filter((entry) => !paired.has(entry))
  const rewritten = new Map<Row, 'rewritten' | 'garbled'>()
  if (left.length > 0) {
    const find = rewrittenFinder(batch, left, all, filesWithSameSerials(entries, all))
    const findGarbled = (row: Row): Entry | undefined =>
      row.otherReadings().values().map(find).find(Boolean)
    for (const row of await pair((one) => find(one) ?? (one.unformatted && find(one.unformatted))))
      rewritten.set(row, 'rewritten')
    if (pairs.size < entries.length)
      for (const row of await pair(findGarbled)) rewritten.set(row, 'garbled')
  }
  assert(new Set(pairs.values()).size === pairs.size, 'a payment counts for at most one row')
  return { pairs, rewritten }
}

function exactFinder(batch: string, entries: readonly Entry[], all: readonly Row[]) {
  // If the serial numbers are just 1, 2, 3 and so on, ignore them when matching, because they change when rows are sorted or
  // added.
  const isCounted = all.every(({ serial }, at) => serial === String(at + 1))
  const formOf = (content: string, serial: string, cellsDigest: string): string =>
    `${content} ${isCounted && !isStableSerial(serial) ? '' : serial} ${cellsDigest}`
  // A legacy payment, or one that this member cannot decrypt, has no data about its row in the payment list. It is
  // matched only by the content digest in its idempotency key.
  const byForm = groupBy(entries.toReversed(), ({ key, terms: { list } }) =>
    list === undefined ? contentIn(key) : formOf(contentIn(key), list.serial, list.period),
  )
  const hasBareKeys = entries.some(({ terms }) => terms.list === undefined)
  return (row: Row): Entry | undefined => {
    const content = contentOf(batch, row)
    const bare = hasBareKeys ? [legacyContentOf(batch, row), content] : []
    return [formOf(content, row.serial, row.cellsDigest), ...bare]
      .map((form) => byForm.get(form))
      .find((same) => same?.length)
      ?.pop()
  }
}

/**
 * Returns the digests of those earlier versions of the payment list that share a serial number with this file. The
 * other versions count as renumbered, because an accounting program can assign new serial numbers in each export.
 */
function filesWithSameSerials(
  entries: readonly Entry[],
  all: readonly Row[],
): ReadonlySet<unknown> {
  const serials = new Set(
    all.flatMap((row) => [row.serial, row.unformatted?.serial]).filter(isStableSerial),
  )
  return new Set(
    entries.flatMap(({ terms: { list } }) =>
      list && serials.has(list.serial) ? list.edition : [],
    ),
  )
}

const rewrittenForm = (debt: string, details = '', serial = ''): string =>
  `${debt}\n${details}\n${serial}`

/**
 * Returns a function that finds the earlier payment for a row that a spreadsheet or a new export has reformatted. It
 * ignores the file's title, date columns, and the spelling of a date in the reference. It also ignores extra columns
 * that only one side has, and the serial numbers if the export has renumbered all rows.
 */
function rewrittenFinder(
  batch: string,
  entries: readonly Entry[],
  all: readonly Row[],
  kept: ReadonlySet<unknown>,
) {
  const hasDetails = all.some(({ details }) => details !== undefined)
  const byForm = groupBy(entries.toReversed(), ({ debt, terms: { list } }) =>
    rewrittenForm(
      debt,
      hasDetails ? list?.details : '',
      kept.has(list?.edition) && isStableSerial(list?.serial) ? list?.serial : '',
    ),
  )
  return (row: RowReading): Entry | undefined => {
    const fits = ({ key, terms: { reference = '' } }: Entry): boolean =>
      isSameReference(row.request.reference, reference) &&
      contentOf(batch, row, reference) === contentIn(key)
    for (const serial of [row.serial, ''])
      for (const details of [row.details, '']) {
        const same = byForm.get(rewrittenForm(row.debt, details, serial)) ?? []
        const at = same.findLastIndex(fits)
        if (at >= 0) return same.splice(at, 1)[0]
      }
    return undefined
  }
}
