/**
 * Reads one sheet of an `.xlsx` file. A library reads the cell values. It does not report where the stored values
 * differ from what a person sees, as with hidden rows, errors and number formats, so this module looks for those in the
 * XML.
 * @module
 */
import { posix } from 'node:path'
import { isBcosError, messageOf } from '@bcos-ts/common/internal'
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'
import { readSheet } from 'read-excel-file/universal'
import { indexOfLetters, type Refuse } from './columns.ts'
import { type CellFacts, type Line, type Sheet, unwrapped } from './lines.ts'
import { eachElement, elementsOf, inside, type XmlElement, xmlOf } from './xml.ts'

const UNPACKED_MIB_MAX = 48
const [LINES_MAX, COLUMNS_MAX, SHEETS_MAX, EXCEL_LINES] = [21_000, 100, 100, 1_048_576]
const TOO_LARGE = `a sheet can use ${LINES_MAX.toLocaleString('en')} lines and ${COLUMNS_MAX} columns`
const SHOWN_DIGITS = 15
const OPEN_AND_SAVE = 'open the file in a spreadsheet, recalculate it, and save it'
const OUTDATED: CellFacts = {
  fault: `has a formula whose result the file marks as outdated; ${OPEN_AND_SAVE}`,
}
const STRUCK: CellFacts = { fault: 'is struck through; remove the row, or that format' }
const PARTLY_STRUCK: CellFacts = { fault: 'is partly struck through; remove the struck text' }

type Parts = Record<string, Uint8Array>

const textOf = (parts: Parts, path: string): string => strFromU8(parts[path] ?? new Uint8Array())
const isOn = (value: string | undefined): boolean => value === '1' || value === 'true'
const hasValue = (parent: XmlElement): boolean =>
  inside(parent, 'v').some(({ text }) => text !== '') ||
  inside(parent, 'is').some(({ children }) => children.length > 0)
const linksOf = (parts: Parts) =>
  elementsOf(textOf(parts, 'xl/_rels/workbook.xml.rels'), 'Relationship').map(
    (one) => one.attributes,
  )

/**
 * Unzips the XML parts of a workbook, within a size limit. The stated sizes can be trusted, because no part is inflated beyond its
 * stated size.
 */
function unpack(bytes: Uint8Array, refuse: Refuse): Parts {
  let [packed, unpacked] = [0, 0]
  return unzipSync(bytes, {
    filter: ({ name, size, originalSize }) => {
      if (!/^xl\/.*\.(?:xml|rels)$/.test(name)) return false
      packed += size
      unpacked += originalSize
      if (packed > bytes.length || unpacked > UNPACKED_MIB_MAX * 2 ** 20)
        refuse(
          `a workbook can have ${UNPACKED_MIB_MAX} MiB when it is unpacked; save the sheet as "CSV UTF-8"`,
        )
      return true
    },
  })
}

function sheetHasValue(xml: string): boolean {
  let isFound = false
  eachElement(xml, ['v', 'is'], ({ text, children }) => {
    isFound ||= text !== '' || children.length > 0
  })
  return isFound
}

function chooseSheet(parts: Parts, wanted: string | undefined, refuse: Refuse) {
  const links = linksOf(parts)
  const all = elementsOf(textOf(parts, 'xl/workbook.xml'), 'sheet')
  if (all.length === 0) refuse('this is no .xlsx workbook; save it as "CSV UTF-8" or as .xlsx')
  if (all.length > SHEETS_MAX) refuse(`a workbook can have ${SHEETS_MAX} sheets`)
  const visible = all.flatMap(({ attributes: { name = '', id, state = 'visible' } }) => {
    const target = links.find((link) => link['Id'] === id)?.['Target'] ?? ''
    return state === 'visible' ? [{ name, path: posix.resolve('/xl', target).slice(1) }] : []
  })
  // Several sheets can name one part, which is parsed only once.
  const paths = [...new Set(visible.map(({ path }) => path))]
  const filled = new Set(paths.filter((path) => sheetHasValue(textOf(parts, path))))
  const sheets = visible.filter(({ path }) => filled.has(path))
  if (sheets.length === 0) refuse('it has no payment')
  const [only, second] = sheets.filter(({ name }) => name === (wanted ?? name))
  if (only !== undefined && second === undefined) return only
  return refuse(
    `name one of its sheets with --sheet: ${sheets.map(({ name }) => `"${name}"`).join(', ')}`,
  )
}

