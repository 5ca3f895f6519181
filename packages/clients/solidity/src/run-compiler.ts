/**
 * Runs the installed compilers in Node.js. Each has several megabytes and is loaded when needed.
 * @module
 */
import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { CompilerRun } from './compile-steps.ts'
import type { CompilerChoice, CompilerPackage } from './compilers.ts'
import { MissingCompilerError } from './errors.ts'
import { loadCompiler, readProgram } from './load-compiler.ts'
import { cachedOutput, type CacheFolder, namedCache } from './output-cache.ts'
import { loadSm3Compiler } from './sm3-compiler.ts'

/** By suite and file, like the modules that Node.js has loaded. */
const compilers = new Map<string, (input: string) => string>()

/** Hashes of the compilers' files, by path. */
const fileHashes = new Map<string, string>()

/** Returns standard JSON. With a cache, each input is compiled only once. */
export function runCompiler(
  run: CompilerRun,
  cache: CacheFolder | false = namedCache() ?? false,
): string {
  const { compiler, input, suite = 'standard', refusal } = run
  const compile = (): string => compilerFor(run)(input)
  if (cache === false) return compile()
  const file = resolveFile(compiler, refusal)
  const hash = fileHashes.get(file) ?? createHash('sha256').update(readFileSync(file)).digest('hex')
  fileHashes.set(file, hash)
  return cachedOutput({ ...cache, compiler: `${hash} ${suite}`, input }, compile)
}

function compilerFor(run: CompilerRun): (input: string) => string {
  const { compiler, suite = 'standard', refusal } = run
  const file = resolveFile(compiler, refusal)
  const key = `${suite} ${file}`
  const compile =
    compilers.get(key) ??
    (suite === 'guomi' ? loadSm3Compiler(compiler, readProgram(file)) : loadCompiler(file))
  compilers.set(key, compile)
  return compile
}

/** File of a compiler, which also runs in browsers. Throws `CLI_SOLIDITY_NOT_INSTALLED`. */
export function compilerFile({ version, packageName }: CompilerChoice): string {
  return resolveFile({ version, packageName })
}

function resolveFile(compiler: CompilerPackage, refusal?: string): string {
  // The published package has the compilers as files. A checkout has them as packages.
  const folder = fileURLToPath(new URL('../compilers', import.meta.url))
  const shipped = join(folder, compiler.packageName, 'soljson.js')
  if (existsSync(shipped)) return shipped
  try {
    return createRequire(import.meta.url).resolve(`${compiler.packageName}/soljson.js`)
  } catch (error) {
    throw new MissingCompilerError(compiler, refusal, error)
  }
}
