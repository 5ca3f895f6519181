/**
 * The functions of the contracts that applications and relays use. A test compares them with the sources.
 * @module
 */

/** Of `Messenger.sol`. */
export const MESSENGER_ABI = [
  {
    type: 'function',
    name: 'channelCount',
    stateMutability: 'view',
    inputs: [],
    outputs: [{ name: '', type: 'uint256' }],
  },
  {
    type: 'function',
    name: 'open',
    stateMutability: 'nonpayable',
    inputs: [
      { name: 'client', type: 'address' },
      { name: 'remote', type: 'address' },
    ],
    outputs: [{ name: 'channel', type: 'uint256' }],
  },
  {
    type: 'function',
    name: 'connect',
    stateMutability: 'nonpayable',
    inputs: [
      { name: 'channel', type: 'uint256' },
      { name: 'remoteChannel', type: 'uint256' },
    ],
    outputs: [],
  },
  {
    type: 'function',
    name: 'send',
    stateMutability: 'nonpayable',
    inputs: [
      { name: 'channel', type: 'uint256' },
      { name: 'receiver', type: 'address' },
      { name: 'payload', type: 'bytes' },
      { name: 'deadline', type: 'uint256' },
      { name: 'gasLimit', type: 'uint256' },
    ],
    outputs: [{ name: 'sequence', type: 'uint256' }],
  },
  {
    type: 'function',
    name: 'publish',
    stateMutability: 'nonpayable',
    inputs: [{ name: 'channel', type: 'uint256' }],
    outputs: [],
  },
  {
    type: 'function',
    name: 'prove',
    stateMutability: 'nonpayable',
    inputs: [
      { name: 'channel', type: 'uint256' },
      { name: 'blockNumber', type: 'uint256' },
      { name: 'index', type: 'uint256' },
      { name: 'receipt', type: 'bytes' },
      { name: 'proof', type: 'bytes' },
    ],
    outputs: [],
  },
  {
    type: 'function',
    name: 'split',
    stateMutability: 'nonpayable',
    inputs: [
      { name: 'channel', type: 'uint256' },
      { name: 'isAnswers', type: 'bool' },
      { name: 'hashes', type: 'bytes' },
      { name: 'part', type: 'uint256' },
    ],
    outputs: [],
  },
  {
    type: 'function',
    name: 'proveEarlier',
    stateMutability: 'nonpayable',
    inputs: [
      { name: 'channel', type: 'uint256' },
      { name: 'isAnswers', type: 'bool' },
      { name: 'count', type: 'uint256' },
      { name: 'head', type: 'bytes32' },
      { name: 'hashes', type: 'bytes' },
    ],
    outputs: [],
  },
  {
    type: 'function',
    name: 'inboxHead',
    stateMutability: 'view',
    inputs: [
      { name: 'channel', type: 'uint256' },
      { name: 'isAnswers', type: 'bool' },
    ],
    outputs: [{ name: '', type: 'bytes32' }],
  },
  {
    type: 'function',
    name: 'deliver',
    stateMutability: 'nonpayable',
    inputs: [
      { name: 'channel', type: 'uint256' },
      { name: 'contents', type: 'bytes' },
    ],
    outputs: [],
  },
  {
    type: 'function',
    name: 'acknowledge',
    stateMutability: 'nonpayable',
    inputs: [
      { name: 'channel', type: 'uint256' },
      { name: 'contents', type: 'bytes' },
    ],
    outputs: [],
  },
  {
    type: 'function',
    name: 'settle',
    stateMutability: 'nonpayable',
    inputs: [
      { name: 'channel', type: 'uint256' },
      { name: 'sequence', type: 'uint256' },
      { name: 'answer', type: 'bytes' },
    ],
    outputs: [],
  },
  {
    type: 'function',
    name: 'channelOf',
    stateMutability: 'view',
    inputs: [{ name: 'channel', type: 'uint256' }],
    outputs: [
      { name: 'client', type: 'address' },
      { name: 'remote', type: 'address' },
      { name: 'remoteChannel', type: 'uint256' },
      { name: 'isConnected', type: 'bool' },
    ],
  },
  {
    type: 'function',
    name: 'progressOf',
    stateMutability: 'view',
    inputs: [{ name: 'channel', type: 'uint256' }],
    outputs: [
      { name: 'sent', type: 'uint256' },
      { name: 'received', type: 'uint256' },
      { name: 'answered', type: 'uint256' },
      { name: 'changedAt', type: 'uint256' },
    ],
  },
  {
    type: 'function',
    name: 'provenNext',
    stateMutability: 'view',
    inputs: [
      { name: 'channel', type: 'uint256' },
      { name: 'isAnswers', type: 'bool' },
      { name: 'limit', type: 'uint256' },
    ],
    outputs: [{ name: 'count', type: 'uint256' }],
  },
  {
    type: 'function',
    name: 'blocksOf',
    stateMutability: 'view',
    inputs: [
      { name: 'channel', type: 'uint256' },
      { name: 'isAnswers', type: 'bool' },
      { name: 'first', type: 'uint256' },
      { name: 'count', type: 'uint256' },
    ],
    outputs: [{ name: 'blocks', type: 'uint256[]' }],
  },
  {
    type: 'function',
    name: 'isUnsettled',
    stateMutability: 'view',
    inputs: [
      { name: 'channel', type: 'uint256' },
      { name: 'sequence', type: 'uint256' },
    ],
    outputs: [{ name: '', type: 'bool' }],
  },
] as const

/** Of `LightClient.sol`. */
export const LIGHT_CLIENT_ABI = [
  {
    type: 'function',
    name: 'height',
    stateMutability: 'view',
    inputs: [],
    outputs: [{ name: '', type: 'uint256' }],
  },
  {
    type: 'function',
    name: 'hash',
    stateMutability: 'view',
    inputs: [],
    outputs: [{ name: '', type: 'bytes32' }],
  },
  {
    type: 'function',
    name: 'update',
    stateMutability: 'nonpayable',
    inputs: [
      { name: 'headers', type: 'bytes' },
      { name: 'signatures', type: 'bytes' },
    ],
    outputs: [],
  },
  {
    type: 'function',
    name: 'isReceipt',
    stateMutability: 'view',
    inputs: [
      { name: 'blockNumber', type: 'uint256' },
      { name: 'index', type: 'uint256' },
      { name: 'receipt', type: 'bytes' },
      { name: 'proof', type: 'bytes' },
    ],
    outputs: [{ name: '', type: 'bool' }],
  },
] as const

/** Of `Courier.sol`. */
export const COURIER_ABI = [
  {
    type: 'function',
    name: 'run',
    stateMutability: 'nonpayable',
    inputs: [{ name: 'calls', type: 'bytes' }],
    outputs: [{ name: 'failures', type: 'uint256' }],
  },
  {
    type: 'event',
    name: 'Failed',
    inputs: [
      { name: 'position', type: 'uint256', indexed: true },
      { name: 'reason', type: 'bytes', indexed: false },
    ],
  },
] as const
