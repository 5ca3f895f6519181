/**
 * Leads from built code to its source. `--enable-source-maps` does that too, but reads every map at each start.
 * @module
 */
import { readFileSync } from 'node:fs'
import { SourceMap } from 'node:module'

/** Lines and columns count from 1, as in a stack trace. */
interface Position {
  readonly url: string
  readonly line: number
  readonly column: number
}

/** A frame of a stack trace in a local file. */
const FRAME = /^( {4}at .*?)(file:\/\/\/\S+\.js):(\d+):(\d+)/gm
const maps = new Map<string, SourceMap | undefined>()

function readMap(url: string): SourceMap | undefined {
  try {
    return new SourceMap(JSON.parse(readFileSync(new URL(`${url}.map`), 'utf8')))
  } catch {
    return undefined
  }
}

/** The position in the source, or the given one if its file has no readable map. */
export function sourcePosition(position: Position): Position {
  const { url, line, column } = position
  if (!maps.has(url)) maps.set(url, readMap(url))
  const entry = maps.get(url)?.findEntry(line - 1, column - 1)
  if (entry === undefined || !('originalSource' in entry)) return position
  return {
    url: new URL(entry.originalSource, url).href,
    line: entry.originalLine + 1,
    column: entry.originalColumn + 1,
  }
}

/** A stack trace whose frames name the sources. */
export function withSourcePositions(stack: string): string {
  return stack.replaceAll(FRAME, (_, ...[start, url = '', line, column]: string[]) => {
    const source = sourcePosition({ url, line: Number(line), column: Number(column) })
    return `${start}${source.url}:${source.line}:${source.column}`
  })
}
