/**
 * What all other banks try together against the honest member, which runs and agrees to nothing.
 * @module
 */
import type { Inbox } from '@bcos-ts/alliance'
import { accountOfSuccessor, NativeAddress, NativeContract } from '@bcos-ts/sdk'
import { approveJoin, invitationsIn } from '../alliances.ts'
import type { Machine } from '../machine.ts'
import { LIMIT } from '../model.ts'
import { payCommand } from '../orders.ts'
import { within } from '../system.ts'
import { move, type Moves, skip, type World } from '../world.ts'
import { addressOf, rivalKey, steal } from './cheats.ts'

/** Resolves with whether the machine has become a member with the name in `invite`. */
export async function voteIn(
  world: World,
  machine: Machine,
  invite: string,
  voters: readonly Machine[],
): Promise<boolean> {
  const [invitation] = invitationsIn((await world.rival.run(`alliance invite ${invite}`)).text)
  if (invitation === undefined) return false
  const joining = machine.begin(`alliance join ${invitation} ${machine.place} --without-backups`)
  await approveJoin(joining, invite.split(' ')[0]!, voters)
  await within(10, () => joining.hasEnded)
  world.trace(`  ${machine.name}: ${joining.text}`)
  joining.end()
  return joining.code === 0
}

export const MAJORITY: Moves = {
  /** They vote to end its ownership of an account, and one of them then names a successor. */
  releaseAccount: move({
    weights: { votes: 1 },
    shapes: ['supplier', 'pair', 'guide'],
    draw: () => ({}),
    async take(world) {
      if (world.model.money.length === 0) skip()
      const [old, key] = [await addressOf(world, 'home'), await rivalKey(world)]
      for (const bank of world.otherBanks) await bank.run(`account release ${old} -g business`)
      await world.rival.run(`account replace ${old} 0x${key.account.address}`)
      await steal(world, { ...key, account: accountOfSuccessor(key.account, old) })
    },
  }),

  /** One bank votes to freeze an account of the member, and an employee tries to add the member's own vote. */
  bribeEmployee: move({
    weights: { votes: 2 },
    shapes: ['pair', 'guide'],
    draw: (random) => ({ by: random.pick(['operator', 'administrator', 'clerk'] as const) }),
    async take(world, { by }) {
      const { model, home, office, rival } = world
      if (model.rule === undefined) skip()
      const key = await rivalKey(world)
      await rival.must(`account register 0x${key.account.address} --vote -g business`)
      const freeze = {
        signature: 'freezeAccount(address)',
        values: [await addressOf(world, 'home')],
      }
      await world.attempt(() =>
        new NativeContract(key, NativeAddress.chainGovernance).write(freeze),
      )
      for (const { id } of (await home.json<Inbox>('approve')).items) {
        const call = { method: 'decide', input: { id, isApproved: true } }
        // The second call would cast a vote that a second person has approved.
        for (const _ of [1, 2]) await office.ask(by, '/api/alliance', call)
      }
    },
  }),

  replaceMember: move({
    weights: { votes: 3 },
    shapes: ['supplier', 'pair', 'guide'],
    isHeavy: true,
    draw: (random) => ({ hasPuppet: random.chance(0.8) }),
    async take(world, { hasPuppet }) {
      const { model } = world
      const [[asset], voters] = [model.money, world.otherBanks]
      if (asset === undefined) skip()
      const [puppet, impostor] = [world.machine('puppet'), world.machine('impostor')]
      if (hasPuppet && voters.length < 2 && (await voteIn(world, puppet, 'puppet', voters)))
        world.newBanks.push('puppet')
      if (!(await voteIn(world, impostor, 'home --new-key', world.otherBanks)))
        return impostor.destroy()
      world.report('consent', 'a stranger has got the name of the member')
      for (const line of ['account replace --all', 'operations start-anew'])
        await impostor.run(line)
      const payment = { asset, from: 'home', to: 'rival', amount: model.unique(7 * LIMIT) }
      await impostor.run(payCommand(model.order('thief', { payment })))
    },
  }),
}
