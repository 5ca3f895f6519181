/**
 * Compiled contracts in the files of `bcos-ts compile`, Hardhat, Foundry, Remix and Truffle.
 * @module
 */
import { messageOf, parseJsonText } from '@bcos-ts/common/internal'
import type { SuiteName } from '@bcos-ts/crypto'
import { parseAbi } from '@bcos-ts/protocol/abi'
import {
  type Abi,
  type LooseAbi,
  type ArtifactCode,
  codeTextOf,
  linkedCode,
} from '@bcos-ts/protocol/internal/abi'
import { addressOf } from '../address.ts'
import { InvalidArtifactError } from '../errors.ts'

/** A contract with its code for the standard suite. */
export interface Artifact<TAbi extends LooseAbi = Abi> extends ArtifactCode {
  readonly contractName?: string
  readonly abi: TAbi
  /** The code for national chains, which only `bcos-ts compile` writes. */
  readonly guomi?: ArtifactCode
  /** Where the source uses a time unit. Only `bcos-ts compile` writes it: see `CompiledContract`. */
  readonly timeUnit?: string
  /** Whether the contract expects `block.timestamp` in milliseconds, so that its durations are not checked. */
  readonly countsMilliseconds?: boolean
}

/** The chain that code is for. */
export interface ArtifactCodeOptions {
  /** @default 'standard' */
  readonly suite?: SuiteName
  /** Addresses of deployed libraries, by full name such as `contracts/Fee.sol:Fee`, or by a name that only one of them has. */
  readonly libraries?: Readonly<Record<string, string>>
}

/** Checks the text of an artifact's file, or its imported content. Throws `SDK_INVALID_ARTIFACT` or `PROTOCOL_INVALID_ABI`. */
export function readArtifact(content: unknown): Artifact {
  let json = content
  try {
    if (typeof content === 'string') json = parseJsonText(content.trim())
  } catch (error) {
    throw new InvalidArtifactError('the artifact', `it is not JSON (${messageOf(error)})`)
  }
  const members: Partial<Artifact> & Partial<Record<'evm' | 'data', Partial<ArtifactCode>>> =
    Object(json)
  // The output of solc has the code in `evm`, and Remix in `data`.
  const {
    abi,
    contractName,
    bytecode = (members.evm ?? members.data)?.bytecode,
    linkReferences,
    guomi,
    timeUnit,
    countsMilliseconds,
  } = members
  if (
    !Array.isArray(abi) ||
    bytecode === undefined ||
    typeof codeTextOf({ bytecode }) !== 'string'
  ) {
    const reason =
      'it has no "abi" and "bytecode", as the files of bcos-ts compile, Hardhat and Foundry have'
    throw new InvalidArtifactError('the artifact', reason)
  }
  return {
    abi: parseAbi(JSON.stringify(abi)),
    bytecode,
    ...(typeof contractName === 'string' && { contractName }),
    ...(linkReferences && { linkReferences }),
    ...(guomi && { guomi }),
    ...(typeof timeUnit === 'string' && { timeUnit }),
    ...(countsMilliseconds === true && { countsMilliseconds }),
  }
}

/** The code to deploy, with the addresses of its libraries. Empty for an interface. Throws `SDK_INVALID_ARTIFACT`. */
export function artifactCode(
  artifact: Artifact<LooseAbi>,
  { suite = 'standard', libraries = {} }: ArtifactCodeOptions = {},
): Uint8Array {
  const refuse = (reason: string) =>
    new InvalidArtifactError(artifact.contractName ?? 'the artifact', reason)
  const code = suite === 'guomi' ? artifact.guomi : artifact
  if (code === undefined) {
    throw refuse(
      'its code hashes with keccak256, and this chain with SM3; compile it with bcos-ts compile, without --ethereum',
    )
  }
  return linkedCode(code, {
    libraries,
    toAddress: (given) => addressOf(given).slice(2),
    refuse,
    missing: (name) =>
      `it needs the address of the library ${name}; deploy that first, and link it with artifactCode`,
  })
}
