// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.6.10;

/// Runs generated programs. A program is one operation and the rest of the program. Accounts can delegate to it.
contract Puppet {
    uint256 private constant CALL = 0;
    uint256 private constant DELEGATECALL = 1;
    uint256 private constant STATICCALL = 2;
    uint256 private constant CREATE = 3;
    uint256 private constant REVERT = 4;
    uint256 private constant OUT_OF_GAS = 5;
    uint256 private constant WRITE = 6;

    /// Far from the slots of the contracts whose code runs here by DELEGATECALL.
    struct State {
        bytes hook;
        bool isBusy;
        mapping(uint256 => uint256) filler;
    }

    /// A call or a creation has succeeded. The model reads these.
    event Done(uint256 op, address target, uint256 value, bytes data);

    /// Every other call runs the hook: a payment, a message, an answer.
    fallback() external payable {
        State storage own = state();
        if (own.isBusy || own.hook.length == 0) return;
        own.isBusy = true;
        run(own.hook);
        own.isBusy = false;
    }

    function setHook(bytes memory program) public {
        state().hook = program;
    }

    function run(bytes memory program) public payable {
        while (program.length > 0) {
            uint256 op;
            address target;
            uint256 value;
            bytes memory data;
            (op, target, value, data, program) = abi.decode(program, (uint256, address, uint256, bytes, bytes));
            if (op <= CREATE) enter(op, target, value, data);
            else if (op == REVERT) revert();
            else if (op == OUT_OF_GAS) assembly { sstore(0, mload(0xfffffff)) }
            else if (op == WRITE) for (uint256 i = 0; i < value; i++) state().filler[i] += 1;
            else for (uint256 i = 0; i < value; i++) assembly { pop(call(100000, target, 0, 0, 1000000, 0, 0)) }
        }
    }

    function enter(uint256 op, address target, uint256 value, bytes memory data) private {
        bool isDone;
        uint256 share = (gasleft() * 3) / 4;
        if (op == CALL) (isDone, ) = target.call{gas: share, value: value}(data);
        else if (op == DELEGATECALL) (isDone, ) = target.delegatecall{gas: share}(data);
        else if (op == STATICCALL) (isDone, ) = target.staticcall{gas: share}(data);
        else {
            assembly { target := create(value, add(data, 32), mload(data)) }
            isDone = target != address(0);
        }
        if (isDone) emit Done(op, target, value, data);
    }

    function state() private pure returns (State storage own) {
        assembly { own_slot := 0x7777777777777777777777777777777777777777777777777777777777777777 }
    }
}

/// A proxy of EIP-1967.
contract Proxy {
    bytes32 private constant SLOT = 0x360894a13ba1a3210667c828492db98dca3e2076cc3735a920a3ca505d382bbc;

    event Upgraded(address indexed implementation);

    constructor(address implementation) public {
        assembly { sstore(SLOT, implementation) }
        emit Upgraded(implementation);
    }

    fallback() external payable {
        assembly {
            calldatacopy(0, 0, calldatasize())
            if iszero(delegatecall(gas(), sload(SLOT), 0, calldatasize(), 0, 0)) { revert(0, 0) }
        }
    }
}

interface Sm2 {
    function sm2Verify(bytes32 message, bytes calldata key, bytes32 r, bytes32 s) external view returns (bool, address);
}

/// NFTs with the event of ERC-721. The signature of an owner moves one too.
contract Titles {
    mapping(uint256 => address) private owners;

    event Transfer(address indexed from, address indexed to, uint256 indexed id);

    constructor(address[] memory holders, uint256 each) public {
        for (uint256 id = 0; id < holders.length * each; id++) move(address(0), holders[id / each], id);
    }

    function transfer(address to, uint256 id) public {
        move(msg.sender, to, id);
    }

    /// A signature of SM2 comes with its public key.
    function permit(address to, uint256 id, bytes32 r, bytes32 s, uint8 v, bytes memory key) public {
        bytes32 digest = keccak256(abi.encode(to, id));
        address signer;
        if (key.length == 0) signer = ecrecover(digest, v, r, s);
        else (, signer) = Sm2(address(0x5006)).sm2Verify(digest, key, r, s);
        move(signer, to, id);
    }

    function move(address from, address to, uint256 id) private {
        require(owners[id] == from);
        owners[id] = to;
        emit Transfer(from, to, id);
    }
}

/// The coin of the group as a token.
contract Wrapped {
    mapping(address => uint256) public balanceOf;

    event Transfer(address indexed from, address indexed to, uint256 value);
    event Deposit(address indexed owner, uint256 value);
    event Withdrawal(address indexed owner, uint256 value);

    function deposit() public payable {
        balanceOf[msg.sender] += msg.value;
        emit Deposit(msg.sender, msg.value);
    }

    function withdraw(uint256 value) public {
        require(balanceOf[msg.sender] >= value);
        balanceOf[msg.sender] -= value;
        (bool isPaid, ) = msg.sender.call{value: value}("");
        require(isPaid);
        emit Withdrawal(msg.sender, value);
    }

    function transfer(address to, uint256 value) public returns (bool) {
        require(balanceOf[msg.sender] >= value);
        balanceOf[msg.sender] -= value;
        balanceOf[to] += value;
        emit Transfer(msg.sender, to, value);
        return true;
    }
}

/// Enough of ERC-721 for a sale. In every second story, a delivery runs the hook of the puppet.
contract Deeds {
    address[2] private firstOwners;
    address private puppet;
    mapping(uint256 => address) private owners;

    constructor(address even, address odd, address hook) public {
        firstOwners = [even, odd];
        puppet = hook;
    }

    function ownerOf(uint256 id) public view returns (address) {
        return owners[id] == address(0) ? firstOwners[id % 2] : owners[id];
    }

    function transferFrom(address from, address to, uint256 id) public {
        require(ownerOf(id) == from);
        if (id % 8 >= 4) puppet.call{gas: gasleft() / 2}("");
        owners[id] = to;
    }
}

interface Vault {
    function start(string calldata asset, bytes calldata auditor, address token, uint256 unit, address manager) external;
}

/// Makes a true vault, but starts it in a later transaction.
contract SlowMaker {
    address public vault;

    function make(bytes memory code) external {
        address made;
        assembly { made := create2(0, add(code, 32), mload(code), 0) }
        vault = made;
    }

    function start(address token) external {
        Vault(vault).start("locked", "", token, 1, msg.sender);
    }
}
