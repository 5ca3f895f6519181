/**
 * The pages of docs/reference/errors, made from the tables in the code.
 * @module
 */
import { join } from 'node:path'
import { errorHelp, numberText, titleOf } from '../packages/cli/src/index.ts'

type Story = (typeof errorHelp)[number]

export const ERROR_PAGES_FOLDER = join(import.meta.dirname, '..', 'docs', 'reference', 'errors')

const REMARK =
  '<!-- Written by `pnpm docs:errors` from the error guides in the code. Edit those. -->'

const INTRODUCTION = `# Errors

All packages throw errors of the class \`BcosError\`. An error has a \`code\` that never changes, a message with the cause and the
remedy, and \`details\` with the values. Programs check \`isBcosError(error, 'STORAGE_OPEN_FAILED')\`. The command \`bcos-ts\` prints
the message and the code, and with \`--verbose\` also the causes. Its exit code is 2 for wrong arguments and 1 for other errors.

Clients of a node get numbers: JSON-RPC errors, the status of a receipt, and the result codes of native contracts, group management
and AMOP. The tables contain these numbers and their names.

\`bcos-ts explain CODE\` shows the same explanations, for names and for numbers.
`

/** Text by file name. */
export function errorPages(): ReadonlyMap<string, string> {
  const pages = new Map([['README.md', indexPage()]])
  for (const help of errorHelp) pages.set(`${help.code}.md`, pageOf(help))
  return pages
}

function pageOf(help: Story): string {
  return `${REMARK}

# ${help.code}

${titleOf(help)}

**Cause.** ${help.cause}

**Evidence.** ${help.evidence}

**Remedy.** ${help.remedy}

[All errors](README.md)
`
}

function indexPage(): string {
  const areas = new Set(errorHelp.map(({ area }) => area))
  const sections = Array.from(areas, (area) =>
    sectionOf(
      area,
      errorHelp.filter((help) => help.area === area),
    ),
  )
  return `${REMARK}

${INTRODUCTION}
${sections.join('\n')}`
}

function sectionOf(area: string, entries: readonly Story[]): string {
  const hasNumbers = entries.some(({ number }) => number !== undefined)
  const head = hasNumbers
    ? '| code | number | meaning |\n| --- | --- | --- |'
    : '| code | meaning |\n| --- | --- |'
  const rows = entries.map((help) => {
    const number = hasNumbers ? ` ${numberText(help) ?? ''} |` : ''
    return `| [\`${help.code}\`](${help.code}.md) |${number} ${firstSentence(help.cause)} |`
  })
  return `## ${area}\n\n${head}\n${rows.join('\n')}\n`
}

function firstSentence(text: string): string {
  const end = text.search(/[.:] /)
  return (end < 0 ? text : text.slice(0, end)).replace(/\.$/, '').replaceAll('|', String.raw`\|`)
}
