import type { Address } from '@bcos-ts/protocol'
import { lastDigitsOf, nativeAddress } from './address.ts'
import type { NativeObject, NativeObjects } from './declaration.ts'
import { refuse } from './refusal.ts'

/** An object and its functions. `add` stores a kind only with an object of its type. */
export interface Instance {
  readonly address: Address
  readonly kind: NativeObject<never>
  readonly self: never
}

/** The start of the counter of objects. The first object gets the address after it. */
const COUNTER_START = 0x10000
const FIRST_OBJECT: Address = nativeAddress(COUNTER_START + 1)
const OBJECT_PREFIX = '0'.repeat(26)

/**
 * Objects that contracts created in one block, by address. The counter continues over all transactions, and objects
 * stay registered even when their transaction is reverted (protocol/native-contracts §9).
 */
export class ObjectRegistry implements NativeObjects {
  /** Called before `get` refuses an address. A C++ node crashes in that case. */
  onWrongKind: (() => void) | undefined
  /**
   * Two slots for each object, its kind and then the object, in the order of their addresses, with gaps for the objects of other threads.
   * They live as long as their block, so an {@link Instance} for each would burden the garbage collector.
   */
  #slots: unknown[] | undefined
  /** The address of the first object in `#slots`, as a number. */
  #first = 0
  /** The object that was found last. A call of Solidity asks for its object three times. */
  #last: Instance | undefined
  #counter = COUNTER_START
  #isUsed = false
  #hasMissed = false

  /** The number of objects, including those of other threads. */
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
    if (this.#slots === undefined) this.#first = this.#counter
    const at = 2 * (this.#counter - this.#first)
    this.#slots ??= []
    this.#slots[at] = kind
    this.#slots[at + 1] = self
    return address
  }

  get<TSelf>(kind: NativeObject<TSelf>, address: Address): TSelf {
    this.#isUsed = true
    const instance = this.#instanceAt(address)
    if (instance?.kind !== kind) {
      this.onWrongKind?.()
      refuse()
    }
    return instance.self
  }

  find(address: Address): Instance | undefined {
    const instance = this.#lookUp(address)
    if (instance !== undefined) return instance
    // Addresses of accounts and contracts practically never start like this.
    if (address < FIRST_OBJECT || !address.startsWith(OBJECT_PREFIX)) return undefined
    this.#isUsed = true
    return this.#instanceAt(address)
  }

  /** Whether the address has an object. Unlike `find`, it does not note the use of an address that has none. */
  has(address: Address): boolean {
    return this.#lookUp(address) !== undefined
  }

  skip(count: number): void {
    this.#counter += count
  }

  restartAfter(count: number): void {
    this.#counter = COUNTER_START + count
    this.#slots = this.#last = undefined
    this.#isUsed = false
  }

  #lookUp(address: Address): Instance | undefined {
    // A custom contract in JavaScript can pass any value.
    const slots = this.#slots
    if (slots === undefined || typeof address !== 'string') return undefined
    if (this.#last?.address === address) return this.#last
    const number = lastDigitsOf(address)
    const at = 2 * (number - this.#first)
    const kind = at >= 0 && at < slots.length ? slots[at] : undefined
    if (kind === undefined || nativeAddress(number) !== address) return undefined
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- `add` has stored both, and only the functions of its kind get an object
    return (this.#last = { address, kind, self: slots[at + 1] } as Instance)
  }

  #instanceAt(address: Address): Instance | undefined {
    const instance = this.#lookUp(address)
    if (
      instance === undefined &&
      address >= FIRST_OBJECT &&
      address <= nativeAddress(this.#counter)
    )
      this.#hasMissed = true
    return instance
  }
}
