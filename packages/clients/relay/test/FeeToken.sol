// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.4.25 <0.9.0;

/// Takes a hundredth of each transfer: from what arrives, or from the sender on top of the amount.
contract FeeToken {
    mapping(address => uint256) public balanceOf;
    bool public isOnTop;

    function setUp(uint256 balance, bool onTop) public {
        balanceOf[msg.sender] = balance;
        isOnTop = onTop;
    }

    function transfer(address to, uint256 value) public returns (bool) {
        return transferFrom(msg.sender, to, value);
    }

    function transferFrom(address from, address to, uint256 value) public returns (bool) {
        uint256 paid = isOnTop ? value + value / 100 : value;
        require(balanceOf[from] >= paid, "not enough");
        balanceOf[from] -= paid;
        balanceOf[to] += paid - value / 100;
        return true;
    }
}
