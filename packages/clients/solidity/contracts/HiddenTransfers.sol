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
    // For: HiddenVault.
    function createBackedAsset(string memory asset, bytes memory auditor, address token, uint256 unit, address maker, address manager) public {}
    function backingOf(string memory asset) public view returns (address vault, address token, uint256 unit) {}
    // For: owner of the account.
    function offer(string memory asset, address from, address to, bytes32 memo, bytes memory amounts, bytes memory proof, bytes memory note, bytes memory terms) public {}
    // For: contract that the offer names.
    function settle(bytes32 id, bytes memory input) public returns (string memory asset, address from, address to, bytes32 invoice) {}
    // For: receiver of the offer.
    function swap(string memory asset, address from, address to, bytes32 invoice, bytes memory amounts, bytes memory proof, bytes memory note, bytes32 id) public {}
    // For: receiver of the offer; anyone when it has expired or is void.
    function release(bytes32 id) public {}
    function offerOf(bytes32 id) public view returns (string memory state, string memory asset, address to, bytes32 memo, bytes memory statement, bytes memory terms, uint256 blockNumber, uint256 endBlock) {}
    // For: owner of the account.
    function announceKey(string memory asset, address owner, bytes memory viewingKey) public {}
    // For: owner of the account.
    function tallyRecords(string memory asset, address owner) public {}
    // For: owner of the account.
    function replaceKey(string memory asset, address owner, bytes memory balance, bytes memory link, bytes memory proof, bytes memory note) public {}
    // For: the committee or the sealers, by vote; without the extension ownership, the access list of _sys_config_.
    function allowAuditor(string memory asset, bytes memory auditor) public returns (int256 code) {}
    // For: two of: creator of the asset, old key, group.
    function replaceAuditor(string memory asset, bytes memory auditor, bytes memory link, bytes memory proof) public {}
    function standingOf(string memory asset, address owner) public view returns (uint256 offers, bytes memory openOffers, uint256 keyChanges, bytes memory nextKey, uint256 tallied, bytes memory tally) {}
    function offerAt(string memory asset, address owner, uint256 index) public view returns (bytes32 id) {}
    function keyChangeAt(string memory asset, address owner, uint256 index) public view returns (uint256 blockNumber, bytes memory oldKey, bytes memory newKey, bytes memory link) {}
    function paymentAt(string memory asset, address owner, uint256 index) public view returns (uint256 blockNumber, address from, address to, bytes32 memo, uint256 amount, bytes memory amounts, bytes memory keys, bytes32 offerId) {}
    // For: the committee or the sealers, by vote.
    function requireAuditor(bytes memory keys) public returns (int256 code) {}
    function requiredAuditors() public view returns (bytes memory keys) {}
    function assetCount(address owner) public view returns (uint256) {}
    function assetAt(address owner, uint256 index) public view returns (string memory) {}
}
