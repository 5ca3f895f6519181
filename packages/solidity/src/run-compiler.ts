/**
 * Runs the installed compilers in Node.js. Each has several megabytes and is loaded when needed.
 * @module
 */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import type { CompilerRun } from './compile-steps.ts'
import type { CompilerChoice, CompilerPackage } from './compilers.ts'
import { MissingCompilerError } from './errors.ts'
import { cachedOutput } from './output-cache.ts'
import { loadSm3Compiler } from './sm3-compiler.ts'

interface SolcModule {
  compile(input: string): string
  /** For releases before 0.5, whose `compile` function has another meaning. */
  compileStandardWrapper?(input: string): string
}

/** By file, like the modules that Node.js has loaded. */
const sm3Compilers = new Map<string, (input: string) => string>()

/** Returns standard JSON. With a folder in `BCOS_TS_SOLC_CACHE`, each input is compiled only once. */
export function runCompiler({ compiler, input, suite, refusal }: CompilerRun): string {
  const compile = (): string => {
    if (suite === 'guomi') return sm3Compiler(compiler, refusal)(input)
    const file = resolveFile(compiler, 'index.js', refusal)
    const solc = withoutTraces((): SolcModule => createRequire(import.meta.url)(file))
    return solc.compileStandardWrapper?.(input) ?? solc.compile(input)
  }
  const folder = process.env['BCOS_TS_SOLC_CACHE'] ?? ''
  if (folder === '') return compile()
  const version = suite === 'guomi' ? `${compiler.version}-sm3` : compiler.version
  return cachedOutput({ folder, version, input }, compile)
}

function sm3Compiler(compiler: CompilerPackage, refusal?: string): (input: string) => string {
  const file = resolveFile(compiler, 'soljson.js', refusal)
  const compile = sm3Compilers.get(file) ?? loadSm3Compiler(compiler, readFileSync(file, 'utf8'))
  sm3Compilers.set(file, compile)
  return compile
}

/** File of a compiler, which also runs in browsers. Throws `CLI_SOLIDITY_NOT_INSTALLED`. */
export function compilerFile({ version, packageName }: CompilerChoice): string {
  return resolveFile({ version, packageName }, 'soljson.js')
}

function resolveFile(compiler: CompilerPackage, name: string, refusal?: string): string {
  try {
    return createRequire(import.meta.url).resolve(`${compiler.packageName}/${name}`)
  } catch (error) {
    throw new MissingCompilerError(compiler, refusal, error)
  }
}

/** Removes process handlers of the compilers and hides V8's warnings about asm.js. */
function withoutTraces<T>(load: () => T): T {
  const exceptions = process.listeners('uncaughtException')
  const rejections = process.listeners('unhandledRejection')
  const emitWarning = process.emitWarning.bind(process)
  process.emitWarning = () => {}
  try {
    return load()
  } finally {
    process.emitWarning = emitWarning
    for (const listener of process.listeners('uncaughtException')) {
      if (!exceptions.includes(listener)) process.removeListener('uncaughtException', listener)
    }
    for (const listener of process.listeners('unhandledRejection')) {
      if (!rejections.includes(listener)) process.removeListener('unhandledRejection', listener)
    }
  }
}
