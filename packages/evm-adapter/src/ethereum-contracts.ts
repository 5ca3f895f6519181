import { bigIntToBytes, bytesToBigInt, EMPTY_BYTES } from '@bcos-ts/common'
import type { Address } from '@bcos-ts/protocol'
import type { EthereumContracts } from '@bcos-ts/protocol/ports'
import {
  type EthereumContract,
  type EthereumCrypto,
  leftPadded,
  recover,
  slice,
  WORD_BYTES,
  wordAt,
} from './ethereum-contract.ts'
import { olderContracts } from './older-ethereum-contracts.ts'

const PAIR_BYTES = 192
const BLAKE2_BYTES = 213

/** The number of rounds, in the first four bytes. Shorter input costs nothing and then fails. */
const blake2Gas = (input: Uint8Array): bigint =>
  input.length < 4 ? 0n : bytesToBigInt(input.subarray(0, 4))

const words = (input: Uint8Array): bigint => BigInt(Math.ceil(input.length / WORD_BYTES))

interface ModexpInput {
  readonly baseLength: bigint
  readonly exponentLength: bigint
  readonly modulusLength: bigint
}

const modexpLengths = (input: Uint8Array): ModexpInput => ({
  baseLength: wordAt(input, 0),
  exponentLength: wordAt(input, 1),
  modulusLength: wordAt(input, 2),
})

function multiplicationComplexity(x: bigint): bigint {
  if (x <= 64n) return x * x
  if (x <= 1024n) return (x * x) / 4n + 96n * x - 3072n
  return (x * x) / 16n + 480n * x - 199_680n
}

const bitLength = (value: bigint): bigint => (value === 0n ? 0n : BigInt(value.toString(2).length))

/** EIP-198. */
function modexpGas(input: Uint8Array): bigint {
  const { baseLength, exponentLength, modulusLength } = modexpLengths(input)
  const headLength = exponentLength < 32n ? exponentLength : 32n
  const isBeyond = baseLength > BigInt(input.length)
  const head = isBeyond
    ? 0n
    : bytesToBigInt(slice(input, 96 + Number(baseLength), Number(headLength)))
  const headBits = head === 0n ? 0n : bitLength(head) - 1n
  const adjusted = exponentLength <= 32n ? headBits : 8n * (exponentLength - 32n) + headBits
  const larger = baseLength > modulusLength ? baseLength : modulusLength
  return (multiplicationComplexity(larger) * (adjusted > 1n ? adjusted : 1n)) / 20n
}

function power(base: bigint, exponent: bigint, modulus: bigint): bigint {
  let result = 1n % modulus
  let square = base % modulus
  for (let rest = exponent; rest > 0n; rest >>= 1n) {
    if ((rest & 1n) === 1n) result = (result * square) % modulus
    square = (square * square) % modulus
  }
  return result
}

/** The gas price has limited the lengths by now. */
function modexp(input: Uint8Array): Uint8Array {
  const lengths = modexpLengths(input)
  const modulusLength = Number(lengths.modulusLength)
  if (modulusLength === 0 && lengths.baseLength === 0n) return EMPTY_BYTES
  const baseLength = Number(lengths.baseLength)
  const exponentLength = Number(lengths.exponentLength)
  const base = bytesToBigInt(slice(input, 96, baseLength))
  const exponent = bytesToBigInt(slice(input, 96 + baseLength, exponentLength))
  const modulus = bytesToBigInt(slice(input, 96 + baseLength + exponentLength, modulusLength))
  return bigIntToBytes(modulus === 0n ? 0n : power(base, exponent, modulus), modulusLength)
}

const pairingGas = (input: Uint8Array): bigint =>
  45_000n + 34_000n * BigInt(Math.floor(input.length / PAIR_BYTES))

/** Gas, and work as a multiple of it. The gas of these contracts assumes native code. */
function priced(gas: EthereumContract['gas'], factor: number): Omit<EthereumContract, 'run'> {
  return { gas, work: (input) => factor * Number(gas(input)) }
}

/** The gas of small numbers covers neither the steps of a long exponent nor reading it. */
function modexpWork(input: Uint8Array): number {
  const { baseLength, exponentLength, modulusLength } = modexpLengths(input)
  if (baseLength === 0n && modulusLength === 0n) return 0
  const exponent = Number(exponentLength)
  return (
    Number(modexpGas(input)) + exponent * (200 + exponent) + 20 * Number(baseLength + modulusLength)
  )
}

function contracts(crypto: EthereumCrypto): readonly EthereumContract[] {
  return [
    { ...priced(() => 3000n, 5), run: recover(crypto) },
    { ...priced((input) => 60n + 12n * words(input), 3), run: crypto.sha256 },
    {
      ...priced((input) => 600n + 120n * words(input), 1),
      run: (input) => leftPadded(crypto.ripemd160(input)),
    },
    { ...priced((input) => 15n + 3n * words(input), 1), run: (input) => input.slice() },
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

/** ecrecover, sha256, ripemd160, identity, modexp, alt_bn128 add, mul and pairing, blake2 F. */
export function ethereumContracts(crypto: EthereumCrypto): EthereumContracts {
  const all = contracts(crypto)
  return {
    ...byAddress(all),
    ofChain: (suite, rules) => byAddress(olderContracts(all, { crypto, suite, rules })),
  }
}

function byAddress(list: readonly EthereumContract[]): EthereumContracts {
  const known = new Map<Address, EthereumContract>(
    list.map((one, index) => [String(index + 1).padStart(40, '0'), one]),
  )
  return {
    has: (address) => known.has(address),
    gas: (address, input) => known.get(address)?.gas(input) ?? 0n,
    work: (address, input) => known.get(address)?.work(input) ?? 0,
    run: (address, input) => known.get(address)?.run(input),
  }
}
