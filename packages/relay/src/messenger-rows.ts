import { textToBytes, toHex } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/protocol'
import { selectorOf, signatureOf } from '@bcos-ts/protocol/abi'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { MESSENGER_ABI } from './abi.ts'
import { functionOf } from './target-port.ts'

/** Applications call none of these, and messengers of every version have them. */
const OWN_FUNCTIONS = ['channelCount', 'channelOf', 'progressOf', 'provenNext', 'acknowledge']

/** The address of a messenger, as `0x` text, if these rows of a chain's state have its code. */
export function messengerIn(
  { table, key, rows }: RowsOfKey,
  suite: CryptoSuite,
): string | undefined {
  const address = key === 'code' ? /[\da-f]{40}/.exec(table)?.[0] : undefined
  if (address === undefined) return undefined
  const stored = rows.at(-1)?.fields.get('value') ?? ''
  // Older chains store code as hexadecimal text.
  const code = /^[\da-f]*$/.test(stored) ? stored : toHex(textToBytes(stored))
  const isMessenger = OWN_FUNCTIONS.every((name) =>
    code.includes(toHex(selectorOf(signatureOf(functionOf(MESSENGER_ABI, name)), suite))),
  )
  return isMessenger ? `0x${address}` : undefined
}
