// @module-tag system
import {
  fateOf,
  FUNDS,
  numberOf,
  type Side,
  startRestrictedChains,
  Status,
  user,
} from '@bcos-ts/fixtures/relay/restricted-chains'
import { expect, it, onTestFinished } from 'vitest'
import { ChainPort } from '../src/chain-port.ts'
import { Story } from './story.ts'

const COMMITTED = 3
const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, one) => sum + one, 0)

/** `BCOS_TS_RELAY_SEEDS=20` tries more stories. */
const SEEDS = Number(process.env['BCOS_TS_RELAY_SEEDS'] ?? 2)

for (let seed = 1; seed <= SEEDS; seed++) {
  it(
    `the supply is constant, a message takes effect at most once, and JointWrite is atomic: seed ${seed}`,
    { tags: seed === 1 ? [] : 'long' },
    async () => {
      const setting = await startRestrictedChains()
      onTestFinished(() => setting.stop())
      const { sides } = setting
      const total = async (read: (side: Side) => Promise<number>) =>
        sumOf(await Promise.all(sides.map(read)))
      const ofUser = () => total(({ token }) => numberOf(token, 'balanceOf', user.address))
      const ofHostile = () =>
        total(({ token, hostile }) => numberOf(token, 'balanceOf', hostile.address))

      const story = new Story(setting, seed)
      for (let step = 0; step < (seed === 1 ? 30 : 100); step++) {
        await story.step()
        expect(await ofUser(), `step ${step}`).toBeLessThanOrEqual(2 * FUNDS)
        expect(await ofHostile(), `step ${step}`).toBeLessThanOrEqual(2 * FUNDS)
      }
      await story.finish()

      for (const { chain } of sides) {
        const { sent, answered } = await new ChainPort(chain).progress(0)
        expect(answered).toBe(sent)
      }
      expect(await ofUser()).toBe(2 * FUNDS)
      // A contract that cuts its own transfer short destroys at most that amount.
      expect(await ofHostile()).toBeLessThanOrEqual(2 * FUNDS)
      expect(await ofHostile()).toBeGreaterThanOrEqual(2 * FUNDS - story.cuts)

      for (const { to, ...sent } of story.messages) {
        const [status, effects] = await fateOf(to, sent)
        expect(effects).toBe(status === Status.done ? 1 : 0)
      }
      for (const { side, number, tag } of story.writes) {
        const commits = (await numberOf(side.joint, 'stateOf', number)) === COMMITTED ? 1n : 0n
        for (const { hostile } of sides) {
          expect((await hostile.call('parts', tag)).slice(2)).toEqual([false, commits])
        }
      }
    },
  )
}
