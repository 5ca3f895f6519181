import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { folderOf, PACKAGE_NAMES } from '../package-folders.mjs'

/** One name that programs import, such as `@bcos-ts/crypto/sm3`. */
export interface PublicModule {
  readonly name: string
  readonly packageName: string
  readonly source: string
}

type Manifest = Readonly<
  Record<'exports', Readonly<Record<string, string | Readonly<Record<string, string>>>>>
>

export function publicModules(): readonly PublicModule[] {
  return PACKAGE_NAMES.flatMap((packageName) => {
    const manifest = join(folderOf(packageName), 'package.json')
    const { exports = {} }: Partial<Manifest> = JSON.parse(readFileSync(manifest, 'utf8'))
    return Object.entries(exports).flatMap(([path, target]) => {
      const source =
        typeof target === 'string' ? undefined : (target['@bcos-ts/source'] ?? target['types'])
      if (source === undefined) return []
      const name = `@bcos-ts/${packageName}${path.slice(1)}`
      return { name, packageName, source: join(folderOf(packageName), source) }
    })
  })
}
