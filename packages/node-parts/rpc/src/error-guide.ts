import type { ErrorGuide, NumberedGuide } from '@bcos-ts/common/internal'
import type { AmopResult, EventCode } from '@bcos-ts/protocol/internal/channel'
import type { RpcErrorCode, RpcServerErrorCode } from './errors.ts'

/** Help for errors of JSON-RPC. {@link rpcErrorNumber} returns their numbers. */
export const rpcErrorGuide: Readonly<Record<RpcErrorCode, ErrorGuide>> = {
  RPC_PARSE_ERROR: {
    cause: 'The body of the request is not JSON.',
    evidence: 'Error -32700, with id null.',
    remedy: 'Send one JSON object or array in UTF-8. In a shell, put it in quotes.',
  },
  RPC_INVALID_REQUEST: {
    cause:
      'The request is valid JSON, but not a valid JSON-RPC 2.0 request: `jsonrpc` is not "2.0", `method` is not text, or `id` has an invalid type. Or the request has more than 16 MiB, or a batch is empty or has more than 1000 elements.',
    evidence: 'Error -32600.',
    remedy: 'Send `{"jsonrpc":"2.0","method":"getBlockNumber","params":[1],"id":1}`.',
  },
  RPC_METHOD_NOT_FOUND: {
    cause: 'The node has no method of this name.',
    evidence: 'Error -32601.',
    remedy:
      'Use the names of 2.9, which are case sensitive. The methods of Ethereum (`eth_…`) are served over HTTP and in text messages of WebSocket, not over the Channel protocol.',
  },
  RPC_INVALID_PARAMS: {
    cause:
      'The number or the types of the parameters are wrong. Nearly every method expects the group first, as a number. Block numbers and indices are text.',
    evidence: 'Error -32602.',
    remedy: 'Compare your request with an example: `getBlockByNumber` accepts `[1,"0x10",false]`.',
  },
  RPC_NOTIFICATION: {
    cause: 'The request has no `id`, so the node cannot answer it.',
    evidence: 'Error -32604, with id null.',
    remedy: 'Add an id.',
  },
  RPC_INTERNAL: {
    cause:
      'The method failed, for example because a transaction was refused, or because a text is not a hash, address or number.',
    evidence: 'Error -32603, `INTERNAL_ERROR: ` followed by the reason.',
    remedy:
      'Read the reason after the prefix. For a reason such as BlockLimitCheckFailed or TransactionNonceCheckFail, see the transaction status of that name.',
  },
  RPC_ETH_REVERTED: {
    cause: 'The contract has reverted in `eth_call` or `eth_estimateGas`.',
    evidence: 'Error 3, `execution reverted`, with the returned bytes in `data`.',
    remedy:
      'Decode `data` with the ABI of the contract. `debug_traceCall` shows the failing frame.',
  },
  RPC_ETH_REFUSED: {
    cause:
      'A method of Ethereum has failed: the pool refused a transaction, a call failed without a revert, or the group, block, state or filter is not on this node.',
    evidence: 'Error -32000, with the reason in the words of geth.',
    remedy:
      'Read the reason. Only a group with the extension `ethereum` takes transactions. Create a filter again after `filter not found`.',
  },
  RPC_ETH_LIMIT: {
    cause:
      'A search for logs is too wide or has too many results, or there are too many filters or subscriptions.',
    evidence: 'Error -32005, which names the limit.',
    remedy: 'Use the block range of the message, and remove filters and subscriptions after use.',
  },
  RPC_ETH_UNAVAILABLE: {
    cause: 'The node does not have this method of Ethereum, or it is switched off.',
    evidence: 'Error -32601.',
    remedy:
      '`debug_…` needs `rpc.enable_debug=true` in `config.ini`, `txpool_…` needs `rpc.enable_txpool=true`, and `eth_subscribe` needs WebSocket.',
  },
  RPC_ETH_INVALID_PARAMS: {
    cause: 'A parameter of a method of Ethereum is missing or has another form.',
    evidence: 'Error -32602, which names the parameter.',
    remedy: 'Write numbers, addresses and bytes in hexadecimal with `0x`. Do not pass a group id.',
  },
  RPC_GROUP_NOT_FOUND: {
    cause: 'This node does not run a group with that number.',
    evidence: 'Error -40001.',
    remedy:
      '`getGroupList` shows the groups of the node. `queryGroupStatus` shows whether the group is stopped.',
  },
  RPC_BLOCK_HASH_NOT_FOUND: {
    cause: 'The group has no block with this hash.',
    evidence: 'Error -40003.',
    remedy:
      'Check the hash and the group. A node that is still synchronising does not have the latest blocks.',
  },
  RPC_BLOCK_NUMBER_NOT_FOUND: {
    cause:
      'The chain has no block with this number yet. A request for batch receipts with an unknown hash returns this error too.',
    evidence: 'Error -40004.',
    remedy:
      '`getBlockNumber` shows the height. Write block numbers as decimal text, or hexadecimal with 0x.',
  },
  RPC_TRANSACTION_INDEX_RANGE: {
    cause: 'The block has no transaction with this index. The first one has index 0.',
    evidence: 'Error -40005.',
    remedy: 'Request the block to see its number of transactions.',
  },
  RPC_CALL_WITHOUT_FROM: {
    cause: '`call` needs the address of a sender.',
    evidence: 'Error -40006.',
    remedy: 'Add `"from":"0x…"` with 40 digits. The account does not need to exist.',
  },
  RPC_NO_VIEW: {
    cause: 'The group uses Raft, which has no views.',
    evidence: 'Error -40007.',
    remedy: 'Use `getConsensusStatus`.',
  },
  RPC_INVALID_SYSTEM_CONFIG: {
    cause: 'The system parameter does not exist.',
    evidence: 'Error -40008.',
    remedy:
      'Use one of tx_count_limit, tx_gas_limit, consensus_timeout, rpbft_epoch_sealer_num, rpbft_epoch_block_num and enable_charge_mgr.',
  },
  RPC_NOT_A_MEMBER: {
    cause:
      'The node is neither a sealer nor an observer of the group, so it does not have the current state.',
    evidence: 'Error -40009.',
    remedy:
      'Send the request to a member. Or add this node with `addObserver` of Consensus (0x1003), and wait until it has all blocks.',
  },
  RPC_WRONG_CONSENSUS: {
    cause: 'The method is only available with rPBFT, and the group uses another consensus.',
    evidence: 'Error -40009, `method getEpochSealersList only supported when rpbft is used, …`.',
    remedy: 'Use `getSealerList`.',
  },
  RPC_VERSION_TOO_LOW: {
    cause:
      'The method exists since 2.2, and `compatibility.supported_version` of the chain is older. Such chains have no proofs, and their groups cannot be changed while the nodes run.',
    evidence: 'Error -40009, `method … not support this version`.',
    remedy:
      'Use `getTransactionByHash` or `getTransactionReceipt`. To add a group, create its files and restart the nodes. The version of a chain cannot be changed.',
  },
  RPC_OVER_LIMIT: {
    cause:
      'A client has used up the rate of its token or address with requests, answers and pushes. Or the clients of the Channel port sent more requests per second than `flow_control.limit_req` of the node or of the group allows.',
    evidence:
      'Error -40011 or HTTP status 429, with the words `Over QPS limit`. Each element of a batch counts. `flow_control.limit_req` does not apply to HTTP.',
    remedy:
      'Wait for the time that the error names, and ask again. The SDK does this by itself. For more speed, use several nodes, or ask the operator for a higher limit.',
  },
  RPC_SDK_NOT_ALLOWED: {
    cause:
      'The group has an allow list of SDKs (`[sdk_allowlist]` in `group.N.ini`), and the key of this SDK is not in it.',
    evidence: 'Error -40012, `… The SDK is not allowed to access this group`.',
    remedy:
      'Add the line that the log of the node shows, `public_key.N=…`, and run `scripts/reload_sdk_allowlist.sh`. `bcos-ts cert show sdk.crt` also prints the key.',
  },
  RPC_RECEIPT_INDEX_RANGE: {
    cause: 'The first requested index is larger than the number of receipts in the block.',
    evidence: 'Error -40099, `start index out of range, the number of receipt is …`.',
    remedy: 'Use a smaller index. A block without transactions has no receipts.',
  },
  RPC_MANAGEMENT_DISABLED: {
    cause:
      'This node does not allow changes of groups and peers through JSON-RPC (`rpc.disable_dynamic_group=true`).',
    evidence: 'Error -100001.',
    remedy: 'Ask the operator of the node. The key takes effect after a restart.',
  },
  RPC_NO_INDEX: {
    cause:
      'The index of the group is switched off, or the request went to a query server or a development chain.',
    evidence: 'Error -100010 for a method of the index, such as `findTransactions`.',
    remedy:
      'Set `index.enable=true` in `group.N.ini` and restart the node, or run `bcos-ts index serve` beside this server.',
  },
  RPC_INVALID_FILTER: {
    cause: 'A query of the index has an unknown condition, or one with a value of the wrong form.',
    evidence: 'Error -100011. Its message names the condition and what it takes.',
    remedy: 'Correct the condition. docs/protocol/index.md lists all of them with their limits.',
  },
  RPC_NOT_HELD: {
    cause:
      '`sendRawTransactionAndHold` added the transaction to the pool, but within 8 s too few other sealers confirmed that they have it. They are disconnected or overloaded.',
    evidence: 'Error -100003 with the hash of the transaction.',
    remedy:
      'Send the same bytes again, to this node or another one. They are executed only once. `getTransactionReceipt` shows whether the transaction is in a block.',
  },
  RPC_TIME_UNIT: {
    cause:
      'The code of a new contract uses `block.timestamp` with a number that looks like seconds, such as `1 days`. Blocks count milliseconds in a group without the extension `ethereum`.',
    evidence:
      'Error -100005 for a deployment in a group with `safe_rules`, and `Deployment refused` in the log of the node. Both name the number and a command.',
    remedy:
      'Multiply each duration by 1000. If the contract is correct, the owner admits it with the command `grantUserTableManager milliseconds:HASH ACCOUNT` of the message, in the official console with `start.sh GROUP -pem owner.pem`. The consoles and the SDK of bcos-ts need no admission for a file with the line `// block.timestamp counts milliseconds`.',
  },
  RPC_NOT_FORWARDED: {
    cause:
      'The group is assigned to another node of this organisation. That node is stopped, has no connection to this one, or has not answered within 60 s.',
    evidence: 'Error -100004, which names the group and the node.',
    remedy:
      'Start that node, or take the group back with `bcos-ts group assign GROUP first`. A transaction may have arrived, so send the same bytes again.',
  },
  RPC_TOKEN_REFUSED: {
    cause:
      'The node needs a token, or the token is unknown, revoked or expired. Each node has its own tokens.',
    evidence:
      'Error -100020 with HTTP status 401; with status 503 when the node cannot get the keys for a JWT. An open WebSocket closes with code 1008.',
    remedy:
      'Ask the operator for a token (`bcos-ts token create`). Commands take `--token-file`, or `?token=…` in the URL. On the machine of the node, name its folder instead of its address.',
  },
  RPC_ACCESS_DENIED: {
    cause:
      'The token, or `rpc.anonymous_methods` and `rpc.anonymous_groups`, do not include this method or group.',
    evidence: 'Error -100021. It names the group, or the method and its set.',
    remedy:
      'Use a token with that set or group. The set `management` is only for the operator: run `bcos-ts console` with the folder of the node.',
  },
  RPC_DOCUMENT: {
    cause:
      'The node cannot give or take a document: its member is no party, the content is erased, damaged or still on its way, or there is no room.',
    evidence: 'Error -100030. The message names the case.',
    remedy:
      'Ask the node of your own organisation. For content on its way, ask again later. `bcos-ts doctor` lists missing and damaged documents.',
  },
  RPC_MANAGEMENT_TOKEN: {
    cause:
      'A client over HTTP or WebSocket tried to change groups or peers without the token of the node (`rpc.management=token`).',
    evidence: 'Error -100002. Clients on the same machine also get the path of the token file.',
    remedy:
      'Use `bcos-ts console` on the same machine, which finds the token, or an SDK with a certificate over the Channel. Other programs send the header `Authorization: Bearer` with the content of `management.token`, which changes at each start. If 2.x clients need to do this over HTTP, set `rpc.management=open`.',
  },
}

