// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.4.25 <0.9.0;

import "./MessengerOutbox.sol";

/// Carries messages between contracts of different chains, in order and at most once. Each message gets an answer.
///
/// A channel connects this contract with a Messenger of another chain. Relays prove a head of its messages with a receipt,
/// and then deliver all messages up to it. No relay can forge, repeat or reorder a message.
///
/// Receivers have the function onMessage(uint256 channel, uint256 sequence, address sender, bytes payload). Senders
/// have the function onAnswer(uint256 channel, uint256 sequence, uint256 status, bytes result), and may have
/// onRevoked(uint256 channel, uint256 sequence).
contract Messenger is MessengerOutbox {
    /// Status in an answer: the receiver has handled the message, it has failed, or the deadline had passed.
    uint256 private constant DONE = 0;
    uint256 private constant FAILED = 1;
    uint256 private constant EXPIRED = 2;
    /// Outcome of a call in which a refused CREATE has undone the writes of the transaction.
    uint256 private constant UNDONE = 3;

    bytes32 private constant ANSWER = "answer";

    uint256 private constant RESULT_MAX = 4096;
    uint256 private constant ANSWER_GAS = 1000000;
    uint256 private constant OWN_GAS = 100000;
    /// Time for another relay to deliver what one relay could not.
    uint256 private constant MINUTE_MS = 60000;

    /// Block in which each received message was answered.
    mapping(uint256 => mapping(uint256 => uint256)) private answerBlocks;
    /// Hashes of answers that their receivers have not accepted.
    mapping(uint256 => mapping(uint256 => bytes32)) private unsettled;
    /// Messages whose answers the guardians have decided.
    mapping(uint256 => mapping(uint256 => bool)) private decided;
    /// When the senders can be told that the guardians have revoked an answer.
    mapping(uint256 => mapping(uint256 => uint256)) private revokedFrom;

    /// Delivers the next messages up to a proven head. Each has its length in four bytes before it. The delivery ends
    /// before a message whose failure is not final, or that the limit of the channel does not allow.
    function deliver(uint256 channel, bytes memory contents) public {
        deliverSome(channel, contents, contents.length);
    }

    /// The same, for at most `most` of the messages.
    function deliverSome(uint256 channel, bytes memory contents, uint256 most) public direct {
        requireProven(channel, false, contents);
        for (uint256 at = 0; at < contents.length && most > 0; most--) {
            bytes memory message = contentAt(contents, at);
            if (!handle(channel, message, at == 0)) break;
            at += 4 + message.length;
        }
        announce(channel);
    }

    /// Passes the next answers up to a proven head to the senders of the messages.
    function acknowledge(uint256 channel, bytes memory contents) public {
        acknowledgeSome(channel, contents, contents.length);
    }

    /// The same, for at most `most` of the answers.
    function acknowledgeSome(uint256 channel, bytes memory contents, uint256 most) public direct {
        requireProven(channel, true, contents);
        for (uint256 at = 0; at < contents.length && most > 0; most--) {
            bytes memory answer = contentAt(contents, at);
            uint256 outcome = passAnswer(channel, channels[channel].answered.count, answer, ANSWER_GAS);
            require(outcome != UNDONE || at == 0, "CALL_UNDONE");
            takeAnswer(channel, answer, outcome == DONE);
            at += 4 + answer.length;
        }
    }

    /// Passes over the first of the contents without running its receiver, when no transaction can run it. The first call
    /// only starts a wait, in which any relay can still deliver it. Then a message fails, and an answer is left for `settle`.
    function skip(uint256 channel, bool isAnswers, bytes memory contents) public direct {
        requireProven(channel, isAnswers, contents);
        Channel storage one = channels[channel];
        require(isAnswers || PeriodLimit.allows(one.limit, 1), "MESSENGER_LIMIT");
        if (!hasWaited(inboxOf(channel, isAnswers), isNamedRelay(one) ? MINUTE_MS : DAY_MS)) return;
        if (isAnswers) {
            takeAnswer(channel, contentAt(contents, 0), false);
        } else {
            takeMessage(channel, contentAt(contents, 0), FAILED, new bytes(0));
            announce(channel);
        }
    }

    /// Passes an answer again that its receiver has not accepted.
    function settle(uint256 channel, uint256 sequence, bytes memory answer) public direct {
        // The answers that a closed channel has left may be forged.
        if (!decided[channel][sequence]) opened(channel);
        require(unsettled[channel][sequence] == keccak256(answer), "MESSENGER_NOT_PROVEN");
        delete unsettled[channel][sequence];
        require(passAnswer(channel, sequence, answer, gasleft() / 2) == DONE, "MESSENGER_REFUSED");
        noteAccepted(channel, sequence, answer);
    }

    /// A vote for the answer to a message of a closed channel, if its sender has accepted none. `settle` then passes it on,
    /// with an empty result.
    function decideAnswer(uint256 channel, uint256 sequence, bool isHandled) public returns (bool isDecided) {
        bool isMissing = sequence >= closed(channel).answered.count && !decided[channel][sequence];
        require(sequence < outboxes[channel].sent, "MESSENGER_NOT_SENT");
        require(isMissing || isUnsettled(channel, sequence), "MESSENGER_ANSWERED");
        if (!vote(channel)) return false;
        decided[channel][sequence] = true;
        unsettled[channel][sequence] = keccak256(abi.encode(isHandled ? DONE : FAILED, new bytes(0)));
        return true;
    }

    /// A vote to revoke the answer "handled" to a message of a closed channel, because the other chain has lost its effect.
    /// It waits a day for `settleRevoked`. Until then, a vote with `isRevoked` false takes it back.
    function revokeAnswer(uint256 channel, uint256 sequence, bool isRevoked) public returns (bool isDecided) {
        closed(channel);
        require(outboxes[channel].messages[sequence].isHandled, "MESSENGER_NOT_HANDLED");
        if (!vote(channel)) return false;
        revokedFrom[channel][sequence] = isRevoked ? ChainRules.nowMs() + DAY_MS : 0;
        return true;
    }

    /// Tells the sender of a message that its answer is revoked, once.
    function settleRevoked(uint256 channel, uint256 sequence) public direct {
        uint256 from = revokedFrom[channel][sequence];
        require(from != 0, "MESSENGER_NOT_PROVEN");
        require(ChainRules.nowMs() >= from, "MESSENGER_WAITS");
        Message storage one = outboxes[channel].messages[sequence];
        delete revokedFrom[channel][sequence];
        one.isHandled = false;
        if (!ChainRules.isContract(one.sender)) return;
        bytes memory data = abi.encodeWithSignature("onRevoked(uint256,uint256)", channel, sequence);
        (uint256 outcome, ) = run(one.sender, gasleft() / 2, data);
        require(outcome == DONE, "MESSENGER_REFUSED");
    }

    /// Only this contract calls it, and it is locked meanwhile. Returns one byte for the outcome, and then the result.
    /// After a refused CREATE it reverts with that byte, which undoes the later writes and all events if the transaction
    /// had written nothing before.
    function attempt(address target, uint256 gasLimit, bytes memory data) public {
        require(msg.sender == address(this), "MESSENGER_REFUSED");
        uint256 made = mark();
        // A relay must not let a call fail for lack of gas. A call gets at most 63/64 of the gas that is left.
        require(gasleft() > gasLimit + gasLimit / 32 + OWN_GAS, "MESSENGER_MORE_GAS");
        uint256 outcome = ChainRules.callWith(target, gasLimit, data) ? DONE : FAILED;
        bytes memory output = abi.encodePacked(uint8(outcome), ChainRules.returned(RESULT_MAX));
        if (isUndone(made)) {
            outcome = UNDONE;
            assembly {
                mstore8(0, outcome)
                revert(0, 1)
            }
        }
        unlock();
        assembly {
            return(add(output, 32), mload(output))
        }
    }

    /// The blocks in which messages were sent, or received ones were answered.
    function blocksOf(uint256 channel, bool isAnswers, uint256 first, uint256 count)
        public
        view
        returns (uint256[] memory blocks)
    {
        blocks = new uint256[](count);
        for (uint256 i = 0; i < count; i++) {
            if (isAnswers) blocks[i] = answerBlocks[channel][first + i];
            else blocks[i] = outboxes[channel].messages[first + i].blockNumber;
        }
    }

    /// Whether an answer waits for `settle`.
    function isUnsettled(uint256 channel, uint256 sequence) public view returns (bool) {
        return unsettled[channel][sequence] != bytes32(0);
    }

    /// Whether the sender has accepted the answer "handled", and when `settleRevoked` can take it back, or 0.
    function outcomeOf(uint256 channel, uint256 sequence) public view returns (bool isHandled, uint256 revokedAt) {
        return (outboxes[channel].messages[sequence].isHandled, revokedFrom[channel][sequence]);
    }

    /// Answers the next message. Returns false when it must stay for another transaction.
    function handle(uint256 channel, bytes memory message, bool isFirst) private returns (bool) {
        Channel storage one = channels[channel];
        uint256 status = uncalledStatus(message);
        bytes memory result;
        if (status == DONE) {
            if (!PeriodLimit.allows(one.limit, 1)) {
                require(!isFirst, "MESSENGER_LIMIT");
                return false;
            }
            (status, result) = passMessage(channel, message);
            require(status != UNDONE || isFirst, "CALL_UNDONE");
            // An earlier message may have caused the failure, by using up what the transaction allows.
            if (status == FAILED && !(isFirst && isFailureFinal(one))) return false;
            if (status == DONE) PeriodLimit.use(one.limit, 1);
        }
        takeMessage(channel, message, status == UNDONE ? FAILED : status, result);
        return true;
    }

    /// The status of a message whose receiver is not to be called, otherwise DONE.
    function uncalledStatus(bytes memory message) private view returns (uint256) {
        uint256 deadline = uint256(Rlp.word(message, 64));
        if (deadline != 0 && ChainRules.nowMs() > deadline) return EXPIRED;
        return ChainRules.isContract(addressAt(message, 32)) ? DONE : FAILED;
    }

    /// A receiver runs with the permissions of the relay's account, so it may succeed with another relay.
    function isFailureFinal(Channel storage one) private returns (bool) {
        return isNamedRelay(one) || hasWaited(one.received, one.relays.length == 0 ? MINUTE_MS : DAY_MS);
    }

    /// Starts the wait of the next content and returns false, or requires that the wait is over.
    function hasWaited(Inbox storage inbox, uint256 waitMs) private returns (bool) {
        if (inbox.stuckSince == 0) {
            inbox.stuckSince = ChainRules.nowMs();
            return false;
        }
        require(ChainRules.nowMs() >= inbox.stuckSince + waitMs, "MESSENGER_WAITS");
        return true;
    }

    function takeMessage(uint256 channel, bytes memory message, uint256 status, bytes memory result) private {
        uint256 sequence = channels[channel].received.count;
        take(channels[channel].received, message);
        // Earlier versions ignore the word after the result.
        bytes memory answer = abi.encodePacked(abi.encode(status, result), channels[channel].received.head);
        answerBlocks[channel][sequence] = block.number;
        outboxes[channel].answersHead = extend(outboxes[channel].answersHead, sha256(answer));
        emit Content(ANSWER, channel, sequence, answer);
    }

    function takeAnswer(uint256 channel, bytes memory answer, bool isAccepted) private {
        Inbox storage inbox = channels[channel].answered;
        require(isAnswerTo(outboxes[channel].messages[inbox.count], answer), "MESSENGER_CONTRADICTION");
        if (isAccepted) noteAccepted(channel, inbox.count, answer);
        else unsettled[channel][inbox.count] = keccak256(answer);
        take(inbox, answer);
    }

    /// After a restore, a number can belong to another message than the one that the other chain has answered. So an answer
    /// ends with the head of the messages up to its own. That of an earlier version ends with the result.
    function isAnswerTo(Message storage message, bytes memory answer) private view returns (bool) {
        uint256 end = 96 + ((uint256(Rlp.word(answer, 64)) + 31) / 32) * 32;
        return answer.length <= end ? message.head != bytes32(0) : message.head == Rlp.word(answer, end);
    }

    function noteAccepted(uint256 channel, uint256 sequence, bytes memory answer) private {
        if (uint256(Rlp.word(answer, 0)) == DONE) outboxes[channel].messages[sequence].isHandled = true;
    }

    function passMessage(uint256 channel, bytes memory message) private returns (uint256 outcome, bytes memory result) {
        bytes memory payload = Rlp.slice(message, PAYLOAD_AT, uint256(Rlp.word(message, 160)));
        uint256 sequence = channels[channel].received.count;
        address sender = addressAt(message, 0);
        bytes memory data = abi.encodeWithSignature(
            "onMessage(uint256,uint256,address,bytes)",
            channel,
            sequence,
            sender,
            payload
        );
        return run(addressAt(message, 32), uint256(Rlp.word(message, 96)), data);
    }

    /// Accounts without code need no answer.
    function passAnswer(uint256 channel, uint256 sequence, bytes memory answer, uint256 gasLimit)
        private
        returns (uint256 outcome)
    {
        require(sequence < outboxes[channel].sent, "MESSENGER_NOT_SENT");
        address sender = outboxes[channel].messages[sequence].sender;
        if (!ChainRules.isContract(sender)) return DONE;
        (outcome, ) = run(sender, gasLimit, answerCall(channel, sequence, answer));
    }

    function answerCall(uint256 channel, uint256 sequence, bytes memory answer) private pure returns (bytes memory) {
        uint256 status = uint256(Rlp.word(answer, 0));
        bytes memory result = Rlp.slice(answer, 96, uint256(Rlp.word(answer, 64)));
        return abi.encodeWithSignature("onAnswer(uint256,uint256,uint256,bytes)", channel, sequence, status, result);
    }

    /// Calls another contract. The outcome UNDONE leaves no trace only if the transaction has written nothing before.
    /// Otherwise the caller must revert.
    function run(address target, uint256 gasLimit, bytes memory data)
        private
        returns (uint256 outcome, bytes memory result)
    {
        bytes memory request = abi.encodeWithSignature("attempt(address,uint256,bytes)", target, gasLimit, data);
        bool isReturned = ChainRules.callWith(address(this), gasleft(), request);
        bytes memory output = ChainRules.returned(1 + RESULT_MAX);
        require(isReturned || output.length == 1, "MESSENGER_MORE_GAS");
        return (uint8(output[0]), Rlp.slice(output, 1, output.length - 1));
    }

    function contentAt(bytes memory contents, uint256 at) private pure returns (bytes memory) {
        return Rlp.slice(contents, at + 4, Rlp.integer(contents, at, 4));
    }

    function addressAt(bytes memory message, uint256 at) private pure returns (address) {
        return address(uint160(uint256(Rlp.word(message, at))));
    }
}
