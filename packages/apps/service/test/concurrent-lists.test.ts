// @module-tag system
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { GROUP as group, type Members, startMembers } from '@bcos-ts/fixtures/service/members'
import { cancelLatest, interruptedAfter, runCommand } from '@bcos-ts/fixtures/service/run-command'
import { quickTime, write } from '@bcos-ts/fixtures/service/set-up'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { ListOptions } from '../src/commands/lists/pay.ts'
import { commands, type MemberContext, type ServiceClient } from '../src/internal.ts'
import { digestOf } from '../src/store/digest.ts'
import { payUnbatchedRow } from './unbatched-rows.ts'

let members: Members
let client: ServiceClient

const open = (): ServiceClient => members.open('bank', { parts: { time: quickTime } })

function run(
  name: string,
  content: string,
  options?: Partial<ListOptions>,
  context?: Partial<MemberContext>,
) {
  const { folder } = members.initOf('bank')
  const file = join(folder, name)
  writeFileSync(file, content)
  const all = { file, asset: 'cny', batch: undefined, isAgreed: true, ...options }
  return runCommand((opened) => commands.payList(opened, all), { client, folder, ...context })
}

const balance = async (): Promise<number> =>
  Number((await client.call('listBalances', { group, asset: 'cny' })).items[0]?.amount)

/** A list whose serial numbers begin with `prefix`. */
const numbered = (prefix: string, amounts: readonly number[]): string =>
  ['Payment ID,to,amount', ...amounts.map((one, at) => `${prefix}${at},shop,${one}`)].join('\n')

beforeAll(async () => {
  members = await startMembers(['bank', 'shop'], { isGuomi: true })
  client = open()
  await write(members.open('shop'), 'openAccount', { name: 'main' })
  await write(client, 'createAsset', { name: 'cny', decimals: 0, isPublic: true })
  await write(client, 'issue', { asset: 'cny', amount: '1000000' })
})
afterAll(() => members.stop())

/** Runs `meanwhile` when `count` rows of the list are paid, and the others wait. */
const beside = <T>(count: number, list: Parameters<typeof run>, meanwhile: () => Promise<T>) =>
  interruptedAfter(count, list[0], () => run(...list), meanwhile)

/** How much the task pays. */
async function paidBy(task: () => Promise<unknown>): Promise<number> {
  const before = await balance()
  await task()
  return before - (await balance())
}

const offeredIn = ({ text }: { readonly text: string }) => ({
  continued: /--continue (\w+)/.exec(text)?.[1],
})

it('a list stops if a legacy payment has paid its other row from a wrong column', async () => {
  const list: Parameters<typeof run> = [
    'c',
    'Payee;Value;Amount CNY\nshop;31;32\nshop;33;34',
    { batch: 'c', columns: 'receiver=A,amount=C' },
  ]
  await beside(1, list, () => cancelLatest(client, group))
  const { token: asset = '' } = await client.call('getAsset', { group, asset: 'cny' })
  const key = `list-${digestOf(['c', 'shop', '33', asset, '', undefined])}-1`
  await payUnbatchedRow(client, { to: 'shop', amount: '33', asset }, key)
  expect(await run(...list)).toEqual({
    exitCode: 2,
    text: expect.stringMatching(/Line 3 resembles 33 cny .* of release 0.2.0/),
  })
})

