/**
 * TypeScript types derived from an ABI that is declared `as const`. A general `AbiItem[]` accepts and returns any value
 * that the codec supports.
 * @module
 */
import { InvalidAbiError } from '../errors.ts'
import type { AbiItem } from './contract.ts'
import type { DecodedAbiValue } from './decode.ts'
import type { AbiParameter } from './type.ts'
import type {
  AbiArgument,
  ArgumentOf,
  ArgumentsOf,
  ComponentsOf,
  FieldName,
  GivenParameter,
  ListOf,
  NamedAbiValue,
  NamedOf,
  RecordOf,
  StructOf,
} from './value-types.ts'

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

/** An entry as a program may declare it. */
interface GivenEntry extends Omit<
  AbiItem,
  'type' | 'inputs' | 'outputs' | 'constant' | 'anonymous'
> {
  readonly type: AbiItem['type'] | 'error'
  readonly inputs?: readonly GivenParameter[]
  readonly outputs?: readonly GivenParameter[]
  readonly constant?: boolean | undefined
  readonly anonymous?: boolean | undefined
}

/** An ABI as a program may declare it, also one of viem. */
export type LooseAbi = readonly GivenEntry[]

/** The codec treats a missing name like an empty one, so it can read a loose ABI. */
export function asAnyAbi(abi: LooseAbi): AnyAbi {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- only the names of parameters may be missing
  return abi as AnyAbi
}

/** The entries of an ABI other than errors. */
export function itemsOf(abi: LooseAbi): readonly AbiItem[] {
  const [first]: readonly unknown[] = Array.isArray(abi) ? abi : ['']
  if (typeof first === 'string') {
    const reason =
      'an ABI is a list of objects, such as "abi" of an artifact; convert lines of text with parseAbi of viem'
    throw new InvalidAbiError('file', reason)
  }
  return abi.filter((item): item is AbiItem => item.type !== 'error')
}

/** Whether the compiler does not know the entries of the ABI. It need not know their order or their number. */
type IsWide<TAbi extends LooseAbi> = string extends AnyNameOf<TAbi[number]> ? true : false
type AnyNameOf<TItem> = TItem extends unknown ? TItem['name' & keyof TItem] : never

type EntriesOf<TAbi extends LooseAbi, TType> = Extract<TAbi[number], { readonly type: TType }>
type FunctionsOf<TAbi extends LooseAbi> = EntriesOf<TAbi, 'function'>
/** The log of an anonymous event does not tell which event it is. */
type EventsOf<TAbi extends LooseAbi> = Exclude<
  EntriesOf<TAbi, 'event'>,
  { readonly anonymous: true }
>

type NameOf<TItem> = TItem extends { readonly name: infer TName extends string } ? TName : never
type InputsOf<TItem> = TItem extends { readonly inputs: infer T extends readonly GivenParameter[] }
  ? T
  : readonly []
type OutputsOf<TItem> = TItem extends {
  readonly outputs: infer T extends readonly GivenParameter[]
}
  ? T
  : readonly []

/** `set(uint256,string)`, which identifies an overloaded function or event. */
type SignatureOf<TItem> = TItem extends unknown
  ? `${NameOf<TItem>}(${TypesOf<InputsOf<TItem>>})`
  : never
type TypesOf<T extends readonly GivenParameter[]> = T extends readonly [
  infer TFirst extends GivenParameter,
  ...infer TRest extends readonly GivenParameter[],
]
  ? `${TypeText<TFirst>}${TRest extends readonly [] ? '' : `,${TypesOf<TRest>}`}`
  : ''
type TypeText<T extends GivenParameter> = T['type'] extends `tuple${infer TArray}`
  ? `(${TypesOf<ComponentsOf<T>>})${TArray}`
  : T['type']

/** The entries of a name or signature; several for an overloaded name. */
type Named<TItem, TName extends string> = TName extends `${string}(${string}`
  ? WithSignature<TItem, TName>
  : Extract<TItem, { readonly name: TName }>
type WithSignature<TItem, TSignature> = TItem extends unknown
  ? TSignature extends SignatureOf<TItem>
    ? TItem
    : never
  : never

/** Identifies a function by its name or its signature. */
export type FunctionName<TAbi extends LooseAbi> =
  IsWide<TAbi> extends true ? string : NameOf<FunctionsOf<TAbi>> | SignatureOf<FunctionsOf<TAbi>>

/** The ABI without the functions that it declares as writing. */
export type ViewsOf<TAbi extends LooseAbi> = readonly Exclude<
  TAbi[number],
  { readonly stateMutability: 'nonpayable' | 'payable' } | { readonly constant: false }
>[]

/** Arguments of a function. */
export type FunctionArguments<TAbi extends LooseAbi, TName extends string> =
  IsWide<TAbi> extends true
    ? readonly AbiArgument[]
    : ArgumentsOf<InputsOf<Named<FunctionsOf<TAbi>, TName>>>

/**
 * Lets the compiler infer the given arguments as `TGiven`, but only for an overloaded name. It reports a misspelt field of
 * a struct only where it infers nothing.
 */
export type GivenArguments<TAbi extends LooseAbi, TName extends string, TGiven> =
  IsUnion<SignatureOf<Named<FunctionsOf<TAbi>, TName>>> extends true
    ? TGiven
    : FunctionArguments<TAbi, TName>
