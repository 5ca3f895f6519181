import type { AbiParameter, AbiValue } from '@bcos-ts/protocol/abi'
import { InvalidAbiError } from '@bcos-ts/protocol/internal'

/** Numbers that JSON would round. */
const LONG_NUMBER = /(?<=[[,:]\s*)-?\d{16,}(?=\s*[,\]}])/g

/** The typed values of a form, for the codec, which checks simple values. Lists and structs are JSON. */
export function argumentsOf(
  inputs: readonly AbiParameter[],
  texts: readonly string[],
): readonly AbiValue[] {
  return inputs.map((input, index) => {
    const text = texts[index] ?? ''
    const isList = input.type.endsWith(']') || input.type.startsWith('tuple')
    if (!isList) return input.type === 'string' ? text : text.trim()
    try {
      return JSON.parse(text.replaceAll(LONG_NUMBER, '"$&"'))
    } catch {
      throw new InvalidAbiError(input.type, `${input.name}: a list such as [1, 2] is expected`)
    }
  })
}
