/**
 * Derives TypeScript types from the texts of a definition. `parse.ts` reads the same texts at run time.
 * @module
 */
import type { AbiItem } from '@bcos-ts/protocol/abi'

/** An address or bytes: `0x` and hexadecimal digits in lower case. */
export type Hex = `0x${string}`

/** Code gets `decoded` values. Values `to encode` may have further forms, such as a number for an integer. */
type Direction = 'decoded' | 'to encode'

type Trim<S> = S extends ` ${infer Rest}` ? Trim<Rest> : S extends `${infer Rest} ` ? Trim<Rest> : S

/** Reads up to the parenthesis that closes a list: its items, and the text after it. */
type ReadList<
  S,
  TItem extends string = '',
  TItems extends unknown[] = [],
  TOpen extends 0[] = [],
> = S extends `${infer Char}${infer Rest}`
  ? [Char, TOpen] extends [')', []]
    ? [Trim<TItem> extends '' ? TItems : [...TItems, Trim<TItem>], Rest]
    : [Char, TOpen] extends [',', []]
      ? ReadList<Rest, '', [...TItems, Trim<TItem>]>
      : ReadList<Rest, `${TItem}${Char}`, TItems, OpenAfter<Char, TOpen>>
  : [[], '']

type OpenAfter<TChar, TOpen extends 0[]> = TChar extends '('
  ? [0, ...TOpen]
  : [TChar, TOpen] extends [')', [0, ...infer Rest extends 0[]]]
    ? Rest
    : TOpen

type FirstWord<S> = S extends `${infer Word} ${string}` ? Word : S
type LastWord<S> = S extends `${string} ${infer Rest}` ? LastWord<Rest> : S
/** A parameter without the components of its tuple. */
type Outside<P> = P extends `(${infer Rest}` ? `tuple${ReadList<Rest>[1]}` : P
type NameOf<P> =
  Outside<P> extends `${string} ${infer Rest}` ? Exclude<LastWord<Rest>, 'indexed'> : never

type Elementary<T, D> = T extends 'string'
  ? string
  : T extends 'bool'
    ? boolean
    : T extends 'address'
      ? Either<D, Hex, string>
      : T extends `bytes${number | ''}`
        ? Either<D, Hex, string | Uint8Array>
        : T extends `${'u' | ''}int${number | ''}`
          ? Either<D, bigint, bigint | number>
          : never

type Either<D, TDecoded, TToEncode> = D extends 'decoded' ? TDecoded : TToEncode

/** The type of an array of a fixed length. A short one is a tuple. */
type Repeated<V, TLength, TItems extends V[] = []> = `${TItems['length']}` extends TLength
  ? Readonly<TItems>
  : TItems['length'] extends 16
    ? readonly V[]
    : Repeated<V, TLength, [...TItems, V]>

type InArrays<V, S, D> = S extends `${string}[${infer Length}]${infer Rest}`
  ? InArrays<
      Length extends '' ? readonly V[] : Either<D, Repeated<V, Length>, readonly V[]>,
      Rest,
      D
    >
  : V

type Unnamed<P> = P extends unknown ? ([NameOf<P>] extends [never] ? P : never) : never

/** The type of the values of a parameter list: an object if all parameters have names. */
type Fields<Ps extends unknown[], TValues extends unknown[]> = [Unnamed<Ps[number]>] extends [never]
  ? { readonly [At in keyof Ps & `${number}` as NameOf<Ps[At]>]: TValues[At & keyof TValues] }
  : Readonly<TValues>

type Base<P, D extends Direction> = P extends `(${infer Rest}`
  ? ReadList<Rest> extends [infer Ps extends unknown[], string]
    ? Fields<Ps, Values<Ps, D>>
    : never
  : Elementary<FirstWord<P> extends `${infer Type}[${string}` ? Type : FirstWord<P>, D>

type Value<P, D extends Direction> = InArrays<Base<P, D>, FirstWord<Outside<P>>, D>

type Values<Ps, D extends Direction> = Ps extends [infer P, ...infer Rest]
  ? [Value<P, D>, ...Values<Rest, D>]
  : []

type Inputs<S> = S extends `${string}(${infer Rest}` ? ReadList<Rest>[0] : []
type AfterInputs<S> = S extends `${string}(${infer Rest}` ? ReadList<Rest>[1] : ''

