import { join } from 'node:path'
import { commandOutline, consoleOutline } from '../../packages/cli/test/command-outline.ts'
import { methods } from '../../packages/node-parts/rpc/src/methods/index.ts'
import { configurationKeys } from './configuration-keys.ts'
import { type Outline, outlineText } from './outline.ts'
import type { PublicSources } from './public-types.ts'
import { isInternal, publicExports } from './shown-names.ts'

/** The file with the outline of the latest release. */
export const RELEASED_OUTLINE: string = join(import.meta.dirname, 'released.txt')

const PARAMETERS = { i: 'integer', s: 'string', b: 'boolean', o: 'object', a: 'array' } as const

function rpcMethods(): readonly Outline[] {
  return [...methods].map(
    ([
      name,
      {
        method: { params },
      },
    ]) => ({
      text: `${name}(${params.map((letter) => PARAMETERS[letter]).join(', ')})`,
    }),
  )
}

function entries(sources: PublicSources, isListed: (name: string) => boolean): readonly Outline[] {
  const listed = publicExports(sources).filter(({ name }) => isListed(name))
  return sources.modules
    .filter(({ name }) => !isInternal(name))
    .map(({ name: text }) => ({
      text,
      below: listed
        .filter(({ entry }) => entry === text)
        .map(({ name }) => name)
        .toSorted()
        .map((name) => ({ text: name })),
    }))
}

/** The outline of what programs, scripts and files can name. It has those exports that `isListed` accepts. */
export async function surfaceOutline(
  sources: PublicSources,
  isListed: (name: string) => boolean,
): Promise<string> {
  return outlineText([
    { text: 'commands', below: await commandOutline() },
    { text: 'console', below: consoleOutline() },
    { text: 'json-rpc', below: rpcMethods() },
    { text: 'configuration', below: configurationKeys() },
    { text: 'exports', below: entries(sources, isListed) },
  ])
}
