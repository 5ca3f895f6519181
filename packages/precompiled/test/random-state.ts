/** Random writes, deletions and reverts of a defined contract over several blocks, compared with a map. */
import { concatBytes } from '@bcos-ts/common'
import { defineContract, nativeAddress } from '@bcos-ts/precompiled'
import { decodeAbi, encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import * as fc from 'fast-check'
import { expect } from 'vitest'
import { type BlockWorld, World, type WorldInit } from './world.ts'

const contractAt = (address: number) =>
  defineContract({
    name: 'Notes',
    address,
    state: { notes: 'mapping(string => string)', Notes: 'string' },
    functions: {
      'put(string key, string note)'({ state }, key, note) {
        if (key === '') state.Notes.set(note)
        else if (note === '') state.notes.delete(key)
        else state.notes.set(key, note)
      },
      'get(string key) view returns (string)': ({ state }, key) =>
        key === '' ? state.Notes.get() : state.notes.get(key),
    },
  })

const ADDRESSES = [0x5100, 0x5101]
const KEYS = ['', 'a', 'A', 'a ', '🍎'.repeat(100)]
const write = fc.record({
  address: fc.constantFrom(...ADDRESSES),
  key: fc.constantFrom(...KEYS),
  note: fc.constantFrom('', 'x', '\0表', 'y'.repeat(300)),
  isReverted: fc.boolean(),
})

/** Two contracts with the same names keep their own values, whatever their callers revert. */
export async function expectRightState(init: WorldInit, seed: number): Promise<void> {
  const world = await new World({ ...init, custom: ADDRESSES.map(contractAt) }).start()
  const model = new Map<string, string>()
  const call = (block: BlockWorld, address: number, name: string, ...texts: string[]) => {
    const types = texts.map(() => 'string')
    const input = concatBytes(
      selectorOf(`${name}(${types.join()})`, world.suite),
      encodeAbi(types, texts),
    )
    const origin = 'a1'.repeat(20)
    const outcome = block.session.call({
      address: nativeAddress(address),
      input,
      origin,
      sender: origin,
    })
    if (outcome.type === 'failed') throw new Error(outcome.text)
    return outcome.output
  }
  const compare = (block: BlockWorld): void => {
    for (const address of ADDRESSES) {
      const notes = KEYS.map((key) => decodeAbi(['string'], call(block, address, 'get', key))[0])
      expect(notes).toEqual(KEYS.map((key) => model.get(address + key) ?? ''))
    }
  }
  for (const writes of await fc.sample(fc.array(write, { maxLength: 20, size: 'max' }), {
    seed,
    numRuns: 6,
  })) {
    await world.block((block) => {
      for (const { address, key, note, isReverted } of writes) {
        const savepoint = block.tables.savepoint()
        call(block, address, 'put', key, note)
        if (isReverted) block.tables.rollback(savepoint)
        else model.set(address + key, note)
        block.tables.endTransaction()
      }
      compare(block)
    })
    compare(world.open())
  }
}
