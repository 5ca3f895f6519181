/** Contracts of the workloads. */
export const BENCH_SOURCE = `
// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.6.10;

contract HelloWorld {
    string private name = "Hello, World!";

    function get() public view returns (string memory) {
        return name;
    }

    function set(string memory newName) public {
        name = newName;
    }
}

contract Token {
    mapping(address => uint256) public balanceOf;

    event Transfer(address indexed from, address indexed to, uint256 value);

    function mint(uint256 value) public {
        balanceOf[msg.sender] += value;
        emit Transfer(address(0), msg.sender, value);
    }

    function transfer(address to, uint256 value) public returns (bool) {
        uint256 balance = balanceOf[msg.sender];
        require(balance >= value, "balance too low");
        balanceOf[msg.sender] = balance - value;
        balanceOf[to] += value;
        emit Transfer(msg.sender, to, value);
        return true;
    }
}

contract Holders {
    mapping(address => uint256) public balanceOf;

    event Transfer(address indexed from, address indexed to, uint256 value);

    function fill(uint256 first, uint256 count) public {
        for (uint256 holder = first; holder < first + count; holder++) {
            balanceOf[address(holder)] = 1000000000;
        }
    }

    function move(uint256 from, uint256 to, uint256 value) public {
        require(balanceOf[address(from)] >= value, "balance too low");
        balanceOf[address(from)] -= value;
        balanceOf[address(to)] += value;
        emit Transfer(address(from), address(to), value);
    }
}

interface Entry {
    function getInt(string calldata) external view returns (int256);
    function set(string calldata, int256) external;
}

interface KVTable {
    function get(string calldata) external view returns (bool, Entry);
    function set(string calldata, Entry) external returns (int256);
    function newEntry() external view returns (Entry);
}

interface KVTableFactory {
    function createTable(string calldata, string calldata, string calldata) external returns (int256);
    function openTable(string calldata) external view returns (KVTable);
}

contract Records {
    KVTableFactory private constant FACTORY = KVTableFactory(0x1010);
    string private name;

    constructor() public {
        name = textOf(uint256(address(this)));
        FACTORY.createTable(name, "account", "balance");
    }

    function fill(uint256 first, uint256 count) public {
        KVTable table = FACTORY.openTable(name);
        for (uint256 holder = first; holder < first + count; holder++) {
            write(table, textOf(holder), 1000000000);
        }
    }

    function move(uint256 from, uint256 to, uint256 value) public {
        KVTable table = FACTORY.openTable(name);
        add(table, textOf(from), -int256(value));
        add(table, textOf(to), int256(value));
    }

    function add(KVTable table, string memory key, int256 change) private {
        (bool isFound, Entry entry) = table.get(key);
        require(isFound, "no such account");
        write(table, key, entry.getInt("balance") + change);
    }

    function write(KVTable table, string memory key, int256 balance) private {
        Entry entry = table.newEntry();
        entry.set("balance", balance);
        require(table.set(key, entry) == 1, "not written");
    }

    // 32 letters that are as random as a hash.
    function textOf(uint256 number) private pure returns (string memory) {
        uint256 ones = uint256(-1) / 255;
        return string(abi.encodePacked((uint256(keccak256(abi.encode(number))) & (15 * ones)) + 97 * ones));
    }
}

contract ParallelConfig {
    function registerParallelFunctionInternal(address, string memory, uint256) public returns (uint256) {}
}

contract ParallelTransfer {
    mapping(string => uint256) private balances;

    constructor() public {
        ParallelConfig(0x1006).registerParallelFunctionInternal(
            address(this),
            "transfer(string,string,uint256)",
            2
        );
    }

    function set(string memory name, uint256 value) public {
        balances[name] = value;
    }

    function balanceOf(string memory name) public view returns (uint256) {
        return balances[name];
    }

    function transfer(string memory from, string memory to, uint256 value) public {
        require(balances[from] >= value, "balance too low");
        balances[from] -= value;
        balances[to] += value;
    }
}
`
