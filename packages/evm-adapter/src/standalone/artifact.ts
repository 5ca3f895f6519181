import { InvalidArgumentError } from '@bcos-ts/common/internal'
import type { SuiteName } from '@bcos-ts/crypto'
import {
  type Abi,
  type LooseAbi,
  type ArtifactCode,
  codeTextOf,
  linkedCode,
} from '@bcos-ts/protocol/internal/abi'
import { toAddress } from './arguments.ts'

/** An ABI whose entries the compiler knows, or one that is imported from a JSON file. */
export type GivenAbi = LooseAbi | readonly { readonly type: string }[]

/** The type of a given ABI for calls. */
export type AbiOf<TAbi extends GivenAbi> = TAbi extends LooseAbi ? TAbi : Abi

/** A compiled contract: one of the output of solc, or an artifact of Hardhat, Foundry or `bcos-ts compile`. */
export type EvmArtifact<TAbi extends GivenAbi = Abi> = {
  readonly abi: TAbi
  readonly contractName?: string
  /** The code for the national suite, which only `bcos-ts compile` writes. */
  readonly guomi?: ArtifactCode
} & (ArtifactCode | { readonly evm: ArtifactCode })

const invalid = (reason: string): Error =>
  new InvalidArgumentError('artifact', `cannot be deployed: ${reason}`)

/** The code of the constructor, with the addresses of its libraries. */
export function constructorCode(
  artifact: EvmArtifact<GivenAbi>,
  suite: SuiteName,
  libraries: Readonly<Record<string, string>>,
): Uint8Array {
  const standard: ArtifactCode | undefined =
    'evm' in Object(artifact) ? Object(artifact).evm : artifact
  if (!Array.isArray(artifact?.abi) || typeof codeTextOf(Object(standard)) !== 'string')
    throw invalid(
      'it needs "abi", and "bytecode" or "evm.bytecode". Select both in the output of solc',
    )
  const chosen = suite === 'guomi' ? artifact.guomi : standard
  if (chosen === undefined)
    throw invalid('its code hashes with keccak256, and this EVM with SM3. Use bcos-ts compile')
  const code = linkedCode(chosen, {
    libraries,
    toAddress: (given, key) => toAddress(`libraries.${key}`, given),
    refuse: invalid,
    missing: (name) =>
      `it needs the library ${name}. Deploy that, and pass its address in "libraries"`,
  })
  if (code.length === 0) throw invalid('it is an interface or an abstract contract')
  return code
}
