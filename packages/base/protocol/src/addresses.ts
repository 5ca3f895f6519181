/**
 * The one table of the addresses of native contracts (protocol/native-contracts §1).
 * @module
 */
import type { Address } from './primitives.ts'

/** The address of each built-in native contract, as a number. Those from 0x4001 to 0x4fff belong to extensions. */
export const NativeNumber = {
  systemConfig: 0x1000,
  tableFactory: 0x1001,
  crud: 0x1002,
  consensus: 0x1003,
  cns: 0x1004,
  permission: 0x1005,
  parallelConfig: 0x1006,
  contractLifeCycle: 0x1007,
  chainGovernance: 0x1008,
  gasChargeManage: 0x1009,
  kvTableFactory: 0x1010,
  workingSealerManager: 0x1011,
  hiddenTransfers: 0x4001,
  hiddenAsset: 0x4002,
  balances: 0x4003,
  heartbeat: 0x4004,
  groupMembers: 0x4010,
  documents: 0x4011,
  successors: 0x4012,
  helloWorld: 0x5001,
  dagTransfer: 0x5002,
  paillier: 0x5003,
  groupSignature: 0x5004,
  ringSignature: 0x5005,
  crypto: 0x5006,
} as const

/** The address of a built-in native contract, as 40 hexadecimal digits. */
export function addressOfNative(name: keyof typeof NativeNumber): Address {
  return addressOfNumber(NativeNumber[name])
}

/** The native contracts, and the first 16,384 tables, entries and conditions that a block opens. */
const INTERNED_BELOW = 0x1_4000
const FIRST_OBJECT = 0x1_0001
const contracts = /* @__PURE__ */ new Map<number, Address>()
/** Objects are numbered consecutively, so an array finds them faster than a map. */
const objects: Address[] = []

/**
 * A whole number as 40 hexadecimal digits. Contracts call the same small addresses in every block. Each of these is one
 * interned string, which the engine compares and looks up without reading its characters.
 */
export function addressOfNumber(number: number): Address {
  if (number >= INTERNED_BELOW) return digitsOf(number)
  if (number >= FIRST_OBJECT) {
    const index = number - FIRST_OBJECT
    while (objects.length <= index) objects.push(internedOf(FIRST_OBJECT + objects.length))
    return objects[index]!
  }
  let address = contracts.get(number)
  if (address === undefined) contracts.set(number, (address = internedOf(number)))
  return address
}

const digitsOf = (number: number): Address => number.toString(16).padStart(40, '0')

/** The engine interns the names of properties. */
const internedOf = (number: number): Address =>
  Object.keys({ __proto__: null, [digitsOf(number)]: 0 })[0]!
