// @module-tag system
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { ListOptions } from '../src/commands/lists/pay.ts'
import { digestOf } from '../src/commands/pending-key.ts'
import { commands, ServiceClient } from '../src/internal.ts'
import { GROUP as group, type Members, startMembers } from './members.ts'
import { interruptedAfter, runCommand } from './run-command.ts'
import { write } from './support.ts'

let members: Members
let client: ServiceClient

function run(name: string, content: string, options?: Partial<ListOptions>, by = client) {
  const { folder } = members.initOf('bank')
  const file = join(folder, name)
  writeFileSync(file, content)
  const all = { file, asset: 'cny', batch: undefined, isAgreed: true, ...options }
  return runCommand((desk) => commands.payList(desk, all), { client: by, folder })
}

const balance = async (): Promise<number> =>
  Number((await client.call('listBalances', { group, asset: 'cny' })).items[0]?.amount)

/** A list whose serial numbers begin with `prefix`. */
const numbered = (prefix: string, amounts: readonly number[]): string =>
  ['Payment ID,to,amount', ...amounts.map((one, at) => `${prefix}${at},shop,${one}`)].join('\n')

/** Orders rows as `pay --list` of 0.2.0 does, which continues after a refused row. */
async function payAsFormerCommand(batch: string, amounts: readonly number[]): Promise<void> {
  const { token: asset = '' } = await client.call('getAsset', { group, asset: 'cny' })
  await Promise.allSettled(
    amounts.map(String).map((amount) => {
      const key = `list-${digestOf([batch, 'shop', amount, asset, '', undefined])}-1`
      return write(client, 'pay', { to: 'shop', amount, asset }, key)
    }),
  )
}

beforeAll(async () => {
  members = await startMembers(['bank', 'shop'], { isGuomi: true })
  client = members.open('bank')
  await write(members.open('shop'), 'openAccount', { name: 'main' })
  await write(client, 'createAsset', { name: 'cny', decimals: 0, isPublic: true })
  await write(client, 'issue', { asset: 'cny', amount: '1000000' })
})
afterAll(() => members.stop())

