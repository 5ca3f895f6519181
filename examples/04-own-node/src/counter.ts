import { defineContract, refuse } from '@bcos-ts/precompiled'

/** Only these functions can change the totals. */
export const counter = defineContract({
  name: 'Counter',
  address: 0x5100,
  summary: 'Counts by name.',
  state: { totals: 'mapping(string => uint256)' },
  events: ['Added(address indexed sender, string name, uint256 total)'],
  functions: {
    'add(string name, uint256 by) returns (uint256 total)': {
      // Calls with different names can run in parallel.
      criticalFields: (name) => [name],
      run({ state, sender, emit }, name, by) {
        if (name === '') refuse('a counter needs a name')
        const total = state.totals.get(name) + by
        state.totals.set(name, total)
        emit('Added', sender, name, total)
        return total
      },
    },
    'totalOf(string name) view returns (uint256)': ({ state }, name) => state.totals.get(name),
  },
})
