/** A contract whose arguments, results, state and events have every kind of type. */
import { defineContract } from '@bcos-ts/precompiled'

export const allTypes = defineContract({
  name: 'AllTypes',
  address: 0x5101,
  state: {
    orders: 'mapping(uint64 id => (address buyer, (string name, uint16 count)[] lines))',
    allowed: 'mapping(address => mapping(string => uint8))',
    pair: '(bytes2, bool[2])',
  },
  events: [
    'Placed(uint64 indexed id, (address buyer, (string name, uint16 count)[] lines) indexed order, int8[2][] grid)',
    'Marked(string indexed text, bytes indexed data, int24[] indexed numbers, bytes3 tag)',
    'Small(int8 indexed, bytes3 indexed, bool indexed)',
  ],
  functions: {
    'place(uint64 id, (address buyer, (string name, uint16 count)[] lines) order, int8[2][] grid)'(
      { state, emit },
      id,
      order,
      grid,
    ) {
      state.orders.set(id, order)
      emit('Placed', id, order, grid)
    },
    'orderOf(uint64 id) view returns ((address buyer, (string name, uint16 count)[] lines))': (
      { state },
      id,
    ) => state.orders.get(id),
    'mark(string text, bytes data, int24[] numbers, bytes3 tag)'({ emit }, ...values) {
      emit('Marked', ...values)
      emit('Small', -1, values[3], true)
    },
    'allow(string what, uint amount)': ({ state, sender }, what, amount) =>
      state.allowed.set(sender, what, amount),
    'forget(string what)': ({ state, sender }, what) => state.allowed.delete(sender, what),
    'allowance(address who, string what) view returns (bool, uint8)': ({ state }, who, what) => [
      state.allowed.has(who, what),
      state.allowed.get(who, what),
    ],
    'pair() view returns ((bytes2, bool[2]))': ({ state }) => state.pair.get(),
    'echo(string text) pure returns (string)': (_, text) => text,
    'echo(uint8 a, int8 b, bool c, address d, bytes1 e) pure returns (uint8)': (_, a) => a,
    'count(bytes[] items) pure returns (uint256)': (_, items) => items.length,
    'range(uint256 length) pure returns (uint32[])': (_, length) =>
      Array.from({ length: Number(length) }, (_item, at) => at),
    'fill(uint256 count)'({ state }, count) {
      for (let id = 0n; id < count; id++) state.allowed.set('00'.repeat(20), String(id), 1)
    },
  },
})
