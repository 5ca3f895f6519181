// @module-tag system
/** What a release has stored about lists, links, transfers and an encrypted member goes on working. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fromHex, bytesToText } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { GROUP as group } from '@bcos-ts/fixtures/service/members'
import { write } from '@bcos-ts/fixtures/service/set-up'
import { memberPath } from '@bcos-ts/shell/internal'
import { knownCiphers } from '@bcos-ts/shell/internal/secrets'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type ListBatch, ServiceClient } from '../src/internal.ts'
import { Journal } from '../src/store/journal.ts'
import { LISTS, PEOPLE, PREPAYMENT, read, start } from './stored-members.ts'
import { TwoGroups } from './transfer-support.ts'

const asset = 'coin1'

describe.each(['0.4.0', '0.5.0', 'journal-format-3', 'cleared-prepayment', '0.6.0'])(
  'the members of %s',
  { concurrent: false },
  (release) => {
    const stored = read(new URL(`fixtures/members-${release}.json.br`, import.meta.url))
    let all: TwoGroups

    const batchOf = async (list: string): Promise<ListBatch> =>
      (await all.of.shop.call('listBatches', { group })).items.find(({ file }) => file === list)!

    async function ended(list: string): Promise<ListBatch> {
      await until('the batch has ended', async () => (await batchOf(list)).outcome !== 'unknown')
      return batchOf(list)
    }

    beforeAll(async () => {
      const { members } = await start(stored)
      // After an upgrade, a journal is still the original.
      for (const name of members.accounts.keys()) {
        const journal = await Journal.open(
          memberPath(members.initOf(name).folder, 'journal'),
          () => {},
        )
        await journal?.markAsOriginal().then(() => journal.close())
      }
      all = new TwoGroups(members)
      await all.of.bank.call('getMember', {})
    })
    afterAll(() => all.members.stop().then(() => knownCiphers.clear()))

    it('have no readable key or reference in the encrypted folder', () => {
      const textOf = (name: string): string =>
        Object.entries(stored.files)
          .flatMap(([path, content]) =>
            path.startsWith(name) ? bytesToText(fromHex(content)) : [],
          )
          .join()
      expect(textOf('bank')).toContain('PRIVATE KEY')
      expect(textOf('shop')).not.toMatch(/PRIVATE KEY|Rent|Order 17/)
      const secret = join(all.members.initOf('shop').folder, 'keys/service.secret')
      expect(readFileSync(secret, 'utf8')).toMatch(/^bcos-ts-encrypted-1:/)
    })

    it('know their paid list again', async () => {
      expect(await batchOf('paid')).toMatchObject({ outcome: 'paid', counts: { paid: 2 } })
      const upload = { group, name: 'paid', asset, content: btoa(LISTS.paid) }
      expect((await all.of.shop.call('checkList', upload)).rows).toMatchObject([
        { status: 'paidBefore', reference: 'Rent' },
        { status: 'paidBefore', reference: 'Fees' },
      ])
    })

    if (release !== '0.4.0') {
      it('know the invoice that they have paid in advance', async () => {
        await expect(write(all.of.spy, 'pay', { ...PREPAYMENT, asset })).rejects.toThrow('R-7')
        const { items } = await all.of.spy.call('listPrepayments', { group })
        expect(items.map(({ terms }) => terms.invoiceNumber)).toEqual(['R-7'])
      })
    }

    it('finish the list that they had begun', async () => {
      expect(await ended('begun')).toMatchObject({ outcome: 'paid', counts: { paid: 3 } })
    })

    it('pay the list that waits, after its approval', async () => {
      const { approvalId: id = '', state } = await batchOf('waiting')
      expect(state).toBe('awaitingApproval')
      const second = new ServiceClient(all.of.shop.gateway, PEOPLE[1]!)
      await second.call('approveOperation', { group, id }, { key: id, knownActors: PEOPLE })
      expect(await ended('waiting')).toMatchObject({ outcome: 'paid', approvedBy: ['bo'] })
    })

    it('deliver the open transfer once, and use the link again', async () => {
      await all.end(await all.order(asset, 7))
      const list = async () => (await all.of.shop.call('listTransfers', { group })).items
      await Promise.all((await list()).map(({ id }) => all.end(id)))
      expect(await list()).toMatchObject([
        { amount: '7', state: 'delivered' },
        { amount: '40', state: 'delivered' },
        { amount: '5', state: 'returned', reason: 'receiver' },
        { amount: '30', state: 'delivered', reference: 'Order 17' },
      ])
      expect(await all.balances(asset)).toEqual([1000 - 77 - 23 - 66 - 123, 77])
    })
  },
)
