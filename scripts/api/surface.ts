import { commandOutline, consoleOutline } from '../../packages/cli/test/command-outline.ts'
import { methods } from '../../packages/rpc/src/methods/index.ts'
import { configurationKeys } from './configuration-keys.ts'
import { type Outline, outlineText } from './outline.ts'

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

/** The outlines of what scripts and files can name. */
export async function surfacePages(): Promise<Readonly<Record<string, string>>> {
  return {
    commands: outlineText(await commandOutline()),
    console: outlineText(consoleOutline()),
    'json-rpc': outlineText(rpcMethods()),
    configuration: outlineText(configurationKeys()),
  }
}
