// @module-tag system
import { rmSync } from 'node:fs'
import { checkBackups } from '@bcos-ts/doctor/internal'
import { MockBucket, refuse } from '@bcos-ts/fixtures/chain-data/mock-bucket'
import { afterAll, beforeEach, expect, it } from 'vitest'
import { planBackups, startBackups } from '../src/index.ts'
import { readBackup } from '../src/internal.ts'
import { contentOf } from '../src/prune.ts'
import { idOf, Member } from './member.ts'

const DAY_MS = 86_400_000
const member = await Member.create('standard')
const { folder, clock } = member

beforeEach(() => member.reset())
afterAll(() => member.dispose())

async function moveToBucket(habits: Partial<MockBucket> = {}): Promise<MockBucket> {
  const bucket = Object.assign(await MockBucket.start(), { hasOssRanges: true }, habits)
  const owner = { folder, name: 'bank', suite: 'standard' } as const
  await startBackups(await planBackups(owner, { destination: bucket.address }), clock)
  await member.backUp()
  return bucket
}

const newest = () => readBackup(member.keys, { skipsDamaged: true }, clock)
const keepsErased = async (): Promise<boolean> =>
  (await checkBackups(folder, clock)).some(({ detail }) => detail.includes('keeps erased'))

it('writes anew what has gone into cold storage, and never returns to an older backup', async () => {
  const bucket = await moveToBucket()
  const old = new Set(bucket.objects.keys())
  bucket.isCold = (key) => key.includes('/data/')
  const { damaged, index } = await newest()
  expect(damaged).toContain('blocks of group 1')
  bucket.isCold = (key) => old.has(key)
  const next = await member.backUp()
  expect([next.number > index.number, next.pinned]).toEqual([true, [index.number]])
  rmSync(member.machine, { recursive: true })
  await member.recover()
  expect([await member.height(), await member.document(1)]).toEqual([1, 'the first invoice'])
})

it('keeps the parts that a cold page lists, and still removes later ones', async () => {
  const bucket = await moveToBucket()
  const { repository, index } = await newest()
  const parts = (await contentOf(repository, index)).flatMap(([, own]) => own)
  const pages = [index.groups[1]!, ...Object.values(index.copies!)].flatMap((one) =>
    Object.values(one.pages),
  )
  bucket.isCold = (key) => pages.some(({ name }) => key.endsWith(name))
  clock.advance(2 * DAY_MS)
  const spare = await repository.writePart('data', new Uint8Array(1))
  clock.advance(2 * DAY_MS)
  await member.backUp()
  bucket.isCold = () => false
  for (const part of parts) expect(await repository.isIntact(part)).toBe(true)
  expect(await repository.isIntact(spare)).toBe(false)
})

it('counts a refused part as damaged, but not a bucket that refuses all', async () => {
  const bucket = await moveToBucket()
  const { repository, index } = await newest()
  const part = index.files[0]!.parts[0]!
  bucket.fault = (_, key) => key.endsWith(part.name) && refuse(403, 'AccessDenied')
  expect(await repository.isIntact(part)).toBe(false)
  bucket.fault = (_, key) => key !== '' && refuse(403, 'AccessDenied')
  await expect(repository.isIntact(part)).rejects.toMatchObject({ code: 'RECOVERY_DESTINATION' })
})

it('continues under a retention policy, and removes what that releases', async () => {
  const bucket = await moveToBucket({ isLocked: () => true })
  const old = new Set(bucket.objects.keys())
  await (await member.documents()).erase(idOf(1))
  const { repository, index } = await newest()
  clock.advance(30 * DAY_MS)
  let last = await member.backUp()
  for (let i = 0; i < 11; i++) last = await repository.commit(last)
  await member.backUp()
  expect(await keepsErased()).toBe(true)
  bucket.isLocked = (key) => !old.has(key)
  await member.backUp()
  expect([await keepsErased(), (await repository.numbers()).at(-1)]).toEqual([
    false,
    index.number + 1,
  ])
  expect((await readBackup(member.keys, { number: index.number + 1 }, clock)).damaged).toEqual([])
})

it('removes the versions of an erased document, and says so while it may not', async () => {
  const bucket = await moveToBucket()
  bucket.versions = new Set()
  bucket.fault = (_, __, query) => query.has('versionId') && refuse(403, 'AccessDenied')
  await (await member.documents()).erase(idOf(1))
  await member.backUp()
  expect([await keepsErased(), bucket.versions.size]).toEqual([true, 2])
  bucket.fault = () => false
  await member.backUp()
  expect([await keepsErased(), bucket.versions.size]).toEqual([false, 0])
})
