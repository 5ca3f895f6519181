import { textToBytes, toHex } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/protocol'
import { selectorOf, signatureOf } from '@bcos-ts/protocol/abi'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { MESSENGER_ABI } from './abi.ts'
import { functionOf } from './target-port.ts'

/**
 * The functions by whose selectors the bytecode of a messenger contract is recognised. Every version has them, and
 * applications never call them, so their selectors do not appear in other contracts.
 */
const OWN_FUNCTIONS = ['channelCount', 'channelOf', 'progressOf', 'provenNext', 'acknowledge']

/**
 * Recognises a messenger contract in a chain's raw state. Returns its address, with `0x`, if these rows hold a
 * messenger's bytecode.
 */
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