/** Whether a font, or a text whose runs have their own fonts, has a strikethrough. */
const hasStrike = (parent: XmlElement): boolean =>
  inside(parent, 'strike').some(({ attributes: { val = '1' } }) => isOn(val))

function stylesOf(xml: string): readonly CellFacts[] {
  const lists = new Map<string, readonly XmlElement[]>()
  eachElement(xml, ['numFmts', 'fonts', 'cellXfs'], ({ name, children }) => {
    if (!lists.has(name)) lists.set(name, children)
  })
  const listed = (list: string, item: string): readonly XmlElement[] =>
    lists.get(list)?.filter(({ name }) => name === item) ?? []
  const formats = new Map<unknown, string | undefined>([
    ['9', '0%'],
    ['10', '0.00%'],
  ])
  for (const { attributes } of listed('numFmts', 'numFmt'))
    formats.set(attributes['numFmtId'], attributes['formatCode'])
  const struck = listed('fonts', 'font').map(hasStrike)
  return listed('cellXfs', 'xf').map(({ attributes: { numFmtId, fontId } }) => ({
    format: formats.get(numFmtId),
    fault: struck[Number(fontId)] ? STRUCK.fault : undefined,
  }))
}

/** For each shared text, whether a part of it is struck through. */
function struckTextsOf(parts: Parts): readonly boolean[] {
  const target = linksOf(parts).find((link) => link['Type']?.endsWith('/sharedStrings'))?.['Target']
  const xml = textOf(parts, posix.resolve('/xl', target ?? 'sharedStrings.xml').slice(1))
  const struck: boolean[] = []
  if (xml.includes('strike')) eachElement(xml, ['si'], (text) => struck.push(hasStrike(text)))
  return struck
}

function placeOf(address = ''): readonly [line: number, column: number] {
  const [, letters, line] = /^([A-Z]{1,3})(\d{1,7})$/.exec(address) ?? []
  if (letters === undefined) throw new SyntaxError('a cell has a wrong address')
  return [Number(line), indexOfLetters(letters)]
}

const lettersOfColumn = (column: number): string =>
  (column < 26 ? '' : lettersOfColumn(Math.floor(column / 26) - 1)) +
  String.fromCodePoint(65 + (column % 26))

/**
 * Gives a row and its cells explicit addresses, and returns its line. In the file, a cell without one follows the cell
 * before it. So does a row, unless its first cell has an address.
 */
function addAddresses(row: XmlElement, cells: readonly XmlElement[], lineBefore: number): number {
  const first = cells[0]?.attributes['r']
  row.attributes['r'] ??= String(first === undefined ? lineBefore + 1 : placeOf(first)[0])
  const line = Number(row.attributes['r'])
  let column = -1
  for (const { attributes } of cells) {
    column = attributes['r'] === undefined ? column + 1 : placeOf(attributes['r'])[1]
    attributes['r'] ??= `${lettersOfColumn(column)}${line}`
  }
  return line
}

/** Whether the results of formulas may be stale. A program that changes a workbook without recalculating it leaves one of these flags. */
const isOutdated = ({ attributes: { fullCalcOnLoad, calcCompleted = '1' } }: XmlElement): boolean =>
  isOn(fullCalcOnLoad) || !isOn(calcCompleted)

/** What the cells of all sheets refer to by a number. */
interface Shared {
  readonly styles: readonly CellFacts[]
  readonly struckTexts: readonly boolean[]
}

function factsOf(cell: XmlElement, { styles, struckTexts }: Shared): CellFacts | undefined {
  const { t: type = 'n', s: styleNumber = 0 } = cell.attributes
  if (type === 'e') return { fault: 'shows an error; correct its formula' }
  const [value] = inside(cell, 'v')
  if (hasValue(cell)) {
    // The xlsx library ignores formatting, so a struck 900 before 850 would be read as 900850.
    if (type === 's' ? struckTexts[Number(value?.text)] : hasStrike(cell)) return PARTLY_STRUCK
    const { fault, format = '' } = styles[Number(styleNumber)] ?? {}
    return { fault, format: type === 'n' ? format : undefined }
  }
  const isEmptyText = type === 'str' && value !== undefined
  if (isEmptyText || inside(cell, 'f').length === 0) return undefined
  return { fault: `has a formula without a stored result; ${OPEN_AND_SAVE}` }
}

type SheetFacts = Map<
  number,
  { readonly isHidden: boolean; readonly facts: (CellFacts | undefined)[] }
