/**
 * The error pages of the site, made from the error guides in the code: one page for each area.
 * @module
 */
import { errorHelp, numberText } from '../../packages/cli/src/explain/error-help.ts'

type Help = (typeof errorHelp)[number]

export interface ErrorPage {
  /** File name. */
  readonly name: string
  readonly title: string
  /** Each has a heading on the page. */
  readonly codes: readonly string[]
  readonly text: string
}

export function errorPages(): readonly ErrorPage[] {
  return Array.from(new Set(errorHelp.map(({ area }) => area)), (title) => {
    const entries = errorHelp.filter(({ area }) => area === title)
    return {
      name: `${title.toLowerCase().replaceAll(/\W+/g, '-')}.md`,
      title,
      codes: entries.map(({ code }) => code),
      text: [`# ${title}\n`, ...entries.map(formatSection)].join('\n'),
    }
  })
}

function formatSection(help: Help): string {
  const number = numberText(help)
  return `## ${help.code}
${number === undefined ? '' : `\n**Number.** ${number}\n`}
**Cause.** ${help.cause}

**Evidence.** ${help.evidence}

**Remedy.** ${help.remedy}
`
}
