/**
 * Opens the archive of a workbook within limits, and chooses its sheet. The library builds all that it is given in
 * memory, so it gets only that sheet, and only after its size is known.
 * @module
 */
import { Buffer } from 'node:buffer'
import { posix } from 'node:path'
import { unzipSync, zipSync } from 'fflate'
import { parseCellRef } from 'hucre/xlsx'
import { Parser } from 'saxen'
import { refuse } from '../../errors.ts'

const UNPACKED_MIB_MAX = 48
const SHEETS_MAX = 100
export const LINES_MAX = 21_000
export const COLUMNS_MAX = 100
export const SHEET_LIMITS: Record<'lines' | 'columns', string> = {
  lines: LINES_MAX.toLocaleString('en'),
  columns: String(COLUMNS_MAX),
}
const WORKBOOK = 'xl/workbook.xml'
/** A row without a number has that of its first cell. */
const UNNUMBERED_ROW = /(<(?:\w+:)?row\b)(?![^<>]*\sr=)([^<>]*>\s*<[^<>]*\sr="[A-Z]+(\d+)")/g
const RULED = /<(?:strike(?! val="(?:0|false))|numFmt)\b/
const FILLED_CELL = /<(?:\w+:)?(?:is|v)(?: [^<>]*)?(?<!\/)>(?!<\/)/

export const LOCAL_DATE = '[$-F800]yyyy-mm-dd'
const formats = (code: string, ...ids: number[]): string =>
  ids.map((id) => `<numFmt numFmtId="${id}" formatCode="${code}"/>`).join('')
/** The built-in formats that depend on the language of the computer (ECMA-376, 18.8.30). A file may define them itself. */
const LOCAL_FORMATS = [
  formats(LOCAL_DATE, 14, 27, 28, 29, 30, 31, 36, 50, 51, 52, 53, 54, 57, 58),
  formats(`${LOCAL_DATE} hh:mm`, 22),
  formats('[$-F400]hh:mm:ss', 32, 33, 34, 35, 55, 56),
  formats('#,##0', 5, 6, 41, 42),
  formats('#,##0.00', 7, 8, 43, 44),
].join('')

type Attributes = Readonly<Record<string, string | undefined>>

/** One sheet of a workbook, and what the library does not report about it. */
export interface OpenedSheet {
  readonly name: string
  /** A workbook with only the parts that the cells of this sheet need. */
  readonly archive: Uint8Array
  /** Whether a program has changed the workbook without recalculating its formulas. */
  readonly isOutdated: boolean
  /** The cells that store a date as text, as `row,column` from 0. */
  readonly isoDates: ReadonlySet<string>
  /** The ranges that conditional formats of Excel 2010 and later strike through or give another number format. */
  readonly ruledRanges: readonly string[]
  /** The XML of the workbook and of these cells. */
  readonly xml: string
}

const isOn = (value: string | undefined): boolean => value === '1' || value === 'true'
const localName = (name: string): string => name.slice(name.indexOf(':') + 1)
const asksForRecalculation = ({ fullCalcOnLoad, calcCompleted = '1' }: Attributes): boolean =>
  isOn(fullCalcOnLoad) || !isOn(calcCompleted)

/** As `latin1`, a part takes the least memory, and its markup is still right. */
const textOf = (part: Uint8Array = new Uint8Array(), encoding: 'utf8' | 'latin1' = 'utf8') =>
  Buffer.from(part.buffer, part.byteOffset, part.length).toString(encoding)

function elementsOf(part: Uint8Array | undefined, name: string): readonly Attributes[] {
  const found: Attributes[] = []
  const parser = new Parser().on('openTag', (tag, attributesOf, decode) => {
    if (localName(tag) !== name) return
    const pairs = Object.entries(attributesOf())
    found.push(Object.fromEntries(pairs.map(([key, value]) => [localName(key), decode(value)])))
  })
  if (part !== undefined) parser.parse(textOf(part))
  return found
}

/** The stated sizes can be trusted, because no part is inflated beyond its stated size. */
function unpack(bytes: Uint8Array): Record<string, Uint8Array> {
  let [packed, unpacked] = [0, 0]
  return unzipSync(bytes, {
    filter: ({ name, size, originalSize }) => {
      if (!/^xl\/.*\.(?:xml|rels)$/.test(name)) return false
      packed += size
      unpacked += originalSize
      if (packed > bytes.length || unpacked > UNPACKED_MIB_MAX * 2 ** 20)
        refuse('largeWorkbook', { max: UNPACKED_MIB_MAX })
      return true
    },
  })
}

/** Refuses a sheet at its first value beyond the limits, and throws for a cell that the library would misplace or drop. */
function scanSheet(xml: string) {
  const scan = { isOutdated: false, isoDates: new Set<string>() }
  let [row, col, isInRow] = [-1, -1, false]
  const enterCell = ({ r, t: type }: Attributes): void => {
    const place = r === undefined ? { row, col: col + 1 } : parseCellRef(r)
    if (!isInRow || place.row !== row) throw new SyntaxError('a cell is outside its row')
    col = place.col
    if (type === 'd') scan.isoDates.add(`${row},${col}`)
  }
  new Parser()
    .on('openTag', (tag, attributesOf) => {
      const name = localName(tag)
      if (name === 'row')
        [row, col, isInRow] = [Number(attributesOf()['r'] ?? row + 2) - 1, -1, true]
      if (name === 'c') enterCell(attributesOf())
      if (name === 'sheetCalcPr') scan.isOutdated ||= asksForRecalculation(attributesOf())
      if (isInRow && (row >= LINES_MAX || col >= COLUMNS_MAX) && /^(?:v|is|f)$/.test(name))
        refuse('largeSheet', SHEET_LIMITS)
    })
    .on('closeTag', (tag) => (isInRow &&= localName(tag) !== 'row'))
    .parse(xml)
  const rules = xml
    .split('<x14:conditionalFormatting')
    .filter((rule, at) => at > 0 && RULED.test(rule))
  return { ...scan, ruledRanges: rules.map((rule) => /<xm:sqref>([^<]*)/.exec(rule)?.[1] ?? '') }
}

/** Opens the sheet with this name, or the only visible sheet that has values. */
export function openSheet(bytes: Uint8Array, wanted: string | undefined): OpenedSheet {
  const parts = unpack(bytes)
  const links = elementsOf(parts['xl/_rels/workbook.xml.rels'], 'Relationship')
  const all = elementsOf(parts[WORKBOOK], 'sheet')
  if (all.length === 0) refuse('noWorkbook')
  if (all.length > SHEETS_MAX) refuse('manySheets', { max: SHEETS_MAX })
  const pathOf = (isLink: (link: Attributes) => boolean): string =>
    posix.resolve('/xl', links.find(isLink)?.['Target'] ?? '').slice(1)
  const partOf = (type: string) => parts[pathOf(({ Type }) => Type?.endsWith(type) === true)]
  const markup = new Map<string, string>()
  const markupOf = (path: string) =>
    markup.getOrInsertComputed(path, () => textOf(parts[path], 'latin1'))
  const sheets = all
    .filter(({ state = 'visible' }) => state === 'visible')
    .map(({ name = '', id }) => ({ name, path: pathOf(({ Id }) => Id === id) }))
    .filter(({ path }) => FILLED_CELL.test(markupOf(path)))
  if (sheets.length === 0) refuse('emptyList')
  const [sheet, second] = sheets.filter(({ name }) => name === (wanted ?? name))
  if (sheet === undefined || second !== undefined)
    return refuse('unclearSheet', {
      sheets: sheets.map(({ name }) => JSON.stringify(name)).join(', '),
    })
  const xml = markupOf(sheet.path).replaceAll(UNNUMBERED_ROW, '$1 r="$3"$2')
  const scan = scanSheet(xml)
  const styles = textOf(partOf('/styles')) || '<styleSheet/>'
  const is1904 = elementsOf(parts[WORKBOOK], 'workbookPr').some(({ date1904 }) => isOn(date1904))
  const files = {
    '[Content_Types].xml': '<Types/>',
    '_rels/.rels': linksTo('officeDocument'),
    officeDocument: `<workbook><workbookPr date1904="${is1904}"/><sheets><sheet name="List" sheetId="1" r:id="worksheet"/></sheets></workbook>`,
    '_rels/officeDocument.rels': linksTo('worksheet', 'styles', 'sharedStrings'),
    worksheet: Buffer.from(xml, 'latin1'),
    styles: styles.replace(
      /<(?:\w+:)?styleSheet[^>]*(?<!\/)>/,
      (tag) => `${tag}<numFmts>${LOCAL_FORMATS}</numFmts>`,
    ),
    sharedStrings: partOf('/sharedStrings') ?? '<sst/>',
  }
  const entries = Object.entries(files).map(([name, part]) => [name, Buffer.from(part)])
  return {
    ...scan,
    name: sheet.name,
    archive: zipSync(Object.fromEntries(entries), { level: 0 }),
    isOutdated: scan.isOutdated || elementsOf(parts[WORKBOOK], 'calcPr').some(asksForRecalculation),
    xml: [parts[WORKBOOK], parts[sheet.path], partOf('/sharedStrings')]
      .map((one) => textOf(one))
      .join(''),
  }
}

const linksTo = (...names: string[]): string =>
  `<Relationships>${names.map((name) => `<Relationship Id="${name}" Type="/${name}" Target="${name}"/>`).join('')}</Relationships>`
