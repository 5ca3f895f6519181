import { describe, expectTypeOf, it } from 'vitest'
import type { FunctionArguments, FunctionResults } from './abi-types.ts'

/** A function that takes and returns one value of a type. */
type Echo<TType extends string> = readonly [
  {
    readonly type: 'function'
    readonly name: 'echo'
    readonly inputs: Values<TType>
    readonly outputs: Values<TType>
  },
]
type Values<TType extends string> = readonly [
  {
    readonly name: 'value'
    readonly type: TType
    readonly components: readonly [{ readonly name: 'isSet'; readonly type: 'bool' }]
  },
]
type Result<TType extends string> = FunctionResults<Echo<TType>, 'echo'>[0]
type Argument<TType extends string> = FunctionArguments<Echo<TType>, 'echo'>[0]
type Pair<T> = readonly [T, T]

describe('types of arrays', () => {
  it('gives a result one level for each dimension, and the first one is the innermost', () => {
    expectTypeOf<Result<'uint256[2]'>>().toEqualTypeOf<Pair<bigint>>()
    expectTypeOf<Result<'uint256[2][]'>>().toEqualTypeOf<readonly Pair<bigint>[]>()
    expectTypeOf<Result<'uint256[][]'>>().toEqualTypeOf<readonly (readonly bigint[])[]>()
    expectTypeOf<Result<'bool[][1][2]'>>().toEqualTypeOf<Pair<readonly [readonly boolean[]]>>()
    expectTypeOf<Result<'tuple[2][]'>>().toEqualTypeOf<readonly Pair<readonly [boolean]>[]>()
  })

  it('gives an argument one level for each dimension', () => {
    expectTypeOf<Argument<'bool[]'>>().toEqualTypeOf<readonly boolean[]>()
    expectTypeOf<Argument<'uint256[2][]'>>().toEqualTypeOf<readonly Pair<bigint | number>[]>()
    expectTypeOf<Argument<'bool[][2]'>>().toEqualTypeOf<Pair<readonly boolean[]>>()
  })

  it('gives a long array no length', () => {
    expectTypeOf<Result<'bool[64]'>['length']>().toEqualTypeOf<64>()
    expectTypeOf<Result<'bool[10000]'>>().toEqualTypeOf<readonly boolean[]>()
  })
})
