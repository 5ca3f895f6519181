/**
 * What tokens say about themselves.
 * @module
 */
import { fromUtf8, isBcosError } from '@bcos-ts/common/internal'
import { decodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { TransactionStatus, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { addressOf } from '../address.ts'
import type { Client } from '../client/client.ts'

const TEXT_MAX = 64
/** The most decimals that a token can have: 2^256 has 78 digits. */
const DECIMALS_MAX = 77
const WORD_BYTES = 32

/** What a token says about itself. Anybody can choose any name. */
export interface TokenDetails {
  /** The token's name; empty when it has none. */
  readonly name: string
  readonly symbol: string
  /** Digits of an amount after the point; 0 when it does not say. */
  readonly decimals: number
}

/**
 * Calls `name`, `symbol` and `decimals`. Texts are cut to 64 visible characters. Throws `SDK_CALL_FAILED` for a frozen token,
 * whose decimals cannot be read.
 */
export async function tokenDetails(client: Client, address: string): Promise<TokenDetails> {
  const suite = await client.suite()
  const ask = (name: string): Promise<Uint8Array> =>
    client
      .read(ZERO_ADDRESS, addressOf(address), selectorOf(`${name}()`, suite))
      .catch(unlessLacking)
  const [name, symbol, word] = await Promise.all([ask('name'), ask('symbol'), ask('decimals')])
  const decimals = word.length === WORD_BYTES ? Number(decodeAbi(['uint256'], word)[0]) : 0
  return {
    name: textOf(name),
    symbol: textOf(symbol),
    decimals: decimals > DECIMALS_MAX ? 0 : decimals,
  }
}

/**
 * Turns a failed call into empty output, because a token need not have `name`, `symbol` or `decimals`. Other errors, and that of a frozen
 * token, are thrown.
 */
function unlessLacking(error: unknown): Uint8Array {
  if (
    isBcosError(error, 'SDK_CALL_FAILED') &&
    error.details['status'] !== TransactionStatus.contractFrozen
  )
    return new Uint8Array()
  throw error
}

/** Decodes the name or symbol of a token. Early tokens return `bytes32` instead of a string. */
function textOf(output: Uint8Array): string {
  try {
    const text =
      output.length === WORD_BYTES ? fromUtf8(output) : String(decodeAbi(['string'], output)[0])
    return text.slice(0, TEXT_MAX).replaceAll(/\p{C}/gu, '').trim()
  } catch (error) {
    if (isBcosError(error)) return ''
    throw error
  }
}
