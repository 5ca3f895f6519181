/**
 * The included releases of OpenZeppelin Contracts (MIT), which come from npm.
 * @module
 */
import { readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { GUARDED_PROXY, OPENZEPPELIN } from './compilers.ts'
import type { SourceFile } from './sources.ts'

const UNIT = /^@openzeppelin\/contracts\/((?:[\w-]+\/)*[\w-]+\.sol)$/

/** A file such as `@openzeppelin/contracts/token/ERC20/ERC20.sol`, in the release for a kind of group; `undefined` for none. */
export async function openZeppelinSource(
  unit: string,
  hasEthereum = false,
): Promise<SourceFile | undefined> {
  const [, name] = UNIT.exec(unit) ?? []
  if (name === undefined) return undefined
  const { packageName } =
    OPENZEPPELIN[hasEthereum || unit === GUARDED_PROXY ? 'ethereum' : 'istanbul']
  try {
    const path = createRequire(import.meta.url).resolve(`${packageName}/${name}`)
    return { path, text: await readFile(path, 'utf8') }
  } catch {
    // The caller names the missing import.
    return undefined
  }
}