/** Cause and remedy for each error code of this package. */
export const rpcServerErrorGuide: Readonly<Record<RpcServerErrorCode, ErrorGuide>> = {
  RPC_LISTEN_FAILED: {
    cause:
      'The node cannot open its JSON-RPC or Channel port. Another process uses it, or the address does not belong to this host.',
    evidence:
      'The node does not start: `cannot listen on …` in `nohup.out` and in the log, exit code 1.',
    remedy: 'Find the process that uses the port (`ss -ltnp`), or change the ports in `[rpc]`.',
  },
  RPC_ACCESS_FILE: {
    cause:
      'A file of `rpc.tls_cert`, `rpc.tls_key`, `rpc.jwt_keys` or in `access-tokens` cannot be used, or the name of a token is invalid, taken or unknown.',
    evidence:
      'The node does not start, or `bcos-ts token` fails. The message names the file and the reason.',
    remedy:
      'TLS needs a certificate with its key of RSA, P-256 or P-384, without a password. `rpc.jwt_keys` needs a JSON Web Key Set, public keys in PEM, or the address of a set or of OpenID discovery. Revoke a damaged token and create it again.',
  },
  RPC_INVALID_CERTIFICATE: {
    cause:
      'The key and the certificate of the Channel port do not match, or are not in PEM format.',
    evidence:
      'The node does not start: `key and certificates of the channel cannot be used: …`, exit code 1.',
    remedy:
      'Restore both files from the same source. With `rsa_crypto_channel=true` they are in `conf/channel_cert`, otherwise in `conf`.',
  },
}

