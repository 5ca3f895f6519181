// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.0;

import "./HiddenDelivery.sol";
import "./Table.sol";

/// Sells a row of a table for a hidden payment. Its field `owner` is an address in lower case, with 0x.
/// Tables go by the signer: every account that may write the table can also change that field without this contract.
contract HiddenRowSale is HiddenDelivery {
    event Sold(bytes32 indexed offer, string table, string key, address seller, address buyer);

    constructor() {
        renounceManagers();
    }

    function sell(bytes32 offer, string memory table, string memory key) external atomic {
        Payment memory paid = takePayment(offer);
        Table rows = TableFactory(address(0x1001)).openTable(table);
        require(rows.select(key, rows.newCondition()).size() == 1, "the key must have exactly one row");
        Condition owned = rows.newCondition();
        owned.EQ("owner", textOf(paid.seller));
        Entry change = rows.newEntry();
        change.set("owner", textOf(paid.buyer));
        require(rows.update(key, change, owned) == 1, "the seller does not own the row, or may not write the table");
        emit Sold(offer, table, key, paid.seller, paid.buyer);
    }

    function textOf(address account) private pure returns (string memory) {
        bytes memory digits = new bytes(40);
        for (uint256 i = 0; i < 40; i++) digits[39 - i] = bytes16("0123456789abcdef")[(uint160(account) >> (4 * i)) & 15];
        return string(abi.encodePacked("0x", digits));
    }
}
