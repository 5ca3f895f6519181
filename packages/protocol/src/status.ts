/**
 * Status codes of receipts and refused transactions (protocol/receipts §3, protocol/transactions §5).
 * @module
 */

/** The numbers in `status` of a receipt, as in 2.x. `none` means success. */
export const TransactionStatus = {
  none: 0,
  unknown: 1,
  badRlp: 2,
  invalidFormat: 3,
  outOfGasIntrinsic: 4,
  invalidSignature: 5,
  invalidNonce: 6,
  notEnoughCash: 7,
  outOfGasBase: 8,
  blockGasLimitReached: 9,
  badInstruction: 10,
  badJumpDestination: 11,
  outOfGas: 12,
  outOfStack: 13,
  stackUnderflow: 14,
  nonceCheckFail: 15,
  blockLimitCheckFail: 16,
  filterCheckFail: 17,
  noDeployPermission: 18,
  noCallPermission: 19,
  noTxPermission: 20,
  precompiledError: 21,
  revertInstruction: 22,
  invalidZeroSignatureFormat: 23,
  addressAlreadyUsed: 24,
  permissionDenied: 25,
  callAddressError: 26,
  gasOverflow: 27,
  txPoolIsFull: 28,
  transactionRefused: 29,
  contractFrozen: 30,
  accountFrozen: 31,
  notEnoughRemainGas: 32,
  alreadyKnown: 10_000,
  alreadyInChain: 10_001,
  invalidChainId: 10_002,
  invalidGroupId: 10_003,
  requestNotBelongToTheGroup: 10_004,
  malformedTx: 10_005,
  overGroupMemoryLimit: 10_006,
} as const

/** One of the numbers of {@link TransactionStatus}. */
export type StatusCode = (typeof TransactionStatus)[keyof typeof TransactionStatus]

const MESSAGES: Readonly<Record<number, string>> = {
  0: 'None',
  2: 'BadRLP',
  3: 'InvalidFormat',
  4: 'OutOfGasIntrinsic',
  5: 'InvalidSignature',
  6: 'InvalidNonce',
  7: 'NotEnoughCash',
  8: 'OutOfGasBase',
  9: 'BlockGasLimitReached',
  10: 'BadInstruction',
  11: 'BadJumpDestination',
  12: 'OutOfGas',
  13: 'OutOfStack',
  14: 'StackUnderflow',
  15: 'NonceCheckFail',
  16: 'BlockLimitCheckFail',
  17: 'FilterCheckFail',
  18: 'NoDeployPermission',
  19: 'NoCallPermission',
  20: 'NoTxPermission',
  21: 'PrecompiledError',
  22: 'RevertInstruction',
  23: 'InvalidZeroSignatureFormat',
  24: 'AddressAlreadyUsed',
  25: 'PermissionDenied',
  26: 'CallAddressError',
  27: 'GasOverflow',
  28: 'TxPoolIsFull',
  29: 'TransactionRefused',
  30: 'ContractFrozen',
  31: 'AccountFrozen',
  32: 'NotEnoughRemainGas',
  // C++ nodes print this name for "already known", and SDKs show it (protocol/receipts §3).
  10_000: 'StackUnderflow',
  10_001: 'AlreadyInChain',
  10_002: 'InvalidChainId',
  10_003: 'InvalidGroupId',
  10_004: 'RequestNotBelongToTheGroup',
  10_005: 'MalformedTx',
  10_006: 'OverGroupMemoryLimit',
}

/** `statusMsg` in JSON-RPC. */
export function statusMessage(status: number): string {
  return MESSAGES[status] ?? 'Unknown'
}
