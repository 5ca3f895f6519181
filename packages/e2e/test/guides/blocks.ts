/**
 * The code blocks of a page. A `text` block that follows another block is its output, and one with prompts is a
 * transcript of the console. Comments before a block, which no reader of the page sees, say how it runs:
 *
 * | comment | meaning |
 * | --- | --- |
 * | `<!-- not run: REASON -->` | needs something that tests do not have |
 * | `<!-- run by NAME.test.ts -->` | another test runs it; the path starts in this folder |
 * | `<!-- file: PATH -->` | the reader saves it; an `ini` block changes that file |
 * | `<!-- exit code 1 -->` | of its last command |
 * | `<!-- slow -->` | runs in `npm run test:long`, with the other slow blocks of its page |
 * | `<!-- only: mysql -->` | for one database system |
 * | `<!-- before`, lines, `-->` | start of the program; `before test` runs it in vitest, and `after` adds an end |
 *
 * `<!-- hidden sh`, lines, `-->` is a block of its own, for a step that the page describes in words.
 * @module
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from '@bcos-ts/fixtures/packages'

const MARKS = [
  'not run:',
  'run by',
  'file:',
  'exit code',
  'slow',
  'only:',
  'before test',
  'before',
  'after',
] as const

export interface Block {
  /** Page and line. */
  readonly place: string
  readonly language: string
  readonly code: string
  readonly isHidden: boolean
  /** The text of each comment after its first words. */
  readonly marks: ReadonlyMap<(typeof MARKS)[number], string>
  output?: string
}

export const PROMPT = /^(?:\$|\[group:\d+\]>) /
const PART = /^( *)(?:```(\w*)\n(.*?)^\1```|<!-- (.*?)-->)/gms

export const blocksOf = (page: string): readonly Block[] =>
  blocksIn(page, readFileSync(join(ROOT, page), 'utf8'))

/** The blocks of a part of a page, or of another version of it. */
export function blocksIn(page: string, text: string): readonly Block[] {
  const blocks: Block[] = []
  let marks = new Map<(typeof MARKS)[number], string>()
  let end = 0
  for (const part of text.matchAll(PART)) {
    const [all, indent = '', fence, fenced, comment = ''] = part
    const [, hidden, lines] = /^hidden (\w+)\n(.*)/s.exec(comment) ?? []
    const language = fence ?? hidden
    if (language === undefined) {
      const mark = MARKS.find((one) => comment.startsWith(one))
      if (mark !== undefined) marks.set(mark, comment.slice(mark.length).trim())
      continue
    }
    // A diagram is nothing to run, and its translation has other words.
    if (language === 'mermaid') continue
    const code = (fenced ?? lines ?? '').replaceAll(new RegExp(`^${indent}`, 'gm'), '')
    const last = blocks.at(-1)
    const isAdjacent = text.slice(end, part.index).trim() === ''
    if (language === 'text' && !PROMPT.test(code) && isAdjacent && last !== undefined) {
      last.output = code
    } else {
      const place = `${page}:${text.slice(0, part.index).split('\n').length}`
      blocks.push({ place, language, code, isHidden: fence === undefined, marks })
    }
    marks = new Map()
    end = part.index + all.length
  }
  return blocks
}

/** The commands of a shell block, with their comments. */
export function commandsOf({ code }: Block): readonly string[] {
  return code.replaceAll('\\\n', '').trim().split('\n')
}

/** Whether a reader's walk through the page passes the block by. */
export function isLeftOut({ marks }: Block): boolean {
  return marks.has('not run:') || marks.has('run by')
}
