// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.4.25 <0.9.0;

/// The functions of Messenger that applications call. It compiles much faster than Messenger. These bodies never run.
contract MessengerApi {
    /// Channel, receiver, payload, deadline, gas limit. Returns the number of the message. See Messenger.send.
    function send(uint256, address, bytes memory, uint256, uint256) public returns (uint256) {}

    /// See MessengerChannels.successorOf.
    function successorOf(uint256) public view returns (uint256) {}
}
