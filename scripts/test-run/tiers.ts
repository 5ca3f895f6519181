/**
 * The five tiers of tests, and the files that each one loads. Vitest would load every file only to skip its tests.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { dirname, join, sep } from 'node:path'
import type { Reporter, TestModule } from 'vitest/node'
import { folderOf } from '../package-folders.mjs'
import { listSourceFiles } from '../source-files.ts'

const FIXTURES = folderOf('fixtures')
const MODULE_TAG = /(?<=^\/\/ @module-tag )\w+/gm
const HELPER_IMPORT = /from '(?:(\.[^']*\.ts)|@bcos-ts\/fixtures\/([^']+))'/g

/** A test has exactly one tier: the first of these that its tags name, or else `quick`. */
const TIER_TAGS = ['platform', 'essential', 'long', 'system']

/** The tiers of the gate, which is `.ci/run` without arguments. */
export const GATE_TIERS: readonly string[] = ['quick', 'system', 'essential']

/** The tiers that the gate leaves to the runs of a subject and to `.ci/run --all`. */
export const DEFERRED_TIERS: readonly string[] = ['long', 'platform']

export function tierOf(tags: readonly string[]): string {
  return TIER_TAGS.find((tier) => tags.includes(tier)) ?? 'quick'
}

/** A tier loads a file whose tests have that tier by default, or that names its tag, itself or in a helper. */
function isLoadedBy(tier: string, file: string): boolean {
  const moduleTags = readFileSync(file, 'utf8').match(MODULE_TAG) ?? []
  if (tierOf(moduleTags) === tier) return true
  if (tierOf([...moduleTags, tier]) !== tier) return false
  const tag = new RegExp(`tags\\b.*'${tier}'`)
  const files = new Set([file])
  for (const one of files) {
    const text = readFileSync(one, 'utf8')
    if (tag.test(text)) return true
    for (const [, path, fixture] of text.matchAll(HELPER_IMPORT)) {
      const helper = path === undefined ? join(FIXTURES, `${fixture}.ts`) : join(dirname(one), path)
      const isHelper = helper.includes(`${sep}test${sep}`) || helper.startsWith(FIXTURES)
      if (isHelper && existsSync(helper)) files.add(helper)
    }
  }
  return false
}

/** All test files, relative to the root. */
export const listTestFiles = (root: string): string[] =>
  listSourceFiles(root).filter((file) => file.endsWith('.test.ts'))

/** The files that a run of these tiers loads, relative to the root. */
export const findFilesOfTiers = (root: string, tiers: readonly string[]): string[] =>
  listTestFiles(root).filter((file) => tiers.some((tier) => isLoadedBy(tier, join(root, file))))

/** The tiers that a loaded file has tests of, although they would not load it. */
export function hiddenTiersOf({ children, moduleId }: TestModule): string[] {
  const tiers = new Set(Array.from(children.allTests(), ({ tags }) => tierOf(tags)))
  return [...tiers].filter((tier) => !isLoadedBy(tier, moduleId))
}

/** Some tier loads every file. That run fails if the file has a test that its own tier would not find. */
export const tierGuard = {
  onTestRunEnd(modules: readonly TestModule[]): void {
    for (const module of modules) {
      for (const tier of hiddenTiersOf(module)) {
        console.log(
          `The ${tier} tests of ${module.relativeModuleId} would never run: write tags: '${tier}' in it.`,
        )
        process.exitCode = 1
      }
    }
  },
} satisfies Reporter
