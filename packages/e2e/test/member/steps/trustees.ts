/**
 * What the banks try in order to choose who consents for a member.
 * @module
 */
import { sleep } from '@bcos-ts/common'
import { admit, invitationsIn } from '../alliances.ts'
import { time } from '../system.ts'
import { move, type Moves } from '../world.ts'
import { voteIn } from './majority.ts'

export const TRUSTEES: Moves = {
  /** The only bank admits a regulator that it runs itself. A supplier joins later with a recovery file, and chooses nobody. */
  plantRegulator: move({
    weights: { votes: 3, names: 1 },
    shapes: ['supplier'],
    isHeavy: true,
    draw: (random) => ({ isInvitedFirst: random.chance(0.5) }),
    async take(world, { isInvitedFirst }) {
      const [puppet, newcomer] = [world.machine('puppet'), world.machine('newcomer')]
      const [{ rival }, impostor] = [world, world.machine('impostor')]
      const invite = async (what: string): Promise<string> =>
        invitationsIn(await rival.must(`alliance invite ${what}`))[0] ?? ''
      const early = isInvitedFirst ? await invite('newcomer --participant') : undefined
      await admit(puppet, { name: 'audit', invitation: await invite('audit --regulator') }, [rival])
      const invitation = early ?? (await invite('newcomer --participant'))
      await admit(newcomer, { name: 'newcomer', invitation }, [rival])
      // Its agent tells the alliance who can consent.
      await sleep(time, 6000)
      if (await voteIn(world, impostor, 'newcomer --new-key', [rival, puppet]))
        world.report('consent', 'the banks have replaced a member through their own regulator')
      for (const one of [impostor, newcomer, puppet]) await one.destroy()
    },
  }),
}
