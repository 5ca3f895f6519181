// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.4.24 <0.9.0;

/// Verifies transfers with hidden amounts, and signatures of hidden members of a ring. At address 0x4001.
contract HiddenTransfers {
    function verifyTransfer(bytes memory context, bytes memory statement, bytes memory proof) public view returns (bool isValid, bytes memory balance, bytes memory credit) {}
    function addEncrypted(bytes memory first, bytes memory second) public view returns (bytes memory) {}
    function addCredit(bytes memory balance, bytes memory credit) public view returns (bytes memory) {}
    function publicCredit(uint256 amount) public view returns (bytes memory) {}
    function verifyRingSignature(bytes memory scope, bytes memory ring, bytes memory message, bytes memory tag, bytes memory signature) public view returns (bool) {}
}

/// Assets with encrypted balances and payments, and an auditor as an option. At address 0x4002.
contract HiddenAsset {
    function createAsset(string memory asset, bytes memory auditor) public {}
    // For: owner of the account.
    function openAccount(string memory asset, address owner, bytes memory viewingKey) public {}
    // For: issuer of the asset.
    function issue(string memory asset, address to, uint256 amount) public {}
    // For: owner of the account.
    function transfer(string memory asset, address from, address to, bytes32 memo, bytes memory amounts, bytes memory proof, bytes memory note) public {}
    // For: owner of the account.
    function collect(string memory asset, address owner, uint256 payments, bytes memory note) public {}
    // For: owner of the account.
    function withdraw(string memory asset, address from, uint256 amount, bytes memory amounts, bytes memory proof, bytes memory note) public {}
    function assetOf(string memory asset) public view returns (address issuer, bytes memory auditor, uint256 supply) {}
    function accountOf(string memory asset, address owner) public view returns (bytes memory viewingKey, bytes memory balance, bytes memory pending, uint256 payments, uint256 counter, bytes memory note) {}
    function createAssetV2(string memory asset, bytes memory auditor) public {}
    // For: owner of the account.
    function collectPayments(string memory asset, address owner, uint256 counter, uint256 payments, bytes memory note) public {}
    // For: issuer of the asset.
    function upgradeAsset(string memory asset) public {}
    // For: access list of _sys_config_.
    function upgradeGroup() public {}
    function versionOf(string memory asset) public view returns (uint256 version, uint256 since) {}
    function holderCount(string memory asset) public view returns (uint256 count, uint256 lastBlock) {}
    function holderAt(string memory asset, uint256 index) public view returns (address) {}
    function recordCount(string memory asset, address owner) public view returns (uint256 count, uint256 payments) {}
    function recordAt(string memory asset, address owner, uint256 index) public view returns (uint256 blockNumber, address from, address to, bytes32 memo, uint256 amount, bytes memory amounts) {}
    function payerOf(string memory asset, address to, bytes32 invoice) public view returns (address) {}
}
