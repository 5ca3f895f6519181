/** Compares an installation with the lock file of this repository. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

const LOCK = readFileSync(new URL('../../../../pnpm-lock.yaml', import.meta.url), 'utf8')
const OWN_PACKAGE = /^(?:@bcos-ts\/.*|bcos-ts(?:-monorepo)?)@/

/** The packages in a `node_modules`, also the nested ones, as `NAME@VERSION`. */
export function installedPackages(modules: string): readonly string[] {
  return (existsSync(modules) ? readdirSync(modules) : []).flatMap((name) => {
    const folder = join(modules, name)
    if (name.startsWith('.')) return []
    if (name.startsWith('@')) return installedPackages(folder)
    const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
    const nested = installedPackages(join(folder, 'node_modules'))
    return nested.concat(`${manifest.name}@${manifest.version}`)
  })
}

export const isLocked = (release: string): boolean =>
  LOCK.includes(`\n  ${release}:`) || LOCK.includes(`\n  '${release}':`)

/** The packages in a `node_modules` that the lock file lacks, and the command lines of compilers. */
export const untestedPackages = (modules: string): readonly string[] =>
  installedPackages(modules).filter(
    (one) => one.startsWith('solc@') || !(isLocked(one) || OWN_PACKAGE.test(one)),
  )
