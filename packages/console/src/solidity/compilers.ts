/**
 * The included Solidity compilers. Each has several megabytes and is loaded when needed.
 * @module
 */
import { createRequire } from 'node:module'
import { cachedOutput } from './output-cache.ts'

interface SolcModule {
  compile(input: string): string
  /** For releases before 0.5, whose `compile` function has another meaning. */
  compileStandardWrapper?(input: string): string
}

export interface CompilerChoice {
  readonly version: string
  /** Name of the installed package. */
  readonly packageName: string
  /** The newest EVM revision that both this compiler and all chains support. */
  readonly evmVersion: string
}

/** Newest first. The newest compiler that accepts a source is used. */
export const COMPILERS: readonly CompilerChoice[] = [
  // Compilers that no longer support Istanbul cannot be added, because chains do not support PUSH0 and BASEFEE.
  { version: '0.8.39', packageName: 'solc-latest', evmVersion: 'istanbul' },
  { version: '0.6.10', packageName: 'solc', evmVersion: 'istanbul' },
  { version: '0.5.2', packageName: 'solc-0.5', evmVersion: 'byzantium' },
  { version: '0.4.25', packageName: 'solc-0.4', evmVersion: 'byzantium' },
]

/**
 * A compiler as a function from standard JSON to standard JSON. With a folder in `BCOS_TS_SOLC_CACHE`, it compiles each
 * input only once.
 */
export function loadCompiler({ packageName, version }: CompilerChoice): (input: string) => string {
  const compile = (input: string): string => {
    const solc = withoutTraces((): SolcModule => createRequire(import.meta.url)(packageName))
    return solc.compileStandardWrapper?.(input) ?? solc.compile(input)
  }
  const folder = process.env['BCOS_TS_SOLC_CACHE'] ?? ''
  if (folder === '') return compile
  return (input) => cachedOutput({ folder, version, input }, () => compile(input))
}

/** File of a compiler, which also runs in browsers. */
export function compilerFile({ packageName }: CompilerChoice): string {
  return createRequire(import.meta.url).resolve(`${packageName}/soljson.js`)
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
