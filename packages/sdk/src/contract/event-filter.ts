import { fromHex, to0x, utf8 } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import { type AbiItem, type AbiParameter, signatureOf } from '@bcos-ts/protocol/abi'
import { type CryptoSuite, InvalidAbiError } from '@bcos-ts/protocol/internal'
import { type AbiArgument, encodeArguments } from '@bcos-ts/protocol/internal/abi'

type Topic = string | readonly string[] | null

/** Filters for indexed values, by position or by name. */
interface Conditions {
  readonly topics?: readonly Topic[] | undefined
  readonly args?: object | undefined
}

/**
 * The topics of an event's filter. Hashes are alternatives for each of the suites. Throws `PROTOCOL_INVALID_ABI` for a
 * condition that no log could meet.
 */
export function topicsOf(
  event: AbiItem,
  { topics = [], args = {} }: Conditions,
  suites: readonly CryptoSuite[],
): readonly Topic[] {
  const hashes = (bytes: Uint8Array): string[] => suites.map((suite) => to0x(suite.hash(bytes)))
  const indexed = (event.inputs ?? []).filter((input) => input.indexed === true)
  const all = [...topics]
  for (const [name, wanted] of Object.entries<AbiArgument | null | undefined>({ ...args })) {
    if (wanted === undefined || wanted === null) continue
    const position = indexed.findIndex((input) => input.name === name)
    const input = indexed[position]
    if (input === undefined) {
      const known = indexed.map((one) => one.name).join(', ') || 'none'
      const reason = `${name} is no indexed argument of ${signatureOf(event)}; there are ${known}`
      throw new InvalidAbiError('event', reason)
    }
    const values: readonly AbiArgument[] = Array.isArray(wanted) ? wanted : [wanted]
    if (values.length === 0) throw new InvalidAbiError('event', `the list for ${name} is empty`)
    all[position] = values.flatMap((value) => topicsOfValue({ event, input, value }, hashes))
  }
  const first = hashes(utf8(signatureOf(event)))
  return [first.length === 1 ? first[0]! : first, ...Array.from(all, (one) => one ?? null)]
}

function topicsOfValue(
  { event, input, value }: { event: AbiItem; input: AbiParameter; value: AbiArgument },
  hashes: (bytes: Uint8Array) => string[],
): string[] {
  const { type, name } = input
  if (type.endsWith(']') || type === 'tuple') {
    throw new InvalidAbiError(type, `a log has only the hash of ${name}; pass that in topics`)
  }
  const encoded = encodeArguments({ ...event, inputs: [input] }, [value])
  if (type !== 'string' && type !== 'bytes') return [to0x(encoded)]
  if (typeof value !== 'string') return hashes(bytesArgument(value, name))
  return hashes(type === 'string' ? utf8(value) : fromHex(value))
}
