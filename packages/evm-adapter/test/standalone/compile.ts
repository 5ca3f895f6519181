import { createRequire } from 'node:module'
import { runSolc } from '../../../solidity/test/solc.ts'
import type { EvmArtifact } from '../../src/index.ts'

/** The contracts of all sources by name, and by full name. */
export function compile(
  texts: string | Readonly<Record<string, string>>,
  evmVersion?: string,
): (name: string) => EvmArtifact {
  const files = Object.entries(typeof texts === 'string' ? { a: texts } : texts)
  const input = {
    language: 'Solidity',
    sources: Object.fromEntries(files.map(([file, content]) => [file, { content }])),
    settings: { evmVersion, outputSelection: { '*': { '*': ['abi', 'evm.bytecode'] } } },
  }
  const solc = createRequire(import.meta.url).resolve('solc-latest')
  const { contracts, errors } = JSON.parse(runSolc(solc, input))
  if (contracts === undefined) throw new Error(JSON.stringify(errors))
  return (fullName) => {
    const [name = '', file = files.at(-1)?.[0] ?? ''] = fullName.split(':').toReversed()
    return { ...contracts[file][name], contractName: name }
  }
}
