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
  return NativeNumber[name].toString(16).padStart(40, '0')
}
