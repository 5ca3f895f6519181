// @module-tag long
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { systemClock } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/fixtures/crypto/fast-suites'
import {
  killRelay,
  startRelay,
  startTwoChains,
  type TestChain,
  type TwoChains,
} from '@bcos-ts/fixtures/relay/message-run'
import { relayAll } from '@bcos-ts/fixtures/relay/relay-all'
import { encodeAbi } from '@bcos-ts/protocol/abi'
import { Contract, generateAccount } from '@bcos-ts/sdk'
import { compileContract } from '@bcos-ts/solidity'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { compiledContract } from '../src/index.ts'

const HERE = 2n ** 256n - 1n
const COMMITTED = 3n
const CANCELLED = 4n
const HOUR_MS = 3_600_000
const POLL = { timeout: 200_000, interval: 50 }

interface End {
  readonly chain: TestChain
  readonly joint: Contract
  readonly seats: Contract
}

let setting: TwoChains
let one: End
let other: End
beforeAll(async () => {
  setting = await startTwoChains()
  one = await deploy(setting.chains[0])
  other = await deploy(setting.chains[1])
})
afterAll(() => setting.stop())

async function deploy(chain: TestChain): Promise<End> {
  const { client, account, messenger } = chain
  const { abi, code } = await compiledContract('JointWrite')
  const joint = await Contract.deploy({ client, account, abi }, code, [messenger])
  const source = await readFile(join(import.meta.dirname, 'Seats.sol'), 'utf8')
  const made = compileContract({ sources: new Map([['Seats.sol', source]]), main: 'Seats.sol' })
  const init = { client, account, abi: made.abi }
  return { chain, joint, seats: await Contract.deploy(init, made.code, [joint.address]) }
}

const inMs = (ms: number): number => Math.floor(systemClock.nowMs()) + ms
const seat = (number: number): Uint8Array => encodeAbi(['uint256'], [number])

/** Books a seat on each chain together. The first chain decides. */
async function book(here: number, there: number, deadline = inMs(HOUR_MS)): Promise<bigint> {
  const { joint, seats, chain } = one
  const { values } = await joint.send('begin', deadline)
  const number = BigInt(String(values[0]))
  await joint.send('add', number, HERE, joint.address, seats.address, seat(here))
  const [peer, target] = [other.joint.address, other.seats.address]
  await joint.send('add', number, chain.channel, peer, target, seat(there))
  await joint.send('complete', number)
  return number
}

const stateOf = async (number: bigint) => (await one.joint.call('stateOf', number))[0]
const count = async ({ seats }: End, name: 'reserved' | 'booked') =>
  Number((await seats.call(name))[0])
const reserved = async () => [await count(one, 'reserved'), await count(other, 'reserved')]

it('both chains are written, or none, while relays are killed', async () => {
  const numbers: bigint[] = []
  // The last two seats are taken on the other chain.
  for (const there of [0, 1, 2, 3, 0, 1]) numbers.push(await book(numbers.length, there))
  expect(await reserved()).toEqual([6, 0])

  const { chains } = setting
  let relay = startRelay(chains)
  await expect.poll(() => count(other, 'reserved'), POLL).toBeGreaterThan(0)
  await killRelay(relay)
  relay = startRelay(chains)
  await expect.poll(() => stateOf(numbers[0] ?? 0n), POLL).toBe(COMMITTED)
  await killRelay(relay)
  relay = startRelay(chains)
  await expect.poll(reserved, POLL).toEqual([0, 0])
  await killRelay(relay)

  const states = await Promise.all(numbers.map(stateOf))
  expect(states).toEqual([...Array<bigint>(4).fill(COMMITTED), CANCELLED, CANCELLED])
  expect([await count(one, 'booked'), await count(other, 'booked')]).toEqual([4, 4])
  expect(await one.seats.call('isBooked', 4)).toEqual([false])
})

it('everybody can cancel a write after its deadline, when the other chain does not answer', async () => {
  const number = await book(20, 20, inMs(20_000))
  const stranger = one.joint.as(generateAccount(standardSuite))
  const cancel = async () => (await stranger.transact('cancel', number)).status
  await expect.poll(cancel, POLL).toBe(0)
  expect(await stateOf(number)).toBe(CANCELLED)
  expect(await reserved()).toEqual([0, 0])
  // The other chain learns about it when it is reached again.
  expect(await relayAll(setting.chains)).toEqual([])
  expect(await reserved()).toEqual([0, 0])
  expect(await book(20, 20)).toBe(number + 1n)
  expect(await relayAll(setting.chains)).toEqual([])
  expect(await stateOf(number + 1n)).toBe(COMMITTED)
})

it('a write has four parts at most, and its decision reaches all of them', async () => {
  const { joint, chain } = one
  const { values } = await joint.send('begin', inMs(HOUR_MS))
  const add = (place: number) =>
    joint.send(
      'add',
      ...[String(values[0]), chain.channel].map(BigInt),
      other.joint.address,
      other.seats.address,
      seat(place),
    )
  for (const place of [40, 41, 42, 43]) await add(place)
  await expect(add(44)).rejects.toThrow(/too many parts/)
  await joint.send('complete', BigInt(String(values[0])))
  const before = await count(other, 'booked')
  expect(await relayAll(setting.chains)).toEqual([])
  expect((await count(other, 'booked')) - before).toBe(4)
})

it('everybody can repeat a decision that a contract has not carried out', async () => {
  const { joint, seats } = one
  const number = BigInt(String((await joint.send('begin', inMs(HOUR_MS))).values[0]))
  await joint.send('add', number, HERE, joint.address, seats.address, seat(50))
  await seats.send('close', true)
  const { events } = await joint.send('complete', number)
  const id = events.find(({ name }) => name === 'Unfinished')!.args['id']!
  const stranger = joint.as(generateAccount(standardSuite))
  await expect(stranger.send('repeat', id)).rejects.toThrow(/not carried out/)
  await seats.send('close', false)
  await stranger.send('repeat', id)
  expect(await seats.call('isBooked', 50)).toEqual([true])
  await expect(stranger.send('repeat', id)).rejects.toThrow(/not carried out/)
})

it('only the writer changes a write, and only before its decision', async () => {
  const number = await book(30, 30)
  const stranger = one.joint.as(generateAccount(standardSuite))
  await expect(stranger.send('cancel', number)).rejects.toThrow(/not before the deadline/)
  await expect(stranger.send('complete', number)).rejects.toThrow(/not an open write/)
  await one.joint.send('cancel', number)
  await expect(one.joint.send('cancel', number)).rejects.toThrow(/decided already/)
  // The other chain prepares, and then learns the decision.
  expect(await relayAll(setting.chains)).toEqual([])
  expect(await reserved()).toEqual([0, 0])
  expect(await other.seats.call('isBooked', 30)).toEqual([false])
  await expect(one.seats.send('commitWrite', new Uint8Array(32))).rejects.toThrow(/not reserved/)
})
