/**
 * The bytes that say for what, and until when, an offer pays (protocol/hidden-settlement §3).
 * @module
 */
import {
  bigIntToBytes,
  bytesToBigInt,
  concatBytes,
  fromHex,
  fromUtf8,
  isBcosError,
  to0x,
  utf8,
} from '@bcos-ts/common/internal'
import { type AbiValue, decodeAbi, encodeAbi } from '@bcos-ts/protocol/abi'
import { InvalidPrivacyInputError } from '../errors.ts'

const SIGNATURE = /^[\w$]{1,64}\(bytes32[\w,[\]]{0,128}\)$/
const ARGUMENT_BYTES_MAX = 1024
const HEAD_BYTES = 31

/** The call for which an offer pays. */
export interface HiddenDelivery {
  /** It decides whether the receiver is paid, so the sender must trust its code. */
  readonly contract: string
  /** Such as `sell(bytes32,address,uint256)`, without tuples. The first argument is the id of the offer. */
  readonly signature: string
  /** The other arguments. */
  readonly values: readonly AbiValue[]
}

/** Throws `PRIVACY_INVALID_INPUT`. */
export function encodeTerms(
  id: string,
  expiresAt: number,
  { contract, signature, values }: HiddenDelivery,
): Uint8Array {
  if (!Number.isSafeInteger(expiresAt) || expiresAt < 0)
    throw new InvalidPrivacyInputError('expiry', 'it is no time in milliseconds since 1970')
  if (!SIGNATURE.test(signature) || !/^(?:0x)?[\da-fA-F]{40}$/.test(contract))
    throw new InvalidPrivacyInputError(
      'delivery',
      'it needs an address, and a function without tuples whose first argument is bytes32',
    )
  const args = encodeAbi(typesOf(signature), [id, ...values])
  if (args.length > ARGUMENT_BYTES_MAX)
    throw new InvalidPrivacyInputError('delivery', 'its arguments have more than 1024 bytes')
  const lengths = Uint8Array.of(signature.length, args.length >> 8, args.length & 0xff)
  return concatBytes(
    bigIntToBytes(BigInt(expiresAt), 8),
    fromHex(contract),
    lengths,
    utf8(signature),
    args,
  )
}

/** `call` is for people. */
export function describeTerms(terms: Uint8Array): {
  readonly expiresAt: number
  readonly contract: string
  readonly call: string
} {
  const argsAt = HEAD_BYTES + (terms[28] ?? 0)
  const signature = fromUtf8(terms.subarray(HEAD_BYTES, argsAt))
  return {
    expiresAt: Number(bytesToBigInt(terms, 0, 8)),
    contract: to0x(terms.subarray(8, 28)),
    call: `${signature.split('(')[0]}(${argumentsText(signature, terms.subarray(argsAt))})`,
  }
}

/** A stranger chooses signature and arguments, which need not fit. Arrays stay bytes, because nested ones can be huge. */
function argumentsText(signature: string, args: Uint8Array): string {
  const types = typesOf(signature)
  try {
    if (!signature.includes('[')) {
      const texts = decodeAbi(
        types.map((type) => type.replace('string', 'bytes')),
        args,
      ).map((value, at) =>
        types[at] === 'string' ? quoted(fromUtf8(fromHex(String(value)))) : String(value),
      )
      return texts.slice(1).join(', ')
    }
  } catch (error) {
    if (!isBcosError(error)) throw error
  }
  return to0x(args.subarray(32))
}

function quoted(text: string): string {
  return JSON.stringify(text).replaceAll(
    /[\p{C}\p{Default_Ignorable_Code_Point}]/gu,
    (one) => `\\u{${one.codePointAt(0)?.toString(16)}}`,
  )
}

function typesOf(signature: string): readonly string[] {
  return signature.slice(signature.indexOf('(') + 1, -1).split(',')
}
