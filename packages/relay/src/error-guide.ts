import type { ErrorGuide } from '@bcos-ts/common'

const GUIDE = {
  RELAY_UNSUPPORTED_SUITE: {
    cause:
      'One of the chains uses national cryptography. The contracts verify it with the native contract 0x5006, which chains have since 2.8.0.',
    evidence: 'Thrown by `bcos-ts relay connect`, with the chain and its `supported_version`.',
    remedy:
      'Create the chain with `supported_version` 2.8.0 or newer, or connect chains with standard cryptography.',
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
  RELAY_MISSING_EVENT: {
    cause: 'A node does not return an event that the contract has emitted.',
    evidence: 'In the log of the relay, with chain, channel and number of the message.',
    remedy: 'Use a node that has all blocks of its group.',
  },
}

export type RelayErrorCode = keyof typeof GUIDE

export const relayErrorGuide: Readonly<Record<RelayErrorCode, ErrorGuide>> = GUIDE
