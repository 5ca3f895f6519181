// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.4.25 <0.9.0;

import "./AtomicCalls.sol";
import "./ChainRules.sol";
import "./Token.sol";

/// Exchanges tokens of two chains without a relay. Both parties lock their tokens with the hash of one secret. Whoever
/// claims the tokens of one chain reveals the secret, and so the other party can claim those of the other chain.
///
/// The party that knows the secret locks first, with the later deadline. Each party reads the other one's lock with
/// `locks` before it goes on. Only accounts can call the functions that write, see AtomicCalls.
contract Swap is AtomicCalls {
    struct Lock {
        address token;
        address payer;
        address receiver;
        uint256 amount;
        /// In milliseconds since 1970, on every chain.
        uint256 deadline;
    }

    /// By payer and hash of the secret, see idOf.
    mapping(bytes32 => Lock) public locks;
    /// Secrets of claimed locks.
    mapping(bytes32 => bytes32) public secrets;

    event Locked(bytes32 indexed id, address token, address payer, address receiver, uint256 amount, uint256 deadline);
    event Claimed(bytes32 indexed id, bytes32 secret);
    event Refunded(bytes32 indexed id);

    /// Locks tokens that the payer has approved for this contract. `secretHash` is SHA-256 of 32 bytes. `deadline` is in
    /// seconds or milliseconds since 1970. The lock holds what arrives, which is less with a token that takes a fee.
    function lock(address token, address receiver, uint256 amount, bytes32 secretHash, uint256 deadline)
        public
        direct
        atomic
    {
        bytes32 id = idOf(msg.sender, secretHash);
        require(locks[id].payer == address(0) && secrets[id] == bytes32(0), "this secret was used");
        deadline = ChainRules.toMs(deadline);
        require(deadline > ChainRules.nowMs(), "the deadline has passed; it is a time since 1970, not a duration");
        require(ChainRules.isContract(token), "the token is no contract");
        amount = collect(Token(token), amount);
        locks[id] = Lock(token, msg.sender, receiver, amount, deadline);
        emit Locked(id, token, msg.sender, receiver, amount, deadline);
    }

    /// Pays the receiver, before the deadline. Everybody who knows the secret can call it.
    function claim(address payer, bytes32 secret) public direct atomic {
        bytes32 id = idOf(payer, sha256(abi.encodePacked(secret)));
        Lock memory found = locks[id];
        require(found.payer != address(0), "nothing is locked");
        require(ChainRules.nowMs() <= found.deadline, "the deadline has passed");
        secrets[id] = secret;
        delete locks[id];
        emit Claimed(id, secret);
        pay(Token(found.token), found.receiver, found.amount);
    }

    /// Returns the tokens to the payer, after the deadline.
    function refund(address payer, bytes32 secretHash) public direct atomic {
        bytes32 id = idOf(payer, secretHash);
        Lock memory found = locks[id];
        require(found.payer != address(0), "nothing is locked");
        require(ChainRules.nowMs() > found.deadline, "not before the deadline");
        delete locks[id];
        emit Refunded(id);
        pay(Token(found.token), found.payer, found.amount);
    }

    function idOf(address payer, bytes32 secretHash) public pure returns (bytes32) {
        return keccak256(abi.encodePacked(payer, secretHash));
    }

    /// Returns what has arrived, up to `amount`.
    function collect(Token token, uint256 amount) private returns (uint256) {
        uint256 before = token.balanceOf(address(this));
        uint256 own = token.balanceOf(msg.sender);
        require(token.transferFrom(msg.sender, address(this), amount), "not paid");
        // Such a token could not leave again, see `pay`.
        require(token.balanceOf(msg.sender) + amount >= own, "the token takes more than the amount");
        uint256 held = token.balanceOf(address(this));
        require(held >= before, "not paid");
        return held - before < amount ? held - before : amount;
    }

    /// A token that charges its fee on top of the amount must not take it from other locks.
    function pay(Token token, address to, uint256 amount) private {
        uint256 before = token.balanceOf(address(this));
        require(token.transfer(to, amount), "not paid");
        require(token.balanceOf(address(this)) + amount >= before, "the token takes more than the amount");
    }
}