describe('a list beside another command', { concurrent: false }, () => {
  it.each([0, 1])('repeats no row that 0.2.0 pays after %i of its own', async (count) => {
    const [amounts, batch, before] = [[10 + count, 20 - count], `a${count}`, await balance()]
    const by = interruptedAfter(count, client, () => payAsFormerCommand(batch, amounts))
    const { exitCode, text } = await run(batch, numbered(batch, amounts), { batch }, by)
    expect([exitCode, before - (await balance())]).toEqual([0, 30])
    expect(text).toContain(`2 rows: ${count} paid, ${2 - count} paid before.`)
  })

  it('pays each row once if 0.2.0 orders it at the same moment', async () => {
    const [amounts, before] = [Array.from({ length: 40 }, (_, at) => 100 + at), await balance()]
    let former: Promise<void> | undefined
    const by = interruptedAfter(0, client, async () => {
      former = payAsFormerCommand('b', amounts.toReversed())
      await client.call('getAsset', { group, asset: 'cny' })
    })
    expect(await run('b', numbered('B', amounts), { batch: 'b' }, by)).toMatchObject({
      exitCode: 0,
    })
    await former
    expect(before - (await balance())).toBe(4780)
  })

  it('stops if 0.2.0 pays its other rows from a wrong column', async () => {
    const [list, before] = ['Payee;Value;Amount CNY\nshop;31;32\nshop;33;34', await balance()]
    const options = { batch: 'c', columns: 'receiver=A,amount=C' }
    const by = interruptedAfter(1, client, () => payAsFormerCommand('c', [31, 33]))
    const { exitCode, text } = await run('c', list, options, by)
    expect([exitCode, before - (await balance())]).toEqual([3, 32 + 33])
    expect(text).toMatch(/nothing more was paid.*may have paid line 3 .*1 paid, 1 not ordered/s)
    expect(await run('c', list, options)).toMatchObject({ exitCode: 2 })
  })

  it.each<[string, string, string, Partial<ListOptions>?]>([
    ['has another name', numbered('D', [41]), numbered('D', [41]), { batch: 'd' }],
    ['has other serial numbers', numbered('E', [42]), numbered('F', [42])],
    ['was saved by a spreadsheet', 'shop,43,,2027-03', 'shop,43,,Mar-27'],
    ['has an equal row', 'shop,44,,rent\nshop,45', 'shop,44,,rent\nshop,46'],
    ['spells an equal row otherwise', 'shop,47,,rent\nshop,48', 'shop,47,,Rent'],
  ])('stops if a list that %s is paid first', async (name, own, other, options) => {
    let left = 0
    const by = interruptedAfter(0, client, async () => {
      await run(`${name} 1`, other, options)
      left = await balance()
    })
    const { exitCode, text } = await run(`${name} 2`, own, {}, by)
    expect([exitCode, await balance()]).toEqual([2, left])
    expect(text).toContain('nothing was paid')
  })

  it('repeats no row if a new export continues it while it runs', async () => {
    const [amounts, before] = [[51, 52, 53], await balance()]
    const by = interruptedAfter(1, client, async () => {
      const { text } = await run('h', numbered('H', amounts))
      await run('h', numbered('H', amounts), { continued: /--continue (\w+)/.exec(text)?.[1] })
    })
    const { text } = await run('g', numbered('G', amounts), {}, by)
    expect(before - (await balance())).toBe(156)
    expect(text).toContain('nothing more was paid')
  })

  it.each([
    { name: 'another', paid: 'shop,61\n', open: 'shop,62', batch: 'rest', sum: 123 },
    { name: 'the same', paid: 'shop,63\n', open: 'shop,64', batch: undefined, sum: 127 },
  ])(
    'asks about its open row that another file pays under $name key',
    async ({ name, paid, open, batch, sum }) => {
      const before = await balance()
      const by = interruptedAfter(1, client, () => run(`rest ${sum}`, open, { batch }))
      const { exitCode, text } = await run(name, paid + open, {}, by)
      expect([exitCode, before - (await balance())]).toEqual([3, sum])
      expect(text).toContain('--continue')
    },
  )

  it.each([0, 1])(
    'asks despite its name if another list pays an equal row after %i',
    async (count) => {
      const [batch, before] = [`j${count}`, await balance()]
      const list = `shop,65,,${batch}\nshop,66,,${batch}`
      const by = interruptedAfter(count, client, () =>
        run(`urgent ${batch}`, `shop,66,,${batch}`, { batch: `urgent${batch}` }),
      )
      const { text } = await run(batch, list, { batch }, by)
      expect(text).not.toContain('Run the same command again')
      if (count > 0) expect(await run(batch, list, { batch })).toMatchObject({ exitCode: 2 })
      expect(before - (await balance())).toBe(66 + 65 * count)
      const continued = /--continue (\w+)/.exec(text)?.[1]
      expect(await run(batch, list, { batch, continued })).toMatchObject({ exitCode: 0 })
    },
  )

  it('does not take the payment of another invoice in its batch for its own', async () => {
    const { text: first } = await run('k', 'shop,67,,K', { batch: 'k' }).then(() =>
      run('k copy', 'shop,67,,K'),
    )
    const options = { continued: /--continue (\w+)/.exec(first)?.[1] }
    const list = 'shop,67,,K\nshop,68,,invoice A'
    const by = interruptedAfter(0, client, () => run('other', 'shop,68,,invoice B', { batch: 'k' }))
    const text = expect.stringContaining('invoice B')
    expect(await run('k', list, options, by)).toEqual({ exitCode: 2, text })
    expect(await run('k', list, options)).toEqual({ exitCode: 1, text })
  })

  it('stops if another file of its batch pays an open row with a corrected amount', async () => {
    const before = await balance()
    const by = interruptedAfter(1, client, () => run('corrected', 'shop,76,,L2', { batch: 'l' }))
    const { exitCode } = await run('l', 'shop,74,,L1\nshop,75,,L2', { batch: 'l' }, by)
    expect([exitCode, before - (await balance())]).toEqual([3, 74 + 76])
  })

  it('is not disturbed by other invoices of its batch and receiver', async () => {
    const by = interruptedAfter(1, client, () => run('urgent', 'shop,71,,M1', { batch: 'm' }))
    const { text } = await run('long', 'shop,72,,M2\nshop,73,,M3', { batch: 'm' }, by)
    expect(text).toContain('2 rows: 2 paid.')
    expect(text).not.toContain('again')
  })

  it('pays all files of one batch, each from two commands at once', async () => {
    const before = await balance()
    const results = await Promise.all(
      [1, 2, 3, 1, 2, 3].map((one) =>
        run(`part${one}`, `shop,8${one}\n`.repeat(20), { batch: 'i' }),
      ),
    )
    expect(results.filter(({ exitCode }) => exitCode !== 0)).toEqual([])
    expect(before - (await balance())).toBe(20 * (81 + 82 + 83))
  })

  it('continues after a restart of the service', async () => {
    const [link, before] = [members.open('bank'), await balance()]
    const by = interruptedAfter(1, link, () => client.gateway.close())
    const { text } = await run('restart', 'shop,91\nshop,92', {}, by)
    client = link
    expect(text).toContain('2 rows: 2 paid.')
    expect(before - (await balance())).toBe(183)
  })
})

describe('a list beside its declined duplicate', { concurrent: false }, () => {
  const anna = { name: 'anna', credential: 'password', isPerson: true }
  const decide = async (name: 'approveOperation' | 'declineOperation'): Promise<void> => {
    const { items } = await client.call('listOperations', { group, unfinished: true })
    await new ServiceClient(client.gateway, anna).call(
      name,
      { group, id: items.at(-1)!.id },
      { key: name + items.at(-1)!.id },
    )
  }

  it('is recognised while it awaits approval, and when it is paid', async () => {
    const rule = { group, people: ['anna', '(commands)'], limits: [] }
    await client.call('setApprovalRule', rule, { key: 'rule', knownActors: [anna] })
    await run('n', 'shop,510', { batch: 'n' })
    const { text } = await run('n', 'shop,510', { batch: 'twice' })
    await run('n', 'shop,510', { batch: /--batch (\S+)/.exec(text)?.[1] })
    await decide('declineOperation')
    await run('n', 'shop,510')
    expect((await client.call('listOperations', { group, unfinished: true })).items).toHaveLength(1)
    await decide('approveOperation')
    await run('n', 'shop,510', { batch: 'n' })
    expect((await run('n', 'shop,510')).text).toContain('0 paid, 1 paid before')
  })

  it('stops if another command retries that duplicate meanwhile', async () => {
    const duplicate = () => run('urgent o', 'shop,520,,O', { batch: 'urgent-o' })
    await duplicate()
    await decide('declineOperation')
    const by = interruptedAfter(0, client, async () => {
      await duplicate()
      await decide('approveOperation')
      await duplicate()
    })
    const { text } = await run('o', 'shop,520,,O', { batch: 'o' }, by)
    expect(text).toContain('nothing was paid')
    expect((await client.call('listOperations', { group, unfinished: true })).items).toEqual([])
  })
})
