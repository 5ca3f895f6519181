import { cpSync, mkdirSync, readdirSync, renameSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { createTestMember } from '@bcos-ts/fixtures/shell/encrypted-member'
import { expect, it } from 'vitest'
import { encryptJournal } from '../src/operations/encrypt-journal.ts'
import { InvoiceIndex } from '../src/operations/invoice-index.ts'
import { openMigratedJournal } from '../src/operations/migrate-journal.ts'
import { below, Journal } from '../src/store/journal.ts'
import { journalFixture, readRaw, writeRaw } from './raw-journal.ts'

const { original: _id, ...EARLIER } = journalFixture('journal-of-0.3.0')
const RECORDS: Record<string, string> = {
  ...EARLIER,
  'repaid/1/48300.17/inv7731': '[4]',
  'batchSerial/1/main/serial-9917': 'key',
  [`counter/1/confirmed/${'d'.repeat(43)}`]: '4',
  'counter/1/confirmed/block/0x1': '7',
}

async function using<T>(path: string, work: (journal: Journal) => Promise<T>): Promise<T> {
  const journal = (await Journal.open(path, () => {}))!
  try {
    return await work(journal)
  } finally {
    await journal.close()
  }
}

/** The journal of an encrypted member, before `encrypt` has reached it. */
async function plainJournal(): Promise<string> {
  const member = createTestMember()
  const path = join(member.folder, 'service/local/journal')
  await writeRaw(path, RECORDS)
  await using(path, (journal) => journal.markAsOriginal())
  await member.encrypt()
  return path
}

const encrypt = (path: string): Promise<void> => encryptJournal(path, () => {})

it('shows no number or amount of an invoice in its keys', async () => {
  const path = await plainJournal()
  await encrypt(path)
  await using(path, async (journal) => {
    const index = new InvoiceIndex(journal, 1, () => undefined)
    const terms = { to: 'supplier', invoiceNumber: 'QX-884422', amount: '991177', receivable: 3 }
    for (const kind of ['pay', 'repayReceivable']) index.index({ id: 'ab', kind, terms })
    await journal.write([])
    expect(index.entriesAt('QX884422')).toEqual([[3, '991177']])
  })
  expect(Object.keys(await readRaw(path)).join()).not.toMatch(/884422|991177|supplier/)
})

it('answers as before, and shows no amount, reference or digest of one', async () => {
  const path = await plainJournal()
  await encrypt(path)
  await using(path, async (journal) => {
    expect(journal.copyId).toBeUndefined()
    for (const [key, value] of Object.entries(RECORDS))
      if (!/^listed.1.(?:former|cursor)|scanned/.test(key)) expect(journal.get(key)).toBe(value)
    for (const prefix of ['listed/1/row/b52caf9bba52/', 'counter/1/confirmed/', 'repaid/1/']) {
      const [keys, records] = [[] as string[], [] as string[]]
      for await (const some of journal.keys(below(prefix))) keys.push(...some)
      for await (const [key] of journal.entries(below(prefix))) records.push(key)
      const wanted = Object.keys(RECORDS).filter((key) => key.startsWith(prefix))
      expect(wanted).not.toEqual([])
      expect([keys.toSorted(), records.toSorted()]).toEqual([wanted.toSorted(), wanted.toSorted()])
    }
  })
  const stored = await readRaw(path)
  expect(stored).toEqual(journalFixture('encrypted-journal-format-3'))
  expect(JSON.stringify(stored)).not.toMatch(
    /48300|inv7731|serial-9917|dddd|Rent|b52caf9bba52|hint\/\w/,
  )
})

it('migrates an encrypted journal of format 2', async () => {
  const member = createTestMember()
  const path = join(member.folder, 'service/local/journal')
  await member.encrypt()
  await writeRaw(path, journalFixture('encrypted-journal'))
  await (await openMigratedJournal(path, () => {}))!.close()
  expect(await readRaw(path)).toEqual(journalFixture('encrypted-journal-format-3'))
})

it.each(['the copy', 'the first rename', 'the second rename'])(
  'loses nothing if it is killed after %s',
  async (step) => {
    const path = await plainJournal()
    const [draft, former] = [`${path}.encrypting`, `${path}.plain`]
    cpSync(path, `${path}.kept`, { recursive: true })
    await encrypt(path)
    if (step !== 'the second rename') renameSync(path, draft)
    renameSync(`${path}.kept`, step === 'the copy' ? path : former)
    // A command asks the agent for the service by an empty folder.
    mkdirSync(path, { recursive: true })

    const [key] = Object.keys(RECORDS)
    expect(await using(path, async (journal) => journal.get(key!))).toBe(RECORDS[key!])
    await encrypt(path)
    expect(readdirSync(dirname(path))).toEqual(['journal'])
    expect(await readRaw(path)).toEqual(journalFixture('encrypted-journal-format-3'))
  },
)

it('refuses a journal that is in use, and one whose data key config.ini has lost', async () => {
  const path = await plainJournal()
  await using(path, () => expect(encrypt(path)).rejects.toThrow('end it, and repeat this'))
  await encrypt(path)
  writeFileSync(join(path, '../../../node0/config.ini'), '')
  await expect(Journal.open(path, () => {})).rejects.toThrow('member_key_id')
})

it('finds payments by the digits of their references, and shows neither these nor the receiver', async () => {
  const path = await plainJournal()
  await encrypt(path)
  const found: string[] = []
  await using(path, async (journal) => {
    await journal.write([
      ['mention/1/seller 7731/first', 'first'],
      ['mention/1/seller 77310/second', 'second'],
    ])
    for await (const [, id] of journal.entries(below('mention/1/seller 7731/'))) found.push(id)
  })
  expect(found).toEqual(['first'])
  expect(Object.keys(await readRaw(path)).join()).not.toMatch(/seller|7731/)
})
