/**
 * Finds the files that cannot have long tests. Vitest would load each of them only to skip all its tests.
 * @module
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join, relative, sep } from 'node:path'
import type { Reporter, TestModule } from 'vitest/node'

const TAG = /'long'|@module-tag long/
const RELATIVE_IMPORT = /from '(\.[^']*\.ts)'/g

/** Whether the tag stands in a file, or in a helper that it imports. */
function mentionsTag(file: string): boolean {
  const files = new Set([file])
  for (const one of files) {
    const text = readFileSync(one, 'utf8')
    if (TAG.test(text)) return true
    for (const [, path = ''] of text.matchAll(RELATIVE_IMPORT)) {
      const helper = join(dirname(one), path)
      if (helper.includes(`${sep}test${sep}`) && existsSync(helper)) files.add(helper)
    }
  }
  return false
}

/** The test files of the packages that the long run leaves out, relative to the root. */
export function findShortFiles(root: string): string[] {
  return readdirSync(join(root, 'packages'))
    .flatMap((name) => ['src', 'test'].map((folder) => join(root, 'packages', name, folder)))
    .filter((folder) => existsSync(folder))
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((path) => join(folder, path)),
    )
    .filter((file) => file.endsWith('.test.ts') && !mentionsTag(file))
    .map((file) => relative(root, file).replaceAll(sep, '/'))
}

/** `npm test` loads every file. It fails for a long test that the long run would not find. */
export const longFilesGuard = {
  onTestRunEnd(modules: readonly TestModule[]): void {
    for (const { children, moduleId, relativeModuleId } of modules) {
      const isLong = Array.from(children.allTests()).some(({ tags }) => tags.includes('long'))
      if (!isLong || mentionsTag(moduleId)) continue
      console.log(`The long tests of ${relativeModuleId} would never run: write 'long' in it.`)
      process.exitCode = 1
    }
  },
} satisfies Reporter
