import type { ErrorGuide } from '@bcos-ts/common'

const GUIDE = {
  EVM_BUSY: {
    cause:
      'A contract of `defineContract`, or the option `state`, has used the EVM that was running it.',
    evidence: 'A program that uses `createEvm`. The stack of the error shows the place.',
    remedy:
      'Keep the data of such a contract in its own state. Let a source of state read another EVM.',
  },
  EVM_CALL_FAILED: {
    cause:
      'A function or constructor of a contract has failed: it reverted, ran out of gas, or was compiled for other rules.',
    evidence:
      'A program that uses `createEvm`. The message has the reason, and `result` has the status, the decoded error and the output.',
    remedy:
      'Follow the reason. To get a failure as a value, pass the bytes of `contract.encode` to `evm.send`.',
  },
  EVM_FORK_FAILED: {
    cause:
      'The node of `forkOf` cannot be reached, has not answered in time, has refused a request, or lacks the block or its state.',
    evidence:
      'The message has the reason of the node. During a call, this is the `cause` of `EVM_STATE_SOURCE_FAILED`.',
    remedy:
      'Check the address and `headers`. Fork a newer block, or use a node that keeps old states. For a slow or limited node, raise `timeoutMs` or lower `batchSize`.',
  },
  EVM_INVALID_STATE: {
    cause:
      'The bytes for `evm.load` are damaged, are no result of `evm.save`, or were saved with another hardfork or suite.',
    evidence: 'The message says which. The EVM keeps the state that it had.',
    remedy: 'Load an intact copy, into an EVM with the options of the one that saved it.',
  },
  EVM_MISSING_CURVES: {
    cause:
      'A contract has called a precompiled contract for KZG, BLS12-381 or P-256. Their curves are loaded at the first use, which a browser or a bundle cannot do.',
    evidence: 'A program that uses `createEvm` or `runCode`. The call has changed nothing.',
    remedy:
      'Pass the option `curves`. In a bundle for Node.js that is `osakaCurves()` of `@bcos-ts/crypto/node`.',
  },
  EVM_STATE_NOT_FETCHED: {
    cause:
      'The option `state` of `createEvm` has answered with a promise, for which a synchronous call cannot wait.',
    evidence: 'The message names the account or the slot. The call has changed nothing.',
    remedy: 'Run the call as `await evm.fetching(() => …)`.',
  },
  EVM_STATE_SOURCE_FAILED: {
    cause: 'A method of the option `state` has thrown, or its answer is no account or no word.',
    evidence:
      'The message names the account or the slot, and `cause` has the error. The call has changed nothing.',
    remedy: 'Repair the source or its connection, and repeat the call. The EVM then asks again.',
  },
}

/** What `code` can be in the errors of this package. */
export type EvmErrorCode = keyof typeof GUIDE

/** Cause and remedy for each error code of this package. */
export const evmErrorGuide: Readonly<Record<EvmErrorCode, ErrorGuide>> = GUIDE
