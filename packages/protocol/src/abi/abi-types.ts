/**
 * TypeScript types derived from an ABI that is declared `as const`. A general `AbiItem[]` accepts and returns any value
 * that the codec supports.
 * @module
 */
import { InvalidAbiError } from '../errors.ts'
import type { AbiItem } from './contract.ts'
import type { DecodedAbiValue } from './decode.ts'
import type { AbiValue } from './encode.ts'
import type { AbiParameter } from './type.ts'

/** An error declared by a contract, since Solidity 0.8. */
export interface AbiErrorItem {
  readonly type: 'error'
  readonly name: string
  readonly inputs?: readonly AbiParameter[]
}

/** The entries of a contract's interface, without errors. Declare it `as const` to get typed arguments and results. */
export type Abi = readonly AbiItem[]

/** An ABI with errors. The ABI of a file may contain them even if its type does not. */
export type AnyAbi = readonly (AbiItem | AbiErrorItem)[]

/** The same ABI, in which a parameter without the member `name` has an empty name. The ABIs of viem have such parameters. */
export type WithNames<TAbi> = { readonly [TIndex in keyof TAbi]: EntryWithNames<TAbi[TIndex]> }
type EntryWithNames<TEntry> = {
  readonly [TKey in keyof TEntry]: TKey extends 'inputs' | 'outputs' | 'components'
    ? ParametersWithNames<TEntry[TKey]>
    : TEntry[TKey]
}
type ParametersWithNames<TList> = {
  readonly [TIndex in keyof TList]: EntryWithNames<TList[TIndex]> &
    (TList[TIndex] extends { readonly name: string } ? unknown : { readonly name: '' })
}

/** The entries of an ABI other than errors. */
export function itemsOf(abi: AnyAbi): readonly AbiItem[] {
  const [first]: readonly unknown[] = Array.isArray(abi) ? abi : ['']
  if (typeof first === 'string') {
    const reason =
      'an ABI is a list of objects, such as "abi" of an artifact; convert lines of text with parseAbi of viem'
    throw new InvalidAbiError('file', reason)
  }
  return abi.filter((item): item is AbiItem => item.type !== 'error')
}

/** Whether the compiler does not know the entries of the ABI. */
type IsWide<TAbi extends AnyAbi> = number extends TAbi['length'] ? true : false

type FunctionsOf<TAbi extends AnyAbi> = Extract<TAbi[number], { readonly type: 'function' }>
type EventsOf<TAbi extends AnyAbi> = Extract<TAbi[number], { readonly type: 'event' }>
type ConstructorOf<TAbi extends AnyAbi> = Extract<TAbi[number], { readonly type: 'constructor' }>

type NameOf<TItem> = TItem extends { readonly name: infer TName extends string } ? TName : never
type InputsOf<TItem> = TItem extends { readonly inputs: infer T extends readonly AbiParameter[] }
  ? T
  : readonly []
type OutputsOf<TItem> = TItem extends { readonly outputs: infer T extends readonly AbiParameter[] }
  ? T
  : readonly []

/** `set(uint256,string)`, which identifies an overloaded function. */
type SignatureOf<TItem> = TItem extends AbiItem
  ? `${NameOf<TItem>}(${TypesOf<InputsOf<TItem>>})`
  : never
type TypesOf<T extends readonly AbiParameter[]> = T extends readonly [
  infer TFirst extends AbiParameter,
  ...infer TRest extends readonly AbiParameter[],
]
  ? `${TypeText<TFirst>}${TRest extends readonly [] ? '' : `,${TypesOf<TRest>}`}`
  : ''
type TypeText<T extends AbiParameter> = T['type'] extends `tuple${infer TArray}`
  ? `(${TypesOf<ComponentsOf<T>>})${TArray}`
  : T['type']
type ComponentsOf<T extends AbiParameter> = T extends {
  readonly components: infer TComponents extends readonly AbiParameter[]
}
  ? TComponents
  : readonly []

/** Identifies a function by its name or its signature. */
export type FunctionName<TAbi extends AnyAbi> =
  IsWide<TAbi> extends true ? string : NameOf<FunctionsOf<TAbi>> | SignatureOf<FunctionsOf<TAbi>>

/** The events that an ABI declares; any text if the compiler does not know its entries. */
export type EventName<TAbi extends AnyAbi> =
  IsWide<TAbi> extends true ? string : NameOf<EventsOf<TAbi>>

/** The functions of a name or signature; several for an overloaded name. */
type FunctionNamed<TAbi extends AnyAbi, TName extends string> =
  FunctionsOf<TAbi> extends infer TItem
    ? TItem extends AbiItem
      ? TName extends NameOf<TItem> | SignatureOf<TItem>
        ? TItem
        : never
      : never
    : never

/** Arguments of a function. */
export type FunctionArguments<TAbi extends AnyAbi, TName extends string> =
  IsWide<TAbi> extends true
    ? readonly AbiArgument[]
    : ArgumentsOf<InputsOf<FunctionNamed<TAbi, TName>>>

/** Return values of a function, as a list. */
export type FunctionResults<TAbi extends AnyAbi, TName extends string> =
  IsWide<TAbi> extends true
    ? readonly DecodedAbiValue[]
    : ResultsOf<OutputsOf<FunctionNamed<TAbi, TName>>>

