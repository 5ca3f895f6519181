// The fields that all published manifests share. `homepage` of the root's package.json is the address of the repository.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from './workspace.mjs'

export const readJson = (path) => JSON.parse(readFileSync(path, 'utf8'))
export const writeJson = (path, value) => writeFileSync(path, `${JSON.stringify(value, null, 2)}\n`)

/** For the package in a folder of `packages`. */
export function sharedFields(name) {
  const { homepage, license, engines } = readJson(join(ROOT, 'package.json'))
  const directory = `packages/${name}`
  return {
    homepage: `${homepage}/tree/main/${directory}#readme`,
    bugs: `${homepage}/issues`,
    license,
    repository: { type: 'git', url: `git+${homepage}.git`, directory },
    publishConfig: { access: 'public' },
    engines,
  }
}
