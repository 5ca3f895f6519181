/**
 * Methods that describe the rules of a chain, and the data that this node has of it.
 * @module
 */
import { crc32 } from 'node:zlib'
import { bigIntToBytes, concatBytes, to0x } from '@bcos-ts/common'
import { ETHEREUM_CHAIN_ID_KEY } from '@bcos-ts/protocol/internal/ethereum'
import type { JsonValue } from '@bcos-ts/protocol/json'
import { quantity } from '../views/format.ts'
import type { Context, Methods } from './context.ts'
import { EXTENSION_REMEDY, refused } from './errors.ts'
import { chainIdOf } from './settings.ts'
import { seconds } from './views.ts'

/** The precompiled contracts of Osaka, with the names of EIP-7910. */
const PRECOMPILES = {
  ECREC: 0x01,
  SHA256: 0x02,
  RIPEMD160: 0x03,
  ID: 0x04,
  MODEXP: 0x05,
  BN254_ADD: 0x06,
  BN254_MUL: 0x07,
  BN254_PAIRING: 0x08,
  BLAKE2F: 0x09,
  KZG_POINT_EVALUATION: 0x0a,
  BLS12_G1ADD: 0x0b,
  BLS12_G1MSM: 0x0c,
  BLS12_G2ADD: 0x0d,
  BLS12_G2MSM: 0x0e,
  BLS12_PAIRING_CHECK: 0x0f,
  BLS12_MAP_FP_TO_G1: 0x10,
  BLS12_MAP_FP2_TO_G2: 0x11,
  P256VERIFY: 0x1_00,
}

/**
 * The fork configuration for `eth_config`. The extension `ethereum` is the only fork. It starts with the chain, or after the block with the
 * deciding vote.
 */
function config({ group: { chain } }: Context): JsonValue {
  const setting = chain.systemConfig(ETHEREUM_CHAIN_ID_KEY)
  if (setting === undefined)
    throw refused(`this group follows no fork of Ethereum: ${EXTENSION_REMEDY}`)
  const vote =
    setting.enableNumber > 0 ? (chain.header(setting.enableNumber) ?? chain.head()) : undefined
  const time = vote === undefined ? 0n : BigInt(seconds(vote))
  const forks = vote === undefined ? [] : [bigIntToBytes(time, 8)]
  const addresses = Object.entries(PRECOMPILES).map(
    ([name, number]) => [name, to0x(bigIntToBytes(BigInt(number), 20))] as const,
  )
  const current = {
    activationTime: Number(time),
    // Blocks have no blobs. `baseFeeUpdateFraction` is a divisor, so it is not 0.
    blobSchedule: { baseFeeUpdateFraction: 1, max: 0, target: 0 },
    chainId: quantity(chainIdOf(chain)),
    forkId: to0x(bigIntToBytes(BigInt(crc32(concatBytes(chain.genesisHash(), ...forks))), 4)),
    precompiles: Object.fromEntries(addresses),
    systemContracts: {},
  }
  return { current, next: null, last: null }
}

/** Describes data that the node has from a block on, or not at all. */
function from(oldest: number | undefined): JsonValue {
  return oldest === undefined
    ? { disabled: true }
    : { disabled: false, oldestBlock: quantity(oldest) }
}

function capabilities({ group: { chain, inspector } }: Context): JsonValue {
  const first = chain.firstBlock()
  const blocks = from(first > 1 ? first : 0)
  return {
    head: { number: quantity(chain.height()), hash: to0x(chain.headHash()) },
    state: from(inspector?.oldestBlock()),
    tx: blocks,
    logs: blocks,
    receipts: blocks,
    blocks,
    stateproofs: from(undefined),
  }
}

export const descriptionMethods: Methods = {
  eth_config: { access: 'read', target: 'group', run: config },
  eth_capabilities: { access: 'read', target: 'group', run: capabilities },
}
