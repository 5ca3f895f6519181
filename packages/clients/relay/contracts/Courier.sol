// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.4.25 <0.9.0;

import "./Rlp.sol";

/// Lets a relay make several calls in one transaction. It has no rights, and anyone can use it.
contract Courier {
    event Failed(uint256 indexed position, bytes reason);

    /// Makes calls in order, also after a failure. Each has 20 bytes for the contract, 4 for the length, and the data.
    /// Only accounts can call it: inside another call, its revert could keep some writes (see AtomicCalls).
    function run(bytes memory calls) public returns (uint256 failures) {
        require(msg.sender == tx.origin, "CALL_NOT_DIRECT");
        uint256 position = 0;
        for (uint256 at = 0; at < calls.length; position++) {
            uint256 length = Rlp.integer(calls, at + 20, 4);
            require(at + 24 + length <= calls.length, "RLP_INVALID");
            bool isDone;
            bytes memory reason;
            (isDone, reason) = callAt(address(uint160(Rlp.integer(calls, at, 20))), calls, at + 24, length);
            if (!isDone) {
                failures++;
                emit Failed(position, reason);
            }
            at += 24 + length;
        }
    }

    function callAt(address target, bytes memory calls, uint256 at, uint256 length)
        private
        returns (bool isDone, bytes memory reason)
    {
        uint256 gasLimit = gasleft();
        uint256 size;
        assembly {
            isDone := call(gasLimit, target, 0, add(add(calls, 32), at), length, 0, 0)
            size := returndatasize()
        }
        reason = new bytes(isDone ? 0 : size);
        if (!isDone) {
            assembly {
                returndatacopy(add(reason, 32), 0, size)
            }
        }
    }
}