/** Result codes of AMOP answers. */
export const amopResultGuide: Readonly<Record<keyof typeof AmopResult, ErrorGuide>> = {
  success: {
    cause: 'The subscriber answered. A multicast message succeeds even when nobody receives it.',
    evidence: 'Frame 0x31 with result 0.',
    remedy: 'Nothing to do.',
  },
  noSubscriber: {
    cause:
      'No directly connected node has a subscriber of the topic, or none of these nodes could be reached.',
    evidence: 'Frame 0x31 with result 100, at once or after 30 s for each node.',
    remedy:
      'Subscribe first, and wait up to five seconds until other nodes know about it. Topics reach directly connected nodes only. `getPeers` shows the topics.',
  },
  overBandwidth: {
    cause: 'With this message, the node would exceed its `flow_control.outgoing_bandwidth_limit`.',
    evidence: 'Frame 0x31 with result 103, at once. Nothing was sent.',
    remedy: 'Send the message again later, send less, or increase the limit.',
  },
  allFailed: {
    cause: 'The subscriber did not answer within five seconds, or has disconnected.',
    evidence: 'Frame 0x31 with result 104, with the data of the request.',
    remedy: 'Check the receiving application. It must answer every message.',
  },
  retriesFailed: {
    cause: 'A C++ node could not reach its storage proxy. bcos-ts nodes do not return this code.',
    evidence: 'Result 99 in the log of an SDK.',
    remedy: 'Check the storage proxy of that node.',
  },
  subscriberFailed: {
    cause:
      'A receiving C++ node failed to forward the message to its SDK. bcos-ts nodes return 104 instead.',
    evidence: 'Result 101 in the log of an SDK.',
    remedy: 'Check the log of the receiving node.',
  },
  timeout: {
    cause: 'The SDK stopped waiting for an answer.',
    evidence: 'Result 102, created by the SDK.',
    remedy: 'Increase the time limit, or check the connection with `bcos-ts doctor --sdk`.',
  },
}