/** The name of a function or an event. */
export type NameIn<S> = S extends `${infer Name}(${string}` ? Trim<Name> : never

/** The arguments of a function or an event, as a list. */
export type InputsOf<S, D extends Direction> = Values<Inputs<S>, D>

/** The result of a function: nothing, one value, or a list. */
export type OutputOf<S, D extends Direction> =
  Values<Inputs<AfterInputs<S>>, D> extends infer All extends unknown[]
    ? All extends []
      ? void
      : All extends [infer Only]
        ? Only
        : Readonly<All>
    : never

export type IsView<S> = FirstWord<Trim<AfterInputs<S>>> extends 'view' | 'pure' ? true : false

type IsHashed<P> =
  Outside<P> extends `${'string' | 'bytes' | `tuple${string}` | `${string}]`} ${infer Rest}`
    ? FirstWord<Trim<Rest>> extends 'indexed'
      ? true
      : false
    : false

type LoggedValues<Ps> = Ps extends [infer P, ...infer Rest]
  ? [IsHashed<P> extends true ? Hex : Value<P, 'decoded'>, ...LoggedValues<Rest>]
  : []

/** An event as its log has it. An indexed text, `bytes`, array or tuple is only a hash. */
export type LoggedEvent<S> = S extends string
  ? { readonly name: NameIn<S>; readonly args: Fields<Inputs<S>, LoggedValues<Inputs<S>>> }
  : never

/** A state variable in a `view` function. The arguments are the keys of its mappings. */
export interface ReadableVariable<TKeys extends unknown[], TValue> {
  /** The stored value. If none is set, it returns zero, `false` or an empty text or list, as in Solidity. */
  get(...keys: TKeys): TValue
  /** Whether a value is set, even a zero. */
  has(...keys: TKeys): boolean
}

/** A state variable. The first arguments are the keys of its mappings. */
export interface Variable<
  TKeys extends unknown[],
  TValue,
  TGiven = TValue,
> extends ReadableVariable<TKeys, TValue> {
  set(...keysAndValue: [...TKeys, TGiven]): void
  delete(...keys: TKeys): void
}

export type VariableOf<S, TIsView, TKeys extends unknown[] = []> =
  Trim<S> extends `mapping(${infer Key}=>${infer Rest})`
    ? VariableOf<Rest, TIsView, [...TKeys, Value<Trim<Key>, 'to encode'>]>
    : TIsView extends true
      ? ReadableVariable<TKeys, Value<Trim<S>, 'decoded'>>
      : Variable<TKeys, Value<Trim<S>, 'decoded'>, Value<Trim<S>, 'to encode'>>

type WithSize<T> =
  T extends `${infer Sign extends 'u' | ''}int${infer Rest extends '' | `[${string}`}`
    ? `${Sign}int256${Rest}`
    : T

/** A parameter as the ABI in JSON has it. */
type AbiParameterOf<P> = {
  readonly name: [NameOf<P>] extends [never] ? '' : NameOf<P>
  readonly type: WithSize<FirstWord<Outside<P>>>
} & (P extends `(${infer Rest}`
  ? { readonly components: AbiParameters<ReadList<Rest>[0]> }
  : unknown) &
  (`${Outside<P> & string} ` extends `${string} indexed ${string}`
    ? { readonly indexed: true }
    : unknown)

type AbiParameters<Ps> = { readonly [At in keyof Ps]: AbiParameterOf<Ps[At]> }

type AbiFunction<S> = S extends string
  ? {
      readonly type: 'function'
      readonly name: NameIn<S>
      readonly stateMutability: IsView<S> extends true
        ? FirstWord<Trim<AfterInputs<S>>>
        : 'nonpayable'
      readonly inputs: AbiParameters<Inputs<S>>
      readonly outputs: AbiParameters<Inputs<AfterInputs<S>>>
    }
  : never

type AbiEvent<S> = S extends string
  ? {
      readonly type: 'event'
      readonly name: NameIn<S>
      readonly anonymous: false
      readonly inputs: AbiParameters<Inputs<S>>
    }
  : never

/** The ABI of these functions and events, with the literal types from which the SDK and viem derive theirs. */
export type AbiOf<TSignature, TEvent> = string extends TSignature
  ? AbiItem[]
  : (AbiFunction<TSignature> | AbiEvent<TEvent>)[]
