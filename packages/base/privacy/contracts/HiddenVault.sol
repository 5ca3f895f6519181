// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.0;

// The code of HiddenVault is a rule of the chain: 0x4002 accepts no other as a vault. Never change this file.

interface Assets {
    function createBackedAsset(string calldata asset, bytes calldata auditor, address token, uint256 unit, address maker, address manager) external;
    function assetOf(string calldata asset) external view returns (address issuer, bytes memory auditor, uint256 supply);
    function issue(string calldata asset, address to, uint256 amount) external;
    function withdraw(string calldata asset, address from, uint256 amount, bytes calldata amounts, bytes calldata proof, bytes calldata note) external;
}

interface Token {
    function balanceOf(address owner) external view returns (uint256);
    function allowance(address owner, address spender) external view returns (uint256);
    function transfer(address to, uint256 value) external;
    function transferFrom(address from, address to, uint256 value) external;
}

/// Keeps the reserve of one hidden asset, and is its issuer. Nobody owns it.
contract HiddenVault {
    Assets private constant ASSETS = Assets(address(0x4002));
    address private constant COIN = address(0x4003);

    string private asset;
    address private token;
    /// The smallest units of the token in one hidden unit.
    uint256 private unit;
    bool private isBusy;

    /// On 2.x, where CHAINID is 0, a refused CREATE in the token undoes the lock, and only a revert of the whole
    /// transaction is complete.
    modifier atomic() {
        require(block.chainid != 0 || msg.sender == tx.origin, "contracts cannot call the vault in this group");
        require(!isBusy, "the vault was entered again");
        isBusy = true;
        _;
        require(isBusy, "a refused creation has undone the call");
        isBusy = false;
    }

    function start(string calldata name, bytes calldata auditor, address kept, uint256 size, address manager) external {
        require(token == address(0), "the vault has an asset");
        require(kept == COIN || isToken(kept), "this address is no ERC-20 token");
        (asset, token, unit) = (name, kept, size);
        ASSETS.createBackedAsset(name, auditor, kept, size, msg.sender, manager);
    }

    /// Issues hidden units for what arrives, which is less than `amount` when the token takes a fee.
    function deposit(uint256 amount) external payable atomic {
        uint256 value = amount * unit;
        require(msg.value == (token == COIN ? value : 0), "the value of the call does not fit the deposit");
        uint256 arrived = token == COIN ? value : pull(value);
        require(arrived > 0 && arrived <= value, "the vault has received nothing, or too much");
        require(arrived % unit == 0, "after the fee of the token, the deposit is no whole number of units");
        ASSETS.issue(asset, msg.sender, arrived / unit);
        (uint256 held, uint256 owed) = reserve();
        require(held >= owed, "the reserve is short, so the vault takes no deposits");
    }

    function withdraw(uint256 amount, bytes calldata amounts, bytes calldata proof, bytes calldata note) external atomic {
        ASSETS.withdraw(asset, msg.sender, amount, amounts, proof, note);
        pay(amount * unit);
    }

    /// What the vault has, and what the hidden supply is worth, in the smallest units of the token.
    function reserve() public view returns (uint256 held, uint256 owed) {
        (, , uint256 supply) = ASSETS.assetOf(asset);
        return (balanceOf(address(this)), supply * unit);
    }

    function pull(uint256 value) private returns (uint256) {
        (uint256 held, uint256 own) = (balanceOf(address(this)), balanceOf(msg.sender));
        callToken(abi.encodeCall(Token.transferFrom, (msg.sender, address(this), value)));
        // Such a token could never leave the vault again.
        require(balanceOf(msg.sender) + value == own, "the token takes another amount than it is told to");
        return balanceOf(address(this)) - held;
    }

    function pay(uint256 value) private {
        uint256 held = balanceOf(address(this));
        require(held >= value, "the reserve does not cover this");
        if (token == COIN) {
            (bool isPaid, ) = msg.sender.call{value: value}("");
            require(isPaid, "the account does not accept the coin");
        } else {
            callToken(abi.encodeCall(Token.transfer, (msg.sender, value)));
            require(balanceOf(address(this)) + value == held, "the token takes another amount than it is told to");
        }
    }

    /// The balances decide whether it has paid, because tokens return true, false or nothing.
    function callToken(bytes memory data) private {
        (bool isDone, ) = token.call(data);
        require(isDone, "the token refuses the transfer: check balance and allowance");
    }

    function balanceOf(address owner) private view returns (uint256) {
        return token == COIN ? owner.balance : Token(token).balanceOf(owner);
    }

    /// Native contracts answer every call. NFTs have `transferFrom` and `balanceOf` too, but no `allowance`.
    function isToken(address kept) private view returns (bool) {
        if (uint160(kept) < 2 ** 32) return false;
        (bool isDone, bytes memory answer) = kept.staticcall(abi.encodeCall(Token.allowance, (address(this), address(this))));
        return isDone && answer.length >= 32;
    }
}

/// Creates a vault with CREATE2, so that its address proves its code and its constructor.
contract HiddenVaultMaker {
    constructor(bytes memory code, string memory asset, bytes memory auditor, address token, uint256 unit) {
        HiddenVault vault;
        assembly {
            vault := create2(0, add(code, 32), mload(code), 0)
        }
        vault.start(asset, auditor, token, unit, msg.sender);
    }
}
