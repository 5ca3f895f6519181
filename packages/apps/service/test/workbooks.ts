/** Writes small `.xlsx` workbooks. */
import { strToU8, zipSync } from 'fflate'

/** A text, a number, or a stored value with a format code or the number of a built-in format, and a type. */
export type TestCell =
  | string
  | number
  | readonly [value: string | number, format: string | number, type?: string]

/** XML for the attributes of `workbookPr`, the end of the styles, and the end of the sheet. */
export interface Extras {
  readonly settings?: string
  readonly styles?: string
  readonly after?: string
}

const links = (...names: string[]): string =>
  `<Relationships>${names.map((name) => `<Relationship Id="${name}" Type="x/${name}" Target="${name}.xml"/>`).join('')}</Relationships>`

export function workbookOf(
  rows: readonly (readonly TestCell[])[],
  extras: Extras = {},
): Uint8Array {
  const formats: (string | number)[] = [0]
  const cellOf = (cell: TestCell): string => {
    if (typeof cell === 'string') return `<c t="inlineStr"><is><t>${cell}</t></is></c>`
    const [value, format, type = 'n'] = typeof cell === 'number' ? [cell, 0] : cell
    if (!formats.includes(format)) formats.push(format)
    return `<c s="${formats.indexOf(format)}" t="${type}"><v>${value}</v></c>`
  }
  const data = rows.map((row) => `<row>${row.map(cellOf).join('')}</row>`).join('')
  const codes = formats.map((code, at) =>
    typeof code === 'number' ? '' : `<numFmt numFmtId="${200 + at}" formatCode='${code}'/>`,
  )
  const styles = formats.map(
    (one, at) => `<xf numFmtId="${typeof one === 'number' ? one : 200 + at}"/>`,
  )
  const parts = {
    'workbook.xml': `<workbook><workbookPr ${extras.settings ?? ''}/><sheets><sheet name="List" r:id="sheet"/></sheets></workbook>`,
    '_rels/workbook.xml.rels': links('sheet', 'styles'),
    'styles.xml': `<styleSheet><numFmts>${codes.join('')}</numFmts><cellXfs>${styles.join('')}</cellXfs>${extras.styles ?? ''}</styleSheet>`,
    'sheet.xml': `<worksheet><sheetData>${data}</sheetData>${extras.after ?? ''}</worksheet>`,
  }
  return zipSync(
    Object.fromEntries(Object.entries(parts).map(([name, xml]) => [`xl/${name}`, strToU8(xml)])),
  )
}
