// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.0;

interface HiddenOffers {
    function settle(bytes32 id, bytes calldata input) external returns (string memory asset, address from, address to, bytes32 invoice);
}

/// The base of contracts that deliver something for a hidden payment. Needs the extension hidden_settlement.
/// A function that delivers has the offer as its first argument, is `atomic`, and calls `takePayment`.
abstract contract HiddenDelivery {
    /// `invoice` commits to the amount. It is the id of the invoice, if the offer was made for one.
    struct Payment {
        string asset;
        address buyer;
        address seller;
        bytes32 invoice;
    }

    bool private isBusy;

    /// On 2.x, where CHAINID is 0, a refused CREATE in foreign code undoes the payment and the lock, and only a revert
    /// of the whole transaction is complete.
    modifier atomic() {
        require(block.chainid != 0 || msg.sender == tx.origin, "contracts cannot take an offer in this group");
        require(!isBusy, "the delivery was entered again");
        isBusy = true;
        _;
        require(isBusy, "a refused creation has undone the payment");
        isBusy = false;
    }

    /// For a constructor. With the extension ownership, the deployer can then neither freeze nor restrict the contract.
    function renounceManagers() internal {
        (bool isDone, ) = address(0x1007).call(abi.encodeWithSignature("renounceManagers()"));
        require(isDone, "the contract cannot give up its managers");
    }

    /// Pays the caller. Reverts unless the offer is open, is for the caller, and names exactly this call.
    function takePayment(bytes32 offer) internal returns (Payment memory paid) {
        require(isBusy, "the function must be atomic");
        (paid.asset, paid.buyer, paid.seller, paid.invoice) = HiddenOffers(address(0x4002)).settle(offer, msg.data);
        require(paid.seller == msg.sender, "the offer is for another account");
    }
}
