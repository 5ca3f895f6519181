import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { runCompiler } from '../src/run-compiler.ts'

/**
 * Compiles standard JSON with the package whose entry file is `solc`. All tests of a process share each loaded compiler,
 * and those of a run share its output.
 */
export function runSolc(solc: string, input: object): string {
  const packageName = dirname(solc)
  const { version } = JSON.parse(readFileSync(join(packageName, 'package.json'), 'utf8'))
  // The input names its own revision.
  const compiler = { version, packageName, evmVersion: '' }
  return runCompiler({ compiler, input: JSON.stringify(input) })
}
