import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { compileContract } from '@bcos-ts/solidity'
import { ROOT } from './blocks.ts'

/** Compiles a source, which may import the contracts of the relay. Throws the errors of the compiler. */
export function compileSolidity(code: string): void {
  const sources = new Map([['Page.sol', code]])
  for (const text of sources.values()) {
    for (const [, name = ''] of text.matchAll(/^import "\.\/(.+)";/gm)) {
      sources.set(name, readFileSync(join(ROOT, 'packages/relay/contracts', name), 'utf8'))
    }
  }
  const contract = [...code.matchAll(/^(?:contract|interface) (\w+)/gm)].at(-1)?.[1]
  compileContract({ sources, main: 'Page.sol', contract })
}
