import { join } from 'node:path'
import { commandOutline, consoleOutline } from '../../packages/cli/test/command-outline.ts'
import { methods } from '../../packages/rpc/src/methods/index.ts'
import { configurationKeys } from './configuration-keys.ts'
import { type Outline, outlineText } from './outline.ts'
import { type PublicSources, publicSources, publicTypes } from './public-types.ts'

const ROOT = join(import.meta.dirname, '..', '..')
/** What programs rely on, as it was when it was last written down. */
export const SURFACE_FOLDER: string = join(ROOT, 'docs', 'reference', 'surface')

const PARAMETERS = { i: 'integer', s: 'string', b: 'boolean', o: 'object' } as const

function rpcMethods(): readonly Outline[] {
  return [...methods].map(([name, { params }]) => ({
    text: `${name}(${params.map((letter) => PARAMETERS[letter]).join(', ')})`,
  }))
}

/** Everything that programs and files outside can name, by the name of its page. */
export async function publicSurface(
  sources: PublicSources = publicSources(ROOT),
): Promise<ReadonlyMap<string, string>> {
  const types = [...publicTypes(sources)].map(([name, outline]): [string, readonly Outline[]] => [
    `package-${name}.txt`,
    outline,
  ])
  const pages: readonly [string, readonly Outline[]][] = [
    ...types,
    ['commands.txt', await commandOutline()],
    ['console.txt', consoleOutline()],
    ['json-rpc.txt', rpcMethods()],
    ['configuration.txt', configurationKeys()],
  ]
  return new Map(pages.map(([name, outline]) => [name, outlineText(outline)]))
}
