/**
 * The precompiled contracts of Osaka, at 0x01 to 0x11 and 0x100. `node/bench/slowest-block.ts` measures their factors of work.
 * @module
 */
import { bigIntToBytes, concatBytes, EMPTY_BYTES, equalBytes } from '@bcos-ts/common/internal'
import {
  type EthereumContract,
  type EthereumCrypto,
  LARGEST_S,
  type OsakaCrypto,
  priced,
  recover,
  slice,
  WORD_BYTES,
  wordAt,
} from './ethereum-contract.ts'
import { modexp, osakaModexpGas } from './modexp.ts'

const SECP256K1_ORDER = 2n * LARGEST_S + 1n
const BLS_ORDER = 0x73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001n
const BLOB_ELEMENTS = 4096n
const KZG_VERSION = 1
const BLS_PAIR_BYTES = 384

/** The price of each term in a sum of 1, 2, ... multiples of points in G1, in thousandths (EIP-2537). Longer sums have the last one. */
const G1_DISCOUNTS = [
  1000, 949, 848, 797, 764, 750, 738, 728, 719, 712, 705, 698, 692, 687, 682, 677, 673, 669, 665,
  661, 658, 654, 651, 648, 645, 642, 640, 637, 635, 632, 630, 627, 625, 623, 621, 619, 617, 615,
  613, 611, 609, 608, 606, 604, 603, 601, 599, 598, 596, 595, 593, 592, 591, 589, 588, 586, 585,
  584, 582, 581, 580, 579, 577, 576, 575, 574, 573, 572, 570, 569, 568, 567, 566, 565, 564, 563,
  562, 561, 560, 559, 558, 557, 556, 555, 554, 553, 552, 551, 550, 549, 548, 547, 547, 546, 545,
  544, 543, 542, 541, 540, 540, 539, 538, 537, 536, 536, 535, 534, 533, 532, 532, 531, 530, 529,
  528, 528, 527, 526, 525, 525, 524, 523, 522, 522, 521, 520, 520, 519,
]
const G2_DISCOUNTS = [
  1000, 1000, 923, 884, 855, 832, 812, 796, 782, 770, 759, 749, 740, 732, 724, 717, 711, 704, 699,
  693, 688, 683, 679, 674, 670, 666, 663, 659, 655, 652, 649, 646, 643, 640, 637, 634, 632, 629,
  627, 624, 622, 620, 618, 615, 613, 611, 609, 607, 606, 604, 602, 600, 598, 597, 595, 593, 592,
  590, 589, 587, 586, 584, 583, 582, 580, 579, 578, 576, 575, 574, 573, 571, 570, 569, 568, 567,
  566, 565, 563, 562, 561, 560, 559, 558, 557, 556, 555, 554, 553, 552, 552, 551, 550, 549, 548,
  547, 546, 545, 545, 544, 543, 542, 541, 541, 540, 539, 538, 537, 537, 536, 535, 535, 534, 533,
  532, 532, 531, 530, 530, 529, 528, 528, 527, 526, 526, 525, 524, 524,
]

type Run = EthereumContract['run']

const word = (value: bigint): Uint8Array => bigIntToBytes(value, WORD_BYTES)

/** A contract with a fixed price and a fixed length of input. It fails for input of another length. */
function fixed(bytes: number, gas: bigint, factor: number, run: Run): EthereumContract {
  return {
    ...priced(() => gas, factor),
    run: (input) => (input.length === bytes ? run(input) : undefined),
  }
}

/** A contract whose input is one or more items of this length, and whose price depends on their number. */
function listed(
  bytes: number,
  gas: (count: number) => number,
  factor: number,
  run: Run,
): EthereumContract {
  return {
    ...priced((input) => BigInt(gas(Math.floor(input.length / bytes))), factor),
    run: (input) => (input.length > 0 && input.length % bytes === 0 ? run(input) : undefined),
  }
}

