// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.4.24 <0.9.0;

// The native contracts for tables, as contracts call them. The chain implements them: what stands in the bodies here
// never runs, and is there because compilers before and after 0.6 agree on nothing shorter.

/// At address 0x1001.
contract TableFactory {
    function openTable(string memory) public view returns (Table) {}

    /// Name, key field, other fields with commas between them; 0 is success.
    function createTable(string memory, string memory, string memory) public returns (int256) {}
}

/// Rows that bear a key; a key has any number of them.
contract Table {
    function select(string memory, Condition) public view returns (Entries) {}

    function insert(string memory, Entry) public returns (int256) {}

    function update(string memory, Entry, Condition) public returns (int256) {}

    function remove(string memory, Condition) public returns (int256) {}

    function newEntry() public view returns (Entry) {}

    function newCondition() public view returns (Condition) {}
}

/// Which rows of a key.
contract Condition {
    function EQ(string memory, int256) public {}

    function EQ(string memory, string memory) public {}

    function NE(string memory, int256) public {}

    function NE(string memory, string memory) public {}

    function GT(string memory, int256) public {}

    function GE(string memory, int256) public {}

    function LT(string memory, int256) public {}

    function LE(string memory, int256) public {}

    function limit(int256) public {}

    function limit(int256, int256) public {}
}

/// Rows that were found.
contract Entries {
    function get(int256) public view returns (Entry) {}

    function size() public view returns (int256) {}
}

/// One row.
contract Entry {
    function getInt(string memory) public view returns (int256) {}

    function getUInt(string memory) public view returns (uint256) {}

    function getAddress(string memory) public view returns (address) {}

    function getBytes64(string memory) public view returns (bytes1[64] memory) {}

    function getBytes32(string memory) public view returns (bytes32) {}

    function getString(string memory) public view returns (string memory) {}

    function set(string memory, int256) public {}

    function set(string memory, uint256) public {}

    function set(string memory, string memory) public {}

    function set(string memory, address) public {}
}

/// At address 0x1010.
contract KVTableFactory {
    function openTable(string memory) public view returns (KVTable) {}

    function createTable(string memory, string memory, string memory) public returns (int256) {}
}

/// One row for each key.
contract KVTable {
    function get(string memory) public view returns (bool, Entry) {}

    function set(string memory, Entry) public returns (int256) {}

    function newEntry() public view returns (Entry) {}
}
