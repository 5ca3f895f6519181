// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

/// The promise of an issuer to pay in another group what its account gets in this one, and its report on each such transfer.
/// It holds no money.
contract AssetLink {
    enum State { Waiting, Delivered, Returned }

    struct Report {
        State state;
        uint64 blockNumber;
        /// The hash of the transaction that has delivered or returned the money.
        bytes32 payment;
    }

    address public immutable account = msg.sender;
    string private asset;
    uint32 private otherGroup;
    string private otherGroupName;
    string private otherAsset;
    /// What the issuer pays on one day, in the smallest unit.
    uint256 private limit;
    /// A closed link never opens again.
    uint64 private closedInBlock;
    /// By the hash of the transaction that has paid the account.
    mapping(bytes32 => Report) public reports;

    /// Any contract can log these events, so readers check the code that has created it.
    event AssetLinked();
    event TransferEnded(bytes32 indexed transfer, address indexed payer);

    constructor(string memory ownAsset, uint32 group, string memory groupName, string memory assetThere, uint256 perDay) {
        (bool isDone, ) = address(0x1007).call(abi.encodeWithSignature("renounceManagers()"));
        require(isDone, "the contract cannot give up its managers");
        asset = ownAsset;
        otherGroup = group;
        otherGroupName = groupName;
        otherAsset = assetThere;
        limit = perDay;
        emit AssetLinked();
    }

    modifier onlyAccount() {
        require(msg.sender == account, "only the account of the link can do this");
        _;
    }

    function terms() external view returns (string memory, uint32, string memory, string memory, uint256, uint64) {
        return (asset, otherGroup, otherGroupName, otherAsset, limit, closedInBlock);
    }

    /// A limit of 0 closes the link.
    function setLimit(uint256 perDay) external onlyAccount {
        require(closedInBlock == 0, "the link is closed");
        limit = perDay;
        if (perDay == 0) closedInBlock = uint64(block.number);
    }

    /// The first report on a transfer stays, so a call can be repeated.
    function report(bytes32[] calldata transfers, address[] calldata payers, State[] calldata states, bytes32[] calldata payments)
        external
        onlyAccount
    {
        for (uint256 i = 0; i < transfers.length; i++) {
            if (states[i] == State.Waiting || reports[transfers[i]].state != State.Waiting) continue;
            reports[transfers[i]] = Report(states[i], uint64(block.number), payments[i]);
            emit TransferEnded(transfers[i], payers[i]);
        }
    }
}
