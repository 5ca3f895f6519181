import { errorOf, plainErrorOf } from '@bcos-ts/common/internal'
import { expect, it } from 'vitest'
import { CorruptStorageError, StorageOpenError } from '../errors.ts'
import { storageErrorOf } from './errors.ts'
import {
  DatabaseInUseError,
  DatabaseUnavailableError,
  LeaseLostError,
  OtherOwnerError,
} from './server-errors.ts'

it.each(
  [
    DatabaseUnavailableError,
    LeaseLostError,
    DatabaseInUseError,
    OtherOwnerError,
    StorageOpenError,
    CorruptStorageError,
  ].map((Kind) => new Kind('first', 'second')),
)('restores $code from a thread, in any order of its details', (sent) => {
  const details = Object.fromEntries(Object.entries(sent.details).toReversed())
  const received = storageErrorOf(Object.assign(errorOf(plainErrorOf(sent)), { details }), 'db')
  expect(received).toBeInstanceOf(sent.constructor)
  expect(received.message).toBe(sent.message)
})
