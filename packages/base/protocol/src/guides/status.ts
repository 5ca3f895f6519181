import type { ErrorGuide } from '@bcos-ts/common'
import type { TransactionStatus } from '../status.ts'

/** The word for a receipt's status, such as `outOfGas`. */
export type StatusName = keyof typeof TransactionStatus

const REFUSED = 'Not in a block. Over HTTP and channel versions 1 and 2: -32603 with'
const PUSHED = 'over channel version 3: a pushed receipt with this status'
const NEVER = 'Nodes of this release never return this status. SDKs of 2.x know it.'
const ASK_AGAIN = 'Nothing to do. If an application gets this status, the node has another release.'

/** Help for each status of a receipt or a refused transaction (protocol/receipts §3, protocol/transactions §5). */
export const statusGuide: Readonly<Record<StatusName, ErrorGuide>> = {
  none: {
    cause:
      'The transaction was successful. A native contract may still have refused the call; its code is in the output.',
    evidence: 'Receipt with status `0x0`.',
    remedy: 'Nothing to do. For native contracts, check the code in the output.',
  },
  unknown: {
    cause:
      'The EVM stopped because a static call tried to change the state, or because the contract read beyond the end of returned data.',
    evidence: 'Receipt with status `0x1`, no output, all gas used.',
    remedy:
      'Do not write in functions that others call with STATICCALL (`view`, `pure`); check the lengths in assembly code.',
  },
  badRlp: {
    cause: NEVER,
    evidence: 'Status `0x2`. Undecodable transactions are answered with -32603.',
    remedy: ASK_AGAIN,
  },
  invalidFormat: { cause: NEVER, evidence: 'Status `0x3`.', remedy: ASK_AGAIN },
  outOfGasIntrinsic: {
    cause:
      'The data of the transaction cost more gas than the limit of the chain (`tx_gas_limit`).',
    evidence: 'Receipt with status `0x4`; gas used is the limit.',
    remedy:
      'Send less data, or increase `tx_gas_limit` with SystemConfig (0x1000). The gas field of the transaction has no effect.',
  },
  invalidSignature: {
    cause: NEVER,
    evidence: 'Status `0x5`. Bad signatures are answered with -32603, `InvalidSignature`.',
    remedy: ASK_AGAIN,
  },
  invalidNonce: { cause: NEVER, evidence: 'Status `0x6`. Used nonces give 15.', remedy: ASK_AGAIN },
  notEnoughCash: {
    cause: 'The transaction carries a value, but the group has no coin.',
    evidence: 'Receipt with status `0x7`, in a group with the extension `safe_rules`.',
    remedy: 'Send the value 0, and pay with a token contract.',
  },
  outOfGasBase: {
    cause:
      'A contract at 0x1 to 0x9 (hashes, signature recovery, curves) was called with too little gas.',
    evidence: 'Receipt with status `0x8`.',
    remedy: 'Increase `tx_gas_limit`, or use smaller input.',
  },
  blockGasLimitReached: { cause: NEVER, evidence: 'Status `0x9`.', remedy: ASK_AGAIN },
  badInstruction: {
    cause:
      'The contract reached an invalid instruction. Causes are a failed `assert` in older Solidity, or code for a later EVM (`PUSH0` and others).',
    evidence: 'Receipt with status `0xa`, all gas used.',
    remedy:
      'Compile for Istanbul or earlier (`--evm-version istanbul`); check for a failed `assert`, a division by zero or an index out of range.',
  },
  badJumpDestination: {
    cause:
      'The contract jumped to an invalid position. In most cases it called a function variable that was never set.',
    evidence: 'Receipt with status `0xb`, all gas used.',
    remedy: 'Check function variables and assembly code in the contract.',
  },
  outOfGas: {
    cause:
      'The contract needed more gas than the chain allows for a transaction (`tx_gas_limit`), or its code is longer than 262144 bytes.',
    evidence: 'Receipt with status `0xc`.',
    remedy:
      'Do less in one transaction, or increase `tx_gas_limit` with SystemConfig (0x1000). If a deployment fails, split the contract.',
  },
  outOfStack: {
    cause: 'The stack of the EVM had more than 1024 values.',
    evidence: 'Receipt with status `0xd`, all gas used.',
    remedy: 'Check the contract for deep recursion.',
  },
  stackUnderflow: {
    cause:
      'The code took a value from an empty stack. It is not a compiled contract, or its assembly code has an error.',
    evidence: 'Receipt with status `0xe`, all gas used.',
    remedy: 'Deploy the complete creation code of the compiler, not the runtime code.',
  },
  nonceCheckFail: {
    cause:
      'The nonce was used within the last 1000 blocks, or a transaction with the same nonce is in the pool. Nonces are random numbers on these chains, not counters.',
    evidence: `${REFUSED} \`TransactionNonceCheckFail\` or \`TxPoolNonceCheckFail\`; ${PUSHED} \`0xf\`.`,
    remedy:
      'Use a new random nonce of up to 32 bytes for each transaction. This one may itself have used the nonce: `client.resend` of the SDK finds out.',
  },
  blockLimitCheckFail: {
    cause: 'The block limit is not above the height of the chain, or is more than 1000 above it.',
    evidence: `${REFUSED} \`BlockLimitCheckFailed, txBlockLimit=…\`; ${PUSHED} \`0x10\`.`,
    remedy:
      'Request the block number and add up to 1000 (SDKs add 500). If a client missed block notifications, its number is too low: connect it again.',
  },
  filterCheckFail: { cause: NEVER, evidence: 'Status `0x11`.', remedy: ASK_AGAIN },
  noDeployPermission: {
    cause: NEVER,
    evidence: 'Status `0x12`. Refused deployments give 25.',
    remedy: ASK_AGAIN,
  },
  noCallPermission: { cause: NEVER, evidence: 'Status `0x13`.', remedy: ASK_AGAIN },
  noTxPermission: { cause: NEVER, evidence: 'Status `0x14`.', remedy: ASK_AGAIN },
  precompiledError: {
    cause:
      'A native contract refused the call because of invalid arguments, a name or value that is too long, a missing permission, or too little gas.',
    evidence:
      'Receipt with status `0x15`; the output is `Error(string)` with the reason, such as `Permission denied. …` or `size of value/key greater than255`.',
    remedy:
      'Decode the output; SDKs show its text. If it is only `PrecompiledError`, the input is invalid: check the ABI and the fields of the table.',
  },
  revertInstruction: {
    cause:
      'The contract reverted, because of `require`, `revert` or a failed call to another contract. Contracts at 0x1 to 0x9 also return this status for invalid input.',
    evidence:
      'Receipt with status `0x16`; the output is `Error(string)` when the contract gives a reason.',
    remedy: 'Decode the output, and search the contract for the `require` with that text.',
  },
  invalidZeroSignatureFormat: { cause: NEVER, evidence: 'Status `0x17`.', remedy: ASK_AGAIN },
  addressAlreadyUsed: {
    cause:
      'A contract already exists at the new address, because CREATE2 was called with the same creator, salt and code.',
    evidence: 'Receipt with status `0x18`.',
    remedy: 'Use another salt.',
  },
  permissionDenied: {
    cause:
      'The signer is not allowed to deploy contracts (`_sys_tables_` has an access list), or to write to this contract (it has its own access list). In a closed group: no sealer has registered the signer.',
    evidence:
      'Receipt with status `0x19`. Only a closed group puts the reason into the output. Without a block, as `TransactionUndoesWrites`: the refused creation of a contract would undo earlier writes of a transaction that goes on.',
    remedy:
      'To deploy, ask the committee for `grantOperator` or for the permission on `_sys_tables_`. To write, ask a manager of the contract for `grantWrite` of Permission (0x1005). In a closed group, a member that seals it runs `bcos-ts account register`.',
  },
  callAddressError: {
    cause:
      'There is no contract at the address. The address or the group is wrong, or the deployment failed.',
    evidence: 'Receipt or `call` with status `0x1a` and the text `Error address:…`.',
    remedy:
      'Use `contractAddress` from the receipt of the deployment, and check the status of that receipt. Groups do not share contracts.',
  },
  gasOverflow: {
    cause:
      'The transaction needs more work than sealers allow, so they removed it from their pools. Work includes what gas does not cover: inner calls that run out of gas, cryptography, and searches in tables. Or it is defective: sealers get different results for it, or its execution throws or does not end.',
    evidence: `${REFUSED} \`TransactionTooMuchWork\` or \`TransactionDefective\` for its receipt; ${PUSHED} \`0x1b\`.`,
    remedy:
      'Split the work into several transactions, or correct the contract of a defective one. A leader can still propose the removed one when it has become cheaper. To exclude that, give its replacement the same nonce.',
  },
  txPoolIsFull: {
    cause: 'The pool has reached `tx_pool.limit`.',
    evidence: `${REFUSED} \`TransactionPoolIsFull\`; ${PUSHED} \`0x1c\`.`,
    remedy:
      'Wait and send the transaction again. If the pool does not get smaller (`getPendingTxSize`), the group produces no blocks: run `bcos-ts doctor`.',
  },
  transactionRefused: {
    cause:
      'The node is more than 20 blocks behind, or has halted with `SYNC_EXECUTION_DIFFERS`. Or it accepted the transaction and later removed it, because it expired or because another transaction with the same nonce is in a block.',
    evidence: `${REFUSED} \`ImportResult::NodeIsSyncing\` or \`NodeIsHalted\`; ${PUSHED} \`0x1d\`.`,
    remedy:
      'Use a node that has all blocks, or wait. A leader can still propose a removed transaction until its block limit, so give its replacement the same nonce, as `client.replace` does.',
  },
  contractFrozen: {
    cause: 'The contract was frozen by one of its managers or by the committee.',
    evidence: 'Receipt or `call` with status `0x1e` and the text `Frozen contract:…`.',
    remedy: 'A manager or a committee member calls `unfreeze` of ContractLifeCycle (0x1007).',
  },
  accountFrozen: {
    cause: 'The account that signed was frozen by the committee.',
    evidence: 'Receipt with status `0x1f` and the text `Frozen account:0x…`.',
    remedy: 'A committee member calls `unfreezeAccount` of ChainGovernance (0x1008).',
  },
  notEnoughRemainGas: {
    cause:
      'This chain charges gas (`enable_charge_mgr=on`), and the account has less than the minimum cost of the transaction.',
    evidence: 'Receipt with status `0x20`; `remainGas` shows what is left.',
    remedy: 'Ask a charger to call `charge` of GasChargeManage (0x1009) for the account.',
  },
  alreadyKnown: {
    cause: 'The same transaction is already in the pool. It was sent twice.',
    evidence: `${REFUSED} \`TransactionAlreadyKown\`; ${PUSHED} \`0x2710\`.`,
    remedy: 'Wait for its receipt.',
  },
  alreadyInChain: {
    cause: 'The pool removed the same transaction a short time ago.',
    evidence: `${REFUSED} \`TransactionAlreadyInChain\`; ${PUSHED} \`0x2711\`.`,
    remedy:
      'Request the receipt for its hash. If there is none, a leader can still propose it until its block limit, so give its replacement the same nonce, as `client.replace` does.',
  },
  invalidChainId: {
    cause: 'The transaction was signed for another chain.',
    evidence: `${REFUSED} \`InvalidChainId\`; ${PUSHED} \`0x2712\`.`,
    remedy:
      'Set the chain id of the SDK to `chain.id` of `config.ini` (`getClientVersion` shows it), and sign again.',
  },
  invalidGroupId: {
    cause: 'The transaction was signed for another group.',
    evidence: `${REFUSED} \`InvalidGroupId\`; ${PUSHED} \`0x2713\`.`,
    remedy: 'Sign the transaction for the group to which you send it.',
  },
  requestNotBelongToTheGroup: {
    cause: 'The node is neither a sealer nor an observer of the group.',
    evidence: `Channel version 3: a pushed receipt with status \`0x2714\`; else -40009.`,
    remedy:
      'Send the transaction to a member. `getSealerList` and `getObserverList` of a member show all members. To add this node, use `addObserver` or `addSealer`.',
  },
  malformedTx: {
    cause:
      'The signature is invalid. On secp256k1, `s` must be at most half the order of the curve, and `v` must be 27 or 28.',
    evidence: `${REFUSED} \`InvalidSignature\` or \`TransactionSubmitFailed\`; ${PUSHED} \`0x2715\`.`,
    remedy:
      'Sign the unsigned encoding with the suite of the chain (secp256k1 and Keccak-256 here). If your library returns a high `s`, subtract it from the order of the curve and use the other `v`.',
  },
  overGroupMemoryLimit: {
    cause: 'The transactions in the pool have reached `tx_pool.memory_limit`.',
    evidence: `${REFUSED} \`OverGroupMemoryLimit\`; ${PUSHED} \`0x2716\`.`,
    remedy:
      'Wait and send the transaction again, send smaller transactions, or increase the limit on all nodes.',
  },
}
