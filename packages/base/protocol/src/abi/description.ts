/**
 * What a transaction publishes about a contract in its `extraData`, which every node of 2.x stores and ignores. It
 * describes the contract that the transaction creates, or the one that it registers with `CNS.insert`.
 * @module
 */
import {
  bytesArgument,
  concatBytes,
  equalBytes,
  fromUtf8Document,
  recordOf,
  utf8,
} from '@bcos-ts/common/internal'
import { InvalidAbiError } from '../errors.ts'
import { type AbiItem, parseAbi } from './contract.ts'

/** The name and the interface of a contract, and optionally all that compiles it again. */
export interface ContractDescription {
  readonly name: string
  readonly abi: readonly AbiItem[]
  /** JSON that `@bcos-ts/solidity` writes and verifies. */
  readonly source?: unknown
}

const MARK = utf8('bcos-contract/1\n')
/** Characters of a name. */
const CONTRACT_NAME_MAX = 64
/** Bytes of an ABI as JSON. */
const ABI_BYTES_MAX = 262_144

/** The `extraData` that publishes a description. Throws `InvalidAbiError` for one that readers would ignore. */
export function encodeDescription({ name, abi, source }: ContractDescription): Uint8Array {
  describedBy(name, JSON.stringify(abi))
  return concatBytes(MARK, utf8(JSON.stringify({ name, abi, source })))
}

/** Whether `extraData` begins as a description does. */
export const isDescription = (extraData: Uint8Array): boolean =>
  equalBytes(extraData.subarray(0, MARK.length), MARK)

/** `undefined` for other data, and for a description that is not valid. Anybody can have written it. */
export function decodeDescription(extraData: Uint8Array): ContractDescription | undefined {
  extraData = bytesArgument(extraData, 'extraData')
  if (!isDescription(extraData)) return undefined
  try {
    const text = fromUtf8Document(extraData.subarray(MARK.length))
    const { name, abi, source } = recordOf(JSON.parse(text))
    if (typeof name !== 'string') return undefined
    return { ...describedBy(name, JSON.stringify(abi)), ...(source !== undefined && { source }) }
  } catch {
    return undefined
  }
}

/** Checks a name and the text of an ABI, such as those of a CNS entry. Throws `InvalidAbiError`. */
export function describedBy(name: string, abi: string): ContractDescription {
  if (name === '' || name.length > CONTRACT_NAME_MAX || /\p{C}/u.test(name)) {
    throw new InvalidAbiError('name', `it has 1 to ${CONTRACT_NAME_MAX} visible characters`)
  }
  if (abi.length > ABI_BYTES_MAX) {
    throw new InvalidAbiError('file', `a published ABI has at most ${ABI_BYTES_MAX} bytes`)
  }
  return { name, abi: parseAbi(abi) }
}
