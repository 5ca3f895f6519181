import type { ErrorGuide } from '@bcos-ts/common'

const GUIDE = {
  RELAY_UNSUPPORTED_SUITE: {
    cause:
      'One of the chains uses national cryptography. The contracts verify it with the native contract 0x5006, which chains have since 2.8.0.',
    evidence: 'Thrown by `bcos-ts relay connect`, with the chain and its `supported_version`.',
    remedy:
      'Create the chain with `supported_version` 2.8.0 or newer, or connect chains with standard cryptography.',
  },
  RELAY_PARTNER_DIFFERS: {
    cause:
      'The two partners have typed different terms or lines, or their releases have different contracts. Otherwise the partner has deployed something else on purpose.',
    evidence: 'Thrown by `bcos-ts relay link` and `bcos-ts relay token`, with what differs.',
    remedy:
      'Call the partner, and compare your commands and `bcos-ts version`. What is deployed cannot change, so go on with another name for the partner or the token.',
  },
  RELAY_PARTNER_STOPPED: {
    cause:
      'A node does not answer, an end is paused, closed or expired, or one chain was restored or has replaced its sealers.',
    evidence:
      'Thrown by `bcos-ts relay link`, and by `bcos-ts relay send` before it takes any token.',
    remedy:
      'Wait for the node or the guardian. In the other cases, both partners run `bcos-ts relay repair`.',
  },
  RELAY_READ_ONLY: {
    cause: 'The command needs a transaction on the chain of a partner, where you have no account.',
    evidence: 'Thrown by the commands of guardians, for a chain with `isReadOnly` in the settings.',
    remedy:
      'Name your own end of the channel, or let the partner run the command. Partners replace their channel with `bcos-ts relay repair`.',
  },
  RELAY_TRANSFER_RETURNED: {
    cause: 'The token of the partner has reached its daily limit, or is frozen.',
    evidence: 'Thrown by `bcos-ts relay send`, after your own chain has shown the refund.',
    remedy: 'Ask the partner for the cause. The same command then makes a new transfer.',
  },
  RELAY_INVALID_SETTINGS: {
    cause: 'The settings of the relay are incomplete or contradict each other.',
    evidence: 'Thrown at the start, with the file and the reason.',
    remedy: 'Create the file with `bcos-ts relay connect`.',
  },
  RELAY_NOT_VERIFIABLE: {
    cause:
      'The sending chain uses national cryptography and has more than 13 sealers. Their signatures need more gas than an Ethereum transaction has.',
    evidence:
      'Thrown by `bcos-ts relay connect-ethereum` before anything is deployed, with both chains.',
    remedy:
      'Send to a 2.x chain with standard cryptography, and let a contract there pass the messages on.',
  },
  RELAY_ETHEREUM_TRANSACTION: {
    cause:
      'An Ethereum chain has not included a transaction in time, or it has failed there, usually because another relay was faster.',
    evidence:
      'In the log of the relay, or thrown by `bcos-ts relay connect-ethereum`, with the chain and the hash.',
    remedy:
      'A relay tries again by itself. If the error stays, check that the chain makes blocks and that no other program uses the account.',
  },
  RELAY_OLD_CONTRACTS: {
    cause:
      'The contracts have version 1, which assumes the rules of Ethereum. Where deployment is restricted, a user can create bridged tokens and a message can take effect twice. These contracts have no guardians.',
    evidence:
      'A warning of `bcos-ts relay` and `bcos-ts doctor`, with the chain. Thrown by the commands of guardians.',
    remedy:
      'Connect the chains again with a new settings file, and deploy your tokens and other contracts anew. The guide "Connect chains" has the steps, under "Move from version 1".',
  },
  RELAY_REENTRANT_CONTRACTS: {
    cause:
      'The messenger has version 2, and runs on Ethereum or in a group with the extension `ethereum`. An account with code (EIP-7702) can call it again during a delivery. A transfer is then both credited and refunded.',
    evidence: 'A warning of `bcos-ts relay` and `bcos-ts doctor`, with the chain.',
    remedy:
      'Let all messages be answered, and pause the channel at both ends. Then connect the chains again with a new settings file, and deploy your tokens and other contracts anew. The page "Upgrade" of the operating guide has the steps.',
  },
  RELAY_DELIVERY_UNDONE: {
    cause:
      'A receiver tried to create a contract without permission. The chain undid the record of the delivery, but not the effects of later messages. A messenger of version 1 does not notice that.',
    evidence: 'In the log of the relay, which then leaves this direction alone until it restarts.',
    remedy:
      'Stop all relays of the channel, and freeze the receiver and the messenger. Compare the balances of both chains. Then move to the current contracts.',
  },
  RELAY_ACCOUNT_HAS_RIGHTS: {
    cause:
      'Permissions of 2.x belong to the account that signs a transaction. Every receiver of a message could use those of the relay.',
    evidence:
      'In the log of the relay, with the chain, the account and its permissions. It delivers nothing on that chain.',
    remedy:
      'Create a key with `bcos-ts account new`, and name its file as `relayAccount` in `relay.json`. Let the guardians name it with `bcos-ts relay relays`.',
  },
  RELAY_NOT_REPAIRABLE: {
    cause:
      'The new light client has other blocks or sealers than the chain that it should follow, there is no answer to pass on, or the channel is not ready for the command.',
    evidence: 'Thrown by `replace-client`, `settle`, `revoke` and `reconcile` of `bcos-ts relay`.',
    remedy:
      'Check the address and the names of the chains. `bcos-ts relay why` shows where the answer to a message is.',
  },
  RELAY_CONTRADICTION: {
    cause:
      'One end of a channel has taken blocks, messages or answers that the other chain does not have. That chain was restored or started anew, its node is behind, or its sealers have forged headers. Tokens may exist twice, or be lost.',
    evidence:
      'In the log of the relay, which carries nothing in either direction while it lasts. Also in `bcos-ts relay status`, `bcos-ts doctor` and the metric `relay_channel_stopped`. Thrown by `bcos-ts relay replace-client` when a new light client cannot help.',
    remedy:
      'If the node is only behind, wait. Two partners run `bcos-ts relay repair`. Others pause both ends with `bcos-ts relay pause`, and follow "After a restore" in the guide "Connect chains".',
  },
  RELAY_CLIENT_EXPIRES: {
    cause:
      'A light client has got no header for half of its period of trust. No relay runs, the other chain is away, or the headers are refused.',
    evidence:
      'In `bcos-ts relay status`, `bcos-ts doctor`, the log of the relay and the metric `relay_client_expiring`.',
    remedy: 'Run `bcos-ts relay start` before that date, and read its log.',
  },
  RELAY_CLIENT_EXPIRED: {
    cause:
      'A light client has got no header for its whole period of trust. Nothing arrives at this end any more. A messenger of version 4 refuses to send; an earlier one still takes tokens.',
    evidence:
      'In `bcos-ts relay status`, `bcos-ts doctor`, the log of the relay and the metric `relay_client_expiring`.',
    remedy:
      'Two partners run `bcos-ts relay repair`. Others let the guardians of this end run `bcos-ts relay replace-client`, and `bcos-ts relay resume` a day later. Messages that wait then arrive or return.',
  },
  RELAY_CLIENT_STOPPED: {
    cause:
      'The other chain has replaced too many sealers in one block, such as its only one. No known sealer vouches for the new ones, so nothing arrives at this end any more. Its messenger still takes tokens.',
    evidence:
      'In `bcos-ts relay status`, `bcos-ts doctor`, the log of the relay and the metric `relay_channel_stopped`.',
    remedy:
      'Ask the other chain whether it has changed its sealers. Two partners then run `bcos-ts relay repair`. Others let the guardians of this end run `bcos-ts relay replace-client`, and `bcos-ts relay resume` a day later.',
  },
  RELAY_END_PAUSED: {
    cause: 'A guardian has paused this end, replaced its light client, or begun a repair.',
    evidence: 'A warning of `bcos-ts doctor`. `bcos-ts relay status` calls the channel paused.',
    remedy:
      'Its guardians end the pause with `bcos-ts relay resume`. Partners that have begun `bcos-ts relay repair` repeat that command.',
  },
  RELAY_END_ALONE: {
    cause:
      'The other end is closed, was never connected, or was lost in a restore. Nothing arrives there, but this end still takes tokens.',
    evidence: 'In `bcos-ts relay status`, `bcos-ts doctor` and the metric `relay_channel_stopped`.',
    remedy:
      'Two partners complete `bcos-ts relay link` or `bcos-ts relay repair`, which says what is left. Others close this end with `bcos-ts relay close`, and follow "After a restore" in the guide "Connect chains".',
  },
  RELAY_CHAIN_AWAY: {
    cause: 'The node of a chain does not answer, or refuses to read the messenger.',
    evidence:
      'In `bcos-ts relay status`, `bcos-ts doctor`, the log of the relay and the metric `relay_chain_up`. Channels between other chains go on.',
    remedy:
      'Start the node, or name another one in `relay.json`. Its channels go on by themselves if the chain returns before their light clients expire.',
  },
  RELAY_NO_MESSENGER: {
    cause:
      'The chain was started anew or restored to a block before `bcos-ts relay connect`, its node is far behind, or the settings name another chain.',
    evidence:
      'In `bcos-ts relay status`, `bcos-ts doctor`, the log of the relay and the metric `relay_chain_up`.',
    remedy:
      'Check the address and the group in `relay.json`. If the messenger is lost, pause the other ends of its channels, and follow "After a restore" in the guide "Connect chains".',
  },
  RELAY_MISSING_EVENT: {
    cause: 'A node does not return an event that the contract has emitted.',
    evidence: 'In the log of the relay, with chain, channel and number of the message.',
    remedy: 'Use a node that has all blocks of its group.',
  },
  RELAY_UNKNOWN_CONTRACT: {
    cause: 'A program has asked for a contract that `@bcos-ts/relay` does not contain.',
    evidence: 'Thrown by `compiledContract`. The message lists the contracts.',
    remedy: 'Use one of these names, or compile your own contract with `@bcos-ts/solidity`.',
  },
}

/** The values of `code` in the errors of this package. */
export type RelayErrorCode = keyof typeof GUIDE

/** Cause, evidence and remedy of each `RELAY_` code, as `bcos-ts explain` prints them. */
export const relayErrorGuide: Readonly<Record<RelayErrorCode, ErrorGuide>> = GUIDE
