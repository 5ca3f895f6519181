// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.4.25 <0.9.0;

/// On 2.x, a refused CREATE undoes all earlier writes of its transaction, keeps their events, and goes on. After that, a
/// revert of an inner call undoes only some of its writes. Only a revert of the whole transaction is always complete.
///
/// So a function is atomic if an account calls it directly, and if it reverts when code that it called has undone a write.
///
/// Under Ethereum's rules every revert is complete, but an account can run code (EIP-7702) and call again from within its
/// own call. A lock excludes that. On 2.x a refused CREATE can erase the lock, and there accounts run no code.
contract AtomicCalls {
    /// Odd while this contract calls other code.
    uint256 private marks;

    /// The signer calls the function, and not from within a call of this contract.
    modifier direct() {
        require(msg.sender == tx.origin, "CALL_NOT_DIRECT");
        require(!isCalling(), "CALL_REENTERED");
        _;
    }

    /// For a direct function that calls other contracts.
    modifier atomic() {
        uint256 made = mark();
        _;
        require(!isUndone(made), "CALL_UNDONE");
        unlock();
    }

    /// Contracts of version 1 lack this function. Those of version 2 lack the lock. Before version 4, an answer does not
    /// name its message, an expired channel sends, and Swap does not count what it gets.
    function contractVersion() public pure returns (uint256) {
        return 4;
    }

    /// Locks, which is also the write for isUndone. The code that is called afterwards must have no way to make another
    /// one. Only for a call that is atomic: a call that is cut short would leave the lock for ever.
    function mark() internal returns (uint256) {
        return ++marks;
    }

    function unlock() internal {
        marks++;
    }

    function isCalling() internal view returns (bool) {
        return marks % 2 == 1;
    }

    function isUndone(uint256 made) internal view returns (bool) {
        return marks != made;
    }
}
