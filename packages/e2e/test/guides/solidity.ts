import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { collectSources, compileContract, openZeppelinSource } from '@bcos-ts/solidity'
import { ROOT } from './blocks.ts'

const MAIN = 'Page.sol'

/** Compiles a source, which may import OpenZeppelin and the contracts of the relay. Throws the errors of the compiler. */
export async function compileSolidity(code: string): Promise<void> {
  const { sources } = await collectSources(MAIN, async (unit) => {
    if (unit === MAIN) return { path: unit, text: code }
    const path = join(ROOT, 'packages/relay/contracts', unit)
    return (await openZeppelinSource(unit)) ?? { path, text: await readFile(path, 'utf8') }
  })
  const contract = [...code.matchAll(/^(?:contract|interface) (\w+)/gm)].at(-1)?.[1]
  compileContract({ sources, main: MAIN, contract })
}
