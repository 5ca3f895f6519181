// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.4.25 <0.9.0;

import "./MessengerProofs.sol";

/// The part of Messenger that sends messages and publishes heads.
///
/// Any contract can call `send`, and the chain may then keep its events without its writes, or its first writes without its
/// events (see AtomicCalls). So messages are stored, the last write makes one count, and only direct calls emit heads.
contract MessengerOutbox is MessengerProofs {
    bytes32 private constant MESSAGE = "message";

    /// Every message must fit into a transaction of the other chain.
    uint256 private constant GAS_MAX = 5000000;
    uint256 private constant PAYLOAD_MAX = 32768;
    uint256 private constant DEADLINE_MAX = 2**96 - 1;
    /// The position of the payload in an encoded message.
    uint256 internal constant PAYLOAD_AT = 192;
    /// `messagesOf` ends after this many bytes.
    uint256 private constant READ_MAX = 131072;

    struct Message {
        address sender;
        uint48 blockNumber;
        uint24 gasLimit;
        uint16 size;
        /// Whether the sender has accepted the answer "handled".
        bool isHandled;
        address receiver;
        uint96 deadline;
        /// The head of the messages up to this one.
        bytes32 head;
        /// The payload by position.
        mapping(uint256 => bytes32) words;
    }

    struct Outbox {
        uint256 sent;
        /// There is one answer for each received message.
        bytes32 answersHead;
        /// The last block with an event Heads.
        uint256 changedAt;
        mapping(uint256 => Message) messages;
    }

    mapping(uint256 => Outbox) internal outboxes;

    /// Topics are the same with every hash function of a chain. The event of a message does not prove that it was sent.
    event Content(bytes32 indexed kind, uint256 indexed channel, uint256 indexed sequence, bytes content) anonymous;
    event Heads(
        bytes32 indexed kind,
        uint256 indexed channel,
        uint256 sent,
        bytes32 sentHead,
        uint256 answered,
        bytes32 answeredHead
    ) anonymous;

    /// Sends a message. The other chain passes `gasLimit` to the receiver, and refuses the message after `deadline`, in
    /// milliseconds since 1970. 0 is no deadline. It fails when the light client has expired, because no answer could return.
    function send(uint256 channel, address receiver, bytes memory payload, uint256 deadline, uint256 gasLimit)
        public
        returns (uint256 sequence)
    {
        require(!hasExpired(opened(channel).client), "LIGHT_EXPIRED");
        require(gasLimit <= GAS_MAX && payload.length <= PAYLOAD_MAX, "MESSENGER_TOO_LARGE");
        if (deadline > DEADLINE_MAX) deadline = DEADLINE_MAX;
        bytes memory content = abi.encode(msg.sender, receiver, deadline, gasLimit, payload);
        sequence = append(outboxes[channel], content);
        emit Content(MESSAGE, channel, sequence, content);
    }

    /// Emits the current heads in a short receipt, which a relay can prove on the other chain.
    function publish(uint256 channel) public direct {
        require(channels[channel].isConnected, "MESSENGER_NO_CHANNEL");
        announce(channel);
    }

    /// Numbers of messages that were sent, received, and answered by the other chain, and the block of the last heads.
    function progressOf(uint256 channel)
        public
        view
        returns (uint256 sent, uint256 received, uint256 answered, uint256 changedAt)
    {
        Channel storage one = channels[channel];
        return (outboxes[channel].sent, one.received.count, one.answered.count, outboxes[channel].changedAt);
    }

    /// Encoded messages from `first` on, one after the other. There are fewer than `count` if they are long or not sent.
    function messagesOf(uint256 channel, uint256 first, uint256 count) public view returns (bytes memory contents) {
        Outbox storage box = outboxes[channel];
        uint256 size = 0;
        for (uint256 next = first; next - first < count && next < box.sent && size < READ_MAX; next++) {
            size += PAYLOAD_AT + ((uint256(box.messages[next].size) + 31) / 32) * 32;
        }
        contents = new bytes(size);
        for (uint256 at = 0; at < size; first++) at = encodeInto(contents, at, box.messages[first]);
    }

    function announce(uint256 channel) internal {
        Outbox storage box = outboxes[channel];
        box.changedAt = block.number;
        emit Heads(HEADS, channel, box.sent, headOf(box), channels[channel].received.count, box.answersHead);
    }

    function headOf(Outbox storage box) private view returns (bytes32) {
        return box.sent == 0 ? bytes32(0) : box.messages[box.sent - 1].head;
    }

    /// An end that only sends has no light client, and one without `expiresAt` never expires.
    function hasExpired(address client) private view returns (bool) {
        if (!ChainRules.isContract(client)) return false;
        bytes memory data = abi.encodeWithSignature("expiresAt()");
        bool isReturned;
        uint256 gasLimit = gasleft();
        assembly {
            isReturned := staticcall(gasLimit, client, add(data, 32), mload(data), 0, 0)
        }
        data = ChainRules.returned(32);
        return isReturned && data.length == 32 && ChainRules.nowMs() > uint256(Rlp.word(data, 0));
    }

    function append(Outbox storage box, bytes memory content) private returns (uint256 sequence) {
        sequence = box.sent;
        Message storage one = box.messages[sequence];
        one.sender = msg.sender;
        one.blockNumber = uint48(block.number);
        one.gasLimit = uint24(uint256(Rlp.word(content, 96)));
        one.size = uint16(uint256(Rlp.word(content, 160)));
        one.receiver = address(uint160(uint256(Rlp.word(content, 32))));
        one.deadline = uint96(uint256(Rlp.word(content, 64)));
        for (uint256 at = PAYLOAD_AT; at < content.length; at += 32) one.words[at] = Rlp.word(content, at);
        one.head = extend(headOf(box), sha256(content));
        box.sent = sequence + 1;
    }

    /// Writes the same bytes as abi.encode in `send`. Returns their end.
    function encodeInto(bytes memory contents, uint256 start, Message storage one) private view returns (uint256) {
        Rlp.put(contents, start, uint160(one.sender));
        Rlp.put(contents, start + 32, uint160(one.receiver));
        Rlp.put(contents, start + 64, one.deadline);
        Rlp.put(contents, start + 96, one.gasLimit);
        Rlp.put(contents, start + 128, 160);
        Rlp.put(contents, start + 160, one.size);
        uint256 end = PAYLOAD_AT + one.size;
        uint256 at = PAYLOAD_AT;
        for (; at < end; at += 32) Rlp.put(contents, start + at, uint256(one.words[at]));
        return start + at;
    }
}
