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
type Grid<T> = readonly (readonly T[])[]

describe('types of arrays', () => {
  it('gives a result one level for each dimension', () => {
    expectTypeOf<Result<'uint256[2]'>>().toEqualTypeOf<readonly bigint[]>()
    expectTypeOf<Result<'uint256[2][]'>>().toEqualTypeOf<Grid<bigint>>()
    expectTypeOf<Result<'uint256[][]'>>().toEqualTypeOf<Grid<bigint>>()
    expectTypeOf<Result<'bytes32[][3][2]'>>().toEqualTypeOf<readonly Grid<string>[]>()
    expectTypeOf<Result<'tuple[2][]'>>().toEqualTypeOf<Grid<readonly [boolean]>>()
  })

  it('gives an argument one level for each dimension', () => {
    expectTypeOf<Argument<'bool[]'>>().toEqualTypeOf<readonly boolean[]>()
    expectTypeOf<Argument<'uint256[2][]'>>().toEqualTypeOf<Grid<bigint | number>>()
    expectTypeOf<Argument<'bool[][2]'>>().toEqualTypeOf<Grid<boolean>>()
  })
})