describe('a list whose rows still wait', { concurrent: false }, () => {
  it.each<[string, string, string, Partial<ListOptions>?]>([
    ['has another name', numbered('D', [41]), numbered('D', [41]), { batch: 'd' }],
    ['has other serial numbers', numbered('E', [42]), numbered('F', [42])],
    ['was saved by a spreadsheet', 'shop,43,,2027-03', 'shop,43,,Mar-27'],
    ['has an equal row', 'shop,44,,rent\nshop,45', 'shop,44,,rent\nshop,46'],
    ['spells an equal row otherwise', 'shop,47,,rent\nshop,48', 'shop,47,,Rent'],
    [
      'has one of its rows under a new name',
      'shop,49,,J\nshop,50',
      'shop,49,,J',
      { batch: 'urgent' },
    ],
  ])('stops another file that %s', async (name, own, other, options) => {
    const [first, second] = await beside(0, [`${name} 1`, own], () =>
      run(`${name} 2`, other, options),
    )
    expect([first.exitCode, second.exitCode]).toEqual([0, 2])
    expect(second.text).toMatch(/--continue.*is running. It goes on unless.*nothing was paid/s)
  })

  it('is resumed by the same rows in another order', async () => {
    const sorted = () => run('r', 'shop,52,,R2\nshop,51,,R1', {}, { waitSeconds: 0 })
    const [, second] = await beside(1, ['r', 'shop,51,,R1\nshop,52,,R2'], sorted)
    expect(second).toEqual({
      exitCode: 3,
      text: expect.stringContaining('Line 1, 52 cny to shop: not started'),
    })
    const { items } = await client.call('listBatches', { group })
    expect(items.filter(({ file }) => file === 'r')).toMatchObject([
      { state: 'finished', outcome: 'paid' },
    ])
  })

  it('is replaced by its corrected file', async () => {
    const before = await balance()
    const [first, second] = await beside(1, ['f', 'shop,53,,F1\nshop,5400,,F2'], () =>
      run('f', 'shop,53,,F1\nshop,54,,F2'),
    )
    expect(second).toEqual({ exitCode: 0, text: expect.stringContaining('replaces 1 row') })
    expect(first).toEqual({ exitCode: 1, text: expect.stringContaining('was replaced') })
    expect(before - (await balance())).toBe(107)
  })

  it('is replaced by a new export only with --continue', async () => {
    const amounts = [55, 56, 57]
    const again = async () =>
      run('h', numbered('H', amounts), offeredIn(await run('h', numbered('H', amounts))))
    expect(await paidBy(() => beside(1, ['g', numbered('G', amounts)], again))).toBe(168)
  })

  it.each([{}, { batch: 'w' }])(
    'is not cancelled unasked by other rows in a file of its name, with %j',
    async (options) => {
      const name = `w${Object.keys(options).length}`
      const [first, second] = await beside(0, [name, `shop,58,,${name}`, options], () =>
        run(name, 'shop,59,,V', options),
      )
      expect([first.exitCode, second.exitCode]).toEqual([0, 2])
    },
  )

  it('is not disturbed by other invoices of its name and receiver', async () => {
    const urgent = () => run('urgent', 'shop,71,,M1', { batch: 'm' })
    const results = await beside(1, ['long', 'shop,72,,M2\nshop,73,,M3', { batch: 'm' }], urgent)
    expect(results).toMatchObject([{ exitCode: 0 }, { exitCode: 0 }])
  })

  it('keeps its money from another list', async () => {
    const large = String((await balance()) - 60)
    const [, other] = await beside(0, ['first', 'shop,61,,first'], () =>
      run('second', `shop,${large},,second`),
    )
    expect(other).toEqual({ exitCode: 1, text: expect.stringContaining('is too low') })
  })
})

describe('lists of several commands', { concurrent: false }, () => {
  it('pay all files of one name, each from two commands at once', async () => {
    const before = await balance()
    const results = await Promise.all(
      [1, 2, 3, 1, 2, 3].map((one) =>
        run(`part${one}`, `shop,8${one}\n`.repeat(20), { batch: 'i' }),
      ),
    )
    expect(results.filter(({ exitCode }) => exitCode !== 0)).toEqual([])
    expect(before - (await balance())).toBe(20 * (81 + 82 + 83))
  })

  it('pay an equal row of two files once', async () => {
    const both = () =>
      Promise.all([run('x', 'shop,84,,X\nshop,85'), run('y', 'shop,84,,X\nshop,86')])
    expect([84 + 85, 84 + 86]).toContain(await paidBy(both))
  })
})
