/**
 * Lets `toEqual` accept equal bytes with one comparison. Vitest would visit each byte through an iterator. It still
 * decides all other cases, and describes the differences.
 * @module
 */
import { expect } from 'vitest'

const ADDED = Symbol.for('bcos-ts.equal-bytes')

function areSameBytes(a: unknown, b: unknown): true | undefined {
  if (!(a instanceof Uint8Array && b instanceof Uint8Array)) return undefined
  return a.constructor === b.constructor && Buffer.compare(a, b) === 0 ? true : undefined
}

// As a setup file, this module runs again for each test file.
if (!(ADDED in globalThis)) {
  Object.assign(globalThis, { [ADDED]: true })
  expect.addEqualityTesters([areSameBytes])
}
