import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import type { SuiteName } from '@bcos-ts/crypto'
import { compileContract, type CompiledContract } from '@bcos-ts/solidity'

/** Folder of the Solidity sources, next to the code. */
export const CONTRACT_FOLDER: string = join(import.meta.dirname, '..', 'contracts')
const IMPORT = /^import "\.\/(.*)";$/gm

/** Source texts by file name, such as `Messenger.sol`. They compile with Solidity 0.4.25 to 0.8. */
export async function contractSources(): Promise<ReadonlyMap<string, string>> {
  const names = await readdir(CONTRACT_FOLDER)
  const texts = await Promise.all(
    names.map((name) => readFile(join(CONTRACT_FOLDER, name), 'utf8')),
  )
  return new Map(names.map((name, index) => [name, texts[index] ?? '']))
}

const compiled = new Map<string, Promise<CompiledContract>>()

/** A contract of this package, such as `BridgedToken`, for chains of a suite. Compiled once, which takes some seconds. */
export function compiledContract(
  name: string,
  suite: SuiteName = 'standard',
): Promise<CompiledContract> {
  const key = `${name} ${suite}`
  const known = compiled.get(key)
  if (known !== undefined) return known
  const work = contractSources().then((all) =>
    compileBetweenRequests({ sources: neededFor(`${name}.sol`, all), main: `${name}.sol`, suite }),
  )
  compiled.set(key, work)
  return work
}

/**
 * The compiler blocks the thread, on a busy machine for so long that nodes close their idle connections. A whole turn of the
 * event loop notices this before the next request uses one.
 */
export async function compileBetweenRequests(
  input: Parameters<typeof compileContract>[0],
): Promise<CompiledContract> {
  const contract = compileContract(input)
  await setImmediate()
  await setImmediate()
  return contract
}

/** A source and everything that it imports. Compilers spend their time on all sources that they get. */
export function neededFor(
  main: string,
  all: ReadonlyMap<string, string>,
): ReadonlyMap<string, string> {
  const needed = new Map<string, string>()
  const waiting = [main]
  for (const name of waiting) {
    const text = all.get(name)
    if (text === undefined || needed.has(name)) continue
    needed.set(name, text)
    waiting.push(...Array.from(text.matchAll(IMPORT), ([, found = '']) => found))
  }
  return needed
}
