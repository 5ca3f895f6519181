// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.4.25 <0.9.0;

// block.timestamp counts milliseconds

/// Time and calls with the same meaning on chains of 2.x and of Ethereum.
library ChainRules {
    /// Milliseconds since 1970.
    function nowMs() internal view returns (uint256) {
        return toMs(block.timestamp);
    }

    /// Chains of 2.x count milliseconds, Ethereum counts seconds. The border is 1973 in one unit, and 5138 in the other.
    function toMs(uint256 time) internal pure returns (uint256) {
        return time < 100000000000 ? time * 1000 : time;
    }

    /// Whether an address has EVM code. Native contracts claim to have some, and answer unknown functions with success.
    function isContract(address target) internal view returns (bool) {
        uint256 size;
        assembly {
            size := extcodesize(target)
        }
        return size > 0 && uint160(target) >= 2**32;
    }

    function callWith(address target, uint256 gasLimit, bytes memory data) internal returns (bool isDone) {
        assembly {
            isDone := call(gasLimit, target, 0, add(data, 32), mload(data), 0, 0)
        }
    }

    /// At most `most` bytes of what the last call has returned.
    function returned(uint256 most) internal pure returns (bytes memory result) {
        uint256 size;
        assembly {
            size := returndatasize()
        }
        if (size > most) size = most;
        result = new bytes(size);
        assembly {
            returndatacopy(add(result, 32), 0, size)
        }
    }
}