>

/** An array formula is stored only in the first cell of its range. */
const rangeOf = ({ attributes: { t: type, ref } }: XmlElement, address: string): string =>
  type === 'shared' ? address : (ref ?? address)

interface SheetScan {
  readonly sheet: SheetFacts
  /** The XML of the checked rows, with all addresses. */
  readonly rows: string[]
  /** The range that each formula fills, such as `B2` or `B2:B9`. */
  readonly formulas: string[]
  readonly merged: string[]
  readonly hiddenColumns: boolean[]
  isOutdated: boolean
  line: number
}

/**
 * Notes whether a row is hidden, and the formats and problems of its cells. It refuses a cell beyond the limits on lines
 * and columns, because the xlsx library would allocate all the empty cells before it.
 */
function scanRow(row: XmlElement, scan: SheetScan, shared: Shared, refuse: Refuse): void {
  const cells = inside(row, 'c')
  const line = addAddresses(row, cells, scan.line)
  if (line > EXCEL_LINES) refuse(TOO_LARGE)
  if (inside(row, 'row').length > 0) throw new SyntaxError('a row is inside another one')
  const isHidden = isOn(row.attributes['hidden']) || Number(row.attributes['ht']) === 0
  const kept: XmlElement[] = []
  for (const cell of cells) {
    const { r: address = '' } = cell.attributes
    const [[ownLine, column], facts] = [placeOf(address), factsOf(cell, shared)]
    if (ownLine !== line) throw new SyntaxError('a cell is outside its row')
    if (inside(cell, 'c').length > 0) throw new SyntaxError('a cell is inside another one')
    for (const formula of inside(cell, 'f')) scan.formulas.push(rangeOf(formula, address))
    if (facts === undefined) continue
    if (line > LINES_MAX || column >= COLUMNS_MAX) refuse(TOO_LARGE)
    const lineFacts = scan.sheet.get(line) ?? { isHidden, facts: [] }
    lineFacts.facts[column] = facts
    scan.sheet.set(line, lineFacts)
    kept.push(cell)
  }
  scan.line = line
  if (kept.length > 0) scan.rows.push(`<row r="${line}">${kept.map(xmlOf).join('')}</row>`)
}

function scanSheet(xml: string, shared: Shared, refuse: Refuse): SheetScan {
  const scan: SheetScan = {
    sheet: new Map(),
    rows: [],
    formulas: [],
    merged: [],
    hiddenColumns: Array.from({ length: COLUMNS_MAX }, () => false),
    isOutdated: false,
    line: 0,
  }
  eachElement(xml, ['row', 'c', 'col', 'mergeCell', 'sheetCalcPr'], (element) => {
    const { min, max, hidden, width, ref = '' } = element.attributes
    if (element.name === 'row') scanRow(element, scan, shared, refuse)
    else if (element.name === 'c') throw new SyntaxError('a cell is outside its row')
    else if (element.name === 'mergeCell') scan.merged.push(ref)
    else if (element.name === 'sheetCalcPr') scan.isOutdated ||= isOutdated(element)
    else if (isOn(hidden) || Number(width) === 0)
      scan.hiddenColumns.fill(true, Number(min) - 1, Number(max))
  })
  return scan
}

function markOutdatedResults({ sheet, formulas }: SheetScan, refuse: Refuse): void {
  let count = 0
  for (const range of formulas) {
    const [from, to = from] = range.split(':')
    const [firstLine, firstColumn] = placeOf(from)
    const [lastLine, lastColumn] = placeOf(to)
    const end = Math.min(lastColumn + 1, COLUMNS_MAX)
    for (let line = firstLine; line <= Math.min(lastLine, LINES_MAX); line++) {
      count += Math.max(end - firstColumn, 1)
      if (count > LINES_MAX * COLUMNS_MAX) refuse(TOO_LARGE)
      const lineFacts = sheet.get(line) ?? { isHidden: false, facts: [] }
      for (let column = firstColumn; column < end; column++) lineFacts.facts[column] = OUTDATED
      sheet.set(line, lineFacts)
    }
  }
}

function markHiddenColumns({ sheet, hiddenColumns }: SheetScan): void {
  for (const { facts } of sheet.values())
    for (const [at, cell] of facts.entries())
      if (cell && hiddenColumns[at])
        facts[at] = { fault: 'is in a hidden column; show or remove that column' }
}

