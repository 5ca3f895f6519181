/**
 * The TypeScript types of the values of parameters.
 * @module
 */
import type { AbiValue } from './encode.ts'

/** A parameter as a program may declare it. The ABIs of viem leave out an empty name. */
export interface GivenParameter {
  readonly name?: string | undefined
  readonly type: string
  readonly indexed?: boolean | undefined
  readonly components?: readonly GivenParameter[]
}

export type FieldName<T> = T extends { readonly name: infer TName extends string } ? TName : ''

/** A value for a parameter. A tuple is a list, or an object with the names of its components. */
export type AbiArgument =
  | AbiValue
  | readonly AbiArgument[]
  | { readonly [name: string]: AbiArgument }

/** A decoded value in which a struct is a plain object, if all its fields have names. */
export type NamedAbiValue =
  | bigint
  | boolean
  | string
  | readonly NamedAbiValue[]
  | { readonly [name: string]: NamedAbiValue }

type Parameters = readonly GivenParameter[]
type Hex = `0x${string}`

export type ComponentsOf<T> = T extends { readonly components: infer TParts extends Parameters }
  ? TParts
  : readonly []

/** The type of a parameter without its dimensions. */
type BaseOf<T extends GivenParameter> = T['type'] extends `${infer TBase}[${string}`
  ? TBase
  : T['type']

/** Adds the dimensions of `uint256[2][]`. The first one is the innermost. */
type WithDimensions<
  TItem,
  TType extends string,
> = TType extends `${string}[${infer TLength}]${infer TRest}`
  ? WithDimensions<TLength extends '' ? readonly TItem[] : Repeated<TItem, TLength>, TRest>
  : TItem

/** An array of more than 64 items gets no length, because long tuples make the compiler slow. */
type Repeated<
  TItem,
  TLength extends string,
  TDone extends readonly TItem[] = readonly [],
> = `${TDone['length']}` extends TLength
  ? TDone
  : TDone['length'] extends 64
    ? readonly TItem[]
    : Repeated<TItem, TLength, readonly [...TDone, TItem]>

type AreNamed<T extends Parameters> = T extends readonly []
  ? false
  : '' extends FieldName<T[number]>
    ? false
    : true

/** What the encoder accepts for a list of parameters. */
export type ArgumentsOf<T extends Parameters> = { readonly [TAt in keyof T]: ArgumentOf<T[TAt]> }
export type ArgumentOf<T extends GivenParameter> = WithDimensions<
  ArgumentOfBase<BaseOf<T>, ComponentsOf<T>>,
  T['type']
>
type ArgumentOfBase<TBase, TParts extends Parameters> = TBase extends 'tuple'
  ? | ArgumentsOf<TParts>
    | (AreNamed<TParts> extends true
        ? { readonly [TPart in TParts[number] as FieldName<TPart>]: ArgumentOf<TPart> }
        : never)
  : TBase extends `${'u' | ''}int${string}`
    ? bigint | number
    : TBase extends 'bool'
      ? boolean
      : TBase extends 'address' | 'string' | `bytes${string}`
        ? string | Uint8Array
        : AbiArgument

type Elementary<TBase> = TBase extends `${'u' | ''}int${string}`
  ? bigint
  : TBase extends 'bool'
    ? boolean
    : TBase extends 'string'
      ? string
      : TBase extends 'address' | `bytes${string}`
        ? Hex
        : NamedAbiValue

/** Decoded values by position, in structs too. */
export type ListOf<T extends Parameters> = { readonly [TAt in keyof T]: ListedOf<T[TAt]> }
type ListedOf<T extends GivenParameter> = WithDimensions<
  BaseOf<T> extends 'tuple' ? ListOf<ComponentsOf<T>> : Elementary<BaseOf<T>>,
  T['type']
>

/** Decoded values as an object if all have names, and otherwise as a list. */
export type StructOf<T extends Parameters> =
  AreNamed<T> extends true
    ? { readonly [TPart in T[number] as FieldName<TPart>]: NamedOf<TPart> }
    : { readonly [TAt in keyof T]: NamedOf<T[TAt]> }
export type NamedOf<T extends GivenParameter> = WithDimensions<
  BaseOf<T> extends 'tuple' ? StructOf<ComponentsOf<T>> : Elementary<BaseOf<T>>,
  T['type']
>

/** The arguments of an event, an error or a call, by name. A value without a name has its position. */
export type RecordOf<T extends Parameters> = T extends unknown
  ? {
      readonly [TAt in keyof T & `${number}` as KeyOf<T[TAt], TAt>]: LoggedOf<T[TAt]>
    }
  : never
type KeyOf<T, TAt> = FieldName<T> extends '' ? TAt : FieldName<T>

/** A topic has only the hash of a text, an array or a struct. */
type LoggedOf<T> = T extends {
  readonly indexed: true
  readonly type: 'string' | 'tuple' | `${string}]`
}
  ? Hex
  : T extends GivenParameter
    ? NamedOf<T>
    : never
