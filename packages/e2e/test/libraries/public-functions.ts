import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { folderOf } from '@bcos-ts/fixtures/packages'

/** The formatter ends the parameters on their first line, or at the start of a line. */
const FUNCTION = /^export (?:async )?function\*? (\w+)[^(]*\((\n[^]*?\n|.*)\): /gm

/** The functions of the public entries of a package that name `Uint8Array` in their parameters. */
export async function publicFunctionsWithBytes(name: string): Promise<string[]> {
  const read = (...path: string[]): string => readFileSync(join(folderOf(name), ...path), 'utf8')
  const manifest: { exports: object } = JSON.parse(read('package.json'))
  const entries: object[] = await Promise.all(
    Object.keys(manifest.exports)
      .filter((entry) => !/internal|compliance|\.json|\*/.test(entry))
      .map((entry) => import(/* @vite-ignore */ `@bcos-ts/${name}${entry.slice(1)}`)),
  )
  return readdirSync(join(folderOf(name), 'src'), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) => Array.from(read('src', file).matchAll(FUNCTION)))
    .flatMap(([, one = '', parameters = '']) => (parameters.includes('Uint8Array') ? [one] : []))
    .filter((one) => entries.some((entry) => one in entry))
}
