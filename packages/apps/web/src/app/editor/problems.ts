import type { SourceProblem } from './editor.ts'

/** Patterns for a compiler error and its place in the source. Compilers from 0.6 on write the place below the message, older ones before it. */
const PLACES = [
  /(?<message>\w*Error: .*)\n\s*--> (?<unit>.+):(?<line>\d+):(?<column>\d+):/g,
  /(?:^|: )(?<unit>[^:\n]+):(?<line>\d+):(?<column>\d+): (?<message>\w*Error: .*)/gm,
]

/** The errors in the message of a failed compilation. */
export function problemsIn(text: string): readonly SourceProblem[] {
  return PLACES.flatMap((pattern) => Array.from(text.matchAll(pattern))).map(({ groups = {} }) => {
    const { unit = '', line, column, message = '' } = groups
    return { unit, line: Number(line), column: Number(column), message }
  })
}
