/** The text of an INI file with these keys in a section. All other lines and comments stay unchanged. */
export function withKeys(
  text: string,
  section: string,
  values: Readonly<Record<string, string>>,
): string {
  const end = text.includes('\r\n') ? '\r\n' : '\n'
  const lines = text.split(/\r?\n/)
  const start = lines.findIndex((line) => sectionOf(line) === section)
  if (start < 0) {
    const added = [`[${section}]`, ...linesOf(values)]
    return [...(lines.at(-1) === '' ? lines.slice(0, -1) : lines), '', ...added, ''].join(end)
  }
  const next = lines.findIndex((line, index) => index > start && sectionOf(line) !== undefined)
  const inside = lines.slice(start + 1, next < 0 ? lines.length : next)
  const kept = inside.filter((line) => !Object.hasOwn(values, line.split('=', 1)[0]?.trim() ?? ''))
  return [...lines.slice(0, start + 1), ...linesOf(values), ...kept, ...tail(lines, next)].join(end)
}

const tail = (lines: readonly string[], next: number): readonly string[] =>
  next < 0 ? [] : lines.slice(next)

function sectionOf(line: string): string | undefined {
  return /^\s*\[(.*)\]\s*$/.exec(line)?.[1]?.trim()
}

function linesOf(values: Readonly<Record<string, string>>): string[] {
  return Object.entries(values).map(([key, value]) => `    ${key}=${value}`)
}