/**
 * Marks the lower cells of a merged range as faulty. A person reads the merged value in each of its rows, but only the first row
 * stores it.
 */
function markMergedRows({ sheet, merged }: SheetScan, refuse: Refuse): void {
  let count = 0
  for (const ref of merged) {
    const [from, to = from] = ref.split(':')
    const [[first, column], [last]] = [placeOf(from), placeOf(to)]
    if (sheet.get(first)?.facts[column] === undefined) continue
    for (let line = first + 1; line <= last; line++) {
      if (++count > LINES_MAX * COLUMNS_MAX) refuse(TOO_LARGE)
      const { facts = [] } = sheet.get(line) ?? {}
      facts[column] = { fault: 'is merged with the one above; give each row its own value' }
    }
  }
}

/**
 * Returns a number as the spreadsheet shows it. A workbook stores 17 digits of a floating-point number and shows 15, so
 * 100.1 + 200.2 is stored as 300.29999999999995 and means 300.3. A longer text that is no floating-point value was
 * written by a program, and stays exact. A number of more than 15 whole digits has lost some, so it is returned with an
 * exponent, which later checks refuse.
 */
function numberText(stored: string): string {
  const number = Number(Number(stored).toPrecision(SHOWN_DIGITS))
  if (Math.abs(number) >= 1e15) return number.toExponential().toUpperCase()
  const digits = stored.replace(/e.*/i, '').replaceAll(/\D/g, '').replace(/^0+/, '')
  const [mantissa = '', exponent] = String(number).split('e-')
  if (
    digits.length > SHOWN_DIGITS &&
    !Number(stored)
      .toExponential(Math.min(digits.length, 100) - 1)
      .replaceAll(/\D/g, '')
      .startsWith(digits)
  )
    return stored
  if (exponent === undefined || number < 0) return String(number)
  return `0.${'0'.repeat(Number(exponent) - 1)}${mantissa.replace('.', '')}`
}

function cellText(value: unknown): string {
  if (value instanceof Date) return value.toJSON()?.replace(/(?:T00:00:00)?\.\d+Z$/, '') ?? '####'
  return typeof value === 'string' || typeof value === 'boolean' ? unwrapped(String(value)) : ''
}

async function sheetOf(
  bytes: Uint8Array,
  wanted: string | undefined,
  refuse: Refuse,
): Promise<Sheet> {
  const parts = unpack(bytes, refuse)
  const { name, path } = chooseSheet(parts, wanted, refuse)
  const shared = {
    styles: stylesOf(textOf(parts, 'xl/styles.xml')),
    struckTexts: struckTextsOf(parts),
  }
  const scan = scanSheet(textOf(parts, path), shared, refuse)
  if (scan.isOutdated || elementsOf(textOf(parts, 'xl/workbook.xml'), 'calcPr').some(isOutdated))
    markOutdatedResults(scan, refuse)
  markHiddenColumns(scan)
  markMergedRows(scan, refuse)
  // Give the xlsx library a new archive with only the parts and cells that were checked above, so that it cannot read
  // anything unchecked.
  const xml = `<worksheet><sheetData>${scan.rows.join('')}</sheetData></worksheet>`
  const checked = zipSync({ ...parts, [path]: strToU8(xml) }, { level: 0 })
  const values = await readSheet(new Blob([checked]), name, { parseNumber: numberText })
  const lines: Line[] = []
  for (let line = 1; line <= LINES_MAX; line++) {
    const [cells = [], { isHidden = false, facts = [] } = {}] = [
      values[line - 1]?.map(cellText),
      scan.sheet.get(line),
    ]
    const damage = isHidden
      ? `it is hidden or filtered out; show it to pay it, or add --skip-lines ${line}`
      : undefined
    if (cells.some((cell) => cell !== '') || facts.some((one) => one?.fault))
      lines.push({ line, cells, facts, damage })
  }
  return { name, lines }
}

/**
 * Reads the sheet with this name, or the only sheet, of a workbook. Throws `CLI_USAGE` if the workbook is damaged or
 * too large, or the sheet is unclear.
 */
export async function workbookSheet(
  bytes: Uint8Array,
  name: string | undefined,
  refuse: Refuse,
): Promise<Sheet> {
  try {
    return await sheetOf(bytes, name, refuse)
  } catch (error) {
    if (isBcosError(error)) throw error
    return refuse(
      `the workbook is damaged (${messageOf(error)}); open it, and save it as "CSV UTF-8"`,
    )
  }
}
