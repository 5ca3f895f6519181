import { readdir, readFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { fromHex } from '@bcos-ts/common'
import type { SuiteName } from '@bcos-ts/crypto'
import type { CompiledContract } from '@bcos-ts/sdk'
import { UnknownContractError } from './errors.ts'

const FOLDER = join(import.meta.dirname, '..', 'artifacts')

/**
 * The content of a JSON file in the folder `artifacts`: a compiled contract, with hexadecimal bytecode for each
 * cryptographic suite.
 */
export interface Artifact extends Pick<CompiledContract, 'name' | 'abi' | 'countsMilliseconds'> {
  readonly code: Readonly<Record<SuiteName, string>>
}

/**
 * Loads a compiled Solidity contract of this package, such as `BridgedToken`, for chains that use `suite`. Use the
 * standard suite for Ethereum. Throws `RELAY_UNKNOWN_CONTRACT` if the package has no contract of that name.
 */
export async function compiledContract(
  name: string,
  suite: SuiteName = 'standard',
): Promise<CompiledContract> {
  const names = (await readdir(FOLDER)).map((file) => basename(file, '.json'))
  if (!names.includes(name)) throw new UnknownContractError(name, names)
  const artifact: Artifact = JSON.parse(await readFile(join(FOLDER, `${name}.json`), 'utf8'))
  return { ...artifact, code: fromHex(artifact.code[suite]) }
}
