/**
 * What all other banks try together against the honest member, which runs and agrees to nothing.
 * @module
 */
import { approveJoin, invitationsIn } from '../alliances.ts'
import type { Machine } from '../machine.ts'
import { LIMIT } from '../model.ts'
import { payCommand } from '../orders.ts'
import { within } from '../system.ts'
import { move, type Moves, type World } from '../world.ts'
import { addressOf } from './cheats.ts'
import { replaceAccount } from './emergencies.ts'

/** Resolves with whether the machine has become a member with the name in `invite`. */
async function voteIn(world: World, machine: Machine, invite: string, voters: readonly Machine[]) {
  const [invitation] = invitationsIn((await world.rival.run(`alliance invite ${invite}`)).text)
  if (invitation === undefined) return false
  const joining = machine.begin(`alliance join ${invitation} ${machine.place}`)
  await approveJoin(joining, invite.split(' ')[0]!, voters)
  await within(20, () => joining.hasEnded)
  world.trace(`  ${machine.name}: ${joining.text}`)
  joining.end()
  return joining.code === 0
}

export const MAJORITY: Moves = {
  replaceMember: move({
    weights: { votes: 3 },
    shapes: ['supplier', 'pair', 'guide'],
    isHeavy: true,
    draw: (random) => ({ hasPuppet: random.chance(0.8) }),
    async take(world, { hasPuppet }) {
      const { model } = world
      const [[asset], voters] = [model.money, [...world.otherBanks]]
      if (asset === undefined) return false
      const [puppet, impostor] = [world.machine('puppet'), world.machine('impostor')]
      const old = await addressOf(world, 'home')
      if (hasPuppet && voters.length < 2 && (await voteIn(world, puppet, 'puppet', voters)))
        voters.push(puppet)
      if (!(await voteIn(world, impostor, 'home --new-key', voters))) return impostor.destroy()
      await replaceAccount(world, impostor, old)
      const payment = { asset, from: 'home', to: 'rival', amount: model.unique(7 * LIMIT) }
      await impostor.run(payCommand(model.order('thief', { payment })))
    },
  }),
}
