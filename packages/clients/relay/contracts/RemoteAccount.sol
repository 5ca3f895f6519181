// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.4.25 <0.9.0;

import "./MessengerApi.sol";
import "./Rlp.sol";

/// Lets its owner call any contract of another chain. Deploy one on each chain: the other one makes the calls, and is
/// the sender that the called contracts see.
contract RemoteAccount {
    address public owner;
    address public messenger;
    uint256 public channel;
    /// This contract on the other chain.
    address public peer;

    /// Status 0: done, 1: the called contract has failed, 2: the deadline had passed. `result` is what it has returned,
    /// up to 4 kB.
    event Returned(uint256 indexed sequence, uint256 status, bytes result);

    constructor(address ownMessenger, uint256 ownChannel) public {
        owner = msg.sender;
        messenger = ownMessenger;
        channel = ownChannel;
    }

    /// Connects the two contracts, once.
    function setPeer(address other) public {
        require(msg.sender == owner && peer == address(0), "only once, by the owner");
        peer = other;
    }

    function setOwner(address next) public {
        require(msg.sender == owner, "only the owner");
        owner = next;
    }

    /// Calls `target` on the other chain. See Messenger.send.
    function callAcross(address target, bytes memory data, uint256 deadline, uint256 gasLimit)
        public
        returns (uint256 sequence)
    {
        require(msg.sender == owner && peer != address(0), "only the owner, with a peer");
        return MessengerApi(messenger).send(channel, peer, abi.encode(target, data), deadline, gasLimit);
    }

    function onMessage(uint256 from, uint256, address sender, bytes memory payload) public {
        require(msg.sender == messenger && from == channel && sender == peer, "not from the other chain");
        address target = address(uint160(uint256(Rlp.word(payload, 0))));
        // The peer would take a message of this contract for a call of this chain's owner.
        require(target != messenger, "the messenger cannot be called");
        // These act for the account that signs the transaction, which is the relay.
        require(uint160(target) / 0x1000 != 1, "system contracts cannot be called");
        bytes memory data = Rlp.slice(payload, 96, uint256(Rlp.word(payload, 64)));
        uint256 gasLimit = gasleft();
        bool isDone;
        assembly {
            isDone := call(gasLimit, target, 0, add(data, 32), mload(data), 0, 0)
            let size := returndatasize()
            returndatacopy(0, 0, size)
            switch isDone
            case 0 {
                revert(0, size)
            }
            default {
                return(0, size)
            }
        }
    }

    function onAnswer(uint256 from, uint256 sequence, uint256 status, bytes memory result) public {
        require(msg.sender == messenger && from == channel, "not from the other chain");
        emit Returned(sequence, status, result);
    }
}
