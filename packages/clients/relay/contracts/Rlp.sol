// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.4.25 <0.9.0;

/// Reads RLP data, and reads and writes words in memory. Positions are counted from the start of the data.
library Rlp {
    /// The content of the item at `at` starts at `content`. The next item starts at `next`.
    function item(bytes memory data, uint256 at) internal pure returns (uint256 content, uint256 next) {
        require(at < data.length, "RLP_INVALID");
        uint256 head = uint8(data[at]);
        uint256 size = 0;
        uint256 length = 1;
        if (head >= 0xf8) size = head - 0xf7;
        else if (head >= 0xc0) length = head - 0xc0;
        else if (head >= 0xb8) size = head - 0xb7;
        else if (head >= 0x80) length = head - 0x80;
        if (size > 0) {
            require(size <= 4, "RLP_INVALID");
            length = integer(data, at + 1, size);
        }
        content = head < 0x80 ? at : at + 1 + size;
        next = content + length;
        require(next <= data.length, "RLP_INVALID");
    }

    /// The value of an item that contains an integer.
    function number(bytes memory data, uint256 at) internal pure returns (uint256) {
        uint256 content;
        uint256 next;
        (content, next) = item(data, at);
        return integer(data, content, next - content);
    }

    /// A big-endian integer of `size` bytes.
    function integer(bytes memory data, uint256 at, uint256 size) internal pure returns (uint256 value) {
        require(size <= 32 && at + size <= data.length, "RLP_INVALID");
        for (uint256 i = 0; i < size; i++) value = value * 256 + uint8(data[at + i]);
    }

    /// 32 bytes.
    function word(bytes memory data, uint256 at) internal pure returns (bytes32 value) {
        require(at + 32 <= data.length, "RLP_INVALID");
        assembly {
            value := mload(add(add(data, 32), at))
        }
    }

    function put(bytes memory data, uint256 at, uint256 value) internal pure {
        require(at + 32 <= data.length, "RLP_INVALID");
        assembly {
            mstore(add(add(data, 32), at), value)
        }
    }

    /// Keccak-256 of the bytes from `start` to `end`.
    function hash(bytes memory data, uint256 start, uint256 end) internal pure returns (bytes32 value) {
        require(start <= end && end <= data.length, "RLP_INVALID");
        assembly {
            value := keccak256(add(add(data, 32), start), sub(end, start))
        }
    }

    /// SHA-256 of the bytes from `start` to `end`. It is the same on all chains.
    function digest(bytes memory data, uint256 start, uint256 end) internal view returns (bytes32 value) {
        require(start <= end && end <= data.length, "RLP_INVALID");
        uint256 gasLimit = gasleft();
        bool isDone;
        assembly {
            isDone := staticcall(gasLimit, 2, add(add(data, 32), start), sub(end, start), 0, 32)
            value := mload(0)
        }
        require(isDone, "RLP_INVALID");
    }

    /// A copy of `length` bytes.
    function slice(bytes memory data, uint256 at, uint256 length) internal pure returns (bytes memory part) {
        require(length <= data.length && at <= data.length - length, "RLP_INVALID");
        part = new bytes(length);
        // Whole words: the memory of `part` is a multiple of 32 bytes long, and its unused end is never read.
        for (uint256 i = 0; i < length; i += 32) {
            assembly {
                mstore(add(add(part, 32), i), mload(add(add(add(data, 32), at), i)))
            }
        }
    }
}
