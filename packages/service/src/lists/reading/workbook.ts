/**
 * Reads one sheet of an `.xlsx` file. A library reads the cell values. It does not report where the stored values
 * differ from what a person sees, as with hidden rows, errors and number formats, so this module looks for those in the
 * XML.
 * @module
 */
import { posix } from 'node:path'
import { isBcosError, messageOf } from '@bcos-ts/common'
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'
import { readSheet } from 'read-excel-file/universal'
import { indexOfLetters, type Refuse } from './columns.ts'
import { type CellFacts, type Line, type Sheet, unwrapped } from './lines.ts'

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
const TAG_REST = String.raw`(?=[\s/>])((?:"[^"<]*"|'[^'<]*'|[^<>"'])*)>`
const ENTITIES: Readonly<Record<string, string>> = {
  quot: '"',
  amp: '&',
  lt: '<',
  gt: '>',
  apos: "'",
}

type Parts = Record<string, Uint8Array>
type Attributes = Readonly<Record<string, string | undefined>>

const decoded = (text: string): string =>
  text.replaceAll(/&(#?)(\w+);/g, (all, isCode: string, name: string) =>
    isCode ? String.fromCodePoint(Number(`0${name}`)) : (ENTITIES[name] ?? all),
  )

function attributesOf(text: string): Attributes {
  const attributes: Record<string, string> = {}
  for (const [, key = '', , value = ''] of text.matchAll(/\s(?:\w+:)?(\w+)\s*=\s*(["'])(.*?)\2/gs))
    attributes[key] = decoded(value)
  return attributes
}

/** Yields the attributes and the content of each XML element with this name. The elements must not be nested. */
function* elementsOf(xml: string, name: string): Generator<readonly [Attributes, content: string]> {
  const opening = new RegExp(String.raw`<((?:\w+:)?${name})${TAG_REST}`, 'g')
  for (let found; (found = opening.exec(xml)) !== null;) {
    const [[, tag, text = ''], start] = [found, opening.lastIndex]
    const end = text.endsWith('/') ? start : xml.indexOf(`</${tag}`, start)
    if (end < 0) throw new SyntaxError(`<${name}> does not end`)
    yield [attributesOf(text), xml.slice(start, end)]
    opening.lastIndex = end
  }
}

const childrenOf = (xml: string, parent: string, name: string) => [
  ...elementsOf([...elementsOf(xml, parent)][0]?.[1] ?? '', name),
]
const textOf = (parts: Parts, path: string): string => strFromU8(parts[path] ?? new Uint8Array())
const isOn = (value: string | undefined): boolean => value === '1' || value === 'true'
const hasValue = (xml: string): boolean => /<(?:\w+:)?(?:v(?: [^<>/]*)?>[^<]|is[ >])/.test(xml)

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

function chooseSheet(parts: Parts, wanted: string | undefined, refuse: Refuse) {
  const links = [...elementsOf(textOf(parts, 'xl/_rels/workbook.xml.rels'), 'Relationship')]
  const all = [...elementsOf(textOf(parts, 'xl/workbook.xml'), 'sheet')]
  if (all.length === 0) refuse('this is no .xlsx workbook; save it as "CSV UTF-8" or as .xlsx')
  if (all.length > SHEETS_MAX) refuse(`a workbook can have ${SHEETS_MAX} sheets`)
  const sheets = all.flatMap(([{ name = '', id, state = 'visible' }]) => {
    const target = links.find(([link]) => link['Id'] === id)?.[0]['Target'] ?? ''
    const path = posix.resolve('/xl', target).slice(1)
    return state === 'visible' && hasValue(textOf(parts, path)) ? [{ name, path }] : []
  })
  if (sheets.length === 0) refuse('it has no payment')
  const [only, second] = sheets.filter(({ name }) => name === (wanted ?? name))
  if (only !== undefined && second === undefined) return only
  return refuse(
    `name one of its sheets with --sheet: ${sheets.map(({ name }) => `"${name}"`).join(', ')}`,
  )
}

/** Whether the XML of a font, or of a text whose runs have their own fonts, has a strikethrough. */
const hasStrike = (xml: string): boolean =>
  xml.includes('strike') && [...elementsOf(xml, 'strike')].some(([{ val = '1' }]) => isOn(val))

function stylesOf(xml: string): readonly CellFacts[] {
  const formats = new Map<unknown, string | undefined>([
    ['9', '0%'],
    ['10', '0.00%'],
  ])
  for (const [{ numFmtId, formatCode }] of childrenOf(xml, 'numFmts', 'numFmt'))
    formats.set(numFmtId, formatCode)
  const struck = childrenOf(xml, 'fonts', 'font').map(([, font]) => hasStrike(font))
  return childrenOf(xml, 'cellXfs', 'xf').map(([{ numFmtId, fontId }]) => ({
    format: formats.get(numFmtId),
    fault: struck[Number(fontId)] ? STRUCK.fault : undefined,
  }))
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
 * Gives every row and cell an explicit address. In the file, a cell without one follows the cell before it. So does a row, unless
 * its first cell has an address.
 */
function withAddresses(xml: string): string {
  let line = 0
  let column = -1
  const tags = new RegExp(String.raw`<((?:\w+:)?(row|c))${TAG_REST}`, 'g')
  const nextCell = new RegExp(String.raw`\s*<(?:\w+:)?c${TAG_REST}`, 'y')
  return xml.replaceAll(tags, (all: string, ...found: [string, string, string, number]) => {
    const [tag, name, rest, start] = found
    const { r: given } = attributesOf(rest)
    if (name === 'row') {
      nextCell.lastIndex = start + all.length
      const first = attributesOf(nextCell.exec(xml)?.[1] ?? '')['r']
      line = Number(given ?? (first === undefined ? line + 1 : placeOf(first)[0]))
      column = -1
    } else if (given === undefined) column += 1
    else column = placeOf(given)[1]
    const address = name === 'row' ? line : `${lettersOfColumn(column)}${line}`
    return given === undefined ? `<${tag} r="${address}"${rest}>` : all
  })
}

/** Whether the results of formulas may be stale. A program that changes a workbook without recalculating it leaves one of these flags. */
function isOutdated(workbook: string, sheet: string): boolean {
  return [...elementsOf(workbook, 'calcPr'), ...elementsOf(sheet, 'sheetCalcPr')].some(
    ([{ fullCalcOnLoad, calcCompleted = '1' }]) => isOn(fullCalcOnLoad) || !isOn(calcCompleted),
  )
}

function factsOf(
  { t: type = 'n' }: Attributes,
  content: string,
  style: CellFacts = {},
): CellFacts | undefined {
  if (type === 'e') return { fault: 'shows an error; correct its formula' }
  if (hasValue(content))
    return { fault: style.fault, format: type === 'n' ? (style.format ?? '') : undefined }
  const isEmptyText = type === 'str' && /<(?:\w+:)?v\b/.test(content)
  if (isEmptyText || !/<(?:\w+:)?f\b/.test(content)) return undefined
  return { fault: `has a formula without a stored result; ${OPEN_AND_SAVE}` }
}

type SheetFacts = Map<
  number,
  { readonly isHidden: boolean; readonly facts: (CellFacts | undefined)[] }
>

/**
 * Collects for each line of a sheet whether it is hidden, and the formats and problems of its cells. It refuses a cell
 * beyond the limits on lines and columns, because the xlsx library would allocate all the empty cells before it.
 */
function sheetFactsOf(xml: string, styles: readonly CellFacts[], refuse: Refuse): SheetFacts {
  const sheet: SheetFacts = new Map()
  for (const [{ r, hidden, ht }, row] of elementsOf(xml, 'row')) {
    if (Number(r) > EXCEL_LINES) refuse(TOO_LARGE)
    for (const [cell, content] of elementsOf(row, 'c')) {
      const [line, column] = placeOf(cell['r'])
      const facts = factsOf(cell, content, styles[Number(cell['s'] ?? 0)])
      if (line !== Number(r ?? line)) throw new SyntaxError('a cell is outside its row')
      if (line > EXCEL_LINES) refuse(TOO_LARGE)
      if (facts === undefined) continue
      if (line > LINES_MAX || column >= COLUMNS_MAX) refuse(TOO_LARGE)
      const lineFacts = sheet.get(line) ?? { isHidden: isOn(hidden) || Number(ht) === 0, facts: [] }
      lineFacts.facts[column] = facts
      sheet.set(line, lineFacts)
    }
  }
  return sheet
}

/** Yields the range that each formula fills, such as `B2` or `B2:B9`. An array formula is stored only in the first cell of its range. */
function* formulaRanges(xml: string): Generator<string> {
  for (const [{ r: address = '' }, content] of elementsOf(xml, 'c'))
    for (const [{ t: type, ref = address }] of elementsOf(content, 'f'))
      yield type === 'shared' ? address : ref
}

function markOutdatedResults(xml: string, sheet: SheetFacts, refuse: Refuse): void {
  let count = 0
  for (const range of formulaRanges(xml)) {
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

/**
 * Marks cells whose text is partly struck through as invalid. The xlsx library ignores formatting, so a struck 900
 * before 850 would be read as 900850.
 */
function markStruckRuns(xml: string, parts: Parts, sheet: SheetFacts): void {
  const links = [...elementsOf(textOf(parts, 'xl/_rels/workbook.xml.rels'), 'Relationship')]
  const target = links.find(([link]) => link['Type']?.endsWith('/sharedStrings'))?.[0]['Target']
  const shared = textOf(parts, posix.resolve('/xl', target ?? 'sharedStrings.xml').slice(1))
  if (!shared.includes('strike') && !xml.includes('strike')) return
  const isStruck = Array.from(elementsOf(shared, 'si'), ([, text]) => hasStrike(text))
  for (const [{ r: address, t: type }, content] of elementsOf(xml, 'c')) {
    const [[, value] = []] = elementsOf(content, 'v')
    if (!(type === 's' ? isStruck[Number(value)] : hasStrike(content))) continue
    const [line, column] = placeOf(address)
    const { facts = [] } = sheet.get(line) ?? {}
    facts[column] = PARTLY_STRUCK
  }
}

function markHiddenColumns(xml: string, sheet: SheetFacts): void {
  const isHidden = Array.from({ length: COLUMNS_MAX }, () => false)
  for (const [{ min, max, hidden, width }] of elementsOf(xml, 'col'))
    if (isOn(hidden) || Number(width) === 0) isHidden.fill(true, Number(min) - 1, Number(max))
  for (const { facts } of sheet.values())
    for (const [at, cell] of facts.entries())
      if (cell && isHidden[at])
        facts[at] = { fault: 'is in a hidden column; show or remove that column' }
}

/**
 * Marks the lower cells of a merged range as faulty. A person reads the merged value in each of its rows, but only the first row
 * stores it.
 */
function markMergedRows(xml: string, sheet: SheetFacts, refuse: Refuse): void {
  let count = 0
  for (const [{ ref = '' }] of elementsOf(xml, 'mergeCell')) {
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
  const xml = withAddresses(textOf(parts, path))
  const sheet = sheetFactsOf(xml, stylesOf(textOf(parts, 'xl/styles.xml')), refuse)
  if (isOutdated(textOf(parts, 'xl/workbook.xml'), xml)) markOutdatedResults(xml, sheet, refuse)
  markStruckRuns(xml, parts, sheet)
  markHiddenColumns(xml, sheet)
  markMergedRows(xml, sheet, refuse)
  // Give the xlsx library a new archive with only the parts that were checked above, so that it cannot read anything
  // unchecked.
  const checked = zipSync({ ...parts, [path]: strToU8(xml) }, { level: 0 })
  const values = await readSheet(new Blob([checked]), name, { parseNumber: numberText })
  const lines: Line[] = []
  for (let line = 1; line <= LINES_MAX; line++) {
    const [cells = [], { isHidden = false, facts = [] } = {}] = [
      values[line - 1]?.map(cellText),
      sheet.get(line),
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
