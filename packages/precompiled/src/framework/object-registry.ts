import type { Address } from '@bcos-ts/protocol'
import { nativeAddress } from './address.ts'
import type { FunctionTable, NativeObject, NativeObjects } from './declaration.ts'
import { refuse } from './refusal.ts'

/** A callable object and its functions. */
export interface CallTarget {
  visit<TResult>(visitor: TargetVisitor<TResult>): TResult
}

type TargetVisitor<TResult> = <TSelf>(table: FunctionTable<TSelf>, self: TSelf) => TResult

class Instance<TSelf> implements CallTarget {
  readonly kind: NativeObject<TSelf>
  readonly self: TSelf

  constructor(kind: NativeObject<TSelf>, self: TSelf) {
    this.kind = kind
    this.self = self
  }

  visit<TResult>(visitor: TargetVisitor<TResult>): TResult {
    return visitor(this.kind, this.self)
  }
}

interface StoredInstance extends CallTarget {
  readonly kind: NativeObject<never>
  readonly self: unknown
}

/** Address of the first object. */
const COUNTER_START = 0x10000
const FIRST_OBJECT: Address = nativeAddress(COUNTER_START + 1)
const OBJECT_PREFIX = '0'.repeat(26)

/**
 * Objects that contracts created in one block, by address. The counter continues over all transactions, and objects
 * stay registered even when their transaction is reverted (protocol/native-contracts §9).
 */
export class ObjectRegistry implements NativeObjects {
  /** Called before `get` refuses an address. A C++ node ends there. */
  onWrongKind: (() => void) | undefined
  #instances: Map<Address, StoredInstance> | undefined
  #counter = COUNTER_START
  #isUsed = false
  #hasMissed = false

  /** Includes the objects of other threads. */
  get count(): number {
    return this.#counter - COUNTER_START
  }

  /** Whether a call has asked for an object that only another thread had. */
  get hasMissed(): boolean {
    return this.#hasMissed
  }

  /** Whether objects were created or accessed. Their addresses depend on every object created before. */
  get isUsed(): boolean {
    return this.#isUsed
  }

  add<TSelf>(kind: NativeObject<TSelf>, self: TSelf): Address {
    this.#isUsed = true
    this.#counter += 1
    const address = nativeAddress(this.#counter)
    this.#instances ??= new Map()
    this.#instances.set(address, new Instance(kind, self))
    return address
  }

  get<TSelf>(kind: NativeObject<TSelf>, address: Address): TSelf {
    this.#isUsed = true
    const instance = this.#instanceAt(address)
    if (instance?.kind !== kind) {
      this.onWrongKind?.()
      refuse()
    }
    // `add` stores a kind only with objects of its type.
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion
    return instance.self as TSelf
  }

  find(address: Address): CallTarget | undefined {
    const instance = this.#instances?.get(address)
    if (instance !== undefined) return instance
    // Addresses of accounts and contracts practically never start like this.
    if (address < FIRST_OBJECT || !address.startsWith(OBJECT_PREFIX)) return undefined
    this.#isUsed = true
    return this.#instanceAt(address)
  }

  skip(count: number): void {
    this.#counter += count
  }

  restartAfter(count: number): void {
    this.#counter = COUNTER_START + count
    this.#instances = undefined
    this.#isUsed = false
  }

  #instanceAt(address: Address): StoredInstance | undefined {
    const instance = this.#instances?.get(address)
    if (
      instance === undefined &&
      address >= FIRST_OBJECT &&
      address <= nativeAddress(this.#counter)
    )
      this.#hasMissed = true
    return instance
  }
}
