// Generated from the folder contracts by `pnpm --filter @bcos-ts/relay artifacts`.
import type { AbiItem } from '@bcos-ts/protocol/abi'

/** What applications and relays call in every version of `Messenger.sol`. */
export const MESSENGER_ABI = [
  { type: 'function', name: 'channelCount', stateMutability: 'view', inputs: [], outputs: [{ name: '', type: 'uint256' }] },
  { type: 'function', name: 'open', stateMutability: 'nonpayable', inputs: [{ name: 'client', type: 'address' }, { name: 'remote', type: 'address' }], outputs: [{ name: 'channel', type: 'uint256' }] },
  { type: 'function', name: 'connect', stateMutability: 'nonpayable', inputs: [{ name: 'channel', type: 'uint256' }, { name: 'remoteChannel', type: 'uint256' }], outputs: [] },
  { type: 'function', name: 'send', stateMutability: 'nonpayable', inputs: [{ name: 'channel', type: 'uint256' }, { name: 'receiver', type: 'address' }, { name: 'payload', type: 'bytes' }, { name: 'deadline', type: 'uint256' }, { name: 'gasLimit', type: 'uint256' }], outputs: [{ name: 'sequence', type: 'uint256' }] },
  { type: 'function', name: 'publish', stateMutability: 'nonpayable', inputs: [{ name: 'channel', type: 'uint256' }], outputs: [] },
  { type: 'function', name: 'prove', stateMutability: 'nonpayable', inputs: [{ name: 'channel', type: 'uint256' }, { name: 'blockNumber', type: 'uint256' }, { name: 'index', type: 'uint256' }, { name: 'receipt', type: 'bytes' }, { name: 'proof', type: 'bytes' }], outputs: [] },
  { type: 'function', name: 'split', stateMutability: 'nonpayable', inputs: [{ name: 'channel', type: 'uint256' }, { name: 'isAnswers', type: 'bool' }, { name: 'hashes', type: 'bytes' }, { name: 'part', type: 'uint256' }], outputs: [] },
  { type: 'function', name: 'proveEarlier', stateMutability: 'nonpayable', inputs: [{ name: 'channel', type: 'uint256' }, { name: 'isAnswers', type: 'bool' }, { name: 'count', type: 'uint256' }, { name: 'head', type: 'bytes32' }, { name: 'hashes', type: 'bytes' }], outputs: [] },
  { type: 'function', name: 'inboxHead', stateMutability: 'view', inputs: [{ name: 'channel', type: 'uint256' }, { name: 'isAnswers', type: 'bool' }], outputs: [{ name: '', type: 'bytes32' }] },
  { type: 'function', name: 'deliver', stateMutability: 'nonpayable', inputs: [{ name: 'channel', type: 'uint256' }, { name: 'contents', type: 'bytes' }], outputs: [] },
  { type: 'function', name: 'acknowledge', stateMutability: 'nonpayable', inputs: [{ name: 'channel', type: 'uint256' }, { name: 'contents', type: 'bytes' }], outputs: [] },
  { type: 'function', name: 'settle', stateMutability: 'nonpayable', inputs: [{ name: 'channel', type: 'uint256' }, { name: 'sequence', type: 'uint256' }, { name: 'answer', type: 'bytes' }], outputs: [] },
  { type: 'function', name: 'channelOf', stateMutability: 'view', inputs: [{ name: 'channel', type: 'uint256' }], outputs: [{ name: 'client', type: 'address' }, { name: 'remote', type: 'address' }, { name: 'remoteChannel', type: 'uint256' }, { name: 'isConnected', type: 'bool' }] },
  { type: 'function', name: 'progressOf', stateMutability: 'view', inputs: [{ name: 'channel', type: 'uint256' }], outputs: [{ name: 'sent', type: 'uint256' }, { name: 'received', type: 'uint256' }, { name: 'answered', type: 'uint256' }, { name: 'changedAt', type: 'uint256' }] },
  { type: 'function', name: 'provenNext', stateMutability: 'view', inputs: [{ name: 'channel', type: 'uint256' }, { name: 'isAnswers', type: 'bool' }, { name: 'limit', type: 'uint256' }], outputs: [{ name: 'count', type: 'uint256' }] },
  { type: 'function', name: 'blocksOf', stateMutability: 'view', inputs: [{ name: 'channel', type: 'uint256' }, { name: 'isAnswers', type: 'bool' }, { name: 'first', type: 'uint256' }, { name: 'count', type: 'uint256' }], outputs: [{ name: 'blocks', type: 'uint256[]' }] },
  { type: 'function', name: 'isUnsettled', stateMutability: 'view', inputs: [{ name: 'channel', type: 'uint256' }, { name: 'sequence', type: 'uint256' }], outputs: [{ name: '', type: 'bool' }] },
] as const

