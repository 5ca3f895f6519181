/**
 * The one step of the SM2 key agreement that combines secret numbers outside of the engine. It computes on bytes, without
 * branches on secrets, because the time of bigints depends on their values.
 * @module
 */
import { bigIntToBytes } from '@bcos-ts/common'
import { SM2_ORDER } from './sm2.ts'

const BYTES = 32
const ORDER = /* @__PURE__ */ bigIntToBytes(SM2_ORDER, BYTES)

/** key + factor · ephemeral modulo the order; `undefined` for 0. Both secrets are below the order, and the factor is public. */
export function agreementScalar(
  key: Uint8Array,
  ephemeral: Uint8Array,
  factor: bigint,
): Uint8Array | undefined {
  const sum = new Uint8Array(BYTES)
  for (const bit of factor.toString(2)) {
    add(sum, sum)
    if (bit === '1') add(sum, ephemeral)
  }
  add(sum, key)
  return sum.reduce((all, byte) => all | byte) === 0 ? undefined : sum
}

/** Adds `term` to `sum` in place, modulo the order of the group. */
function add(sum: Uint8Array, term: Uint8Array): void {
  let [carry, borrow] = [0, 0]
  for (let i = BYTES - 1; i >= 0; i--) {
    carry += sum[i]! + term[i]!
    sum[i] = carry
    carry >>= 8
    borrow = (borrow + sum[i]! - ORDER[i]!) >> 8
  }
  // The mask has all bits set when the sum has reached the order.
  const mask = ~((carry + borrow) >> 1)
  borrow = 0
  for (let i = BYTES - 1; i >= 0; i--) {
    borrow += sum[i]! - (ORDER[i]! & mask)
    sum[i] = borrow
    borrow >>= 8
  }
}
