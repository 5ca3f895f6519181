// @module-tag system
import { numbersOf, startTwoChains } from '@bcos-ts/fixtures/relay/message-run'
import { relayAll } from '@bcos-ts/fixtures/relay/relay-all'
import { expect, it } from 'vitest'

it.each([
  ['standard', 'guomi'],
  ['guomi', 'guomi'],
] as const)(
  'messages arrive between a chain of suite %s and one of suite %s',
  async (...suites) => {
    const setting = await startTwoChains(1, suites)
    const { chains } = setting
    for (const { recorder } of chains) await recorder.send('send', 10)
    expect(await relayAll(chains)).toEqual([])
    const expected = { sent: 10, received: 9, answered: 10, refunded: 1, disorder: 0 }
    expect(await Promise.all(chains.map(numbersOf))).toEqual([expected, expected])
    await setting.stop()
  },
)
