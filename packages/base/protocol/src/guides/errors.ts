import type { ErrorGuide } from '@bcos-ts/common'

const GUIDE = {
  PROTOCOL_INVALID_RLP: {
    cause:
      'Invalid RLP: truncated, with additional bytes at the end, or with a number in a long form.',
    evidence:
      'Clients get error -32603 with `invalid RLP at byte …`. Messages of peers are dropped and logged at level debug.',
    remedy:
      'Send the transaction exactly as the SDK signed it, as hexadecimal text with or without 0x.',
  },
  PROTOCOL_DOCUMENT: {
    cause:
      'A document exceeds a limit or differs from its hash, the group lacks the extension `documents`, or the key of the files cannot be read.',
    evidence:
      'Thrown by `Documents` of the SDK, and by `backup` and `restore`. The message names the case.',
    remedy:
      'Follow the message. `bcos-ts doctor` checks the documents of a node; docs/guides/documents.md lists the limits.',
  },
  PROTOCOL_INVALID_CONDITION: {
    cause:
      'A table would drop a part of a condition, or compare it wrongly. It ignores fields whose names begin or end with `_`, keeps two bounds for each field, and orders only whole numbers.',
    evidence:
      'A selection, update or removal throws, and changes nothing. The message names the field.',
    remedy:
      'Write the condition as the message says. The README of `@bcos-ts/storage-crud` lists all cases.',
  },
  PROTOCOL_INVALID_OPTION: {
    cause:
      'A program has passed an option that the function cannot use, such as a port above 65535.',
    evidence: 'The call throws. The message names the option, its value and the expected form.',
    remedy: 'Pass a value of that form, or leave the option out to use its default.',
  },
  PROTOCOL_INVALID_TRANSACTION: {
    cause:
      'The bytes are valid RLP but not a transaction: a field is missing, too long, or of a wrong type.',
    evidence:
      'Answer of `sendRawTransaction`: -32603 with `invalid transaction, field …`, which names the first invalid field.',
    remedy:
      'Sign with an SDK for 2.x. Its transactions have ten fields, including chain id, group id and extra data, and a signature. Send an Ethereum transaction with `eth_sendRawTransaction`.',
  },
  PROTOCOL_INVALID_BLOCK: {
    cause: 'Invalid block, header or receipt.',
    evidence:
      'A block from a peer is dropped, and the log shows `peer is excluded temporarily` if the peer caused the error. For a block on the disk of this node, see LEDGER_CORRUPT.',
    remedy:
      'Nothing to do on this node. If all peers are excluded, compare `supported_version` and the genesis file with theirs.',
  },
  PROTOCOL_INVALID_GENESIS: {
    cause:
      'The parameters of `group.N.genesis` are invalid: there is no sealer, a sealer appears twice, the group id is not from 1 to 32767, or the time is negative.',
    evidence: 'The node does not start: `invalid genesis, …`, exit code 1.',
    remedy: 'Correct the file. It must be the same on all members of the group.',
  },
  PROTOCOL_INVALID_ABI: {
    cause: 'An ABI is invalid, or values or data do not match its types.',
    evidence:
      'Thrown by the SDK before it sends anything, or when it reads an answer. The message names the type.',
    remedy:
      'Compare the arguments with the ABI. Pass integers above 2^53 as bigint, and bytes and addresses as hexadecimal text.',
  },
  PROTOCOL_INVALID_FRAME: {
    cause:
      'A Channel or WebSocket connection received invalid data. The other end is not a 2.x SDK or node, or the frame has more than 100 MiB.',
    evidence:
      'Log of the node: `Client disconnected … reason=invalid channel frame: …`. Only this connection is closed.',
    remedy: 'Check the port of the client. JSON-RPC over HTTP uses another one.',
  },
  PROTOCOL_NEWER_DATA: {
    cause:
      'A newer release wrote the database or the votes of a group. This release cannot read them, and could vote a second time for the same block.',
    evidence:
      'The node does not start: `nohup.out` and the log name the file or record, its format, and the newest format that this release can read.',
    remedy: 'Install the newer release again. Do not delete anything: the data are unchanged.',
  },
  PROTOCOL_UNSUPPORTED_VERSION: {
    cause:
      '`compatibility.supported_version` is not from 2.0.0 to 2.11.1. Older and newer chains, and FISCO BCOS 3, have other rules.',
    evidence: 'The node does not start, exit code 1; `build-chain -v` refuses it too.',
    remedy: 'Use the version of the other nodes. It cannot be changed later.',
  },
}

/** What `code` can be in the errors of this package. */
export type ProtocolErrorCode = keyof typeof GUIDE

/** Cause and remedy for each error code of this package. */
export const protocolErrorGuide: Readonly<Record<ProtocolErrorCode, ErrorGuide>> = GUIDE