/** What applications and relays call in every version of `LightClient.sol`. */
export const LIGHT_CLIENT_ABI = [
  { type: 'function', name: 'height', stateMutability: 'view', inputs: [], outputs: [{ name: '', type: 'uint256' }] },
  { type: 'function', name: 'hash', stateMutability: 'view', inputs: [], outputs: [{ name: '', type: 'bytes32' }] },
  { type: 'function', name: 'update', stateMutability: 'nonpayable', inputs: [{ name: 'headers', type: 'bytes' }, { name: 'signatures', type: 'bytes' }], outputs: [] },
  { type: 'function', name: 'isReceipt', stateMutability: 'view', inputs: [{ name: 'blockNumber', type: 'uint256' }, { name: 'index', type: 'uint256' }, { name: 'receipt', type: 'bytes' }, { name: 'proof', type: 'bytes' }], outputs: [{ name: '', type: 'bool' }] },
] as const

/** The function and the event of `Courier.sol`. */
export const COURIER_ABI = [
  { type: 'function', name: 'run', stateMutability: 'nonpayable', inputs: [{ name: 'calls', type: 'bytes' }], outputs: [{ name: 'failures', type: 'uint256' }] },
  { type: 'event', name: 'Failed', inputs: [{ name: 'position', type: 'uint256', indexed: true }, { name: 'reason', type: 'bytes', indexed: false }] },
] as const

