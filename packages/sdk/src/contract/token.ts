/**
 * The names of tokens, and their amounts as people write them.
 * @module
 */
import { fromUtf8, isBcosError } from '@bcos-ts/common'
import {
  integerArgument,
  integerOf,
  InvalidArgumentError,
  textArgument,
} from '@bcos-ts/common/internal'
import { ZERO_ADDRESS } from '@bcos-ts/protocol'
import { decodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { addressOf } from '../address.ts'
import type { Client } from '../client/client.ts'

const TEXT_MAX = 64
/** 2^256 has 78 digits. */
const DECIMALS_MAX = 77
const WORD_BYTES = 32
const AMOUNT = /^(\d{1,78}|[1-9]\d{0,2}(?:[, ]\d{3}){1,25})(?:\.(\d{1,78}))?$/

/** What a token says about itself. Anybody can choose any name. */
export interface TokenDetails {
  /** Empty when it has none. */
  readonly name: string
  readonly symbol: string
  /** Digits of an amount after the point; 0 when it does not say. */
  readonly decimals: number
}

/** Calls `name`, `symbol` and `decimals`. Texts are cut to 64 visible characters. */
export async function tokenDetails(client: Client, address: string): Promise<TokenDetails> {
  const suite = await client.suite()
  const ask = async (name: string): Promise<Uint8Array> => {
    const { status, output } = await client.call(
      ZERO_ADDRESS,
      addressOf(address),
      selectorOf(`${name}()`, suite),
    )
    return status === 0 ? output : new Uint8Array()
  }
  const [name, symbol, word] = await Promise.all([ask('name'), ask('symbol'), ask('decimals')])
  const decimals = word.length === WORD_BYTES ? Number(decodeAbi(['uint256'], word)[0]) : 0
  return {
    name: textOf(name),
    symbol: textOf(symbol),
    decimals: decimals > DECIMALS_MAX ? 0 : decimals,
  }
}

/** Early tokens return `bytes32`. */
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

/** An amount in the smallest unit as whole tokens, without rounding: `1500000` with 6 decimals is `1.5`. */
export function formatAmount(amount: bigint | string, decimals: number): string {
  decimals = integerArgument(decimals, 'decimals')
  const text = integerOf(amount)?.toString()
  if (text === undefined)
    throw new InvalidArgumentError('amount', 'must be an integer in the smallest unit')
  if (text.startsWith('-')) return `-${formatAmount(text.slice(1), decimals)}`
  const digits = text.padStart(decimals + 1, '0')
  const point = digits.length - decimals
  const fraction = digits.slice(point).replace(/0+$/, '')
  return fraction === '' ? digits.slice(0, point) : `${digits.slice(0, point)}.${fraction}`
}

/**
 * Whole tokens, such as `1,000.50`, in the smallest unit; `undefined` for other text. Further digits are rounded down, or
 * up for a lower limit.
 */
export function parseAmount(
  text: string,
  decimals: number,
  rounding: 'down' | 'up' = 'down',
): bigint | undefined {
  textArgument(text, 'text')
  decimals = integerArgument(decimals, 'decimals')
  const [, whole, fraction = ''] = AMOUNT.exec(text.normalize('NFKC').trim()) ?? []
  if (whole === undefined) return undefined
  const amount = BigInt(
    whole.replaceAll(/\D/g, '') + fraction.slice(0, decimals).padEnd(decimals, '0'),
  )
  return rounding === 'up' && /[1-9]/.test(fraction.slice(decimals)) ? amount + 1n : amount
}
