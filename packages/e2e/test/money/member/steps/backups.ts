/**
 * Complete backups between other steps, so that a recovery finds blocks and a journal that are out of date.
 * @module
 */
import { PASSPHRASE } from '../machine.ts'
import { move, type Moves, type World } from '../world.ts'

export async function recoverMachine({ home, report }: World): Promise<void> {
  const said = await home.must(`recover ${home.recoveryFile} ${PASSPHRASE}`)
  if (/Left out|lacks its history|has another block/.test(said))
    report('progress', 'a recovery does not use an intact backup', said)
}

export const BACKUPS: Moves = {
  backUp: move({
    weights: { losses: 3, orders: 0.5 },
    draw: () => ({}),
    take: async ({ home }) => void (await home.must('alliance backup')),
  }),
}
