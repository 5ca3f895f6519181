// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.4.25 <0.9.0;

import "./AtomicCalls.sol";
import "./ChainRules.sol";
import "./MessengerApi.sol";
import "./Rlp.sol";

/// Writes to contracts of several chains: to all of them, or to none. Deploy one on each chain. The chain on which a
/// write begins decides about it.
///
/// First, every contract prepares its part: it checks and reserves what the write needs, or refuses. When all have
/// prepared, the write is committed. It is cancelled if one refuses, or if an answer is missing after the deadline.
///
/// Written contracts have these functions. They must accept calls only from the JointWrite of their chain, and
/// prepareWrite must check who writes. After prepareWrite, both other functions must succeed.
///   prepareWrite(bytes32 id, uint256 channel, address coordinator, address writer, bytes data)
///   commitWrite(bytes32 id)
///   cancelWrite(bytes32 id)
///
/// A call by another contract can lose its last writes (see AtomicCalls). So a part counts before it is prepared, one write
/// makes the decision, and only an account or the messenger can let a contract carry it out.
contract JointWrite is AtomicCalls {
    /// States of a write. The last two are also the kinds of messages that carry the decision.
    uint256 private constant OPEN = 1;
    uint256 private constant COMPLETE = 2;
    uint256 private constant COMMITTED = 3;
    uint256 private constant CANCELLED = 4;
    uint256 private constant PREPARE = 0;
    /// Added to the kind of a decision that is only to be stored, for `repeat`.
    uint256 private constant STORE_ONLY = 2;

    /// Stands for a channel to the own chain.
    uint256 public constant HERE = 2**256 - 1;
    /// The decision is sent to all parts with the gas for one answer.
    uint256 private constant PARTS_MAX = 4;
    /// Messages with the decision for one part, before somebody must call `resend`.
    uint256 private constant TRIES_MAX = 8;
    uint256 private constant MESSAGE_GAS = 1000000;
    uint256 private constant HERE_GAS = 100000;
    uint256 private constant OWN_GAS = 100000;

    struct Write {
        address writer;
        uint256 deadline;
        uint256 state;
        uint256 partCount;
    }

    struct Part {
        uint256 channel;
        address peer;
        bool isPrepared;
        bool isRefused;
    }

    /// What a message is about. `exists` is written last.
    struct Request {
        uint128 number;
        uint8 part;
        /// 0 for the message that prepares the part.
        uint8 tries;
        bool exists;
    }

    address public messenger;
    uint256 public writeCount;
    mapping(uint256 => Write) private writes;
    mapping(uint256 => mapping(uint256 => Part)) private parts;
    /// By channel and message.
    mapping(uint256 => mapping(uint256 => Request)) private requests;
    /// Contracts that have prepared a part.
    mapping(bytes32 => address) private targets;
    /// Decisions that a contract has not carried out.
    mapping(bytes32 => uint256) private decisions;

    event Decided(uint256 indexed number, bool isCommitted);
    /// A contract of this chain has not carried out a decision. Call `repeat`.
    event Unfinished(bytes32 indexed id);
    /// The decision has not reached another chain. Call `resend`.
    event Undelivered(uint256 indexed number);

    constructor(address ownMessenger) public {
        messenger = ownMessenger;
    }

    /// Begins a write. The other chains refuse to prepare it after `deadline`, in milliseconds since 1970.
    function begin(uint256 deadline) public returns (uint256 number) {
        require(deadline > ChainRules.nowMs(), "the deadline has passed; it is in milliseconds since 1970");
        number = writeCount++;
        writes[number] = Write(msg.sender, deadline, OPEN, 0);
    }

    /// Adds a part: `peer` is the JointWrite at the other end of the channel, and `target` the contract to write to.
    function add(uint256 number, uint256 channel, address peer, address target, bytes memory data) public {
        Write storage one = writes[number];
        require(one.writer == msg.sender && one.state == OPEN, "not an open write of the sender");
        uint256 part = one.partCount;
        require(part < PARTS_MAX, "too many parts");
        parts[number][part] = Part(channel, peer, false, false);
        one.partCount = part + 1;
        if (channel == HERE) {
            prepare(ownId(number, part), HERE, address(this), msg.sender, target, data);
            parts[number][part].isPrepared = true;
        } else {
            ask(number, part, abi.encode(PREPARE, number, part, msg.sender, target, data));
        }
    }

    /// Ends the list of parts. The write is committed as soon as all have prepared.
    function complete(uint256 number) public {
        Write storage one = writes[number];
        require(one.writer == msg.sender && one.state == OPEN, "not an open write of the sender");
        one.state = COMPLETE;
        if (unprepared(number) == 0) decide(number, COMMITTED);
    }

    /// Cancels a write without a decision. Everybody can do this after the deadline.
    function cancel(uint256 number) public {
        Write storage one = writes[number];
        require(one.state == OPEN || one.state == COMPLETE, "decided already");
        require(one.writer == msg.sender || ChainRules.nowMs() > one.deadline, "not before the deadline");
        decide(number, CANCELLED);
    }

    /// State 1: parts can be added, 2: waits for answers, 3: committed, 4: cancelled. `waiting` parts have not answered.
    function stateOf(uint256 number) public view returns (uint256 state, uint256 waiting) {
        return (writes[number].state, unprepared(number));
    }

    /// Tells all parts the decision again. Everybody can do this. No part is carried out twice.
    function resend(uint256 number) public {
        require(writes[number].state >= COMMITTED, "not decided");
        tellAll(number);
        finishOwnParts(number, false);
    }

    /// Repeats a decision that a contract has not carried out.
    function repeat(bytes32 id) public direct {
        require(decisions[id] != 0 && carryOut(id, gasleft()), "not carried out");
    }

    function onAnswer(uint256 channel, uint256 sequence, uint256 status, bytes memory) public {
        require(msg.sender == messenger, "not from the messenger");
        Request memory request = requests[channel][sequence];
        if (!request.exists) return;
        delete requests[channel][sequence];
        if (request.tries == 0) count(request.number, request.part, status == 0);
        else if (status == 0) finishOwnParts(request.number, true);
        else tell(request.number, request.part, uint256(request.tries) + 1);
    }

    function onMessage(uint256 channel, uint256, address sender, bytes memory payload) public {
        require(msg.sender == messenger, "not from the messenger");
        uint256 kind = uint256(Rlp.word(payload, 0));
        bytes32 id = idOf(channel, sender, uint256(Rlp.word(payload, 32)), uint256(Rlp.word(payload, 64)));
        if (kind == PREPARE) {
            address writer = address(uint160(uint256(Rlp.word(payload, 96))));
            address target = address(uint160(uint256(Rlp.word(payload, 128))));
            bytes memory data = Rlp.slice(payload, 224, uint256(Rlp.word(payload, 192)));
            prepare(id, channel, sender, writer, target, data);
        } else if (kind > CANCELLED) {
            finish(id, kind - STORE_ONLY, 0);
        } else {
            finish(id, kind, gasleft() - OWN_GAS);
        }
    }

    function ask(uint256 number, uint256 part, bytes memory payload) private {
        Part storage to = parts[number][part];
        uint256 deadline = writes[number].deadline;
        uint256 sequence = MessengerApi(messenger).send(to.channel, to.peer, payload, deadline, MESSAGE_GAS);
        requests[to.channel][sequence] = Request(uint128(number), uint8(part), 0, true);
    }

    /// Counts the answer of a part.
    function count(uint256 number, uint256 part, bool isPrepared) private {
        parts[number][part].isPrepared = isPrepared;
        parts[number][part].isRefused = !isPrepared;
        uint256 state = writes[number].state;
        if (state >= COMMITTED) return;
        if (!isPrepared) decide(number, CANCELLED);
        else if (state == COMPLETE && unprepared(number) == 0) decide(number, COMMITTED);
    }

    /// Parts without an answer. A refusal cancels the write at once.
    function unprepared(uint256 number) private view returns (uint256 waiting) {
        for (uint256 part = 0; part < writes[number].partCount; part++) {
            if (!parts[number][part].isPrepared && !parts[number][part].isRefused) waiting++;
        }
    }

    function decide(uint256 number, uint256 decision) private {
        writes[number].state = decision;
        emit Decided(number, decision == COMMITTED);
        tellAll(number);
        finishOwnParts(number, msg.sender == tx.origin || msg.sender == messenger);
    }

    function tellAll(uint256 number) private {
        for (uint256 part = 0; part < writes[number].partCount; part++) {
            if (parts[number][part].channel != HERE) tell(number, part, 1);
        }
    }

    /// Sends the decision, without a deadline. The last try does not run the written contract, which may have caused the
    /// failures. A paused channel must not keep the decision from the other parts.
    function tell(uint256 number, uint256 part, uint256 tries) private {
        Part storage to = parts[number][part];
        if (to.isRefused) return;
        uint256 kind = writes[number].state + (tries == TRIES_MAX ? STORE_ONLY : 0);
        if (tries > TRIES_MAX || !trySend(to, abi.encode(kind, number, part))) {
            emit Undelivered(number);
            return;
        }
        uint256 sequence = uint256(Rlp.word(ChainRules.returned(32), 0));
        requests[to.channel][sequence] = Request(uint128(number), uint8(part), uint8(tries), true);
    }

    function trySend(Part storage to, bytes memory payload) private returns (bool) {
        bytes memory request = abi.encodeWithSignature(
            "send(uint256,address,bytes,uint256,uint256)",
            to.channel,
            to.peer,
            payload,
            uint256(0),
            MESSAGE_GAS
        );
        return ChainRules.callWith(messenger, gasleft(), request);
    }

    function prepare(
        bytes32 id,
        uint256 channel,
        address coordinator,
        address writer,
        address target,
        bytes memory data
    ) private {
        require(ChainRules.isContract(target) && targets[id] == address(0), "no contract, or prepared already");
        targets[id] = target;
        bytes memory request = abi.encodeWithSignature(
            "prepareWrite(bytes32,uint256,address,address,bytes)",
            id,
            channel,
            coordinator,
            writer,
            data
        );
        // The reason of a refusal returns with the answer.
        if (!ChainRules.callWith(target, gasleft(), request)) {
            assembly {
                returndatacopy(0, 0, returndatasize())
                revert(0, returndatasize())
            }
        }
        require(targets[id] == target, "CALL_UNDONE");
    }

    function finishOwnParts(uint256 number, bool mayCall) private {
        for (uint256 part = 0; part < writes[number].partCount; part++) {
            if (parts[number][part].channel != HERE) continue;
            finish(ownId(number, part), writes[number].state, mayCall ? HERE_GAS : 0);
        }
    }

    /// Stores a decision, and carries it out if there is gas for that and no other one is being carried out.
    /// Parts that were refused or finished are left alone.
    function finish(bytes32 id, uint256 decision, uint256 gasLimit) private {
        if (targets[id] == address(0)) return;
        if (decisions[id] == 0) decisions[id] = decision;
        if (gasLimit == 0 || isCalling() || !carryOut(id, gasLimit)) emit Unfinished(id);
    }

    function carryOut(bytes32 id, uint256 gasLimit) private atomic returns (bool isDone) {
        address target = targets[id];
        uint256 decision = decisions[id];
        // Removed before the call, so that the contract cannot repeat it meanwhile.
        delete targets[id];
        delete decisions[id];
        bytes memory request;
        if (decision == COMMITTED) request = abi.encodeWithSignature("commitWrite(bytes32)", id);
        else request = abi.encodeWithSignature("cancelWrite(bytes32)", id);
        isDone = ChainRules.callWith(target, gasLimit, request);
        if (!isDone) {
            targets[id] = target;
            decisions[id] = decision;
        }
    }

    function ownId(uint256 number, uint256 part) private view returns (bytes32) {
        return idOf(HERE, address(this), number, part);
    }

    function idOf(uint256 channel, address coordinator, uint256 number, uint256 part) private pure returns (bytes32) {
        return keccak256(abi.encode(channel, coordinator, number, part));
    }
}
