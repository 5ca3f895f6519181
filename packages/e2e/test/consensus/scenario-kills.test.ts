// @module-tag long
import { it, onTestFinished } from 'vitest'
import { killDuringGroupOperations } from './scenario/group-life.ts'
import { expectEqualChains, startNetwork } from './scenario/network.ts'
import { joinAndLeave, killDuringMembershipChanges } from './scenario/roles.ts'

it('a network of four processes comes through nodes that are killed while groups and members change', async () => {
  const network = await startNetwork()
  onTestFinished(() => network.chain.dispose())
  await joinAndLeave(network)
  await killDuringGroupOperations(network)
  await killDuringMembershipChanges(network)
  await expectEqualChains(5, network.members)
  await expectEqualChains(6, network.members.slice(0, 3))
})
