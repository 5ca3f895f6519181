import type { InboxItem } from '@bcos-ts/alliance'
import { expect, it } from 'vitest'
import { inboxSentence } from './inbox-sentence.ts'

it.each([
  ['documentDays', { days: '3653' }, '; documents are kept for 10 years', '；文档保存 10 年'],
  ['documentDays', { days: '3600' }, '; documents are kept for 3600 days', '；文档保存 3600 天'],
  [
    'extensions',
    { names: 'hidden_transfers, newer_one' },
    '; extensions: hidden amounts, newer_one',
    '；扩展：隐匿金额、newer_one',
  ],
  [
    'switchOnUntil',
    {
      by: 'a',
      group: 'loans',
      names: 'hidden_transfers',
      first: '7',
      until: '2027-01-17 08:00 UTC',
    },
    'a proposes to switch hidden amounts on in loans for good, from block 7 on; the proposal lapses at 2027-01-17 08:00 UTC',
    'a 提议在 loans 从第 7 个区块起永久启用 隐匿金额；该提议于 2027-01-17 08:00 UTC 失效',
  ],
  ['writers', { names: 'ownership' }, '; writers: ownership', '；写入成员：ownership'],
  ['newerPhrase', {}, 'as it came', 'as it came'],
])('says %s %o in words', (name, values, en, zh) => {
  const item = { text: 'as it came', phrases: [{ name, values }] } as unknown as InboxItem
  expect([inboxSentence(item, 'en'), inboxSentence(item, 'zh')]).toEqual([en, zh])
})
