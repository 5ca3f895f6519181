// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.4.25 <0.9.0;

/// On 2.x, a refused CREATE undoes all earlier writes of its transaction, keeps their events, and goes on. After that, a
/// revert of an inner call undoes only some of its writes. Only a revert of the whole transaction is always complete.
///
/// So a function is atomic if an account calls it directly, and if it reverts when code that it called has undone a write.
contract AtomicCalls {
    uint256 private marks;

    /// The transaction itself calls the function. This also excludes reentrancy.
    modifier direct() {
        require(msg.sender == tx.origin, "CALL_NOT_DIRECT");
        _;
    }

    /// For a direct function that calls other contracts.
    modifier atomic() {
        uint256 made = mark();
        _;
        require(!isUndone(made), "CALL_UNDONE");
    }

    /// Contracts of version 1 lack this function.
    function contractVersion() public pure returns (uint256) {
        return 2;
    }

    /// Makes a write for isUndone. The code that is called afterwards must have no way to make another one.
    function mark() internal returns (uint256) {
        return ++marks;
    }

    function isUndone(uint256 made) internal view returns (bool) {
        return marks != made;
    }
}
