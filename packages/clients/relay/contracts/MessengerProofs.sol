// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.4.25 <0.9.0;

import "./MessengerChannels.sol";
import "./Rlp.sol";

/// The function of LightClient that Messenger calls. This body never runs.
contract ReceiptVerifier {
    function isReceipt(uint256, uint256, bytes memory, bytes memory) public view returns (bool) {}
}

/// The part of Messenger that learns the heads of the other chain. The head of a stream is a SHA-256 hash over all of its
/// messages or answers. Each write stores one true head, so any contract may call these functions.
contract MessengerProofs is MessengerChannels {
    bytes32 internal constant HEADS = "heads";

    /// Learns the last heads in a receipt of the other chain. See LightClient.isReceipt.
    function prove(uint256 channel, uint256 blockNumber, uint256 index, bytes memory receipt, bytes memory proof)
        public
    {
        Channel storage one = channels[channel];
        require(ReceiptVerifier(one.client).isReceipt(blockNumber, index, receipt, proof), "MESSENGER_NOT_PROVEN");
        uint256 data = lastHeadsIn(one, receipt);
        require(data > 0, "MESSENGER_NOT_PROVEN");
        one.received.proven[one.client][uint256(Rlp.word(receipt, data))] = Rlp.word(receipt, data + 32);
        one.answered.proven[one.client][uint256(Rlp.word(receipt, data + 64))] = Rlp.word(receipt, data + 96);
    }

    /// Proves earlier heads from a later one, so that a long backlog can be delivered in parts. `hashes` are those of the
    /// next messages or answers up to a proven head. Every `part`-th head is stored.
    function split(uint256 channel, bool isAnswers, bytes memory hashes, uint256 part) public {
        Inbox storage inbox = inboxOf(channel, isAnswers);
        address client = channels[channel].client;
        bytes32 head = inbox.head;
        uint256 count = inbox.count;
        for (uint256 at = 0; at < hashes.length; at += 32) {
            if (at > 0 && (at / 32) % part == 0) inbox.proven[client][count] = head;
            head = extend(head, Rlp.word(hashes, at));
            count++;
        }
        require(inbox.proven[client][count] == head, "MESSENGER_NOT_PROVEN");
    }

    /// Proves the head after `count` messages or answers. `hashes` lead from it to a proven head. Repeated calls divide a
    /// backlog that is too long for one `split`.
    function proveEarlier(uint256 channel, bool isAnswers, uint256 count, bytes32 head, bytes memory hashes) public {
        Inbox storage inbox = inboxOf(channel, isAnswers);
        address client = channels[channel].client;
        bytes32 later = head;
        for (uint256 at = 0; at < hashes.length; at += 32) later = extend(later, Rlp.word(hashes, at));
        uint256 end = count + hashes.length / 32;
        require(end > count && inbox.proven[client][end] == later, "MESSENGER_NOT_PROVEN");
        inbox.proven[client][count] = head;
    }

    /// How many of the next `limit` messages or answers can be delivered without a new proof.
    function provenNext(uint256 channel, bool isAnswers, uint256 limit) public view returns (uint256 count) {
        Inbox storage inbox = inboxOf(channel, isAnswers);
        address client = channels[channel].client;
        uint256 first = inbox.count;
        for (count = limit; count > 0; count--) {
            if (inbox.proven[client][first + count] != bytes32(0)) return count;
        }
    }

    /// The head of the messages or answers that have arrived.
    function inboxHead(uint256 channel, bool isAnswers) public view returns (bytes32) {
        return inboxOf(channel, isAnswers).head;
    }

    function inboxOf(uint256 channel, bool isAnswers) internal view returns (Inbox storage) {
        if (isAnswers) return channels[channel].answered;
        return channels[channel].received;
    }

    /// The head after one more message or answer with this hash.
    function extend(bytes32 head, bytes32 digest) internal pure returns (bytes32) {
        return sha256(abi.encodePacked(head, digest));
    }

    /// The channel must be open, and the contents must lead from its inbox to a proven head. It writes nothing.
    function requireProven(uint256 channel, bool isAnswers, bytes memory contents) internal view {
        address client = opened(channel).client;
        Inbox storage inbox = inboxOf(channel, isAnswers);
        bytes32 head = inbox.head;
        uint256 count = inbox.count;
        for (uint256 at = 0; at < contents.length; count++) {
            uint256 end = at + 4 + Rlp.integer(contents, at, 4);
            head = extend(head, Rlp.digest(contents, at + 4, end));
            at = end;
        }
        require(count > inbox.count && inbox.proven[client][count] == head, "MESSENGER_NOT_PROVEN");
    }

    /// Moves an inbox behind its next content.
    function take(Inbox storage inbox, bytes memory content) internal {
        inbox.head = extend(inbox.head, sha256(content));
        inbox.count++;
        if (inbox.stuckSince != 0) inbox.stuckSince = 0;
    }

    /// The position of the data of the last event with heads of this channel, or 0.
    function lastHeadsIn(Channel storage one, bytes memory receipt) private view returns (uint256 data) {
        uint256 at = 0;
        uint256 next;
        // The logs are the last item of a receipt.
        (next, ) = Rlp.item(receipt, 0);
        while (next < receipt.length) (at, next) = Rlp.item(receipt, next);
        while (at < receipt.length) {
            uint256 found;
            (found, at) = headsIn(one, receipt, at);
            if (found > 0) data = found;
        }
    }

    /// The position of the data when the log at `at` contains heads of this channel, otherwise 0; and the next log.
    function headsIn(Channel storage one, bytes memory receipt, uint256 at)
        private
        view
        returns (uint256 data, uint256 next)
    {
        uint256 topics;
        (topics, next) = Rlp.item(receipt, at);
        address emitter = address(uint160(Rlp.integer(receipt, topics + 1, 20)));
        uint256 end;
        (topics, end) = Rlp.item(receipt, topics + 21);
        if (emitter != one.remote || end - topics != 66) return (0, next);
        bool isOurs = Rlp.word(receipt, topics + 1) == HEADS;
        isOurs = isOurs && uint256(Rlp.word(receipt, topics + 34)) == one.remoteChannel;
        if (isOurs && one.isConnected) (data, ) = Rlp.item(receipt, end);
    }
}
