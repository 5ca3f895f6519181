/**
 * Earlier releases paid the stored value of a workbook's cell, and misread two kinds of cells. Their payments carry
 * those texts, and must still be recognised.
 * @module
 */
import { type PlacedCell, readCell } from '../reading/cells.ts'
import type { CellFacts } from '../reading/lines.ts'

/** Returns a function that reads a cell, with `stored` as it was paid: no text for CDATA or an error, and dates from 1900 for `date1904="true"`. */
export function legacyCellReader(xml: string): (cell: PlacedCell) => CellFacts {
  const sections = xml.split('<![CDATA[').slice(1)
  const dropped = new Set<unknown>(sections.map((one) => one.split(']]>', 1)[0]))
  const isShifted = /date1904=["']true/.test(xml)
  return (cell) => {
    const facts = readCell(cell)
    if (dropped.has(cell.value) || cell.fault === 'errorCell') return { ...facts, stored: '' }
    return isShifted
      ? { ...facts, stored: readCell({ ...cell, dateSystem: '1900' }).stored }
      : facts
  }
}
