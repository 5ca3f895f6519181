/**
 * The slowest proposal that the limits of work allow in a group with the extension `ethereum`. Each row fills a block with
 * one kind of work, and scales its processor time to the limit of a block plus that of its last transaction.
 *
 *     pnpm --filter @bcos-ts/node bench:slowest [regular expression for names]
 */
import { bigIntToBytes, concatBytes, fromHex, isBcosError, toHex } from '@bcos-ts/common'
import { sha256 } from '@bcos-ts/crypto'
import { createNodeSuites, osakaCurves } from '@bcos-ts/crypto/node'
import { type BenchChain, benchChain } from '@bcos-ts/fixtures/node/bench-chain'
import {
  encodeBytes,
  encodeInteger,
  encodeList,
  GENESIS_DEFAULTS,
  type Transaction,
} from '@bcos-ts/protocol/internal'
import { EthereumTransaction } from '@bcos-ts/protocol/internal/ethereum'
import { createMemoryStorage } from '@bcos-ts/storage-crud'

/** (120 million + 100 million) / 120 million. */
const WITH_LAST_TRANSACTION = 220 / 120

const suite = (await createNodeSuites()).standard
const keys = suite.keyPair(new Uint8Array(32).fill(3))
const word = (value: bigint | number): string => toHex(bigIntToBytes(BigInt(value), 32))
const bytesOf = (text: string): Uint8Array => fromHex(text.replaceAll(' ', ''))

interface Workload {
  /** Repeated until the gas ends. The input is in memory. */
  readonly body: string
  readonly input?: string
  /** Of each transaction. Less lets the block end nearer to its limit. */
  readonly gas?: number
  readonly authorizations?: number
  /** Enough transactions to fill a block. @default 700 */
  readonly count?: number
  /** The code ends in time, so that its changes stay. */
  readonly isCommitted?: boolean
}

const LARGE = `7f${'fe'.repeat(31)}fd`
const times = (body: string, count = 50): string => `${body} `.repeat(count)
/** Operands that the compiler cannot know, and a result that it must keep. */
const arithmetic = (opcode: string, operands: string): Workload => ({
  body: `6040 51 6020 51 5f 51 ${times(`${operands} ${opcode} 18`)} 6060 52 50 50`,
  input: `${'fd'.repeat(32)}${'00'.repeat(15)}${'fb'.repeat(17)}${'f7'.repeat(32)}`,
})
const precompiled = (address: number, input: string, gas = 1_000_000, given = '5a'): Workload => ({
  body: `5f 5f 36 5f 61${address.toString(16).padStart(4, '0')} ${given} fa 50`,
  input,
  gas,
})
const modexp = (length: number, exponent: number, gas?: number): Workload =>
  precompiled(
    5,
    `${word(length)}${word(exponent)}${word(length)}${'fd'.repeat(length)}${'ff'.repeat(exponent)}${'fe'.repeat(length - 1)}ff`,
    gas,
  )

const curves = osakaCurves()
const FP = word(0) + word(7)
const G1 = toHex(curves.blsMapG1(fromHex(FP))!)
const G2 = toHex(curves.blsMapG2(fromHex(FP + FP))!)
const SCALAR = `2${'f'.repeat(63)}`
const BN_G1 = word(1) + word(2)
const BN_G2 =
  '198e9393920d483a7260bfb731fb5d25f1aa493335a9e71297e485b7aef312c21800deef121f1e76426a00665e5c4479674322d4f75edadd46debd5cd992f6ed090689d0585ff075ec9e99ad690c3395bc4b313370b38ef355acdadcd122975b12c85ea5db8c6deb4aab71808dcb408fe3d1e7690c43d37b4ce6cc0166fa7daa'
const BLS_GENERATOR =
  '97f1d3a73197d7942695638c4fa9ac0fc3688c4f9774b905a14e3a3f171bac586c55e83ff97a1aeffb3af00adb22c6bb'
const P256_GENERATOR =
  '6b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c2964fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5'
const KZG = `01${toHex(sha256(fromHex(BLS_GENERATOR))).slice(2)}${SCALAR}${SCALAR}${BLS_GENERATOR}${BLS_GENERATOR}`
const signature = suite.sign(fromHex(SCALAR), keys)
/** A number that no other turn of a loop has. */
const FRESH = '5a 5f 35 01 5f 52 6020 5f 20'