/** A contract that sums multiples of points. Our sums get no cheaper with their length, so their work has no discount. */
function sum(
  bytes: number,
  { price, discounts }: { readonly price: number; readonly discounts: readonly number[] },
  factor: number,
  run: Run,
): EthereumContract {
  const gas = (count: number): number =>
    Math.floor((count * price * (discounts[Math.min(count, discounts.length) - 1] ?? 0)) / 1000)
  return {
    ...listed(bytes, gas, factor, run),
    work: (input) => factor * price * Math.floor(input.length / bytes),
  }
}

/** An `ecrecover` that also accepts a high s: such a signature has the signer of its mirror image. */
function recoverAny(crypto: EthereumCrypto): Run {
  const recoverLow = recover(crypto)
  return (input) => {
    const [v, s] = [wordAt(input, 1), wordAt(input, 3)]
    if (s <= LARGEST_S || s >= SECP256K1_ORDER || (v !== 27n && v !== 28n)) return recoverLow(input)
    const mirrored = slice(input, 0, 4 * WORD_BYTES)
    mirrored.set(word(27n + 28n - v), WORD_BYTES)
    mirrored.set(word(SECP256K1_ORDER - s), 3 * WORD_BYTES)
    return recoverLow(mirrored)
  }
}

/** The contract for the KZG point evaluation of EIP-4844. */
function evaluatePoint({ sha256 }: EthereumCrypto, { verifyKzg }: OsakaCrypto): Run {
  return (input) => {
    const versionedHash = sha256(input.subarray(96, 144)).with(0, KZG_VERSION)
    const isValid =
      equalBytes(versionedHash, input.subarray(0, WORD_BYTES)) &&
      verifyKzg(input.subarray(WORD_BYTES))
    return isValid ? concatBytes(word(BLOB_ELEMENTS), word(BLS_ORDER)) : undefined
  }
}

/** The precompiled contracts of Osaka, by address. `older` are the contracts of 2.x, starting with address 1. */
export function osakaContracts(
  older: readonly EthereumContract[],
  crypto: EthereumCrypto,
  curves: OsakaCrypto,
): ReadonlyMap<number, EthereumContract> {
  const kept = (address: number, factor: number, base = 0): readonly [number, EthereumContract] => {
    const { gas, run } = older[address - 1]!
    return [address, { gas, run, work: (input) => base + factor * Number(gas(input)) }]
  }
  const verifyP256: Run = (input) =>
    input.length === 160 && curves.verifyP256(input) ? word(1n) : EMPTY_BYTES
  return new Map([
    [0x01, { ...priced(() => 3000n, 5), run: recoverAny(crypto) }],
    kept(0x02, 4),
    kept(0x03, 1),
    kept(0x04, 1),
    [0x05, { ...priced(osakaModexpGas, 12), run: modexp }],
    kept(0x06, 40),
    kept(0x07, 40),
    kept(0x08, 40),
    kept(0x09, 50, 1500),
    [0x0a, fixed(192, 50_000n, 160, evaluatePoint(crypto, curves))],
    [0x0b, fixed(256, 375n, 100, curves.blsAddG1)],
    [0x0c, sum(160, { price: 12_000, discounts: G1_DISCOUNTS }, 100, curves.blsSumG1)],
    [0x0d, fixed(512, 600n, 100, curves.blsAddG2)],
    [0x0e, sum(288, { price: 22_500, discounts: G2_DISCOUNTS }, 100, curves.blsSumG2)],
    [0x0f, listed(BLS_PAIR_BYTES, (pairs) => 37_700 + 32_600 * pairs, 100, curves.blsPairing)],
    [0x10, fixed(64, 5500n, 100, curves.blsMapG1)],
    [0x11, fixed(128, 23_800n, 100, curves.blsMapG2)],
    [0x100, { ...priced(() => 6900n, 40), run: verifyP256 }],
  ])
}
