// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.4.25 <0.9.0;

import "./LightClient.sol";
import "./Rlp.sol";

/// Carries messages between contracts of different chains, in order and exactly once. Each message gets an answer.
///
/// A channel connects this contract with a Messenger of another chain. The head of a stream is a SHA-256 hash over all
/// of its messages. Relays prove a head with a receipt, and then deliver all messages up to it. Nobody has to trust a relay.
///
/// Receivers have the function onMessage(uint256 channel, uint256 sequence, address sender, bytes payload). Senders
/// have the function onAnswer(uint256 channel, uint256 sequence, uint256 status, bytes result).
contract Messenger {
    /// Status in an answer: the receiver has handled the message, it has failed, or the deadline had passed.
    uint256 private constant DONE = 0;
    uint256 private constant FAILED = 1;
    uint256 private constant EXPIRED = 2;

    bytes32 private constant MESSAGE = "message";
    bytes32 private constant ANSWER = "answer";
    bytes32 private constant HEADS = "heads";

    /// Every message must fit into a transaction of the other chain.
    uint256 private constant GAS_MAX = 5000000;
    uint256 private constant PAYLOAD_MAX = 32768;
    uint256 private constant RESULT_MAX = 4096;
    uint256 private constant ANSWER_GAS = 500000;
    uint256 private constant OWN_GAS = 200000;

    struct Outbox {
        uint256 count;
        bytes32 head;
    }

    struct Inbox {
        uint256 count;
        bytes32 head;
        /// Heads of the other chain by their number of messages.
        mapping(uint256 => bytes32) proven;
    }

    struct Channel {
        address opener;
        address client;
        address remote;
        bool isConnected;
        uint256 remoteChannel;
        /// The last block with an event Heads.
        uint256 changedAt;
        Outbox messages;
        Outbox answers;
        Inbox received;
        Inbox answered;
    }

    uint256 public channelCount;
    mapping(uint256 => Channel) private channels;
    /// Block and sender of each message that was sent. The sender is removed after the answer.
    mapping(uint256 => mapping(uint256 => uint256)) private origins;
    /// Block in which each received message was answered.
    mapping(uint256 => mapping(uint256 => uint256)) private answerBlocks;
    /// Hashes of answers that their receivers have refused.
    mapping(uint256 => mapping(uint256 => bytes32)) private unsettled;
    bool private isBusy;

    /// Topics are the same with every hash function of a chain.
    event Content(bytes32 indexed kind, uint256 indexed channel, uint256 indexed sequence, bytes content) anonymous;
    event Heads(
        bytes32 indexed kind,
        uint256 indexed channel,
        uint256 sent,
        bytes32 sentHead,
        uint256 answered,
        bytes32 answeredHead
    ) anonymous;

    /// Handlers cannot deliver messages that belong after theirs.
    modifier alone() {
        require(!isBusy, "MESSENGER_BUSY");
        isBusy = true;
        _;
        isBusy = false;
    }

    /// Opens a channel to the Messenger `remote` of the chain that the contract `client` follows. An application decides
    /// which channels it trusts: its opener chose the client.
    function open(address client, address remote) public returns (uint256 channel) {
        channel = channelCount++;
        Channel storage one = channels[channel];
        one.opener = msg.sender;
        one.client = client;
        one.remote = remote;
    }

    /// Connects the channel with its other end, once.
    function connect(uint256 channel, uint256 remoteChannel) public {
        Channel storage one = channels[channel];
        require(one.opener == msg.sender && !one.isConnected, "MESSENGER_NO_CHANNEL");
        one.remoteChannel = remoteChannel;
        one.isConnected = true;
    }

    /// Sends a message. The other chain passes `gasLimit` to the receiver, and refuses the message after `deadline`, in
    /// milliseconds since 1970. 0 is no deadline.
    function send(uint256 channel, address receiver, bytes memory payload, uint256 deadline, uint256 gasLimit)
        public
        returns (uint256 sequence)
    {
        Channel storage one = channels[channel];
        require(one.isConnected, "MESSENGER_NO_CHANNEL");
        require(gasLimit <= GAS_MAX && payload.length <= PAYLOAD_MAX, "MESSENGER_TOO_LARGE");
        sequence = one.messages.count;
        origins[channel][sequence] = block.number * 2**160 + uint256(uint160(msg.sender));
        bytes memory content = abi.encode(msg.sender, receiver, deadline, gasLimit, payload);
        append(one.messages, content);
        emit Content(MESSAGE, channel, sequence, content);
        announce(channel);
    }

    /// Emits the current heads in a short receipt. Needed when the receipts with the latest ones are too long.
    function publish(uint256 channel) public {
        require(channels[channel].isConnected, "MESSENGER_NO_CHANNEL");
        announce(channel);
    }

    /// Learns the last heads in a receipt of the other chain. See LightClient.isReceipt.
    function prove(uint256 channel, uint256 blockNumber, uint256 index, bytes memory receipt, bytes memory proof)
        public
    {
        Channel storage one = channels[channel];
        require(LightClient(one.client).isReceipt(blockNumber, index, receipt, proof), "MESSENGER_NOT_PROVEN");
        uint256 at = 0;
        uint256 next;
        // The logs are the last item of a receipt.
        (next, ) = Rlp.item(receipt, 0);
        while (next < receipt.length) (at, next) = Rlp.item(receipt, next);
        uint256 data = 0;
        while (at < receipt.length) {
            uint256 found;
            (found, at) = headsIn(one, receipt, at);
            if (found > 0) data = found;
        }
        require(data > 0, "MESSENGER_NOT_PROVEN");
        one.received.proven[uint256(Rlp.word(receipt, data))] = Rlp.word(receipt, data + 32);
        one.answered.proven[uint256(Rlp.word(receipt, data + 64))] = Rlp.word(receipt, data + 96);
    }

    /// Proves earlier heads from a later one, so that a long backlog can be delivered in parts. `hashes` are those of the
    /// next messages or answers up to a proven head. Every `part`-th head is stored.
    function split(uint256 channel, bool isAnswers, bytes memory hashes, uint256 part) public {
        splitInbox(inboxOf(channel, isAnswers), hashes, part);
    }

    /// Proves the head after `count` messages or answers. `hashes` lead from it to a proven head. Repeated calls divide a
    /// backlog that is too long for one `split`.
    function proveEarlier(uint256 channel, bool isAnswers, uint256 count, bytes32 head, bytes memory hashes) public {
        Inbox storage inbox = inboxOf(channel, isAnswers);
        bytes32 later = head;
        for (uint256 at = 0; at < hashes.length; at += 32) later = sha256(abi.encodePacked(later, Rlp.word(hashes, at)));
        uint256 end = count + hashes.length / 32;
        require(end > count && inbox.proven[end] == later, "MESSENGER_NOT_PROVEN");
        inbox.proven[count] = head;
    }

    /// Delivers the next messages up to a proven head. Each has its length in four bytes before it.
    function deliver(uint256 channel, bytes memory contents) public alone {
        Channel storage one = channels[channel];
        take(one.received, contents);
        for (uint256 at = 0; at < contents.length; ) {
            handle(channel, contents, at + 4);
            at += 4 + Rlp.integer(contents, at, 4);
        }
        announce(channel);
    }

    /// Passes the next answers up to a proven head to the senders of the messages.
    function acknowledge(uint256 channel, bytes memory contents) public alone {
        Inbox storage inbox = channels[channel].answered;
        uint256 sequence = inbox.count;
        take(inbox, contents);
        for (uint256 at = 0; at < contents.length; sequence++) {
            uint256 length = Rlp.integer(contents, at, 4);
            bytes memory answer = Rlp.slice(contents, at + 4, length);
            require(gasleft() > ANSWER_GAS + OWN_GAS, "MESSENGER_MORE_GAS");
            if (!passAnswer(channel, sequence, answer, ANSWER_GAS)) {
                unsettled[channel][sequence] = keccak256(answer);
            }
            at += 4 + length;
        }
    }

    /// Passes an answer again that its receiver has refused.
    function settle(uint256 channel, uint256 sequence, bytes memory answer) public alone {
        require(unsettled[channel][sequence] == keccak256(answer), "MESSENGER_NOT_PROVEN");
        delete unsettled[channel][sequence];
        require(passAnswer(channel, sequence, answer, gasleft()), "MESSENGER_REFUSED");
    }

    function channelOf(uint256 channel)
        public
        view
        returns (address client, address remote, uint256 remoteChannel, bool isConnected)
    {
        Channel storage one = channels[channel];
        return (one.client, one.remote, one.remoteChannel, one.isConnected);
    }

    /// Numbers of messages that were sent, received, and answered by the other chain, and the block of the last change.
    function progressOf(uint256 channel)
        public
        view
        returns (uint256 sent, uint256 received, uint256 answered, uint256 changedAt)
    {
        Channel storage one = channels[channel];
        return (one.messages.count, one.received.count, one.answered.count, one.changedAt);
    }

    /// How many of the next `limit` messages or answers can be delivered without a new proof.
    function provenNext(uint256 channel, bool isAnswers, uint256 limit) public view returns (uint256 count) {
        Inbox storage inbox = inboxOf(channel, isAnswers);
        uint256 first = inbox.count;
        for (count = limit; count > 0; count--) {
            if (inbox.proven[first + count] != bytes32(0)) return count;
        }
    }

    /// The head of the messages or answers that have arrived.
    function inboxHead(uint256 channel, bool isAnswers) public view returns (bytes32) {
        return inboxOf(channel, isAnswers).head;
    }

    /// The blocks in which messages were sent, or received ones were answered.
    function blocksOf(uint256 channel, bool isAnswers, uint256 first, uint256 count)
        public
        view
        returns (uint256[] memory blocks)
    {
        blocks = new uint256[](count);
        for (uint256 i = 0; i < count; i++) {
            blocks[i] = isAnswers ? answerBlocks[channel][first + i] : origins[channel][first + i] / 2**160;
        }
    }

    /// Whether the sender of a message has refused its answer.
    function isUnsettled(uint256 channel, uint256 sequence) public view returns (bool) {
        return unsettled[channel][sequence] != bytes32(0);
    }

    function inboxOf(uint256 channel, bool isAnswers) private view returns (Inbox storage) {
        if (isAnswers) return channels[channel].answered;
        return channels[channel].received;
    }

    function append(Outbox storage box, bytes memory content) private {
        box.count++;
        box.head = sha256(abi.encodePacked(box.head, sha256(content)));
    }

    function announce(uint256 channel) private {
        Channel storage one = channels[channel];
        one.changedAt = block.number;
        emit Heads(
            HEADS,
            channel,
            one.messages.count,
            one.messages.head,
            one.answers.count,
            one.answers.head
        );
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

    function splitInbox(Inbox storage inbox, bytes memory hashes, uint256 part) private {
        bytes32 head = inbox.head;
        uint256 count = inbox.count;
        for (uint256 at = 0; at < hashes.length; at += 32) {
            if (at > 0 && (at / 32) % part == 0) inbox.proven[count] = head;
            head = sha256(abi.encodePacked(head, Rlp.word(hashes, at)));
            count++;
        }
        require(inbox.proven[count] == head, "MESSENGER_NOT_PROVEN");
    }

    /// Moves an inbox behind the contents, which must lead to a proven head.
    function take(Inbox storage inbox, bytes memory contents) private {
        bytes32 head = inbox.head;
        uint256 count = inbox.count;
        for (uint256 at = 0; at < contents.length; count++) {
            uint256 end = at + 4 + Rlp.integer(contents, at, 4);
            head = sha256(abi.encodePacked(head, Rlp.digest(contents, at + 4, end)));
            at = end;
        }
        require(count > inbox.count && inbox.proven[count] == head, "MESSENGER_NOT_PROVEN");
        delete inbox.proven[count];
        inbox.head = head;
        inbox.count = count;
    }

    /// Passes the message at `at` to its receiver, and records the answer.
    function handle(uint256 channel, bytes memory contents, uint256 at) private {
        Outbox storage answers = channels[channel].answers;
        uint256 sequence = answers.count;
        uint256 deadline = uint256(Rlp.word(contents, at + 64));
        uint256 status = EXPIRED;
        bytes memory result;
        if (deadline == 0 || nowMs() <= deadline) (status, result) = passMessage(channel, sequence, contents, at);
        bytes memory answer = abi.encode(status, result);
        answerBlocks[channel][sequence] = block.number;
        append(answers, answer);
        emit Content(ANSWER, channel, sequence, answer);
    }

    function passMessage(uint256 channel, uint256 sequence, bytes memory contents, uint256 at)
        private
        returns (uint256 status, bytes memory result)
    {
        uint256 gasLimit = uint256(Rlp.word(contents, at + 96));
        // A relay must not let a message fail for lack of gas. A call gets at most 63/64 of the gas that is left.
        require(gasleft() > gasLimit + gasLimit / 32 + OWN_GAS, "MESSENGER_MORE_GAS");
        bytes memory data = abi.encodeWithSignature(
            "onMessage(uint256,uint256,address,bytes)",
            channel,
            sequence,
            address(uint160(uint256(Rlp.word(contents, at)))),
            Rlp.slice(contents, at + 192, uint256(Rlp.word(contents, at + 160)))
        );
        bool isDone;
        (isDone, result) = callWith(address(uint160(uint256(Rlp.word(contents, at + 32)))), gasLimit, data);
        status = isDone ? DONE : FAILED;
    }

    /// Returns false when the sender refuses the answer. Accounts without code get none.
    function passAnswer(uint256 channel, uint256 sequence, bytes memory answer, uint256 gasLimit)
        private
        returns (bool isDone)
    {
        uint256 origin = origins[channel][sequence];
        address sender = address(uint160(origin));
        isDone = !hasCode(sender);
        if (!isDone) {
            bytes memory result = Rlp.slice(answer, 96, uint256(Rlp.word(answer, 64)));
            bytes memory data = abi.encodeWithSignature(
                "onAnswer(uint256,uint256,uint256,bytes)",
                channel,
                sequence,
                uint256(Rlp.word(answer, 0)),
                result
            );
            (isDone, ) = callWith(sender, gasLimit, data);
        }
        if (isDone) origins[channel][sequence] = (origin / 2**160) * 2**160;
    }

    function hasCode(address target) private view returns (bool) {
        uint256 size;
        assembly {
            size := extcodesize(target)
        }
        return size > 0;
    }

    function callWith(address target, uint256 gasLimit, bytes memory data)
        private
        returns (bool isDone, bytes memory result)
    {
        if (!hasCode(target)) return (false, new bytes(0));
        uint256 size;
        assembly {
            isDone := call(gasLimit, target, 0, add(data, 32), mload(data), 0, 0)
            size := returndatasize()
        }
        if (size > RESULT_MAX) size = RESULT_MAX;
        result = new bytes(size);
        assembly {
            returndatacopy(add(result, 32), 0, size)
        }
    }

    /// Chains of 2.x count milliseconds, Ethereum counts seconds.
    function nowMs() private view returns (uint256) {
        return block.timestamp < 100000000000 ? block.timestamp * 1000 : block.timestamp;
    }
}
