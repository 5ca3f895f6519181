/**
 * What the banks try in order to choose who consents for a member.
 * @module
 */
import { sleep } from '@bcos-ts/common/internal'
import { privateKeyFromPem } from '@bcos-ts/crypto/key-file'
import { GROUP_MEMBERS_ADDRESS } from '@bcos-ts/protocol/internal'
import { consentDigest, encodeNodeList } from '@bcos-ts/protocol/internal/groups'
import { accountOf, NativeContract } from '@bcos-ts/sdk'
import { memberPath } from '@bcos-ts/shell/internal'
import { readSecretText, unlockMember } from '@bcos-ts/shell/internal/secrets'
import { admit, invitationsIn } from '../alliances.ts'
import type { Machine } from '../machine.ts'
import { time } from '../system.ts'
import { move, type Moves, type World } from '../world.ts'
import { voteIn } from './majority.ts'

async function rootSecretOf({ suite }: World, { folder }: Machine): Promise<Uint8Array> {
  await unlockMember(folder)
  const file = memberPath(folder, suite.name === 'guomi' ? 'guomiRootKey' : 'rootKey')
  return privateKeyFromPem(readSecretText(file)).secretKey
}

export const TRUSTEES: Moves = {
  /** The member has once used its root key in another alliance. `rival` hands in a list of nodes from there. */
  handInForeignList: move({
    weights: { votes: 1 },
    shapes: ['supplier', 'pair', 'guide'],
    draw: () => ({}),
    async take(world) {
      const { home, rival, suite } = world
      const secret = await rootSecretOf(world, home)
      const member = accountOf(secret, suite).address
      const nodes = ['ef'.repeat(64)]
      const list = encodeNodeList({ alliance: 'cd'.repeat(32), member, number: 999, nodes })
      const account = accountOf(await rootSecretOf(world, rival), suite)
      const contract = new NativeContract(
        { client: world.ledger(), account },
        GROUP_MEMBERS_ADDRESS,
      )
      const values = [list, suite.sign(consentDigest(list, suite), suite.keyPair(secret))]
      await world.attempt(() => contract.write({ signature: 'setNodes(string,bytes)', values }))
      const [row] = await contract.read({
        signature: 'nodeLists()',
        values: [],
        outputs: ['string'],
      })
      if (String(row).includes(list))
        world.report('consent', 'a group has a list of nodes of another alliance')
    },
  }),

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
