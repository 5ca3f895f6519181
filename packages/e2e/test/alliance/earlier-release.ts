import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
/**
 * An earlier release from the history of this repository, compiled with the tools and libraries of the present one.
 * @module
 */
import { folderOf } from '../../../../scripts/package-folders.mjs'

const ROOT = join(import.meta.dirname, '../../../..')
/** A commit of 0.1.0. It has alliances and orderers, but no service and no backups of members. */
export const EARLIER_RELEASE = 'f02acee4'
/** The later releases with their commits. Only the last one can be upgraded member by member. */
export const RELEASES = [
  ['0.2.0', '4781da2c'],
  ['0.3.0', '74a6cb36'],
  ['0.4.0', '5c35eb74'],
  ['0.5.0', '3318e06a'],
] as const

/** False in a shallow clone, and in an archive. */
export const hasEarlierRelease: boolean =
  spawnSync('git', ['cat-file', '-e', EARLIER_RELEASE], { cwd: ROOT }).status === 0

/** Returns its command. */
export function buildEarlierRelease(folder: string, commit: string = EARLIER_RELEASE): string {
  const cwd = join(folder, 'release')
  const scope = join(cwd, 'packages/node_modules/@bcos-ts')
  mkdirSync(scope, { recursive: true })
  const archive = join(folder, 'release.tar')
  execFileSync('git', ['archive', '-o', archive, commit, 'packages', 'package.json'], {
    cwd: ROOT,
  })
  execFileSync('tar', ['-xf', archive], { cwd })
  for (const name of readdirSync(join(cwd, 'packages'))) {
    symlinkSync(join(cwd, 'packages', name), join(scope, name))
    linkLibraries(join(folderOf(name), 'node_modules'), join(cwd, 'packages', name, 'node_modules'))
  }
  symlinkSync(join(ROOT, 'node_modules'), join(cwd, 'node_modules'))
  symlinkSync(join(ROOT, 'node_modules/.pnpm/node_modules'), join(folder, 'node_modules'))
  execFileSync(process.execPath, [join(ROOT, 'scripts/build/build-other-release.mjs'), cwd])
  return join(cwd, 'packages/cli/bin/bcos-ts.js')
}

function linkLibraries(from: string, to: string): void {
  if (!existsSync(from)) return
  mkdirSync(to)
  for (const name of readdirSync(from))
    if (name !== '@bcos-ts') symlinkSync(join(from, name), join(to, name))
}
