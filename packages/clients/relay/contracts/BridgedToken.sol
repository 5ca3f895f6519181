// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.4.25 <0.9.0;

import "./MessengerApi.sol";
import "./PeriodLimit.sol";
import "./Rlp.sol";
import "./Token.sol";

/// A token that exists on two chains. An amount that moves disappears here and appears there, or comes back when the
/// other chain refuses it.
contract BridgedToken is Token {
    uint256 private constant GAS = 200000;

    struct Payment {
        address payer;
        uint256 amount;
    }

    address public messenger;
    uint256 public channel;
    /// This contract on the other chain.
    address public peer;
    address private creator;
    /// What was issued on this chain. That of both chains is the sum of their `totalSupply` and of what is under way.
    uint256 public issued;
    /// By channel and message, until they are returned.
    mapping(uint256 => mapping(uint256 => Payment)) private payments;
    PeriodLimit.Limit public limit;

    /// The creator owns `supply` on this chain.
    constructor(string memory tokenName, uint256 supply, address ownMessenger, uint256 ownChannel)
        public
        Token(tokenName, supply)
    {
        messenger = ownMessenger;
        channel = ownChannel;
        creator = msg.sender;
        issued = supply;
    }

    /// Connects the two contracts, once.
    function setPeer(address other) public {
        require(msg.sender == creator && peer == address(0), "only once, by the creator");
        peer = other;
    }

    /// Accepts at most `amount` from the other chain in each period. Further transfers go back. A period of 0 is no limit.
    function setLimit(uint256 amount, uint256 periodMs) public {
        require(msg.sender == creator, "only the creator");
        limit.most = amount;
        limit.periodMs = periodMs;
    }

    /// Goes on with the successor of a closed channel. Everybody can call it.
    function useSuccessor() public {
        channel = MessengerApi(messenger).successorOf(channel);
    }

    /// Moves an amount to an account of the other chain. After `deadline`, it comes back. See Messenger.send.
    function transferAcross(address to, uint256 value, uint256 deadline) public returns (uint256 sequence) {
        require(peer != address(0), "no other chain");
        remove(msg.sender, value);
        sequence = MessengerApi(messenger).send(channel, peer, abi.encode(to, value), deadline, GAS);
        payments[channel][sequence] = Payment(msg.sender, value);
    }

    /// Destroys tokens of the caller, to make up for those that exist twice after a chain was restored.
    function burn(uint256 value) public {
        remove(msg.sender, value);
    }

    function onMessage(uint256 from, uint256, address sender, bytes memory payload) public {
        require(msg.sender == messenger && from == channel && sender == peer, "not from the other chain");
        uint256 value = uint256(Rlp.word(payload, 32));
        require(PeriodLimit.allows(limit, value), "above the limit of this period");
        PeriodLimit.use(limit, value);
        add(address(uint160(uint256(Rlp.word(payload, 0)))), value);
    }

    function onAnswer(uint256 from, uint256 sequence, uint256 status, bytes memory) public {
        require(msg.sender == messenger, "not from the messenger");
        if (status != 0) giveBack(from, sequence);
    }

    /// The other chain has lost an amount that had arrived. See Messenger.revokeAnswer.
    function onRevoked(uint256 from, uint256 sequence) public {
        require(msg.sender == messenger, "not from the messenger");
        giveBack(from, sequence);
    }

    function giveBack(uint256 from, uint256 sequence) private {
        Payment memory payment = payments[from][sequence];
        delete payments[from][sequence];
        add(payment.payer, payment.amount);
    }
}
