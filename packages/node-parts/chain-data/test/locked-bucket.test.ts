/** A lock is known by what the bucket does, whatever it calls its refusal. */
import { utf8 } from '@bcos-ts/common'
import { ManualClock, until } from '@bcos-ts/common/internal/testing'
import { MockBucket, refuse } from '@bcos-ts/fixtures/chain-data/mock-bucket'
import { expect, it } from 'vitest'
import { openPlace } from '../src/archive/open-place.ts'

const TEXT = utf8('text')

async function bucketWithFile() {
  const mock = await MockBucket.start()
  const clock = new ManualClock()
  const place = openPlace(mock.address, { timers: clock })
  await place.put('a', TEXT)
  return { mock, clock, place }
}

it.each([
  [403, 'AccessDenied'],
  [403, 'ObjectLockedByBucketPolicy'],
  [403, 'RetentionPolicyNotMet'],
  [409, 'FileImmutable'],
  [400, 'InvalidRequest'],
  [405, ''],
])('works under a lock that answers %i %s', async (status, code) => {
  const { mock, place } = await bucketWithFile()
  Object.assign(mock, { isLocked: () => true, isCold: () => true, lock: refuse(status, code) })
  expect(await place.remove('a')).toBe('locked')
  mock.isCold = () => false
  for (const name of ['a', 'b']) await place.put(name, TEXT)
  await expect(place.put('a', utf8('else'))).rejects.toThrow(`answered ${status}`)
})

it.each([
  [403, 'InvalidAccessKeyId'],
  [403, 'SignatureDoesNotMatch'],
  [403, 'AccessDenied'],
  [400, 'ExpiredToken'],
])('sees no lock in a bucket that answers %i %s to everything', async (status, code) => {
  const { mock, place } = await bucketWithFile()
  mock.fault = () => refuse(status, code)
  const error = { code: 'STORAGE_ARCHIVE', message: expect.stringContaining(`${status} ${code}`) }
  await expect(place.remove('a')).rejects.toMatchObject(error)
  await expect(place.put('a', TEXT)).rejects.toMatchObject(error)
})

it('names the missing right to write', async () => {
  const { mock, place } = await bucketWithFile()
  mock.fault = (method) => method === 'PUT' && refuse(403, 'AccessDenied')
  await expect(place.put('b', TEXT)).rejects.toThrow('403 AccessDenied')
})

it.each([
  [409, 'OperationAborted'],
  [429, 'TooManyRequests'],
  [501, 'NotImplemented'],
])('sees no lock in a removal that fails with %i %s', async (status, code) => {
  const { mock, clock, place } = await bucketWithFile()
  mock.fault = (method) => method === 'DELETE' && refuse(status, code)
  let outcome = ''
  void place
    .remove('a')
    .catch(String)
    .then((text) => (outcome = text))
  await until('the removal has ended', () => {
    clock.advance(1000)
    return outcome !== ''
  })
  expect(outcome).toContain(`${status} ${code}`)
})