const WORKLOADS: Readonly<Record<string, Workload>> = {
  MUL: arithmetic('02', '82 81'),
  SDIV: arithmetic('05', '81 81'),
  SMOD: arithmetic('07', '81 81'),
  MULMOD: arithmetic('09', '82 83 82'),
  EXP: arithmetic('0a', '82 83'),
  SAR: arithmetic('1d', '80 6007'),
  CLZ: arithmetic('1e', '80'),
  'MLOAD, MSTORE': { body: `${LARGE} ${times('59 6000 02 52 59 6000 02 51')} 50` },
  CALLDATALOAD: { body: `5f ${times('6001 16 35')} 5f 52`, input: 'fd'.repeat(64) },
  'ADD, large': arithmetic('01', '80 83'),
  SLT: arithmetic('12', '80 83'),
  KECCAK256: { body: times('6041 5f 20 5f 52') },
  'KECCAK256, long': { body: '620fffff 5f 20 50', gas: 8_000_000 },
  MCOPY: { body: times('6020 5f 6001 5e') },
  TSTORE: { body: `${LARGE} 5a 02 80 5d` },
  'cold BALANCE': { body: `${LARGE} 5a 02 31 50` },
  'warm EXTCODEHASH': { body: times('30 3f 50') },
  'cold SLOAD': { body: `${FRESH} 54 50` },
  SSTORE: { body: `${FRESH} 80 55`, isCommitted: true },
  LOG: { body: times('5f 5f 5f 5f 5f 5f a4', 20), isCommitted: true },
  payments: { body: `5f 5f 5f 5f 6001 ${FRESH} 5f f1 50`, isCommitted: true },
  calls: { body: '5f 5f 5f 5f 30 5f fa 50' },
  'deep calls': { body: '5f 5f 36 5f 30 5a fa 00', gas: 5_000_000 },
  CREATE: { body: '6360015ff3 5f 52 6004 601c 5f f0 50', isCommitted: true },
  'JUMPDEST in init code': {
    body: '36 5f 5f f0 50',
    input: '5b'.repeat(50_000),
    gas: 2_100_000,
    count: 150,
  },
  'PUSH32 in init code': {
    body: '36 5f 5f f0 50',
    input: `${LARGE}50`.repeat(1500),
    gas: 2_100_000,
    count: 150,
  },
  'JUMPI in init code': {
    body: '36 5f 5f f0 50',
    input: '5f5f57'.repeat(16_000),
    gas: 2_100_000,
    count: 150,
  },
  JUMPDEST: { body: '5b'.repeat(60_000) },
  'native calls': { body: '5f 5f 5f 5f 611001 5a fa 50' },
  authorizations: { body: '00', authorizations: 200, count: 40, gas: 6_000_000, isCommitted: true },
  ecrecover: precompiled(
    1,
    `${SCALAR}${word(27 + signature[64]!)}${toHex(signature.subarray(0, 64))}`,
  ),
  sha256: precompiled(2, ''),
  'sha256, long': precompiled(2, '00'.repeat(20_000)),
  'ripemd160, long': precompiled(3, '00'.repeat(20_000)),
  'modexp, 8 bytes': modexp(8, 32),
  'modexp, 32 bytes': modexp(32, 32),
  'modexp, 32 bytes, short exponent': modexp(32, 4),
  'modexp, 40 bytes': modexp(40, 32),
  'modexp, long exponent': modexp(32, 1024),
  'modexp, 1024 bytes': modexp(1024, 1),
  'bn254 add': precompiled(6, BN_G1 + BN_G1, 100_000),
  'bn254 mul': precompiled(7, BN_G1 + SCALAR, 200_000),
  'bn254 pairing': precompiled(8, (BN_G1 + BN_G2).repeat(2), 300_000),
  blake2: precompiled(9, `00004000${'01'.repeat(209)}`, 200_000),
  'blake2, one round': precompiled(9, `00000001${'01'.repeat(209)}`, 200_000),
  KZG: precompiled(0x0a, KZG, 90_000, '61c350'),
  'BLS G1 add': precompiled(0x0b, G1 + G1, 100_000),
  'BLS G1 sum': precompiled(0x0c, G1 + SCALAR, 100_000),
  'BLS G2 add': precompiled(0x0d, G2 + G2, 100_000),
  'BLS G2 sum': precompiled(0x0e, G2 + SCALAR, 100_000),
  'BLS pairing': precompiled(0x0f, G1 + G2, 110_000),
  'BLS pairing, 4 pairs': precompiled(0x0f, (G1 + G2).repeat(4), 230_000),
  'BLS map to G1': precompiled(0x10, FP, 100_000),
  'BLS map to G2': precompiled(0x11, FP + FP, 100_000),
  'P-256': precompiled(0x100, SCALAR.repeat(3) + P256_GENERATOR, 100_000),
}

