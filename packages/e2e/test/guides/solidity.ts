import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { folderOf } from '@bcos-ts/fixtures/packages'
import { collectSources, compileContract, openZeppelinSource } from '@bcos-ts/solidity'

const MAIN = 'Page.sol'

/** Compiles a source, which may import OpenZeppelin and the contracts of the relay. Throws the errors of the compiler. */
export async function compileSolidity(code: string): Promise<void> {
  const { sources } = await collectSources(MAIN, async (unit) => {
    if (unit === MAIN) return { path: unit, text: code }
    const path = join(folderOf('relay'), 'contracts', unit)
    return (await openZeppelinSource(unit)) ?? { path, text: await readFile(path, 'utf8') }
  })
  const contract = [...code.matchAll(/^(?:contract|interface) (\w+)/gm)].at(-1)?.[1]
  compileContract({ sources, main: MAIN, contract })
}
