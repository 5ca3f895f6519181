// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.4.25 <0.9.0;

import "./AtomicCalls.sol";
import "./ChainRules.sol";
import "./PeriodLimit.sol";

/// The part of Messenger that opens channels, and lets their guardians pause, limit and repair them.
///
/// Each guardian can pause a channel. Every other change is a vote: it happens when more than half of the guardians have
/// made the same call. A guardian has one vote, which its next call replaces.
contract MessengerChannels is AtomicCalls {
    uint256 internal constant OPEN = 0;
    uint256 internal constant PAUSED = 1;
    uint256 internal constant CLOSED = 2;

    /// Decisions with which guardians could forge messages wait this long, so that everybody can see them first.
    uint256 internal constant DAY_MS = 86400000;
    uint256 private constant ACCOUNTS_MAX = 64;

    /// The messages or answers that have arrived.
    struct Inbox {
        uint256 count;
        bytes32 head;
        /// When somebody first reported that the next one cannot be handled, or 0.
        uint256 stuckSince;
        /// Heads of the other chain by the light client that has proven them, and by their number of contents.
        mapping(address => mapping(uint256 => bytes32)) proven;
    }

    struct Channel {
        address opener;
        address client;
        address remote;
        bool isConnected;
        uint256 remoteChannel;
        uint256 state;
        /// The end of the day after the light client was replaced or the channel closed.
        uint256 waitsUntil;
        uint256 successor;
        address[] guardians;
        address[] relays;
        /// The number of decisions. Each one ends all votes.
        uint256 round;
        mapping(address => bytes32) votes;
        PeriodLimit.Limit limit;
        Inbox received;
        Inbox answered;
    }

    uint256 public channelCount;
    mapping(uint256 => Channel) internal channels;

    /// `request` is the call data of the vote.
    event Voted(uint256 indexed channel, address indexed guardian, bytes request, bool isDecided);
    event Paused(uint256 indexed channel, address indexed guardian);

    /// Opens a channel to the Messenger `remote` of the chain that the contract `client` follows. The opener is its first
    /// guardian. An application decides which channels it trusts.
    function open(address client, address remote) public returns (uint256 channel) {
        channel = channelCount++;
        Channel storage one = channels[channel];
        one.client = client;
        one.remote = remote;
        one.guardians.push(msg.sender);
        one.opener = msg.sender;
    }

    /// Connects the channel with its other end, once.
    function connect(uint256 channel, uint256 remoteChannel) public {
        Channel storage one = channels[channel];
        require(one.opener == msg.sender && !one.isConnected, "MESSENGER_NO_CHANNEL");
        one.remoteChannel = remoteChannel;
        one.isConnected = true;
    }

    /// Stops sending and receiving at this end. Nothing is lost.
    function pause(uint256 channel) public {
        Channel storage one = guarded(channel);
        require(one.state != CLOSED, "MESSENGER_CLOSED");
        one.state = PAUSED;
        emit Paused(channel, msg.sender);
    }

    /// A vote to end the pause.
    function resume(uint256 channel) public returns (bool isDecided) {
        Channel storage one = channels[channel];
        require(one.state == PAUSED, "MESSENGER_NOT_PAUSED");
        require(ChainRules.nowMs() >= one.waitsUntil, "MESSENGER_WAITS");
        if (!vote(channel)) return false;
        one.state = OPEN;
        one.received.stuckSince = 0;
        one.answered.stuckSince = 0;
        return true;
    }

    /// A vote to pass at most `messages` to their receivers in each period. Others wait. A period of 0 is no limit.
    function setLimit(uint256 channel, uint256 messages, uint256 periodMs) public returns (bool isDecided) {
        if (!vote(channel)) return false;
        channels[channel].limit.most = messages;
        channels[channel].limit.periodMs = periodMs;
        channels[channel].received.stuckSince = 0;
        return true;
    }

    /// A vote for other guardians. Without any, the channel can never be changed or repaired.
    function setGuardians(uint256 channel, address[] memory guardians) public returns (bool isDecided) {
        require(guardians.length <= ACCOUNTS_MAX, "MESSENGER_TOO_LARGE");
        if (!vote(channel)) return false;
        channels[channel].guardians = guardians;
        return true;
    }

    /// A vote for the accounts, besides the guardians, with which a failed delivery is final at once.
    function setRelays(uint256 channel, address[] memory relays) public returns (bool isDecided) {
        require(relays.length <= ACCOUNTS_MAX, "MESSENGER_TOO_LARGE");
        if (!vote(channel)) return false;
        channels[channel].relays = relays;
        return true;
    }

    /// A vote for another light client. The proofs of the old one no longer count. The channel pauses for a day at least.
    function replaceClient(uint256 channel, address client) public returns (bool isDecided) {
        Channel storage one = channels[channel];
        require(one.state != CLOSED, "MESSENGER_CLOSED");
        if (!vote(channel)) return false;
        one.client = client;
        one.state = PAUSED;
        one.waitsUntil = ChainRules.nowMs() + DAY_MS;
        return true;
    }

    /// A vote to stop this end for ever. After a day, applications can go on with `successor`, and the guardians can
    /// decide missing answers. Name the channel itself if there is no successor yet.
    function close(uint256 channel, uint256 successor) public returns (bool isDecided) {
        require(channels[successor].isConnected, "MESSENGER_NO_CHANNEL");
        if (!vote(channel)) return false;
        Channel storage one = channels[channel];
        one.state = CLOSED;
        one.successor = successor;
        one.waitsUntil = ChainRules.nowMs() + DAY_MS;
        return true;
    }

    /// The channel that replaces one that was closed a day ago or earlier.
    function successorOf(uint256 channel) public view returns (uint256) {
        return closed(channel).successor;
    }

    function channelOf(uint256 channel)
        public
        view
        returns (address client, address remote, uint256 remoteChannel, bool isConnected)
    {
        Channel storage one = channels[channel];
        return (one.client, one.remote, one.remoteChannel, one.isConnected);
    }

    /// State 0: open, 1: paused, 2: closed. Times are milliseconds since 1970, or 0.
    function stateOf(uint256 channel)
        public
        view
        returns (uint256 state, uint256 waitsUntil, uint256 messageStuckSince, uint256 answerStuckSince)
    {
        Channel storage one = channels[channel];
        return (one.state, one.waitsUntil, one.received.stuckSince, one.answered.stuckSince);
    }

    /// `isReached` says that the next message must wait for the next period.
    function limitOf(uint256 channel) public view returns (uint256 messages, uint256 periodMs, bool isReached) {
        PeriodLimit.Limit storage limit = channels[channel].limit;
        return (limit.most, limit.periodMs, !PeriodLimit.allows(limit, 1));
    }

    function accountsOf(uint256 channel) public view returns (address[] memory guardians, address[] memory relays) {
        return (channels[channel].guardians, channels[channel].relays);
    }

    function opened(uint256 channel) internal view returns (Channel storage one) {
        one = channels[channel];
        require(one.isConnected, "MESSENGER_NO_CHANNEL");
        require(one.state != PAUSED, "MESSENGER_PAUSED");
        require(one.state != CLOSED, "MESSENGER_CLOSED");
    }

    function closed(uint256 channel) internal view returns (Channel storage one) {
        one = channels[channel];
        require(one.state == CLOSED, "MESSENGER_NOT_CLOSED");
        require(ChainRules.nowMs() >= one.waitsUntil, "MESSENGER_WAITS");
    }

    function isNamedRelay(Channel storage one) internal view returns (bool) {
        return hasSender(one.relays) || hasSender(one.guardians);
    }

    /// Counts this call as the vote of its sender. Returns whether it has a majority.
    function vote(uint256 channel) internal returns (bool isDecided) {
        Channel storage one = guarded(channel);
        bytes32 proposal = keccak256(abi.encodePacked(one.round, msg.data));
        one.votes[msg.sender] = proposal;
        uint256 count = 0;
        for (uint256 i = 0; i < one.guardians.length; i++) {
            if (one.votes[one.guardians[i]] == proposal) count++;
        }
        isDecided = 2 * count > one.guardians.length;
        if (isDecided) one.round++;
        emit Voted(channel, msg.sender, msg.data, isDecided);
    }

    function guarded(uint256 channel) private view direct returns (Channel storage one) {
        one = channels[channel];
        require(hasSender(one.guardians), "MESSENGER_NOT_GUARDIAN");
    }

    function hasSender(address[] storage accounts) private view returns (bool) {
        for (uint256 i = 0; i < accounts.length; i++) {
            if (accounts[i] == msg.sender) return true;
        }
        return false;
    }
}
