// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.8.0 <0.9.0;

/// A dishonest user, receiver, sender and written contract, for chains on which only operators may create contracts.
contract Hostile {
    /// What it does when it is called. CREATES and CREATES_AND_FAILS write after a refused CREATE.
    enum Mode { WORKS, FAILS, CREATES, CREATES_AND_FAILS, RUNS_OUT_OF_GAS }

    struct Part {
        bytes32 id;
        Mode atCommit;
        bool isReserved;
        uint256 commits;
    }

    uint256 private padding;
    Mode private atAnswer;
    /// By the tag of a message.
    mapping(uint256 => uint256) public effects;
    /// By the number of a message.
    mapping(uint256 => uint256) public answers;
    /// By the tag of a part.
    mapping(uint256 => Part) public parts;
    mapping(bytes32 => uint256) private tags;

    function forward(address target, bytes memory data) public {
        (bool isDone, bytes memory result) = target.call(data);
        if (isDone) return;
        assembly {
            revert(add(result, 32), mload(result))
        }
    }

    /// Keeps the events of a call, and none of its writes.
    function undo(address target, bytes memory data) public {
        forward(target, data);
        tryToCreate();
    }

    /// Keeps the first writes of a call, and none of its events.
    function cut(uint256 kept, address target, bytes memory data) public {
        for (uint256 i = 0; i < kept; i++) padding++;
        try this.callAndRevert(target, data) {} catch {}
    }

    function callAndRevert(address target, bytes memory data) public {
        tryToCreate();
        forward(target, data);
        revert();
    }

    function createEmpty() public {
        assembly {
            pop(create(0, 0, 0))
        }
    }

    function setAnswerMode(Mode mode) public {
        atAnswer = mode;
    }

    function onMessage(uint256, uint256, address, bytes memory payload) public {
        (Mode mode, uint256 tag) = abi.decode(payload, (Mode, uint256));
        act(mode);
        effects[tag]++;
        require(mode != Mode.CREATES_AND_FAILS, "fails");
    }

    function onAnswer(uint256, uint256 sequence, uint256, bytes memory) public {
        act(atAnswer);
        answers[sequence]++;
        require(atAnswer != Mode.CREATES_AND_FAILS, "fails");
    }

    function prepareWrite(bytes32 id, uint256, address, address, bytes memory data) public {
        (Mode atPrepare, Mode atCommit, uint256 tag) = abi.decode(data, (Mode, Mode, uint256));
        act(atPrepare);
        tags[id] = tag;
        parts[tag] = Part(id, atCommit, true, 0);
    }

    function commitWrite(bytes32 id) public {
        Part storage part = parts[tags[id]];
        act(part.atCommit);
        part.isReserved = false;
        part.commits++;
    }

    function cancelWrite(bytes32 id) public {
        parts[tags[id]].isReserved = false;
    }

    function act(Mode mode) private {
        require(mode != Mode.FAILS, "fails");
        if (mode == Mode.CREATES || mode == Mode.CREATES_AND_FAILS) tryToCreate();
        while (mode == Mode.RUNS_OUT_OF_GAS) padding++;
    }

    function tryToCreate() private {
        this.createEmpty{gas: 40000}();
    }
}
