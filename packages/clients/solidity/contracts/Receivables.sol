// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import "@openzeppelin/contracts/token/ERC721/ERC721.sol";

/// Claims to a payment as ERC-721 tokens, numbered from 1. Amount and terms stay in a document outside the chain.
contract Receivables is ERC721("Receivables", "RCV") {
    struct Claim {
        address creditor;
        address debtor;
        bytes32 document;
        bool isConfirmed;
    }

    uint256 public count;
    mapping(uint256 => Claim) public claims;

    event Confirmed(uint256 indexed id, address indexed debtor);

    /// With the extension ownership, the deployer can then neither freeze nor restrict the claims of others.
    constructor() {
        (bool isDone, ) = address(0x1007).call(abi.encodeWithSignature("renounceManagers()"));
        require(isDone, "the contract cannot give up its managers");
    }

    /// Anybody can claim anything, also twice. A buyer checks that the debtor has confirmed the claim.
    function issue(address debtor, bytes32 document) external returns (uint256 id) {
        id = ++count;
        claims[id] = Claim(msg.sender, debtor, document, false);
        _mint(msg.sender, id);
    }

    function confirm(uint256 id) external {
        require(claims[id].debtor == msg.sender, "only the debtor can confirm a claim");
        claims[id].isConfirmed = true;
        emit Confirmed(id, msg.sender);
    }
}
