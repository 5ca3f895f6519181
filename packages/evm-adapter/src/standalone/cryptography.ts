import { blake2F, decodeBlake2FInput } from '@bcos-ts/crypto/blake2f'
import { bn254Add, bn254Multiply, bn254Pairing } from '@bcos-ts/crypto/bn254'
/**
 * The cryptography of an EVM without a node. It runs in browsers too.
 * @module
 */
import {
  createStandardSuite,
  type CryptoSuite,
  portableEcdsa,
  portableKeccak256,
  ripemd160,
  sha256,
} from '@bcos-ts/crypto/internal'
import { wasmKeccak256 } from '@bcos-ts/crypto/wasm'
import type { EthereumContracts } from '@bcos-ts/protocol/ports'
import { MissingCurvesError } from '../errors.ts'
import type { OsakaCrypto } from '../ethereum-contract.ts'
import { ethereumContracts } from '../ethereum-contracts.ts'

/** The standard suite. It hashes in WebAssembly where the platform allows that. */
export function defaultSuite(): CryptoSuite {
  return createStandardSuite({
    keccak256: wasmKeccak256() ?? portableKeccak256,
    ecdsa: portableEcdsa,
  })
}

/** The precompiled contracts of both sets of rules. They use the standard suite on national chains too. */
export function precompiledContracts(
  standard: CryptoSuite,
  curves: OsakaCrypto = curvesOnDemand(),
): EthereumContracts {
  return ethereumContracts({
    keccak256: standard.hash,
    sha256,
    ripemd160,
    recoverSecp256k1: (signature, digest) => standard.recover(signature, digest),
    bn254Add,
    bn254Mul: bn254Multiply,
    bn254Pairing,
    blake2F: (input) => {
      const decoded = decodeBlake2FInput(input)
      return decoded && blake2F(decoded)
    },
    osaka: curves,
  })
}

function curvesOnDemand(): OsakaCrypto {
  let loaded: OsakaCrypto | undefined
  const curves = (): OsakaCrypto => (loaded ??= loadCurves())
  return {
    verifyKzg: (input) => curves().verifyKzg(input),
    verifyP256: (input) => curves().verifyP256(input),
    blsAddG1: (input) => curves().blsAddG1(input),
    blsAddG2: (input) => curves().blsAddG2(input),
    blsSumG1: (input) => curves().blsSumG1(input),
    blsSumG2: (input) => curves().blsSumG2(input),
    blsMapG1: (input) => curves().blsMapG1(input),
    blsMapG2: (input) => curves().blsMapG2(input),
    blsPairing: (input) => curves().blsPairing(input),
  }
}

/** Loads the curves of Osaka at run time. An import of the entry for Node.js would break every bundle for a browser. */
function loadCurves(): OsakaCrypto {
  try {
    const { process } = Object(globalThis)
    const load = process.getBuiltinModule('node:module').createRequire(Object(import.meta).url)
    const { osakaCurves }: { osakaCurves: () => OsakaCrypto } = load('@bcos-ts/crypto/node')
    return osakaCurves()
  } catch (error) {
    throw new MissingCurvesError(error)
  }
}