/** The additions of versions 2 and 4 of `Messenger.sol`. */
export const CONTROL_ABI: readonly AbiItem[] = [
  { type: 'function', name: 'contractVersion', stateMutability: 'pure', inputs: [], outputs: [{ name: '', type: 'uint256' }] },
  { type: 'function', name: 'messagesOf', stateMutability: 'view', inputs: [{ name: 'channel', type: 'uint256' }, { name: 'first', type: 'uint256' }, { name: 'count', type: 'uint256' }], outputs: [{ name: 'contents', type: 'bytes' }] },
  { type: 'function', name: 'stateOf', stateMutability: 'view', inputs: [{ name: 'channel', type: 'uint256' }], outputs: [{ name: 'state', type: 'uint256' }, { name: 'waitsUntil', type: 'uint256' }, { name: 'messageStuckSince', type: 'uint256' }, { name: 'answerStuckSince', type: 'uint256' }] },
  { type: 'function', name: 'limitOf', stateMutability: 'view', inputs: [{ name: 'channel', type: 'uint256' }], outputs: [{ name: 'messages', type: 'uint256' }, { name: 'periodMs', type: 'uint256' }, { name: 'isReached', type: 'bool' }] },
  { type: 'function', name: 'accountsOf', stateMutability: 'view', inputs: [{ name: 'channel', type: 'uint256' }], outputs: [{ name: 'guardians', type: 'address[]' }, { name: 'relays', type: 'address[]' }] },
  { type: 'function', name: 'deliverSome', stateMutability: 'nonpayable', inputs: [{ name: 'channel', type: 'uint256' }, { name: 'contents', type: 'bytes' }, { name: 'most', type: 'uint256' }], outputs: [] },
  { type: 'function', name: 'acknowledgeSome', stateMutability: 'nonpayable', inputs: [{ name: 'channel', type: 'uint256' }, { name: 'contents', type: 'bytes' }, { name: 'most', type: 'uint256' }], outputs: [] },
  { type: 'function', name: 'skip', stateMutability: 'nonpayable', inputs: [{ name: 'channel', type: 'uint256' }, { name: 'isAnswers', type: 'bool' }, { name: 'contents', type: 'bytes' }], outputs: [] },
  { type: 'function', name: 'pause', stateMutability: 'nonpayable', inputs: [{ name: 'channel', type: 'uint256' }], outputs: [] },
  { type: 'function', name: 'resume', stateMutability: 'nonpayable', inputs: [{ name: 'channel', type: 'uint256' }], outputs: [{ name: 'isDecided', type: 'bool' }] },
  { type: 'function', name: 'setLimit', stateMutability: 'nonpayable', inputs: [{ name: 'channel', type: 'uint256' }, { name: 'messages', type: 'uint256' }, { name: 'periodMs', type: 'uint256' }], outputs: [{ name: 'isDecided', type: 'bool' }] },
  { type: 'function', name: 'setGuardians', stateMutability: 'nonpayable', inputs: [{ name: 'channel', type: 'uint256' }, { name: 'guardians', type: 'address[]' }], outputs: [{ name: 'isDecided', type: 'bool' }] },
  { type: 'function', name: 'setRelays', stateMutability: 'nonpayable', inputs: [{ name: 'channel', type: 'uint256' }, { name: 'relays', type: 'address[]' }], outputs: [{ name: 'isDecided', type: 'bool' }] },
  { type: 'function', name: 'replaceClient', stateMutability: 'nonpayable', inputs: [{ name: 'channel', type: 'uint256' }, { name: 'client', type: 'address' }], outputs: [{ name: 'isDecided', type: 'bool' }] },
  { type: 'function', name: 'close', stateMutability: 'nonpayable', inputs: [{ name: 'channel', type: 'uint256' }, { name: 'successor', type: 'uint256' }], outputs: [{ name: 'isDecided', type: 'bool' }] },
  { type: 'function', name: 'decideAnswer', stateMutability: 'nonpayable', inputs: [{ name: 'channel', type: 'uint256' }, { name: 'sequence', type: 'uint256' }, { name: 'isHandled', type: 'bool' }], outputs: [{ name: 'isDecided', type: 'bool' }] },
  { type: 'function', name: 'revokeAnswer', stateMutability: 'nonpayable', inputs: [{ name: 'channel', type: 'uint256' }, { name: 'sequence', type: 'uint256' }, { name: 'isRevoked', type: 'bool' }], outputs: [{ name: 'isDecided', type: 'bool' }] },
  { type: 'function', name: 'settleRevoked', stateMutability: 'nonpayable', inputs: [{ name: 'channel', type: 'uint256' }, { name: 'sequence', type: 'uint256' }], outputs: [] },
  { type: 'function', name: 'outcomeOf', stateMutability: 'view', inputs: [{ name: 'channel', type: 'uint256' }, { name: 'sequence', type: 'uint256' }], outputs: [{ name: 'isHandled', type: 'bool' }, { name: 'revokedAt', type: 'uint256' }] },
]

/** `currentSealers`, and the additions of version 2 of `LightClient.sol`. */
export const TRUST_ABI: readonly AbiItem[] = [
  { type: 'function', name: 'currentSealers', stateMutability: 'view', inputs: [], outputs: [{ name: '', type: 'address[]' }] },
  { type: 'function', name: 'expiresAt', stateMutability: 'view', inputs: [], outputs: [{ name: '', type: 'uint256' }] },
  { type: 'function', name: 'needsQuorum', stateMutability: 'view', inputs: [], outputs: [{ name: '', type: 'bool' }] },
  { type: 'function', name: 'configure', stateMutability: 'nonpayable', inputs: [{ name: 'isQuorumNeeded', type: 'bool' }, { name: 'periodMs', type: 'uint256' }], outputs: [] },
  { type: 'function', name: 'trustMs', stateMutability: 'view', inputs: [], outputs: [{ name: '', type: 'uint256' }] },
]

/** What shows the supply of `BridgedToken.sol`. */
export const SUPPLY_ABI = [
  { type: 'function', name: 'peer', stateMutability: 'view', inputs: [], outputs: [{ name: '', type: 'address' }] },
  { type: 'function', name: 'totalSupply', stateMutability: 'view', inputs: [], outputs: [{ name: '', type: 'uint256' }] },
  { type: 'function', name: 'issued', stateMutability: 'view', inputs: [], outputs: [{ name: '', type: 'uint256' }] },
] as const
