/**
 * Reads one sheet of an `.xlsx` file into lines. A library gives the value and the format of each cell.
 * @module
 */
import { isBcosError, messageOf } from '@bcos-ts/common/internal'
import {
  type Cell,
  cellRef,
  type MergeRange,
  parseRange,
  readXlsx,
  type Sheet as Grid,
} from 'hucre/xlsx'
import { refuse } from '../../errors.ts'
import { explain } from '../../refusals/reasons.ts'
import { legacyCellReader } from '../legacy/cells.ts'
import type { CellFacts, CellFault, Line, Sheet } from './lines.ts'
import {
  COLUMNS_MAX,
  LINES_MAX,
  LOCAL_DATE,
  type OpenedSheet,
  openSheet,
  SHEET_LIMITS,
} from './workbook-parts.ts'

const RANGE_CELLS_MAX = 4 * LINES_MAX * COLUMNS_MAX

const isFilled = (cell: Cell | undefined): boolean => (cell?.value ?? '') !== ''

function ownFault(cell: Cell, isHidden: boolean, isOutdated: boolean): CellFault | undefined {
  const { type, value, formula, formulaResultType } = cell
  if (isFilled(cell) && isHidden) return 'hiddenColumn'
  if (type === 'error' || formulaResultType === 'error') return 'errorCell'
  if (formula === undefined) return undefined
  if (value === null) return 'formulaWithoutResult'
  return isOutdated ? 'outdatedFormula' : undefined
}

/** Finds the cells that a range changes: a merged one, an outdated formula, or a conditional format. Keys are those of `cells`. */
function rangeFaults(
  { cells = new Map<string, Cell>(), merges = [], conditionalRules = [] }: Grid,
  { isOutdated, ruledRanges }: OpenedSheet,
): ReadonlyMap<string, CellFault> {
  const faults = new Map<string, CellFault>()
  const lastRow = cells.keys().reduce((last, key) => Math.max(last, Number.parseInt(key, 10)), 0)
  let count = 0
  const mark = (fault: CellFault, { startRow, endRow, startCol, endCol }: MergeRange): void => {
    for (let row = startRow; row <= Math.min(endRow, lastRow); row++)
      for (let col = startCol; col <= Math.min(endCol, COLUMNS_MAX); col++) {
        if (++count > RANGE_CELLS_MAX) refuse('largeSheet', SHEET_LIMITS)
        if (fault !== 'ruledCell' || isFilled(cells.get(`${row},${col}`)))
          faults.set(`${row},${col}`, fault)
      }
  }
  const ruled = conditionalRules.filter(({ style }) => style?.font?.strikethrough || style?.numFmt)
  for (const ranges of [...ruledRanges, ...ruled.map(({ range }) => range)])
    for (const range of ranges.match(/\S+/g) ?? []) mark('ruledCell', parseRange(range))
  // A person reads a merged value in each of its rows, but only the first row stores it.
  for (const range of merges)
    if (isFilled(cells.get(`${range.startRow},${range.startCol}`)))
      mark('mergedCell', { ...range, startRow: range.startRow + 1 })
  for (const { formulaType, formulaRef } of isOutdated ? cells.values() : [])
    if (formulaType === 'array' && formulaRef) mark('outdatedFormula', parseRange(formulaRef))
  return faults
}

async function sheetOf(opened: OpenedSheet): Promise<Sheet> {
  const { sheets, dateSystem = '1900' } = await readXlsx(opened.archive, {
    readStyles: true,
    sparse: true,
    dates: 'serial',
    range: `A1:${cellRef(LINES_MAX - 1, COLUMNS_MAX - 1)}`,
    onWarning: ({ code, message }) => {
      if (code === 'unresolved-shared-string' || code === 'malformed-cell-ref')
        throw new SyntaxError(message)
    },
  })
  const [grid = { name: '', rows: [] }] = sheets
  const { cells = new Map<string, Cell>(), columns = [] } = grid
  const hiddenColumns = columns.map(({ hidden, width }) => hidden || width === 0)
  const faults = rangeFaults(grid, opened)
  const read = legacyCellReader(opened.xml)
  const rows = new Map<number, CellFacts[]>()
  for (const key of new Set([...cells.keys(), ...faults.keys()])) {
    const [row = 0, col = 0] = key.split(',').map(Number)
    const cell = cells.get(key) ?? { value: null, type: 'empty' }
    const fault = ownFault(cell, hiddenColumns[col] === true, opened.isOutdated) ?? faults.get(key)
    if (!isFilled(cell) && fault === undefined) continue
    // Spreadsheets disagree on whether a date that is stored as text shows a date or a number if it has no format.
    if (opened.isoDates.has(key)) cell.style = { numFmt: LOCAL_DATE, ...cell.style }
    const facts = read({ ...cell, address: cellRef(row, col), dateSystem, fault })
    if (facts.shown !== '' || facts.faultAs('reference')) rows.getOrInsert(row + 1, [])[col] = facts
  }
  const lines = Array.from(rows, ([line, facts]): Line => {
    const { hidden, height } = grid.rowDefs?.get(line - 1) ?? {}
    const damage = hidden || height === 0 ? explain('hiddenRow', { line }) : undefined
    return { line, facts, damage, cells: Array.from(facts, (one?: CellFacts) => one?.shown ?? '') }
  })
  return { name: opened.name, lines: lines.toSorted((a, b) => a.line - b.line) }
}

/** Reads the sheet with this name, or the only sheet. Refuses a damaged or large workbook, and an unclear sheet. */
export async function workbookSheet(bytes: Uint8Array, name: string | undefined): Promise<Sheet> {
  try {
    return await sheetOf(openSheet(bytes, name))
  } catch (error) {
    if (isBcosError(error)) throw error
    return refuse('damagedWorkbook', { detail: messageOf(error) })
  }
}
