import { setImmediate } from 'node:timers/promises'
import { compileContract, type CompiledContract, type CompileRequest } from '@bcos-ts/solidity'

const IMPORT = /^import "\.\/(.*)";$/gm

/**
 * The compiler blocks the thread, on a busy machine for so long that nodes close their idle connections. A whole turn of the
 * event loop notices this before the next request uses one.
 */
export async function compileBetweenRequests(input: CompileRequest): Promise<CompiledContract> {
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
