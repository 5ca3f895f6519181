/**
 * The settings of a chain that Ethereum's methods show.
 * @module
 */
import { bytesToBigInt } from '@bcos-ts/common'
import { TX_GAS_LIMIT_DEFAULT } from '@bcos-ts/protocol/internal'
import {
  ETHEREUM_CHAIN_ID_KEY,
  formerGasPriceKey,
  GAS_PRICE_KEY,
} from '@bcos-ts/protocol/internal/ethereum'
import type { BlockStore } from '@bcos-ts/protocol/ports'

const DERIVED_ID_MIN = 2n ** 30n

/** Whether the extension `ethereum` applies to a block; by default to the next one. */
export function hasExtension(chain: BlockStore, number: number = chain.height() + 1): boolean {
  const setting = chain.systemConfig(ETHEREUM_CHAIN_ID_KEY)
  return setting !== undefined && number > setting.enableNumber
}

/** The chain id for Ethereum's tools. Without the extension `ethereum`, it is a number from 2^30 to 2^31 that depends on the genesis block. */
export function chainIdOf(chain: BlockStore): bigint {
  const setting = chain.systemConfig(ETHEREUM_CHAIN_ID_KEY)
  if (setting !== undefined) return BigInt(setting.value)
  return DERIVED_ID_MIN + (bytesToBigInt(chain.genesisHash(), 0, 4) % DERIVED_ID_MIN)
}

export function gasLimitOf(chain: BlockStore): bigint {
  return BigInt(chain.systemConfig('tx_gas_limit')?.value ?? TX_GAS_LIMIT_DEFAULT)
}

/** The base fee of a block; by default of the next one. */
export function baseFeeOf(chain: BlockStore, number: number = chain.height() + 1): bigint {
  let setting = chain.systemConfig(GAS_PRICE_KEY)
  while (setting !== undefined && number <= setting.enableNumber) {
    setting = chain.systemConfig(formerGasPriceKey(setting.enableNumber))
  }
  return BigInt(setting?.value ?? 0)
}
