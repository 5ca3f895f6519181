import { concatBytes } from '@bcos-ts/common'
import { describe, expect, it } from 'vitest'
import { Assembler, FRAGMENT_BYTES, Splitter } from './fragments.ts'

const messageOf = (bytes: number) => ({
  type: 7,
  payload: Uint8Array.from({ length: bytes }, (_, i) => i % 251),
})

describe('fragments', () => {
  it('give their message once, in any order and with repetitions', () => {
    const message = messageOf(2 * FRAGMENT_BYTES + 1)
    const fragments = new Splitter(0, concatBytes).split(message, [])
    const assembler = new Assembler()
    const results = [2, 2, 0, 1, 1, 0, 2].map((index) => assembler.add(fragments[index]!))
    expect(results.map((one) => one?.payload.join() === message.payload.join())).toEqual(
      results.map((_, i) => i === 3),
    )
    expect(assembler.isReceiving).toBe(false)
  })

  it('are sent again to their receiver only, which requests the missing ones', () => {
    const splitter = new Splitter(2 ** 32 - 1, concatBytes)
    const fragments = splitter.split(messageOf(3 * FRAGMENT_BYTES), ['a'])
    const assembler = new Assembler()
    assembler.add(fragments[1]!)
    expect([assembler.isReceiving, assembler.requests()]).toEqual([true, []])
    for (let beat = 0; beat < 4; beat++) assembler.onHeartbeat()
    const [request] = assembler.requests()
    expect(assembler.isReceiving).toBe(false)
    expect(splitter.requested(request!, 'a').map((one) => fragments.indexOf(one))).toEqual([0, 2])
    expect(splitter.requested(request!, 'b')).toEqual([])
  })

  it('of messages that never end take bounded memory', () => {
    const splitter = new Splitter(0, concatBytes)
    const assembler = new Assembler()
    const payload = new Uint8Array(8 << 20)
    for (let i = 0; i < 5; i++) assembler.add(splitter.split({ type: 7, payload }, [])[0]!)
    for (let beat = 0; beat < 2; beat++) assembler.onHeartbeat()
    expect(assembler.requests()).toHaveLength(2)
  })
})
