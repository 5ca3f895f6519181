// Finds the folder of each package. This file is JavaScript, because `npm start` must explain itself to an old Node.js too.
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'

const ROOT = join(import.meta.dirname, '..')

/** Lists the packages in a folder of the repository. A folder without a manifest is a group of packages. */
function listPackagesIn(path, mayHaveGroups) {
  return readdirSync(join(ROOT, path), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .flatMap(({ name }) => {
      const child = `${path}/${name}`
      if (existsSync(join(ROOT, child, 'package.json'))) return [[name, child]]
      return mayHaveGroups ? listPackagesIn(child, false) : []
    })
}

const PATHS = new Map(listPackagesIn('packages', true))

export const PACKAGE_NAMES = [...PATHS.keys()].toSorted((a, b) => (a < b ? -1 : 1))

export function pathOf(name) {
  const path = PATHS.get(name)
  if (path === undefined)
    throw new Error(`There is no package ${name}. The packages are: ${PACKAGE_NAMES.join(', ')}.`)
  return path
}

export const folderOf = (name) => join(ROOT, pathOf(name))