/** Result codes that SDKs of 2.x create themselves. */
export const otherAmopResults: Readonly<Record<string, NumberedGuide>> = {
  sdkInternal: {
    number: 105,
    cause: 'The SDK failed internally.',
    evidence: 'Result 105, created by the SDK.',
    remedy: 'Check the log of the SDK.',
  },
}

/** Results of event filter registrations, and of their end. */
export const eventCodeGuide: Readonly<Record<keyof typeof EventCode, ErrorGuide>> = {
  success: {
    cause: 'The filter was taken up.',
    evidence: '`{"result":0}`.',
    remedy: 'Nothing to do.',
  },
  completed: {
    cause: 'The filter has reached its last block and ends.',
    evidence: 'A push with `"result":1` and no logs.',
    remedy: 'Nothing to do. A filter without `toBlock` does not end.',
  },
  invalidRequest: {
    cause:
      'The request is invalid: the filter id is missing, the group, an address or a topic is malformed, or there are more than four topics. Or the client already has 1000 filters.',
    evidence: '`{"result":-41001}`.',
    remedy: 'Correct the parameters, or remove filters that you no longer need.',
  },
  groupNotFound: {
    cause: 'This node does not run the group.',
    evidence: '`{"result":-41002}`.',
    remedy: '`getGroupList` shows the groups of the node.',
  },
  invalidRange: {
    cause:
      'The last block is before the first one, or the first one is further in the past than `event_filter.max_block_range` allows.',
    evidence: '`{"result":-41003}`.',
    remedy: 'Correct the range; the limit is in `group.N.genesis` of the node.',
  },
  invalidResponse: {
    cause:
      'The node cannot read a block of the range, because its data are damaged. The filter ends.',
    evidence: 'A push with `"result":-41004` and no logs; the log of the node names the block.',
    remedy: 'Use another node, and repair the data as described for `STORAGE_CORRUPT`.',
  },
  notAllowed: {
    cause: 'The key of the SDK is not in the allow list of the group.',
    evidence: '`{"result":-41006}`.',
    remedy:
      'Add the key to `[sdk_allowlist]` and run `scripts/reload_sdk_allowlist.sh`, as for error -40012.',
  },
  unknownFilter: {
    cause:
      'The client has no filter with this id. It has ended, or was created on another connection.',
    evidence: '`{"result":-41007}`.',
    remedy: 'Nothing to do.',
  },
}
