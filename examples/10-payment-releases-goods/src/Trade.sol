// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.6.10;

interface Messenger {
    function send(uint256 channel, address receiver, bytes calldata payload, uint256 deadline, uint256 gasLimit)
        external
        returns (uint256 sequence);
}

interface Token {
    function transfer(address to, uint256 value) external returns (bool);
    function transferFrom(address from, address to, uint256 value) external returns (bool);
}

/// One end of a channel between the groups for payments and for goods.
contract Connected {
    address owner = msg.sender;
    address messenger;
    uint256 channel;
    address peer;

    constructor(address ownMessenger, uint256 ownChannel) public {
        messenger = ownMessenger;
        channel = ownChannel;
    }

    function setPeer(address other) public {
        require(msg.sender == owner && peer == address(0), "only once, by the owner");
        peer = other;
    }

    modifier onlyChannel(uint256 from) {
        require(msg.sender == messenger && from == channel, "not from the other group");
        _;
    }
}

/// Holds each payment until the other group has released the goods, or refused to.
contract Till is Connected {
    struct Payment {
        address buyer;
        uint256 amount;
    }

    Token token;
    mapping(uint256 => Payment) payments;
    bool isBusy;

    /// `msg.sender == tx.origin` does not exclude re-entry where accounts can run code (EIP-7702).
    modifier alone() {
        require(!isBusy, "called again from within");
        isBusy = true;
        _;
        isBusy = false;
    }

    constructor(address ownMessenger, uint256 ownChannel, Token money) public Connected(ownMessenger, ownChannel) {
        token = money;
    }

    function buy(uint256 item, uint256 amount) public alone {
        // On 2.x, a calling contract could keep the order and drop the last write, so that the seller is never paid.
        require(msg.sender == tx.origin, "only accounts can buy");
        require(token.transferFrom(msg.sender, address(this), amount), "not paid");
        bytes memory order = abi.encode(msg.sender, item, amount);
        // The other group refuses the message after a day, and the buyer gets the money back.
        // block.timestamp counts milliseconds
        uint256 sequence = Messenger(messenger).send(channel, peer, order, block.timestamp + 86400000, 200000);
        payments[sequence] = Payment(msg.sender, amount);
    }

    function onAnswer(uint256 from, uint256 sequence, uint256 status, bytes memory) public onlyChannel(from) alone {
        Payment memory payment = payments[sequence];
        delete payments[sequence];
        require(token.transfer(status == 0 ? owner : payment.buyer, payment.amount), "not paid");
    }
}

/// Goods with prices. A paid item belongs to its buyer.
contract Warehouse is Connected {
    mapping(uint256 => uint256) prices;
    mapping(uint256 => address) public ownerOf;

    constructor(address ownMessenger, uint256 ownChannel) public Connected(ownMessenger, ownChannel) {
        prices[7] = 250;
    }

    function onMessage(uint256 from, uint256, address sender, bytes memory order) public onlyChannel(from) {
        require(sender == peer, "not from the till");
        (address buyer, uint256 item, uint256 amount) = abi.decode(order, (address, uint256, uint256));
        require(prices[item] > 0 && amount >= prices[item], "not the price of this item");
        require(ownerOf[item] == address(0), "sold already");
        ownerOf[item] = buyer;
    }
}
