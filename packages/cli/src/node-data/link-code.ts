import { textToBytes, toHex } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/protocol'
import { selectorOf } from '@bcos-ts/protocol/abi'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'

const LINK_FUNCTIONS = ['report(bytes32[],address[],uint8[],bytes32[])', 'setLimit(uint256)']

/** Whether these rows of a chain's state have the code of a link between groups. */
export function isLinkCode({ key, rows }: RowsOfKey, suite: CryptoSuite): boolean {
  if (key !== 'code') return false
  const stored = rows.at(-1)?.fields.get('value') ?? ''
  // Older chains store code as hexadecimal text.
  const code = /^[\da-f]*$/.test(stored) ? stored : toHex(textToBytes(stored))
  return LINK_FUNCTIONS.every((one) => code.includes(toHex(selectorOf(one, suite))))
}