type IsUnion<T, TAll = T> = T extends unknown ? ([TAll] extends [T] ? false : true) : never

/** The outputs of the overloads that take these arguments, or of all if the arguments do not decide. */
type OutputsFor<TAbi extends LooseAbi, TName extends string, TGiven> = OutputsOf<
  Taking<Named<FunctionsOf<TAbi>, TName>, TGiven>
>
type Taking<TItem, TGiven> = [OneTaking<TItem, TGiven>] extends [never]
  ? TItem
  : OneTaking<TItem, TGiven>
type OneTaking<TItem, TGiven> = TItem extends unknown
  ? TGiven extends ArgumentsOf<InputsOf<TItem>>
    ? TItem
    : never
  : never

/** Return values of a function, as a list. Structs are lists too. */
export type FunctionResults<TAbi extends LooseAbi, TName extends string, TGiven = unknown> =
  IsWide<TAbi> extends true ? readonly DecodedAbiValue[] : ListOf<OutputsFor<TAbi, TName, TGiven>>

/** The result of a function: nothing, its only value, or its values in the form of a struct. */
export type FunctionResult<TAbi extends LooseAbi, TName extends string, TGiven = unknown> =
  IsWide<TAbi> extends true
    ? NamedAbiValue | undefined
    : OnlyResult<OutputsFor<TAbi, TName, TGiven>>

type OnlyResult<T extends readonly GivenParameter[]> = T extends readonly []
  ? undefined
  : T extends readonly [infer TOnly extends GivenParameter]
    ? NamedOf<TOnly>
    : StructOf<T>

/** Arguments of the constructor. */
export type ConstructorArguments<TAbi extends LooseAbi> =
  IsWide<TAbi> extends true
    ? readonly AbiArgument[]
    : [EntriesOf<TAbi, 'constructor'>] extends [never]
      ? readonly []
      : ArgumentsOf<InputsOf<EntriesOf<TAbi, 'constructor'>>>

/** A list of arguments, which may be left out where an empty one fits, and options. */
export type ArgumentsAnd<TArguments, TOptions> = readonly [] extends TArguments
  ? [args?: TArguments, options?: TOptions]
  : [args: TArguments, options?: TOptions]

/** Identifies events by their name or their signature; any text if the compiler does not know the entries of the ABI. */
export type EventName<TAbi extends LooseAbi> =
  IsWide<TAbi> extends true ? string : NameOf<EventsOf<TAbi>> | SignatureOf<EventsOf<TAbi>>

type EventsNamed<TAbi extends LooseAbi, TName extends string> = string extends TName
  ? EventsOf<TAbi>
  : '*' extends TName
    ? EventsOf<TAbi>
    : Named<EventsOf<TAbi>, TName>

/** Values of an event, by name. */
export type EventArguments<TAbi extends LooseAbi, TName extends string> = EventOf<
  TAbi,
  TName
>['args']

/** Conditions on values that all these events have, by name: a value, a list of alternatives, or `null` for any. */
export type EventFilter<TAbi extends LooseAbi, TName extends string> =
  IsWide<TAbi> extends true
    ? Readonly<Record<string, AbiArgument | null | undefined>>
    : Conditions<Comparable<InputsOf<EventsNamed<TAbi, TName>>>>

type Comparable<T extends readonly GivenParameter[]> = T extends unknown
  ? {
      [
        TPart in Exclude<T[number], { readonly type: 'tuple' | `${string}]` }> as Exclude<
          FieldName<TPart>,
          ''
        >
      ]: ArgumentOf<TPart>
    }
  : never
/** The keys of a union are those that all its members have. An empty object type would accept any key. */
type Conditions<TValues, TKeys extends keyof TValues = keyof TValues> = [TKeys] extends [never]
  ? Readonly<Record<string, never>>
  : { readonly [TKey in TKeys]?: TValues[TKey] | readonly TValues[TKey][] | null | undefined }

/** What is decoded with an entry that the compiler does not know. */
type AnyDecoded = Readonly<{ name: string; args: Readonly<Record<string, NamedAbiValue>> }>

/** A union with one member for each entry, so that a test of `name` narrows `args`. */
type Decoded<TItem> = TItem extends unknown
  ? { readonly name: NameOf<TItem>; readonly args: RecordOf<InputsOf<TItem>> }
  : never

/** Name and arguments of the events with these names or signatures. `*` stands for all. */
export type EventOf<TAbi extends LooseAbi, TName extends string> =
  IsWide<TAbi> extends true ? AnyDecoded : Decoded<EventsNamed<TAbi, TName>>

/** Name and arguments of a call of any function. */
export type CallOf<TAbi extends LooseAbi> =
  IsWide<TAbi> extends true ? AnyDecoded : Decoded<FunctionsOf<TAbi>>

/** Name and arguments of any error: a declared one, a message, or a check of the compiler. */
export type ErrorOf<TAbi extends LooseAbi> =
  IsWide<TAbi> extends true
    ? AnyDecoded
    : | Decoded<EntriesOf<TAbi, 'error'>>
      | { readonly name: 'Error'; readonly args: { readonly message: string } }
      | { readonly name: 'Panic'; readonly args: { readonly code: bigint } }
