import { bytesToBigInt } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import type { Address } from '@bcos-ts/protocol'
import { addressOfNumber } from '@bcos-ts/protocol/internal/contracts'
import type { EthereumContracts } from '@bcos-ts/protocol/ports'
import {
  type EthereumContract,
  type EthereumCrypto,
  leftPadded,
  priced,
  recover,
  slice,
  WORD_BYTES,
} from './ethereum-contract.ts'
import { modexp, modexpGas, modexpWork } from './modexp.ts'
import { olderContracts } from './older-ethereum-contracts.ts'
import { osakaContracts } from './osaka-contracts.ts'

const PAIR_BYTES = 192
const BLAKE2_BYTES = 213

/** The gas of BLAKE2 F: the number of rounds, in the first four bytes. Shorter input costs nothing and then fails. */
const blake2Gas = (input: Uint8Array): bigint =>
  input.length < 4 ? 0n : bytesToBigInt(input.subarray(0, 4))

const words = (input: Uint8Array): bigint => BigInt(Math.ceil(input.length / WORD_BYTES))

const pairingGas = (input: Uint8Array): bigint =>
  45_000n + 34_000n * BigInt(Math.floor(input.length / PAIR_BYTES))

function contracts(crypto: EthereumCrypto): readonly EthereumContract[] {
  return [
    { ...priced(() => 3000n, 5), run: recover(crypto) },
    { ...priced((input) => 60n + 12n * words(input), 3), run: crypto.sha256 },
    {
      ...priced((input) => 600n + 120n * words(input), 1),
      run: (input) => leftPadded(crypto.ripemd160(input)),
    },
    { ...priced((input) => 15n + 3n * words(input), 1), run: (input) => new Uint8Array(input) },
    { gas: modexpGas, work: modexpWork, run: modexp },
    { ...priced(() => 150n, 40), run: (input) => crypto.bn254Add(slice(input, 0, 128)) },
    { ...priced(() => 6000n, 40), run: (input) => crypto.bn254Mul(slice(input, 0, 96)) },
    {
      ...priced(pairingGas, 40),
      run: (input) => (input.length % PAIR_BYTES === 0 ? crypto.bn254Pairing(input) : undefined),
    },
    {
      ...priced(blake2Gas, 40),
      run: (input) => (input.length === BLAKE2_BYTES ? crypto.blake2F(input) : undefined),
    },
  ]
}

/**
 * Ethereum's precompiled contracts: ecrecover, sha256, ripemd160, identity, modexp, alt_bn128 add, mul and pairing, blake2 F. With
 * `crypto.osaka`, groups with the extension `ethereum` get those of Osaka.
 */
export function ethereumContracts(crypto: EthereumCrypto): EthereumContracts {
  const all = contracts(crypto)
  const osaka = crypto.osaka && byAddress(osakaContracts(all, crypto, crypto.osaka))
  const withOsaka = osaka && { ofEthereum: () => osaka }
  return {
    ...byAddress(fromOne(all)),
    ...withOsaka,
    ofChain: (suite, rules) => ({
      ...byAddress(fromOne(olderContracts(all, { crypto, suite, rules }))),
      ...withOsaka,
    }),
  }
}

const fromOne = (list: readonly EthereumContract[]): ReadonlyMap<number, EthereumContract> =>
  new Map(list.map((one, index) => [index + 1, one]))

function byAddress(byNumber: ReadonlyMap<number, EthereumContract>): EthereumContracts {
  const known = new Map<Address, EthereumContract>(
    Array.from(byNumber, ([number, one]) => [addressOfNumber(number), one]),
  )
  return {
    has: (address) => known.has(address),
    gas: (address, input) => known.get(address)?.gas(bytesArgument(input, 'input')) ?? 0n,
    work: (address, input) => known.get(address)?.work(bytesArgument(input, 'input')) ?? 0,
    run: (address, input) => known.get(address)?.run(bytesArgument(input, 'input')),
  }
}
