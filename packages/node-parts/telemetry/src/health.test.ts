import type { NodeService } from '@bcos-ts/protocol/ports'
import { expect, it } from 'vitest'
import { healthOf } from './health.ts'

it.each([
  ['observer', 'abc', 'abc', 0, undefined],
  ['observer', 'abc', 'ab', 0, '2 of 3 sealers connected'],
  ['observer', 'a', 'a', 0, undefined],
  ['observer', 'a', '', 0, '0 of 3 sealers connected'],
  ['sealer', 'ab', 'ab', 2, undefined],
  ['sealer', 'ab', 'ab', 3, 'too few sealers answer'],
])('%s with the peers %j, connected to %j, after %i timeouts: %s', (...row) => {
  const [role, peers, connected, viewTimeouts, problem] = row
  const status = {
    sealers: ['a', 'b', 'c'],
    isSealer: role === 'sealer',
    maxFaulty: 0,
    viewTimeouts,
  }
  const group = {
    id: 1,
    role: () => role,
    chain: { height: () => 7 },
    sync: { difference: () => undefined, isFarBehind: () => false, status: () => ({}) },
    consensus: { status: () => status },
  }
  const network = {
    isConnected: (id: string) => connected.includes(id),
    configuredPeers: () => peers.split(''),
  }
  expect(healthOf({ network, groups: () => [group] } as unknown as NodeService)).toEqual({
    isReady: problem === undefined,
    groups: [{ group: 1, block: 7, problem }],
  })
})
