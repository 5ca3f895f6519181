/** The texts are those that released nodes and services send. */
import { expect, it } from 'vitest'
import { detailsOfText, hasReason, hasWording } from './error-reasons.ts'
import { BcosError } from './errors.ts'

it.each([
  ['aboutArchive', 'block 7 is being loaded from the archive; ask again'],
  ['archiveUnreadable', 'the archive cannot be read (block 7): storage.archive names no folder'],
  ['retiredSender', 'The account 0x01 is retired.'],
  [
    'unregisteredSender',
    'This group is closed. A member that seals it lets this account write with: bcos-ts account register 0x01',
  ],
] as const)(
  'recognises %s in an error and in a text, and adds it to no details',
  (reason, text) => {
    expect(hasWording(new Error(text), reason)).toBe(true)
    expect(hasWording(text, reason)).toBe(true)
    expect(hasWording(new Error('too little money'), reason)).toBe(false)
    expect(hasWording(undefined, reason)).toBe(false)
    expect(detailsOfText('SDK_RPC_ERROR', text)).toEqual({})
  },
)

it.each([
  ['SDK_TRANSACTION_FAILED', true],
  ['SDK_TRANSACTION_REFUSED', false],
])('takes an invalid proof in %s for one in a block: %s', (code, isInBlock) => {
  const error = new BcosError(code, 'the proof is invalid', { details: {} })
  expect(hasReason(error, 'invalidProof')).toBe(isInBlock)
})