/** The result of a function: nothing, its only value, or the list of its values. Lists and structs have names. */
export type FunctionResult<TAbi extends AnyAbi, TName extends string> =
  IsWide<TAbi> extends true
    ? DecodedAbiValue | undefined
    : OnlyResult<OutputsOf<FunctionNamed<TAbi, TName>>>

type OnlyResult<T extends readonly AbiParameter[]> = T extends readonly []
  ? undefined
  : T extends readonly [infer TOnly extends AbiParameter]
    ? NamedOf<TOnly>
    : NamedList<T>

type NamedList<T extends readonly AbiParameter[]> = {
  readonly [TIndex in keyof T]: NamedOf<T[TIndex]>
} & {
  readonly [TPart in T[number] as Exclude<TPart['name'], '' | keyof unknown[]>]: NamedOf<TPart>
}
type NamedOf<T extends AbiParameter> = NamedOfType<T['type'], ComponentsOf<T>>
type NamedOfType<
  TType extends string,
  TParts extends readonly AbiParameter[],
> = TType extends `tuple[${string}]${infer TDimensions}`
  ? readonly NamedOfType<`tuple${TDimensions}`, TParts>[]
  : TType extends 'tuple'
    ? NamedList<TParts>
    : ResultOfType<TType, TParts>

/** Conditions on the indexed values of an event, by name: a value, a list of alternatives, or `null` for any. */
export type EventFilter<TAbi extends AnyAbi, TName extends string> =
  IsWide<TAbi> extends true
    ? Readonly<Record<string, AbiArgument | null | undefined>>
    : Conditions<InputsOf<Extract<EventsOf<TAbi>, { readonly name: TName }>>>

type Conditions<T extends readonly AbiParameter[]> = {
  readonly [TPart in Extract<T[number], { readonly indexed: true }> as TPart['name']]?:
    | ArgumentOf<TPart>
    | readonly ArgumentOf<TPart>[]
    | null
    | undefined
}

/** Arguments of the constructor. */
export type ConstructorArguments<TAbi extends AnyAbi> =
  IsWide<TAbi> extends true
    ? readonly AbiArgument[]
    : [ConstructorOf<TAbi>] extends [never]
      ? readonly []
      : ArgumentsOf<InputsOf<ConstructorOf<TAbi>>>

/** Values of an event, by name. */
export type EventArguments<TAbi extends AnyAbi, TName extends string> =
  IsWide<TAbi> extends true
    ? Readonly<Record<string, DecodedAbiValue>>
    : EventValues<InputsOf<Extract<EventsOf<TAbi>, { readonly name: TName }>>>

type EventValues<T extends readonly AbiParameter[]> = {
  readonly [TParameter in T[number] as TParameter['name']]: ResultOf<TParameter>
} & UnnamedValues<T>

/** A value without a name has its position. */
type UnnamedValues<T extends readonly AbiParameter[]> = '' extends T[number]['name']
  ? {
      readonly [
        TIndex in keyof T & `${number}` as T[TIndex] extends { readonly name: '' } ? TIndex : never
      ]: T[TIndex] extends AbiParameter ? ResultOf<T[TIndex]> : never
    }
  : unknown

/** A value for a parameter. A tuple is a list, or an object with the names of its components. */
export type AbiArgument =
  | AbiValue
  | readonly AbiArgument[]
  | { readonly [name: string]: AbiArgument }

type ArgumentsOf<T extends readonly AbiParameter[]> = {
  readonly [TIndex in keyof T]: ArgumentOf<T[TIndex]>
}
type ResultsOf<T extends readonly AbiParameter[]> = {
  readonly [TIndex in keyof T]: ResultOf<T[TIndex]>
}

type ArgumentOf<T extends AbiParameter> = ArgumentOfType<T['type'], ComponentsOf<T>>
/** Each step removes one pair of brackets. Lengths are not part of the type, so their order does not matter. */
type ArgumentOfType<
  TType extends string,
  TParts extends readonly AbiParameter[],
> = TType extends `${infer TItem}[${string}]${infer TDimensions}`
  ? readonly ArgumentOfType<`${TItem}${TDimensions}`, TParts>[]
  : TType extends 'tuple'
    ? | ArgumentsOf<TParts>
      | { readonly [TPart in TParts[number] as TPart['name']]: ArgumentOf<TPart> }
    : TType extends `${'u' | ''}int${string}`
      ? bigint | number
      : TType extends 'bool'
        ? boolean
        : TType extends 'address' | 'string' | `bytes${string}`
          ? string | Uint8Array
          : AbiArgument

type ResultOf<T extends AbiParameter> = ResultOfType<T['type'], ComponentsOf<T>>
type ResultOfType<
  TType extends string,
  TParts extends readonly AbiParameter[],
> = TType extends `${infer TItem}[${string}]${infer TDimensions}`
  ? readonly ResultOfType<`${TItem}${TDimensions}`, TParts>[]
  : TType extends 'tuple'
    ? ResultsOf<TParts>
    : TType extends `${'u' | ''}int${string}`
      ? bigint
      : TType extends 'bool'
        ? boolean
        : TType extends 'address' | 'string' | `bytes${string}`
          ? string
          : DecodedAbiValue
