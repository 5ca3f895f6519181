import { existsSync } from 'node:fs'
import { isBcosError } from '@bcos-ts/common'
import { removeDrafts, replaceFileAsync } from '@bcos-ts/common/internal/files'
import { csvParts, type GapList, type ReportRow } from '@bcos-ts/sdk/internal/audit'
import {
  OutputExistsError,
  systemReasonOf,
  tableOf,
  type Terminal,
  UnwritableFileError,
  visible,
  wholeNumber,
} from '@bcos-ts/shell/internal'

const SHOWN_DEFAULT = 20
const SHOWN_MAX = 1000
const CELL_MAX = 100

export interface OutputOptions {
  readonly csv?: string
  readonly json?: boolean
  readonly limit?: string
}

type Pages = AsyncIterable<readonly ReportRow[]>

type Form = { readonly shown: readonly string[]; readonly gaps: GapList }

/** Writes a report as a file, as JSON, or as a table with the columns `shown`. */
export async function writeReport(
  terminal: Terminal,
  all: Pages,
  options: OutputOptions & Form,
): Promise<void> {
  const { csv, json = false, shown } = options
  const isTable = csv === undefined && !json
  const max = isTable ? SHOWN_MAX : Number.MAX_SAFE_INTEGER
  const limit = wholeNumber('--limit', options.limit ?? String(isTable ? SHOWN_DEFAULT : max), {
    min: 1,
    max,
  })
  if (csv !== undefined) return writeCsv(terminal, first(all, limit), csv, options)
  const rows: ReportRow[] = []
  for await (const page of first(all, isTable ? limit + 1 : limit)) {
    if (isTable) rows.push(...page)
    else for (const row of page) terminal.print(JSON.stringify(row))
  }
  if (!isTable) return undefined
  if (rows.length === 0) return terminal.print('Nothing was found.')
  terminal.print(
    tableOf(
      terminal,
      shown,
      rows.slice(0, limit).map((row) => shown.map((column) => cellOf(row, column))),
    ),
  )
  if (rows.length > limit) terminal.say(`These are the latest ${limit}; --csv and --json give all.`)
  return undefined
}

/** The text of a table cell. An address has its name above it. */
function cellOf(row: ReportRow, column: string): string {
  const ofToken =
    column === 'token' ? [row['symbol'], row['token_id'] && `#${row['token_id']}`] : []
  const name = [row[`${column}_organisation`], row[`${column}_name`], ...ofToken]
    .filter(Boolean)
    .join(' · ')
  const lines = [name, row[column] ?? ''].filter(Boolean)
  return lines
    .map((text) =>
      visible(text.length > CELL_MAX ? `${text.slice(0, CELL_MAX)}…` : text).replaceAll(
        '\n',
        '\\n',
      ),
    )
    .join('\n')
}

async function* first(pages: Pages, count: number): Pages {
  let left = count
  for await (const page of pages) {
    yield page.slice(0, left)
    left -= page.length
    if (left <= 0) return
  }
}

/** Writes a report as a CSV file, which appears only when it is complete. */
async function writeCsv(
  terminal: Terminal,
  pages: Pages,
  path: string,
  { shown, gaps }: Form,
): Promise<void> {
  if (existsSync(path)) throw new OutputExistsError(path)
  let lines = 0
  async function* counted(): AsyncIterable<string> {
    for await (const { text, count } of csvParts(pages, shown, gaps)) {
      yield text
      terminal.status(`${(lines += count)} lines`)
    }
  }
  try {
    removeDrafts(path)
    await replaceFileAsync(path, counted(), 0o600)
  } catch (error) {
    throw isBcosError(error) ? error : new UnwritableFileError(path, systemReasonOf(error), error)
  } finally {
    terminal.clearStatus()
  }
  terminal.print(`${path}: ${lines} ${lines === 1 ? 'line' : 'lines'}`)
}
