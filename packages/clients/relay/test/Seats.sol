// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.4.25 <0.9.0;

/// Seats that are booked together with seats on other chains.
contract Seats {
    address private joint;
    mapping(uint256 => bytes32) private holders;
    mapping(bytes32 => uint256) private wanted;
    mapping(uint256 => bool) public isBooked;
    bool private isClosed;
    uint256 public reserved;
    uint256 public booked;

    constructor(address ownJoint) public {
        joint = ownJoint;
    }

    /// A closed contract fails to carry out decisions.
    function close(bool isNow) public {
        isClosed = isNow;
    }

    function prepareWrite(bytes32 id, uint256, address, address, bytes memory data) public {
        require(msg.sender == joint, "not from JointWrite");
        uint256 seat;
        assembly {
            seat := mload(add(data, 32))
        }
        require(holders[seat] == bytes32(0), "taken");
        holders[seat] = id;
        wanted[id] = seat;
        reserved++;
    }

    function commitWrite(bytes32 id) public {
        require(!isClosed, "closed");
        require(msg.sender == joint && holders[wanted[id]] == id, "not reserved");
        isBooked[wanted[id]] = true;
        reserved--;
        booked++;
    }

    function cancelWrite(bytes32 id) public {
        require(msg.sender == joint && holders[wanted[id]] == id, "not reserved");
        delete holders[wanted[id]];
        reserved--;
    }
}