function signed(prefix: number, items: readonly Uint8Array[]): Uint8Array {
  const made = suite.sign(suite.hash(concatBytes(Uint8Array.of(prefix), encodeList(items))), keys)
  const parts = [made.subarray(64), made.subarray(0, 32), made.subarray(32, 64)]
  return encodeList([...items, ...parts.map((part) => encodeInteger(BigInt(`0x${toHex(part)}`)))])
}

function transactionOf(workload: Workload, to: string, nonce: number): Transaction {
  const { input = word(nonce * 2 ** 32), gas = 2_000_000, authorizations = 0 } = workload
  const delegations = Array.from({ length: authorizations }, (_, index) => {
    const items = [encodeInteger(0), encodeBytes(fromHex(to)), encodeInteger(0), encodeInteger(0)]
    // Each s recovers another account.
    return encodeList([
      ...items,
      encodeBytes(signature.subarray(0, 32)),
      encodeInteger(2n ** 250n + BigInt(nonce * 1000 + index)),
    ])
  })
  const call = [
    encodeBytes(fromHex(to)),
    encodeInteger(0),
    encodeBytes(fromHex(input)),
    encodeList([]),
  ]
  const items = [...[1, nonce, 0, 0, gas].map((one) => encodeInteger(one)), ...call]
  const type = authorizations === 0 ? 2 : 4
  const list = signed(type, authorizations === 0 ? items : [...items, encodeList(delegations)])
  const transaction = new EthereumTransaction(concatBytes(Uint8Array.of(type), list), suite)
  transaction.sender(suite)
  return transaction
}

async function deploy(chain: BenchChain, { body, isCommitted = false }: Workload): Promise<string> {
  const code = bytesOf(
    `36 5f 5f 37 5b ${body} ${isCommitted ? '620186a0 5a 11 6004 57' : '6004 56'}`,
  )
  const size = code.length.toString(16).padStart(4, '0')
  return chain.deploy(concatBytes(bytesOf(`61${size} 80 600a 5f 39 5f f3`), code))
}

async function processorMs(run: () => unknown): Promise<number> {
  const start = process.cpuUsage()
  await run()
  const { user, system } = process.cpuUsage(start)
  return (user + system) / 1000
}

async function measure(workload: Workload): Promise<number> {
  const genesis = {
    ...GENESIS_DEFAULTS,
    groupId: 1,
    sealers: ['ab'.repeat(64)],
    epochSealerCount: 1,
  }
  // The address of the first contract does not depend on its code.
  const probe = await benchChain(createMemoryStorage(), { genesis, crypto: suite })
  const balances = [[await probe.deploy(bytesOf('00')), 10n ** 18n] as const]
  const chain = await benchChain(createMemoryStorage(), {
    crypto: suite,
    genesis: { ...genesis, ethereum: { chainId: 1, balances } },
  })
  const to = await deploy(chain, workload)
  const transactions = Array.from({ length: workload.count ?? 700 }, (_, nonce) =>
    transactionOf(workload, to, nonce),
  )
  const block = {
    header: { ...chain.store.head(), number: 2 },
    transactions,
    receipts: [],
    signatures: [],
  }
  let count = 0
  const ms = await processorMs(() => {
    try {
      chain.executor.execute(block, { isWorkLimited: true })
    } catch (error) {
      if (!isBcosError(error) || error.details['scope'] !== 'block') throw error
      count = Number(error.details['index'])
    }
  })
  if (count === 0) throw new Error('the transactions did not fill the block')
  return workload.isCommitted === true
    ? processorMs(() => chain.mine(transactions.slice(0, count)))
    : ms
}

let slowest = 0
for (const [name, workload] of Object.entries(WORKLOADS)) {
  if (!new RegExp(process.argv[2] ?? '').test(name)) continue
  const ms = WITH_LAST_TRANSACTION * (await measure(workload))
  slowest = Math.max(slowest, ms)
  process.stdout.write(`${name.padEnd(36)}${ms.toFixed(0).padStart(6)} ms\n`)
}
process.stdout.write(`${'slowest proposal'.padEnd(36)}${slowest.toFixed(0).padStart(6)} ms\n`)
