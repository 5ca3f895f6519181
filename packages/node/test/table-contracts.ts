/** Solidity contracts that keep their records in tables, for tests and benches of lanes. */

export const TABLE_CONTRACTS = `
pragma solidity ^0.6.10;

interface Factory {
  function openTable(string calldata) external view returns (address);
  function createTable(string calldata, string calldata, string calldata) external returns (int256);
}
interface Entry {
  function getInt(string calldata) external view returns (int256);
  function set(string calldata, int256) external;
}
interface Entries {
  function get(int256) external view returns (Entry);
  function size() external view returns (int256);
}
interface Condition {
  function GE(string calldata, int256) external view;
  function limit(int256) external view;
}
interface Table {
  function select(string calldata, Condition) external view returns (Entries);
  function insert(string calldata, Entry) external returns (int256);
  function update(string calldata, Entry, Condition) external returns (int256);
  function remove(string calldata, Condition) external returns (int256);
  function newEntry() external view returns (Entry);
  function newCondition() external view returns (Condition);
}
interface KVTable {
  function get(string calldata) external view returns (bool, Entry);
  function set(string calldata, Entry) external returns (int256);
  function newEntry() external view returns (Entry);
}

// Balances in a table, as most contracts of 2.x keep them.
contract Accounts {
  event Paid(string from, string to, int256 amount);
  constructor() public { Factory(0x1001).createTable("t_accounts", "name", "balance,payments"); }
  function open(string memory name) public {
    Table table = Table(Factory(0x1001).openTable("t_accounts"));
    Entry entry = table.newEntry();
    entry.set("balance", 1000000);
    entry.set("payments", 0);
    table.insert(name, entry);
  }
  function pay(string memory from, string memory to, int256 amount, uint256 parts) public returns (bool) {
    Table table = Table(Factory(0x1001).openTable("t_accounts"));
    for (uint256 i = 0; i < parts; i++) {
      if (!add(table, from, -amount)) return false;
      require(add(table, to, amount));
    }
    emit Paid(from, to, amount);
    return true;
  }
  function add(Table table, string memory name, int256 amount) private returns (bool) {
    Entries found = table.select(name, table.newCondition());
    if (found.size() == 0) return false;
    Entry row = found.get(0);
    Entry changed = table.newEntry();
    changed.set("balance", row.getInt("balance") + amount);
    changed.set("payments", row.getInt("payments") + 1);
    return table.update(name, changed, table.newCondition()) == 1;
  }
}

// Runs a list of operations on one key, and reveals the address of each object.
contract Script {
  event Saw(address object, int256 result);
  mapping(string => address) kept;
  function create(string memory name, string memory fields) public returns (int256) {
    return Factory(0x1001).createTable(name, "key", fields);
  }
  function run(string memory name, string memory key, bytes memory operations) public returns (address last) {
    address table = Factory(0x1001).openTable(name);
    for (uint256 i = 0; i < operations.length; i++) {
      uint8 code = uint8(operations[i]);
      int256 result;
      if (code % 16 < 7) (last, result) = ofTable(Table(table), key, code % 16, code / 16);
      else (last, result) = other(name, key, code % 16, code / 16, last);
      emit Saw(last, result);
    }
  }
  function ofTable(Table table, string memory key, uint8 code, int256 value) private returns (address, int256) {
    Entry entry = table.newEntry();
    entry.set("a", value);
    if (code < 2) return (address(entry), table.insert(key, entry));
    Condition condition = table.newCondition();
    if (value % 2 == 1) condition.GE("a", value / 2);
    if (value % 5 == 1) condition.limit(1);
    if (code == 2) return (address(entry), table.update(key, entry, condition));
    if (code == 3) return (address(condition), table.remove(key, condition));
    Entries found = table.select(key, condition);
    for (int256 i = 0; i < found.size(); i++) {
      entry = found.get(i);
      // A row that the block has written changes with its entry.
      if (code == 5) entry.set("a", value);
    }
    if (code == 6 && value == 0) table.insert(key, entry);
    return (address(entry), found.size());
  }
  function other(string memory name, string memory key, uint8 code, int256 value, address last) private returns (address, int256) {
    if (code < 9) {
      KVTable table = KVTable(Factory(0x1010).openTable(name));
      (bool isFound, Entry entry) = table.get(key);
      if (code == 7) return (address(entry), isFound ? entry.getInt("a") : -1);
      entry = table.newEntry();
      entry.set("a", value);
      return (address(entry), table.set(key, entry));
    }
    if (code == 9) kept[key] = last;
    if (code == 10) require(value > 7);
    if (code == 11) {
      (bool isDone, ) = address(this).call(abi.encodeWithSelector(this.run.selector, name, key, hex"00220a"));
      return (last, isDone ? 1 : 0);
    }
    if (code == 12) return (last, create(key, "a"));
    // The objects of other transactions: a kept one, and one at a fixed address.
    if (code == 13) return probe(kept[key], value);
    if (code == 14) return probe(address(0x10001 + 4 * value), value);
    return (last, 0);
  }
  function probe(address object, int256 value) private returns (address, int256 size) {
    assembly { size := extcodesize(object) }
    object.call(abi.encodeWithSelector(Entry(0).set.selector, "a", value));
    return (object, size);
  }
}
`
