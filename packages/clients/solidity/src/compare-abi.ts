import type { AbiParameter } from '@bcos-ts/protocol/abi'
import type { AnyAbi } from '@bcos-ts/sdk'

type Entry = AnyAbi[number]

/**
 * The entries that only one of two ABIs has, as text. Names of arguments count, because pages show them. The errors of `others`,
 * the other contracts in the sources, may be published too, because a contract can pass them on.
 */
export function compareAbi(
  published: AnyAbi,
  compiled: AnyAbi,
  others: AnyAbi,
): { readonly added: readonly string[]; readonly missing: readonly string[] } {
  const claimed = new Set(published.map(textOf))
  const real = new Set(compiled.map(textOf))
  const errors = new Set(others.filter(({ type }) => type === 'error').map(textOf))
  return {
    added: [...claimed].filter((one) => !real.has(one) && !errors.has(one)),
    missing: [...real].filter((one) => !claimed.has(one)),
  }
}

function textOf(entry: Entry): string {
  const { type, name, inputs, outputs = [], stateMutability, constant, anonymous }: Loose = entry
  const isView = constant === true || stateMutability === 'view' || stateMutability === 'pure'
  const words = [
    `${type}${name === undefined || name === '' ? '' : ` ${name}`}(${listOf(inputs)})`,
    isView && 'view',
    stateMutability === 'payable' && 'payable',
    anonymous === true && 'anonymous',
    outputs.length > 0 && `returns (${listOf(outputs)})`,
  ]
  return words.filter(Boolean).join(' ')
}

interface Loose extends Omit<Exclude<Entry, { type: 'error' }>, 'type'> {
  readonly type: string
}

function listOf(parameters: readonly AbiParameter[] = []): string {
  return parameters
    .map(({ type, components, indexed, name }) => {
      const full = components === undefined ? type : `${type}(${listOf(components)})`
      return [full, indexed === true && 'indexed', name].filter(Boolean).join(' ')
    })
    .join(', ')
}
