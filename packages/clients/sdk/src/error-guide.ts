import type { ErrorGuide } from '@bcos-ts/common'

const IN_DOUBT =
  'If `details.isOutcomeUnknown` is set, the transaction `details.hash` may be committed: ask for its receipt, send the same signed bytes again, or replace it with `client.replace`.'

const GUIDE = {
  SDK_NO_CONNECTION: {
    cause: 'The node did not answer in time, or refused the certificate of a Channel client.',
    evidence:
      'Thrown by the client, with the address and the reason. If the cause is a certificate, the message names its issuer.',
    remedy: `Follow the advice in the message. Check that the node runs, and that host and port are those of \`[rpc]\` in its \`config.ini\`. For Channel, use \`ca.crt\`, \`sdk.crt\` and \`sdk.key\` of the agency of the node. ${IN_DOUBT}`,
  },
  SDK_RPC_ERROR: {
    cause: 'The node answered with a JSON-RPC error.',
    evidence: 'Thrown by the client. The number is in the message and in `details.rpcCode`.',
    remedy: `Run \`bcos-ts explain\` with the number. ${IN_DOUBT}`,
  },
  SDK_REQUEST_TOO_LONG: {
    cause: 'The node accepts requests of up to 16 MiB over HTTP and WebSocket.',
    evidence: 'Thrown by the client, with the length of the request.',
    remedy: 'Split the data into several transactions of less than 8 MB.',
  },
  SDK_INVALID_ANSWER: {
    cause:
      'The answer is not the JSON-RPC answer of a node. Another service may use the port, or a proxy answered.',
    evidence: 'Thrown by the client, with the name of the method.',
    remedy: `Check the port. Use \`curl\` to see what answers at the address. ${IN_DOUBT}`,
  },
  SDK_UNVERIFIED: {
    cause:
      'The client verifies answers, and the signatures of the sealers or the proofs do not confirm this one. The node is wrong or dishonest, or the trusted block belongs to another group. With the cause `LIGHT_NOT_FINAL`, the block only lacks a proof of its commit so far.',
    evidence: 'Thrown by a client with `verify`, with the method and the reason.',
    remedy:
      'Check the number and hash of the trusted block. If they are right, do not use the answer, and ask a node of another organisation.',
  },
  SDK_INVALID_EVIDENCE: {
    cause:
      'The hashes, proofs or signatures in a file of evidence do not fit together. It was changed or cut, or it is another kind of file.',
    evidence:
      'Thrown by `verifyEvidence`, `inspectEvidence` and `bcos-ts evidence verify`, with the part that does not fit.',
    remedy: 'Do not believe the file. Ask for it again, as an attachment or in an archive.',
  },
  SDK_UNTRUSTED_EVIDENCE: {
    cause:
      'The parts of the evidence fit together, but the trusted block or sealers do not confirm it. It is forged or from another chain or group, it does not show its group, or the sealers have changed in a way that it cannot prove.',
    evidence: 'Thrown by `verifyEvidence` and `bcos-ts evidence verify`, with the reason.',
    remedy:
      'Check the trust anchor. If it is right, ask a member that you trust for the hash of the block of the transaction, and verify with that.',
  },
  SDK_INCONCLUSIVE_EVIDENCE: {
    cause:
      'The trusted sealers have signed the block. But the transaction has failed, no later block confirms it, or a refused CREATE may have undone the writes that its events report.',
    evidence:
      'Thrown by `verifyEvidence`; `details.doubt` is `failed`, `notFinal` or `undone`. `bcos-ts evidence verify` prints PROVEN FAILURE and ends with status 4, or NOT FINAL or MAY BE UNDONE and ends with status 3.',
    remedy:
      'If it has failed, credit nothing. If it is not final, export it again when the group has a later block, or verify it with the hash of its own block. If it is undone, do not believe its events: ask a member that you trust for the state of the contract.',
  },
  SDK_NO_EVIDENCE: {
    cause:
      'The transaction is in no block of this group, the node does not return its signature, or the trusted block is out of range.',
    evidence: 'Thrown by `createEvidence` and `bcos-ts evidence export`, with the reason.',
    remedy: 'Check the hash and the group, or ask another node.',
  },
  SDK_RECEIPT_TIMEOUT: {
    cause:
      'The transaction was sent, but the client has no receipt. The group is slow or produces no blocks, or the connection was lost. A client with `verify` also waits while the block of the transaction is not final. The transaction may be committed, now or later.',
    evidence: 'Thrown by the client, with the hash of the transaction.',
    remedy:
      'Ask for the receipt of that hash again, or send the same signed bytes with `client.resend` or `resendTransaction` of the console. Sign it again only with `client.replace` or `replaceTransaction`. If there is no receipt, check with `bcos-ts doctor` whether the group produces blocks.',
  },
  SDK_TRANSACTION_FAILED: {
    cause: 'The transaction is in a block, but its execution failed.',
    evidence:
      'Thrown by the client. The message and `details.status` contain the status, and `details.reason` the message of the contract.',
    remedy: 'Run `bcos-ts explain` with the status.',
  },
  SDK_UNKNOWN_FUNCTION: {
    cause: 'The ABI has no function or event of that name.',
    evidence:
      'Thrown by the client before it sends anything. The message lists the functions of the ABI.',
    remedy: 'Correct the name, or use the ABI of the deployed contract.',
  },
  SDK_UNDECODED_LOG: {
    cause:
      'The ABI cannot decode a log of the contract. With `details.reason` `misfit`, its event has other indexed values or other data, as after an upgrade. With `unknown`, the ABI has no event with its first topic, or the event is anonymous. With `ambiguous`, several forms of the event fit, and its values could be swapped.',
    evidence:
      'It ends a subscription, is thrown by `pastEvents` and `decodeEvents`, and is listed in `undecoded` of `send`. The error has the `log`, and in a subscription or a search `details.position`.',
    remedy:
      'Use the ABIs of all versions, as in `[...v1.abi, ...v2.abi]`, and that of a proxy. If several forms fit, read the blocks of each version with its own ABI. To go past such logs, pass the option `onUndecoded`.',
  },
  SDK_UNDECODED_RESULT: {
    cause: 'The transaction has succeeded, but its output does not fit the results in the ABI.',
    evidence:
      'Thrown when a program reads `result` or `values` of `send`. The hash is in `details.hash`.',
    remedy:
      'Do not send the transaction again. Use the ABI of the deployed contract. The bytes are in `receipt.output`.',
  },
  SDK_NO_HISTORY: {
    cause:
      'The node lacks the state after that block. The block is older than its `storage.history` or above its height, or it is a C++ node.',
    evidence: 'Thrown by reads of `contract.at`. The number is in `details.blockNumber`.',
    remedy:
      'Ask a node of bcos-ts that has reached the block, and whose `storage.history` includes it.',
  },
  SDK_TRANSACTION_REFUSED: {
    cause:
      'The pool of a node refused or removed the transaction. That alone is no proof: a leader that has its bytes can propose them until its block limit.',
    evidence:
      'Thrown by the client, with the status and its meaning. `details.never` is set when the chain proves that no block will contain the transaction.',
    remedy: `Run \`bcos-ts explain\` with the status. Sign a new transaction only if \`details.never\` is \`expired\` or \`nonceUsed\`. ${IN_DOUBT}`,
  },
  SDK_INVALID_REPLACEMENT: {
    cause: 'The transaction to replace was signed by another account, or for another group.',
    evidence: 'Thrown by `client.replace` before it sends anything.',
    remedy: 'Use the account and the group of the first transaction.',
  },
  SDK_CALL_FAILED: {
    cause: 'A read-only call failed in the contract.',
    evidence:
      'Thrown by the client. `details.status` contains the status, and `details.reason` the message of the contract.',
    remedy: 'Run `bcos-ts explain` with the status, or with the code of the native contract.',
  },
  SDK_AMBIGUOUS_FUNCTION: {
    cause: 'The ABI has several functions or events of that name.',
    evidence: 'Thrown by the client before it sends anything. The message lists their signatures.',
    remedy: 'Use the signature instead of the name, such as `set(string)`.',
  },
  SDK_NO_ACCOUNT: {
    cause: 'A `Contract` was made without an account, and is asked to send a transaction.',
    evidence: 'The message names the function.',
    remedy: 'Pass `account`, or use `contract.as(account)`. Use `call` or `read` for a view.',
  },
  SDK_INVALID_ARTIFACT: {
    cause:
      'A file has no ABI and code, or its code is for the other suite, belongs to an interface, or needs a library.',
    evidence: 'The message names the contract and what is missing.',
    remedy:
      'Use the file that `bcos-ts compile`, Hardhat or Foundry wrote for the contract. Pass libraries to `artifactCode`.',
  },
  SDK_TIME_UNIT: {
    cause:
      'A contract has a time unit such as `1 hours`, or calculates with `block.timestamp` or compares it, and does not state that it counts milliseconds. Such code usually counts seconds, but blocks count milliseconds in a group without the extension `ethereum`.',
    evidence:
      'Thrown before a deployment is sent, with the file and the line. In bytecode, the client finds a sum, a comparison, or a number such as 86400.',
    remedy:
      'Use `block.timestamp / 1000` wherever it meets seconds, and then add the line `// block.timestamp counts milliseconds` to that file. Pass an imported library only milliseconds, and end the line in your own file with `, also in imports`. For correct code of another compiler, set `countsMilliseconds` to `true` in its artifact or in the options of `Contract.deploy`. Or use a group with the extension `ethereum`.',
  },
  SDK_OTHER_SUITE: {
    cause:
      'The account uses standard cryptography and the chain national cryptography, or the reverse.',
    evidence: 'Thrown by the client before it sends anything, with both suites.',
    remedy: 'Create the account with the suite of the chain, which `client.suite()` returns.',
  },
  SDK_ABANDONED_BLOCK: {
    cause:
      'The group has another block where a subscription has its last event or its start. A restore has abandoned that block, or the position is of another chain.',
    evidence:
      'Passed to `onError`, or `ended` rejects with it. The number is in `details.blockNumber`.',
    remedy:
      'Take back the stored events of the blocks that `restore` has named. Subscribe again with the last remaining position as `after`. If the number of the block is not known, try the stored positions from the newest one: each abandoned one gives this error.',
  },
  SDK_EVENT_REFUSED: {
    cause:
      'The node refused an event filter because of its range, its topics, or the permissions of the client.',
    evidence: 'Thrown by the client, or passed to `onError`. The code is in `details.eventCode`.',
    remedy: 'Run `bcos-ts explain` with the code.',
  },
  SDK_AMOP_FAILED: {
    cause: 'No application received the message, or none answered it.',
    evidence: 'Thrown by the client; the code is in `details.amopCode`.',
    remedy:
      'Run `bcos-ts explain` with the code. Other nodes learn about a new subscription within five seconds.',
  },
  SDK_PRIVATE_TOPIC: {
    cause:
      'The client does not know the keys of the subscribers, or the answer comes from a subscriber that could not decrypt the message.',
    evidence: 'Thrown by `sendPrivate` and `broadcastPrivate`.',
    remedy:
      'Call `publishPrivate` on the client that sends. For subscribers of the official SDKs, pass `isEncrypted: false`, and encrypt secret payloads yourself.',
  },
  SDK_INVALID_TOPIC: {
    cause: 'The topic has more than 254 bytes.',
    evidence: 'Thrown by the client before it sends anything.',
    remedy: 'Choose a shorter topic.',
  },
  SDK_NO_PUSH: {
    cause: 'The function needs notifications from the node, and HTTP does not support them.',
    evidence: 'Thrown by the client before it sends anything.',
    remedy: 'Connect with `webSocketTransport` or `channelTransport`.',
  },
  SDK_SYSTEM_CONTRACT_ERROR: {
    cause:
      'A system contract refused a write, and changed nothing. For example, the account has no permission, or the change was made before.',
    evidence:
      'Thrown by the client; the code is in `details.nativeCode`, and a sent transaction has its `receipt`.',
    remedy: 'Run `bcos-ts explain` with the code.',
  },
  SDK_TABLE_ERROR: {
    cause:
      'The contract refused to create, write or read a table, and changed nothing. For example, the account has no permission, or the table exists already or is missing.',
    evidence:
      'Thrown by the client; the code is in `details.nativeCode`, and a write has its `receipt`.',
    remedy:
      'Run `bcos-ts explain` with the code. To create a table only if it is missing, ask `desc` first.',
  },
  SDK_UNKNOWN_ADDRESS: {
    cause:
      'An address `chain.group.contract` names a chain that the settings do not contain, a group that its node does not have, or a contract name that is not registered.',
    evidence:
      'Thrown before anything is sent. The message lists the chains, groups or versions that exist.',
    remedy:
      'Correct the address. `bcos-ts relay connect` adds chains to the settings, and `registerCNS` of the console registers contracts.',
  },
  SDK_NO_REMOTE_ACCOUNT: {
    cause:
      'A chain is to call a contract of another chain, and the settings have no contract `RemoteAccount` for the two groups.',
    evidence: 'Thrown before anything is sent, with both chains.',
    remedy: 'Run `bcos-ts relay connect` with the names of both chains.',
  },
  SDK_REMOTE_CALL_FAILED: {
    cause:
      'The message has arrived on the other chain, but the called contract has failed, or the deadline had passed. The call has changed nothing there.',
    evidence: 'Thrown by the client, with the chain, the function and the reason.',
    remedy:
      'Correct the arguments, or give the contract `RemoteAccount` the rights that the function requires. After a missed deadline, start a relay and send the call again.',
  },
  SDK_INVALID_QUESTION: {
    cause:
      'A day, a time or an amount of an audit cannot be read, or the conditions do not fit together.',
    evidence: 'Thrown before the search, with the condition and what it takes.',
    remedy: 'Write days as 2027-01-31, and amounts with a point before their fraction.',
  },
  SDK_INDEX_INCOMPLETE: {
    cause:
      'The index of the node is being built or has stopped, so a report would lack the latest blocks.',
    evidence: 'Thrown before the report, with the progress or the problem of the index.',
    remedy:
      'Wait until `bcos-ts index status` shows the latest block, or remove the problem that it names.',
  },
  SDK_UNUSABLE_ACCOUNT: {
    cause:
      'The receiver of a payment is retired, or no member of the closed group lets it write any more.',
    evidence: 'Thrown before anything is sent. `details.successor` names the successor, if any.',
    remedy: 'Pay the successor, or let a member register the account again.',
  },
  SDK_SUCCESSOR_DEPLOYS: {
    cause: 'An account of `accountOfSuccessor` was asked to create a contract.',
    evidence: 'Thrown before anything is sent.',
    remedy: "Deploy with the successor's own account.",
  },
  SDK_NO_ANSWER: {
    cause:
      'No relay runs, or one of the chains does not make blocks. The other chain may have handled the message already.',
    evidence: 'Thrown by the client after the deadline, with the name of the message.',
    remedy:
      'Run `bcos-ts relay why` with the message before you send the call again. Start a relay with `bcos-ts relay start`.',
  },
}

/** The values of `code` in the errors of this package. */
export type SdkErrorCode = keyof typeof GUIDE

/** Cause, evidence and remedy of each `SDK_` code, as `bcos-ts explain` prints them. */
export const sdkErrorGuide: Readonly<Record<SdkErrorCode, ErrorGuide>> = GUIDE
