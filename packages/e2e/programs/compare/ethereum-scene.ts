/** The contracts of Ethereum at 1 to 9, with input that ends near every border of a field, and with little gas. */
import { concatBytes, fromHex, toHex } from '@bcos-ts/common'
import { Chance } from '@bcos-ts/fixtures/evm-adapter/programs/generator'
import { type RunnerCall, runnerData } from '@bcos-ts/fixtures/node/call-runner'
import type { Address } from '@bcos-ts/protocol'
import { native } from './calls.ts'
import { BLOCK_SIZE } from './reference-node.ts'
import type { PlannedTransaction, Scene } from './scene.ts'
import type { SceneInit } from './scenes.ts'

const word = (value: bigint | number): string => BigInt(value).toString(16).padStart(64, '0')

/** Points of the curve alt_bn128: a generator of each group, and the negative of the first. */
const P = 21888242871839275222246405745257275088696311157297823662689037894645226208583n
const ONE = word(1) + word(2)
const MINUS_ONE = word(1) + word(P - 2n)
const TWIN =
  word(0x198e9393920d483a7260bfb731fb5d25f1aa493335a9e71297e485b7aef312c2n) +
  word(0x1800deef121f1e76426a00665e5c4479674322d4f75edadd46debd5cd992f6edn) +
  word(0x090689d0585ff075ec9e99ad690c3395bc4b313370b38ef355acdadcd122975bn) +
  word(0x12c85ea5db8c6deb4aab71808dcb408fe3d1e7690c43d37b4ce6cc0166fa7daan)

/** Rounds, state, message, offsets and the flag of the last block: EIP-152. */
const BLAKE2 = [
  '0000000c',
  '48c9bdf267e6096a3ba7ca8485ae67bb2bf894fe72f36e3cf1361d5f3af54fa5',
  'd182e6ad7f520e511f6c3e2b8c68059b6bbd41fbabd9831f79217e1319cde05b',
  '616263'.padEnd(256, '0'),
  '03'.padEnd(32, '0'),
  '01',
].join('')

const SIGNED =
  '456e9aea5e197a1f1af7a3e85a3212fa4049a3ba34c2289b4c860fc0b0c64ef3' +
  word(28) +
  '9242685bf161793cc25603c231bc2f568eb630ea16aa137d2664ac8038825608' +
  '4f8ae3bd7535248d0bd448298cc2e2071e56992d0774dc340c368ae950852ada'

/** Good input of each, with which border cases begin. */
const GOOD: readonly (readonly string[])[] = [
  [SIGNED],
  ['616263'],
  ['616263'],
  ['00112233'],
  [
    word(1) + word(1) + word(1) + '030507',
    word(32) + word(32) + word(32) + word(3) + word(P - 1n) + word(P),
    word(0) + word(0) + word(1) + '05',
    word(1) + word(33) + word(2) + 'ff'.repeat(36),
    word(65) + word(2) + word(65) + 'a7'.repeat(132),
  ],
  [ONE + ONE, ONE + MINUS_ONE, word(0) + word(0) + ONE],
  [ONE + word(3), ONE + word(P), ONE + word(2n ** 256n - 1n)],
  [ONE + TWIN + MINUS_ONE + TWIN, ONE + TWIN, word(0) + word(0) + TWIN],
  [BLAKE2],
]
const LENGTHS = [
  0, 1, 3, 4, 5, 31, 32, 33, 63, 64, 65, 95, 96, 97, 127, 128, 129, 159, 160, 191, 192, 193, 212,
  213, 214, 383, 384, 385, 576,
]
/** Words that stand where a length, a coordinate or a flag is expected. */
const ODD_WORDS = [
  0n,
  1n,
  27n,
  28n,
  29n,
  64n,
  65n,
  1024n,
  1025n,
  P - 1n,
  P,
  2n ** 32n,
  2n ** 64n,
  2n ** 255n,
  2n ** 256n - 1n,
]
const GAS = [
  1, 15, 18, 59, 60, 72, 84, 149, 150, 600, 720, 2999, 3000, 5999, 6000, 45_000, 79_000, 113_000,
  200_000,
]

/** Rounds of BLAKE2 that take minutes and that the gas limit of a transaction still pays for, at one gas each. */
const SLOW_ROUNDS = { min: 1_000_000, max: 300_000_000 }

export class EthereumScene implements Scene {
  readonly #chance: Chance
  readonly #runner: Address
  #left: number

  constructor({ seed, runner }: SceneInit, blocks: number) {
    this.#chance = new Chance(seed)
    this.#runner = runner
    this.#left = blocks
  }

  next(): readonly PlannedTransaction[] | undefined {
    if (this.#left === 0) return undefined
    this.#left -= 1
    return Array.from({ length: BLOCK_SIZE }, () => this.#transaction())
  }

  #transaction(): PlannedTransaction {
    const chance = this.#chance
    const direct = this.#call()
    // A C++ node reads the first four bytes of every transaction.
    if (direct.data.length >= 4 && chance.oneIn(4)) {
      if (isSlow(direct)) return this.#run([{ ...direct, gas: Math.max(...GAS) }])
      return { label: labelOf(direct), to: direct.to, data: direct.data }
    }
    const calls = Array.from({ length: 1 + chance.below(4) }, () => {
      const kind = chance.of(['call', 'static', 'delegate'] as const)
      // All that is left would be gone with the first failure.
      return { ...this.#call(), kind, gas: chance.of(GAS) }
    })
    return this.#run(calls)
  }

  #run(calls: readonly RunnerCall[]): PlannedTransaction {
    return {
      label: `run{ ${calls.map(labelOf).join('; ')} }`,
      to: this.#runner,
      data: runnerData(calls),
    }
  }

  #call(): RunnerCall {
    const chance = this.#chance
    const number = 1 + chance.below(9)
    const good = fromHex(chance.of(GOOD[number - 1] ?? ['']))
    return { to: native(number), data: this.#changed(good) }
  }

  #changed(good: Uint8Array): Uint8Array {
    const chance = this.#chance
    const draw = chance.below(6)
    if (draw === 0) return good
    if (draw === 1) return resized(good, Math.max(0, good.length - 2 + chance.below(5)))
    if (draw === 2) return resized(good, chance.of(LENGTHS))
    if (draw === 3) {
      const changed = good.slice()
      changed[chance.below(changed.length)] = chance.below(256)
      return changed
    }
    const changed = resized(good, Math.max(good.length, 32))
    const place = 32 * chance.below(Math.floor(changed.length / 32))
    changed.set(fromHex(word(chance.of(ODD_WORDS))), place)
    return changed
  }
}

function isSlow({ to, data }: RunnerCall): boolean {
  if (to !== native(9)) return false
  const rounds = new DataView(data.buffer, data.byteOffset).getUint32(0)
  return rounds >= SLOW_ROUNDS.min && rounds <= SLOW_ROUNDS.max
}

function resized(bytes: Uint8Array, length: number): Uint8Array {
  return concatBytes(bytes, new Uint8Array(length)).slice(0, length)
}

function labelOf({ to, data, gas, kind = 'call' }: RunnerCall): string {
  return `${kind} ${Number(`0x${to}`)} ${toHex(data)}${gas === undefined ? '' : ` with ${gas} gas`}`
}
