import { dirname, join } from 'node:path'

const IMPORT = /^import (\{[^}]*\}) from "(@bcos-ts\/[^"]+)";$/gm

/** Entries that load vitest stay outside the bundle. */
export const isBundled = (entry: string): boolean => !/\/test|\/compliance/.test(entry)

/** Lets a program take the packages from the bundle of this run, if there is one and it has all of them. */
export function importFromBundle(program: string): string {
  const command = process.env['BCOS_TS_TEST_COMMAND']
  if (command === undefined) return program
  const changed = program.replaceAll(IMPORT, (line, names: string, entry: string) =>
    isBundled(entry) ? `const ${names.replaceAll(' as ', ': ')} = fromBundle('${entry}');` : line,
  )
  if (/^import .*"(?:@bcos-ts\/|\.)/m.test(changed)) return program
  return `import fromBundle from ${JSON.stringify(join(dirname(command), 'load.cjs'))};${changed}`
}
