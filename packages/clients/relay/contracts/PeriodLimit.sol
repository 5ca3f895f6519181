// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.4.25 <0.9.0;

import "./ChainRules.sol";

/// Limits a sum in each period. A period begins with its first use.
library PeriodLimit {
    struct Limit {
        uint256 most;
        /// 0 is no limit.
        uint256 periodMs;
        uint256 start;
        uint256 used;
    }

    function allows(Limit storage limit, uint256 amount) internal view returns (bool) {
        if (limit.periodMs == 0) return true;
        return amount <= limit.most && (isOver(limit) || limit.used <= limit.most - amount);
    }

    /// Counts an amount that the limit allows.
    function use(Limit storage limit, uint256 amount) internal {
        if (limit.periodMs == 0) return;
        if (isOver(limit)) {
            limit.start = ChainRules.nowMs();
            limit.used = 0;
        }
        limit.used += amount;
    }

    function isOver(Limit storage limit) private view returns (bool) {
        return ChainRules.nowMs() - limit.start >= limit.periodMs;
    }
}
