/** The texts are those that nodes of 0.2.0 send. */
import { hasReason } from '@bcos-ts/common/internal'
import { expect, it } from 'vitest'
import {
  CallFailedError,
  NoConnectionError,
  RpcError,
  TransactionRefusedError,
} from '../src/errors.ts'

const failedCall = (reason: string) => new CallFailedError('0x01', 22, { reason, nativeCode: null })

it.each([
  ['callCancelled', 'the call was cancelled after 5 s, the limit of this node'],
  ['callCancelled', 'the call needs more than 64 MiB of memory'],
  ['invalidCursor', 'the condition "cursor" takes "next" of the previous page'],
  ['tooManyUploads', '64 uploads are open; try again later'],
  [undefined, 'unknown account: a node has no keys of accounts'],
])('an answer of a node has the reason %s: %s', (reason, text) => {
  expect(new RpcError('call', -32_603, text).details.reason).toBe(reason)
})

it.each([
  ['unknownAccount', failedCall('unknown account: its owner must open it first')],
  ['noSuchFunction', failedCall('There is no such function.')],
  ['senderPaused', new TransactionRefusedError('0x01', 28, 'SenderPaused: send again in 5 s')],
  ['tooManyRequests', new NoConnectionError('node', 'HTTP status 429', { wasSent: false })],
] as const)('recognises %s only with its code', (reason, error) => {
  expect(hasReason(error, reason)).toBe(true)
  expect(hasReason(new RpcError('call', -32_603, error.message), reason)).toBe(false)
  expect(hasReason(failedCall('too little money'), reason)).toBe(false)
})
