/** A constructor that returns another object, so that a subclass adds its private fields to that one. */
// oxlint-disable-next-line typescript/no-extraneous-class -- only a constructor can do this
class Owner {
  constructor(owner: object) {
    return owner
  }
}

/**
 * Keeps one value for each object, in a private field of that object. `create` runs at the first request.
 *
 * A `WeakMap` would keep its values through collections of young objects. A value that refers to the tables of a call
 * would so move all their rows to the old generation, which costs a fifth of a short call.
 */
export function createAttachment<TValue>(): (owner: object, create: () => TValue) => TValue {
  class Attached extends Owner {
    readonly #value: TValue

    constructor(owner: object, value: TValue) {
      super(owner)
      this.#value = value
    }

    static readonly of = (owner: object, create: () => TValue): TValue =>
      (#value in owner ? owner : new Attached(owner, create())).#value
  }
  return Attached.of
}
