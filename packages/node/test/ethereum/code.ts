/** Small contracts by hand. They use no instruction that 2.x lacks. */
import { bigIntToBytes, concatBytes, fromHex, toHex } from '@bcos-ts/common'
import type { Address } from '@bcos-ts/protocol'
import { type AbiValue, encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { suite } from '../memory-chain.ts'

/** Hexadecimal text, in which `:name` is a JUMPDEST and `@name` pushes its place. */
export function withLabels(text: string): string {
  const words = text.trim().split(/\s+/)
  const places = new Map<string, number>()
  let place = 0
  for (const word of words) {
    if (word.startsWith(':')) places.set(word.slice(1), place)
    place += word.startsWith(':') ? 1 : word.startsWith('@') ? 3 : word.length / 2
  }
  const push = (name: string): string => `61${places.get(name)!.toString(16).padStart(4, '0')}`
  return words
    .map((word) =>
      word.startsWith(':') ? '5b' : word.startsWith('@') ? push(word.slice(1)) : word,
    )
    .join('')
}

/** Returns the top of the stack. */
export const RETURN_TOP = '6000 52 6020 6000 f3'
const COPY_INPUT = '36 6000 6000 37'
/** Ends as the last call did, whose flag is on the stack. */
const PASS_ON = '3d 6000 6000 3e @ok 57 3d 6000 fd :ok 3d 6000 f3'
const CALLS = { call: '34 73@ 5a f1', static: '73@ 5a fa', delegate: '73@ 5a f4' } as const

/** Passes its input to another account. */
export function forwarder(kind: keyof typeof CALLS, to: Address, ending = PASS_ON): string {
  return withLabels(`${COPY_INPUT} 6000 6000 36 6000 ${CALLS[kind].replace('@', to)} ${ending}`)
}

/** Code that makes this call whenever it is called or paid, and ignores its result. */
export function always(to: Address, data: Uint8Array): string {
  const size = data.length.toString(16).padStart(4, '0')
  const call = `61${size} @data 6001 01 6000 39 6000 6000 61${size} 6000 6000 73${to} 5a f1 00`
  return withLabels(`${call} :data ${toHex(data)}`)
}

/** Runs its input as init code. Returns the address, or reverts as the creation did. */
export const FACTORY: string = withLabels(
  `${COPY_INPUT} 6000 36 6000 6000 f5 80 @ok 57 3d 6000 6000 3e 3d 6000 fd :ok ${RETURN_TOP}`,
)

/** Makes the calls of a {@link script}, and ends as the last one did. */
export const SCRIPT: string = withLabels(`6000 6000 :next 50
  80 35 80 60a0 1c 80 83 6020 01 6000 37 6000 6000 82 6000 6000 86 5a f1
  92 01 6020 01 91 90 50 81 36 11 @next 57 ${PASS_ON}`)

export function script(...calls: readonly (readonly [Address, Uint8Array])[]): Uint8Array {
  return concatBytes(
    ...calls.flatMap(([to, data]) => [bigIntToBytes(BigInt(data.length), 12), fromHex(to), data]),
  )
}

export function callData(signature: string, ...values: readonly AbiValue[]): Uint8Array {
  const types = signature.slice(signature.indexOf('(') + 1, -1)
  return concatBytes(
    selectorOf(signature, suite),
    encodeAbi(types === '' ? [] : types.split(','), values),
  )
}

export const at = (number: number): Address => number.toString(16).padStart(40, '0')
