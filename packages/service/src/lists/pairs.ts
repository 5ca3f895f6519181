/**
 * Matches the rows of a file with the entries (payments or waiting rows) of one list. A row matches in one of two forms:
 *
 * - *Exact:* receiver, amount, asset, reference, serial number, title and all unread cells are equal.
 * - *Rewritten:* the row differs only in ways that a new export or a spreadsheet causes. Such a match needs the user's consent.
 * @module
 */
import { assert } from '@bcos-ts/common'
import { groupBy } from '@bcos-ts/common/internal'
import { mapInSlices } from '../operations/slices.ts'
import type { Entry } from './entries.ts'
import { contentIn, contentOf, isStableSerial } from './keys.ts'
import { legacyContentOf } from './legacy/keys.ts'
import type { Row } from './listed-file.ts'
import { isSameReference } from './references.ts'

/** The rows that match an entry, and those of them that match only in rewritten form. Each entry matches at most one row. */
export interface Pairing {
  readonly pairs: ReadonlyMap<Row, Entry>
  readonly rewritten: ReadonlySet<Row>
}

/**
 * Matches rows with entries, exact matches first. `batch` is the name of the list. `all` are the rows of the whole file, and
 * `candidates` are those that may still be matched.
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
  const rewritten =
    left.length === 0
      ? []
      : await pair(rewrittenFinder(batch, left, all, filesWithSameSerials(entries, all)))
  assert(new Set(pairs.values()).size === pairs.size, 'a payment counts for at most one row')
  return { pairs, rewritten: new Set(rewritten) }
}

function exactFinder(batch: string, entries: readonly Entry[], all: readonly Row[]) {
  // The numbers 1, 2, 3 and so on only count the rows, and change when rows are sorted or added.
  const isCounted = all.every(({ serial }, at) => serial === String(at + 1))
  const formOf = (content: string, serial: string, cellsDigest: string): string =>
    `${content} ${isCounted && !isStableSerial(serial) ? '' : serial} ${cellsDigest}`
  // A legacy payment, and one whose viewing key is missing, have no stored list data. They are matched by the digest in their key
  // alone.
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
 * Returns the content digests of the earlier files whose serial numbers this file still uses. An accounting program can renumber
 * all rows in each export, and the other files count as renumbered.
 */
function filesWithSameSerials(
  entries: readonly Entry[],
  all: readonly Row[],
): ReadonlySet<unknown> {
  const serials = new Set(all.map(({ serial }) => serial).filter(isStableSerial))
  return new Set(
    entries.flatMap(({ terms: { list } }) =>
      list && serials.has(list.serial) ? list.edition : [],
    ),
  )
}

const rewrittenForm = (debt: string, details = '', serial = ''): string =>
  `${debt}\n${details}\n${serial}`

/**
 * Returns a function that matches a row in rewritten form. It ignores the title, date columns, and the spelling of a date in the
 * reference. It also ignores unread columns that only one side has, and the serial numbers of a renumbered export.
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
  return (row: Row): Entry | undefined => {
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
