/**
 * The four tiers of tests, and the files that each one loads. Vitest would load every file only to skip its tests.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { dirname, join, sep } from 'node:path'
import type { Reporter, TestModule } from 'vitest/node'
import { listSourceFiles } from '../source-files.ts'

const MODULE_TAG = /(?<=^\/\/ @module-tag )\w+/gm
const PLATFORM_TAG = /^\/\/ @module-tag platform$|\btags: .*'platform'/m
const RELATIVE_IMPORT = /from '(\.[^']*\.ts)'/g

/** A test has exactly one tier: the slowest one that its tags name. */
export function tierOf(tags: readonly string[]): string {
  return ['platform', 'long', 'system'].find((tier) => tags.includes(tier)) ?? 'quick'
}

/** A tier loads a file whose tests have that tier by default, or that names its tag, itself or in a helper. */
function isLoadedBy(tier: string, file: string): boolean {
  const moduleTags = readFileSync(file, 'utf8').match(MODULE_TAG) ?? []
  if (tierOf(moduleTags) === tier) return true
  if (tierOf([...moduleTags, tier]) !== tier) return false
  const files = new Set([file])
  for (const one of files) {
    const text = readFileSync(one, 'utf8')
    if (text.includes(`'${tier}'`)) return true
    for (const [, path = ''] of text.matchAll(RELATIVE_IMPORT)) {
      const helper = join(dirname(one), path)
      if (helper.includes(`${sep}test${sep}`) && existsSync(helper)) files.add(helper)
    }
  }
  return false
}

const listTestFiles = (root: string): string[] =>
  listSourceFiles(root).filter((file) => file.endsWith('.test.ts'))

/** The files with tests of the tier `platform`, relative to the root. */
export const findPlatformFiles = (root: string): string[] =>
  listTestFiles(root).filter((file) => PLATFORM_TAG.test(readFileSync(join(root, file), 'utf8')))

/** The test files that a run of these tiers leaves out, relative to the root. */
export function findOtherFiles(root: string, tiers: readonly string[]): string[] {
  return listTestFiles(root).filter(
    (file) => !tiers.some((tier) => isLoadedBy(tier, join(root, file))),
  )
}

/** Some tier loads every file. That run fails if the file has a test that its own tier would not find. */
export const tierGuard = {
  onTestRunEnd(modules: readonly TestModule[]): void {
    for (const { children, moduleId, relativeModuleId } of modules) {
      for (const tier of new Set(Array.from(children.allTests(), ({ tags }) => tierOf(tags)))) {
        if (isLoadedBy(tier, moduleId)) continue
        console.log(
          `The ${tier} tests of ${relativeModuleId} would never run: write '${tier}' in it.`,
        )
        process.exitCode = 1
      }
    }
  },
} satisfies Reporter
