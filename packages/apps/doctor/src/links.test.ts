import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { writeLinkAlarms } from '@bcos-ts/shell/internal'
import { samplesOfMachine } from '@bcos-ts/telemetry/internal'
import { expect, it, onTestFinished } from 'vitest'
import { checkLinks } from './links.ts'

it('shows the alarms of an issuer as findings and as metrics', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'links-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const node = join(folder, 'node0')
  mkdirSync(node)
  expect(checkLinks(folder)).toEqual([])

  const link = { group: 'business', otherGroup: 'trade', asset: 'cny' }
  writeLinkAlarms(folder, [
    { ...link, kind: 'overdue', transfer: '0x01', count: 3 },
    { ...link, kind: 'lowStock' },
    { ...link, kind: 'lostOrder', transfer: '0x02' },
  ])
  expect(checkLinks(folder)).toMatchObject([
    { state: 'warning', detail: 'overdue transfers: 3; the oldest is 0x01' },
    { state: 'warning', detail: expect.stringContaining('low stock') },
    {
      state: 'wrong',
      detail: expect.stringContaining('trade has lost the order of the transfer 0x02'),
    },
  ])
  const folders = { node, data: node, log: node }
  expect(await samplesOfMachine({ folders, expiriesMs: {}, token: undefined, nowMs: 0 })).toEqual(
    expect.arrayContaining([
      ['bcos_transfers_overdue', 3],
      ['bcos_links_low_stock', 1],
      ['bcos_transfers_half_lost', 1],
    ]),
  )
})
