/**
 * Ethereum's contracts on chains before 2.6 (protocol/cryptography §2, protocol/native-contracts §12).
 * @module
 */
import { concatBytes, EMPTY_BYTES } from '@bcos-ts/common/internal'
import type { CryptoSuite, VersionRules } from '@bcos-ts/protocol'
import {
  type EthereumContract,
  type EthereumCrypto,
  leftPadded,
  recover,
  slice,
} from './ethereum-contract.ts'

/** The number of Ethereum's first precompiled contracts: ecrecover, sha256, ripemd160 and identity. */
const FIRST_CONTRACTS = 4

interface Chain {
  readonly crypto: EthereumCrypto
  readonly suite: CryptoSuite
  readonly rules: VersionRules
}

/** Ethereum's precompiled contracts as a chain of this format has them. `all` are the current contracts, starting with address 1. */
export function olderContracts(
  all: readonly EthereumContract[],
  chain: Chain,
): readonly EthereumContract[] {
  const { rules } = chain
  if (rules.revertsFailedEthereumContracts) return all
  if (rules.hasAllEthereumContracts) {
    return all.map((one) => ({ ...one, run: (input) => one.run(input) ?? EMPTY_BYTES }))
  }
  const own = ownCryptography(chain)
  return all
    .slice(0, FIRST_CONTRACTS)
    .map(({ run, work }, index) => ({ gas: () => 0n, work, run: own[index] ?? run }))
}

/** What replaces `ecrecover` and `sha256` on an older chain with national cryptography. */
function ownCryptography({ crypto, suite, rules }: Chain): readonly EthereumContract['run'][] {
  if (suite.name === 'standard' || rules.ethereumCrypto === 'ethereum') return []
  if (rules.ethereumCrypto === 'address of the chain') return [recover(crypto, suite.hash)]
  return [(input) => recoverSm2(input, suite), suite.hash]
}

/**
 * `ecrecover` for SM2. The input is message, public key (64 bytes), r and s, concatenated. A well-formed but invalid signature gives the
 * address of an all-zero key.
 */
function recoverSm2(input: Uint8Array, suite: CryptoSuite): Uint8Array {
  const signature = concatBytes(slice(input, 96, 64), slice(input, 32, 64))
  if (!suite.isWellFormed(signature)) return EMPTY_BYTES
  const key = suite.recover(signature, slice(input, 0, 32)) ?? new Uint8Array(64)
  return leftPadded(suite.address(key))
}
