import { expect } from 'vitest'
import { ChainPort, type RelayChain } from '../src/chain-port.ts'
import { relay } from '../src/relay-round.ts'
import { findRoutes } from '../src/routes.ts'

/** Relays until nothing is left. Returns the reasons of refusals. */
export async function relayAll(chains: readonly RelayChain[]): Promise<readonly string[]> {
  const routes = await findRoutes(chains.map((chain) => new ChainPort(chain)))
  expect(routes).toHaveLength(2)
  const refusals: string[] = []
  for (let isIdle = false; !isIdle;) {
    isIdle = true
    for (const route of routes) {
      const result = await relay(route)
      refusals.push(...result.refusals)
      if (result.messages + result.answers > 0) isIdle = false
    }
  }
  return refusals
}
