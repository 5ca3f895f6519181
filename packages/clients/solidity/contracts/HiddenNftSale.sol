// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.0;

import "./HiddenDelivery.sol";

interface SoldNft {
    function ownerOf(uint256 id) external view returns (address);
    function transferFrom(address from, address to, uint256 id) external;
}

/// Sells any ERC-721 token for a hidden payment. It has no owner, so one deployment serves a whole group.
contract HiddenNftSale is HiddenDelivery {
    event Sold(bytes32 indexed offer, address indexed nft, uint256 id, address seller, address buyer);

    constructor() {
        renounceManagers();
    }

    /// The seller must have approved this contract for the token.
    function sell(bytes32 offer, SoldNft nft, uint256 id) external atomic {
        Payment memory paid = takePayment(offer);
        try nft.transferFrom(paid.seller, paid.buyer, id) {} catch {
            revert("the token was not transferred: the seller must own it, and approve this contract");
        }
        require(nft.ownerOf(id) == paid.buyer, "the token was not delivered");
        emit Sold(offer, address(nft), id, paid.seller, paid.buyer);
    }
}
