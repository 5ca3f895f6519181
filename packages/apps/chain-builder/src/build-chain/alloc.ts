/**
 * Parses the file of `--alloc`, with accounts to import from an Ethereum chain. It can be a genesis file of geth or
 * Besu, a state dump of anvil, or a plain object keyed by address.
 * @module
 */
import {
  bareHex,
  fromHex,
  isHex,
  messageOf,
  parseJsonText,
  recordOf,
} from '@bcos-ts/common/internal'
import type { GenesisAccount } from '@bcos-ts/protocol/internal/ethereum'
import { UsageError } from '@bcos-ts/shell/internal'

const refusal = (reason: string) => new UsageError('--alloc', reason)

function numberOf(value: unknown, name: string): bigint {
  const text =
    typeof value === 'string' ? value : Number.isSafeInteger(value) ? JSON.stringify(value) : ''
  if (/^(?:0x[\da-f]{1,64}|\d{1,78})$/i.test(text)) return BigInt(text)
  throw refusal(`${name} is not a whole number in quotes, such as "1000" or "0x3e8"`)
}

/** Parses a storage slot or its value. Both are always hexadecimal, with or without `0x`. */
function wordOf(value: unknown, name: string): bigint {
  if (typeof value === 'string' && /^(?:0x)?[\da-f]{1,64}$/i.test(value))
    return BigInt(`0x${bareHex(value)}`)
  throw refusal(`${name} is not a text of at most 64 hexadecimal digits`)
}

function entriesOf(text: string): readonly (readonly [string, unknown])[] {
  try {
    const json = recordOf(parseJsonText(text.trim()))
    return Object.entries(recordOf(json['alloc'] ?? json['accounts'] ?? json))
  } catch (error) {
    throw refusal(`the file is not JSON: ${messageOf(error)}`)
  }
}

/** Parses the accounts in an `--alloc` file, with their balances in wei. Throws `CLI_USAGE`. */
export function parseAlloc(
  text: string,
): readonly (GenesisAccount & { readonly balance: bigint })[] {
  const entries = entriesOf(text)
  if (entries.length === 0) throw refusal('the file has no accounts')
  return entries.map(([key, given]) => {
    const address = bareHex(key)
    if (!isHex(address, 20) || typeof given !== 'object') {
      throw refusal(
        `"${key}" is not an account: the file needs "alloc", with an object for each address`,
      )
    }
    const { balance, nonce, code: digits, storage } = recordOf(given)
    const code = digits ?? ''
    if (typeof code !== 'string' || !isHex(bareHex(code)))
      throw refusal(`the code of ${key} is not hexadecimal`)
    return {
      address,
      balance: numberOf(balance ?? 0, `the balance of ${key}`),
      nonce: numberOf(nonce ?? 0, `the nonce of ${key}`),
      code: fromHex(bareHex(code)),
      storage: Object.entries(recordOf(storage))
        .map(
          ([slot, value]) =>
            [wordOf(slot, `a slot of ${key}`), wordOf(value, `slot ${slot} of ${key}`)] as const,
        )
        .filter(([, value]) => value !== 0n),
    }
  })
}
