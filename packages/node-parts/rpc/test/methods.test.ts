import { readVectors } from '@bcos-ts/fixtures/rpc/vectors'
import * as added from '@bcos-ts/protocol/internal/methods'
import { INDEX_METHODS } from '@bcos-ts/protocol/internal/ports'
import { describe, expect, it } from 'vitest'
import { isOfGroup, methods } from '../src/methods/index.ts'

interface DeclaredMethod {
  readonly method: string
  readonly params: string
  readonly isOfGroup: boolean
}

const declared = readVectors<DeclaredMethod>('methods.json')

describe('the table of methods', () => {
  it.each(declared)('has $method as the reference declares it', (one) => {
    expect(methods.get(one.method)?.method.params.join('')).toBe(one.params)
    expect(isOfGroup(methods.get(one.method)!)).toBe(one.isOfGroup)
  })

  it('has no others but the additions of this implementation', () => {
    const additions = [
      ...Object.values(added).flatMap((one) => ('params' in one ? [one.name] : [])),
      ...Object.values(INDEX_METHODS),
    ]
    const names = [...declared.map((one) => one.method), ...additions]
    expect([...methods.keys()].toSorted()).toEqual(names.toSorted())
  })
})
