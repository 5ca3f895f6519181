import { concatBytes } from '@bcos-ts/common'
import { findProgram } from '@bcos-ts/common/internal/files'
import { type CryptoSuite, ripemd160, sha256, sm3 } from '@bcos-ts/crypto'
import { blake2F, decodeBlake2FInput } from '@bcos-ts/crypto/blake2f'
import { type NodeSuites, osakaCurves } from '@bcos-ts/crypto/node'
import { vrfProofToHash, vrfVerify } from '@bcos-ts/crypto/vrf'
import { type EthereumCrypto, ethereumContracts } from '@bcos-ts/evm-adapter'
import {
  builtInContracts,
  createNativeContracts,
  hiddenTransferContracts,
  type NativeContract,
  type NativeCrypto,
} from '@bcos-ts/precompiled'
import {
  hiddenClaimReader,
  type VotedFunction,
  votedFunctionsOf,
} from '@bcos-ts/precompiled/internal'
import {
  createBn254Contracts,
  createHiddenTransferVerifier,
  createPrivacyVerifier,
  type HiddenTransferVerifier,
} from '@bcos-ts/privacy'
import { DEFAULT_RULES, type VersionRules } from '@bcos-ts/protocol/internal'
import type { EthereumContracts, NativeContracts } from '@bcos-ts/protocol/ports'
import type { ProofVerifier } from '@bcos-ts/workers/internal'
import { FeatureNotOfferedError } from './errors.ts'

/** The native contracts of a chain. */
export interface ChainContracts {
  readonly native: NativeContracts
  readonly ethereum: EthereumContracts
  /**
   * Module in which threads provide the same contracts. It calls `serveLane`. Without it, blocks are executed on one
   * thread.
   */
  readonly laneEntry?: URL
  /** The custom contracts among `native`. */
  readonly custom?: readonly NativeContract[]
  /** The verifier of the hidden payments of `native`. Without it, each proof is verified alone when it is executed. */
  readonly proofs?: ProofVerifier
}

/** The program that all threads of a node run. It imports the module of parts. It is `undefined` in a bundle, which lacks it. */
const THREAD_ENTRY = findProgram(() => new URL('./threads/thread.js', import.meta.url))

/** The program of a node's threads, for a feature that cannot do without it. Throws `NODE_FEATURE_NOT_OFFERED` in a bundle. */
export function threadEntry(feature: string): URL {
  if (THREAD_ENTRY !== undefined) return THREAD_ENTRY
  throw new FeatureNotOfferedError('@bcos-ts/node', {
    feature,
    reason: 'a bundle lacks the programs of threads',
    remedy: 'install the packages beside the bundle, and build it with --external:@bcos-ts/*',
  })
}

/** The contracts of a 2.9 chain, and those of a module of parts. */
export function contractsOfParts(
  suites: NodeSuites,
  parts: { readonly contracts?: readonly NativeContract[] | undefined } = {},
): ChainContracts {
  return chainContracts(suites, parts.contracts, THREAD_ENTRY)
}

/** The contracts of a 2.9 chain, and custom ones at 0x5001 to 0xffff. */
export function chainContracts(
  suites: NodeSuites,
  custom: readonly NativeContract[] = [],
  laneEntry: URL | undefined = custom.length === 0 ? THREAD_ENTRY : undefined,
): ChainContracts {
  return { ...threadContracts(suites, custom), ...(laneEntry !== undefined && { laneEntry }) }
}

/** The contracts of one thread. A lane passes the `verdicts` of its group, so that it verifies no proof again. */
export function threadContracts(
  suites: NodeSuites,
  custom: readonly NativeContract[],
  verdicts?: SharedArrayBuffer,
): ChainContracts {
  const hidden = createHiddenTransferVerifier(verdicts)
  return {
    native: createNativeContracts({ builtIn: builtInOf(suites, hidden), extensions: custom }),
    ethereum: ethereumContracts(ethereumCrypto(suites)),
    custom,
    proofs: { ...hidden, claimReader: (suite) => hiddenClaimReader(hidden, suite) },
  }
}

function builtInOf(suites: NodeSuites, hidden: HiddenTransferVerifier): readonly NativeContract[] {
  const crypto: NativeCrypto = {
    keccak256: suites.standard.hash,
    sm3,
    verifySm2: (signature, message, publicKey) =>
      suites.guomi.verify(concatBytes(signature, publicKey), message, publicKey),
    verifyVrf: ({ publicKey, input, proof }) =>
      vrfVerify(publicKey, input, proof) ? vrfProofToHash(proof) : undefined,
  }
  return [...builtInContracts(crypto, createPrivacyVerifier()), ...hiddenTransferContracts(hidden)]
}

/** The functions on which the people of a closed group vote. */
export function votedFunctions(suites: NodeSuites): readonly VotedFunction[] {
  return votedFunctionsOf(builtInOf(suites, createHiddenTransferVerifier()))
}

/** Hash function of state roots (protocol/state §4). */
export function stateHashOf(
  suite: CryptoSuite,
  { hashesStateWithSha256 }: VersionRules = DEFAULT_RULES,
): (message: Uint8Array) => Uint8Array {
  return hashesStateWithSha256 && suite.name === 'standard' ? sha256 : suite.hash
}

/** The cryptography of Ethereum's precompiled contracts, which is Ethereum's own on guomi chains too (protocol/cryptography §2). */
function ethereumCrypto(suites: NodeSuites): EthereumCrypto {
  const bn254 = createBn254Contracts()
  return {
    keccak256: suites.standard.hash,
    sha256,
    ripemd160,
    recoverSecp256k1: (signature, digest) => suites.standard.recover(signature, digest),
    osaka: osakaCurves(),
    bn254Add: bn254.add,
    bn254Mul: bn254.multiply,
    bn254Pairing: bn254.pairing,
    blake2F: (input) => {
      const decoded = decodeBlake2FInput(input)
      return decoded === undefined ? undefined : blake2F(decoded)
    },
  }
}
