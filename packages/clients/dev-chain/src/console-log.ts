/**
 * `console.log` of Hardhat and Foundry, which calls an address without code.
 * @module
 */
import { format } from 'node:util'
import { isBcosError, to0x, toHex, utf8 } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/protocol'
import { decodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import type { EthereumMachine, VirtualMachine, VmFrame } from '@bcos-ts/protocol/ports'

type Types = readonly string[]

const ADDRESS = toHex(utf8('console.log')).padStart(40, '0')
const MIXED = ['uint256', 'string', 'bool', 'address']

const listsOf = (length: number): readonly Types[] =>
  length === 0
    ? [[]]
    : listsOf(length - 1).flatMap((list) => MIXED.map((type) => list.concat(type)))

/** Older libraries hash `uint` and `int` without their size. */
function typesBySelector(suite: CryptoSuite): ReadonlyMap<string, Types> {
  const bytes = Array.from({ length: 33 }, (_, size) => [`bytes${size || ''}`])
  const all = [...[0, 1, 2, 3, 4].flatMap(listsOf), ...bytes, ['int256'], ['string', 'int256']]
  return new Map(
    all.flatMap((types) =>
      [types.join(), types.join().replaceAll('256', '')].map(
        (text) => [toHex(selectorOf(`log(${text})`, suite)), types] as const,
      ),
    ),
  )
}

function lineOf(data: Uint8Array, types: Types | undefined): string {
  const unread = `console.log with unknown arguments: ${to0x(data)}`
  if (types === undefined) return unread
  try {
    const [first = '', ...others] = decodeAbi(types, data.subarray(4)).map((one) =>
      one instanceof Uint8Array ? to0x(one) : String(one),
    )
    // Numbers of 256 bits must stay text.
    return format(others.length === 0 ? first : first.replaceAll(/%[dio]/g, '%s'), ...others)
  } catch (error) {
    if (isBcosError(error)) return unread
    throw error
  }
}

/** The same machine, which also reports these calls, even if they are reverted later. */
export function withConsoleLog(
  vm: VirtualMachine,
  suite: CryptoSuite,
  onLog: (line: string) => void,
): VirtualMachine {
  const inner = vm.ofEthereum?.()
  let types: ReadonlyMap<string, Types> | undefined
  const watched = (frame: VmFrame): VmFrame => ({
    resume: (result) => frame.resume(result),
    run: () => {
      const turn = frame.run()
      if (turn.type === 'call' && turn.message.codeAddress === ADDRESS) {
        const { data } = turn.message
        types ??= typesBySelector(suite)
        onLog(lineOf(data, types.get(toHex(data.subarray(0, 4)))))
      }
      return turn
    },
  })
  const machine: EthereumMachine | undefined = inner && {
    name: inner.name,
    start: (...all) => watched(inner.start(...all)),
  }
  return {
    name: vm.name,
    start: (...all) => watched(vm.start(...all)),
    ...(machine && { ofEthereum: () => machine }),
  }
}
