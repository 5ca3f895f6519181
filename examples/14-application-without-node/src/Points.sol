// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.0;

contract Points {
    mapping(address => uint256) public balanceOf;

    constructor(address owner) { balanceOf[owner] = 1000; }

    function transfer(address to, uint256 amount) external {
        require(balanceOf[msg.sender] >= amount, "too few points");
        balanceOf[msg.sender] -= amount;
        balanceOf[to] += amount;
    }
}
