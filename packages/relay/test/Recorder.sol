// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.4.25 <0.9.0;

import "./MessengerApi.sol";
import "./Rlp.sol";

/// Sends numbered messages, and records which ones arrive.
contract Recorder {
    address private messenger;
    uint256 private channel;
    address private peer;
    uint256 public sent;
    uint256 public received;
    uint256 public answered;
    uint256 public refunded;
    uint256 private next;
    uint256 private nextAnswer;
    uint256 public disorder;

    function connect(address ownMessenger, uint256 ownChannel, address other) public {
        messenger = ownMessenger;
        channel = ownChannel;
        peer = other;
    }

    /// Every tenth message has a deadline that has passed.
    function send(uint256 count) public {
        for (uint256 i = 0; i < count; i++) {
            MessengerApi(messenger).send(channel, peer, abi.encode(sent), sent % 10 == 9 ? 1 : 0, 200000);
            sent++;
        }
    }

    function onMessage(uint256 from, uint256, address sender, bytes memory payload) public {
        require(msg.sender == messenger && from == channel && sender == peer, "not from the other chain");
        uint256 number = uint256(Rlp.word(payload, 0));
        if (number < next || number % 10 == 9) disorder++;
        next = number + 1;
        received++;
    }

    function onAnswer(uint256 from, uint256 sequence, uint256 status, bytes memory) public {
        require(msg.sender == messenger && from == channel, "not from the other chain");
        if (sequence != nextAnswer || (status == 2) != (sequence % 10 == 9)) disorder++;
        nextAnswer = sequence + 1;
        answered++;
        if (status == 2) refunded++;
    }
}
