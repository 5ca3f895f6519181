import { ManualClock } from '@bcos-ts/common/internal/testing'
import { HIDDEN_ASSET_ADDRESS } from '@bcos-ts/protocol/internal/hidden'
import { expect, it } from 'vitest'
import { HiddenOrder } from './hidden-order.ts'

it('lets a hanging request delay only its own payer, and only for a second', async () => {
  const clock = new ManualClock()
  const order = new HiddenOrder(clock)
  const begun: string[] = []
  const send = (name: string, payer: number, answer: Promise<void>) =>
    order.run({ to: HIDDEN_ASSET_ADDRESS, data: new Uint8Array(68).fill(payer) }, () => {
      begun.push(name)
      return answer
    })
  void send('hanging', 1, new Promise(() => {}))
  const later = ['second', 'third'].map((name) => send(name, 1, Promise.resolve()))
  await send('other', 2, Promise.resolve())
  expect(begun).toEqual(['hanging', 'other'])
  clock.advance(1000)
  await Promise.all(later)
  expect(begun.slice(2)).toEqual(['second', 'third'])
})
