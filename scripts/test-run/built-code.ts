import { existsSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import type { Plugin } from 'vite'

const SOURCE = /^(.*[/\\]packages[/\\](?:[^/\\]+[/\\]){1,2}?)src([/\\].*)\.ts$/

/** Built files of this repository. Node.js loads them itself. */
export const BUILT_FILES: RegExp = /\/packages\/(?:[^/]+\/){1,2}dist\//

/**
 * Gives a test the built file where it imports a source file. Built code is what users run. It also needs no transform,
 * which makes every call between modules slower.
 */
export function builtCode(): Plugin {
  return {
    name: 'built-code',
    enforce: 'pre',
    resolveId(id, importer) {
      if (importer === undefined || !id.startsWith('.')) return undefined
      const [, folder, module] = SOURCE.exec(resolve(dirname(importer), id)) ?? []
      const built = `${folder}dist${module}.js`
      return folder !== undefined && existsSync(built) ? built.replaceAll('\\', '/') : undefined
    },
  }
}
