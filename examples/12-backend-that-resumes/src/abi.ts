export const ABI = [
  { type: 'function', name: 'pay', inputs: [{ name: 'order', type: 'uint256' }], outputs: [] },
  { type: 'event', name: 'Paid', inputs: [{ name: 'order', type: 'uint256', indexed: true }] },
] as const
