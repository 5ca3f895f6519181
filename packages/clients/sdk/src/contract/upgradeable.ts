/**
 * Tells whether the events of a contract can change. A changed event has another first topic, which a filter of topics hides.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import type { Address, CryptoSuite } from '@bcos-ts/protocol'
import { firstInstruction } from '@bcos-ts/protocol/internal/abi'
import type { Client } from '../client/client.ts'
import { topicsOf } from './event-decoder.ts'

const [CALLCODE, DELEGATECALL] = [0xf2, 0xf4]
/** The lowest address of a custom native contract. The built-in contracts lie below. */
const FIRST_CUSTOM = '5100'.padStart(40, '0')

/** Whether the contract runs the code of another address, as each proxy does, or is a custom native one. */
export async function isUpgradeable(client: Client, address: Address): Promise<boolean> {
  const code = await client.getCode(address).catch((error: unknown) => {
    if (isBcosError(error, 'SDK_RPC_ERROR')) return undefined
    throw error
  })
  // If the client may not read the code, the contract counts as upgradeable.
  if (code === undefined) return true
  if (code.length === 0) return address >= FIRST_CUSTOM
  return firstInstruction(code, [CALLCODE, DELEGATECALL]) !== undefined
}

/** The events that a proxy of ERC-1967 emits itself. The ABI of its implementation may lack them. */
export const proxyTopicsOf = (suites: readonly CryptoSuite[]): readonly string[] =>
  topicsOf(
    ['Upgraded(address)', 'AdminChanged(address,address)', 'BeaconUpgraded(address)'],
    suites,
  )
