// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.0;

// Many functions that return int256 report a failure as a negative number, and do not revert. Check the result.
// Native contracts take no value, and do not exist in the local EVMs of Hardhat and Foundry.

/// Mints and burns the money of a group with the extension ethereum, and sets the price of gas. At address 0x4003.
interface IBalances {
    event Minted(address indexed minter, address indexed to, uint256 amount);
    event Burnt(address indexed from, uint256 amount);
    event MinterGranted(address indexed account);
    event MinterRevoked(address indexed account);
    event GasPriceChanged(uint256 price);
    // For: minters.
    function mint(address to, uint256 amount) external;
    function burn(uint256 amount) external;
    function totalSupply() external view returns (uint256);
    // For: committee members, by vote. The result is 1 when the vote has passed, and 0 before.
    function grantMinter(address account) external returns (int256);
    // For: committee members, by vote. The result is 1 when the vote has passed, and 0 before.
    function revokeMinter(address account) external returns (int256);
    function listMinters() external view returns (address[] memory);
    // For: committee members, by vote. The result is 1 when the vote has passed, and 0 before.
    function setGasPrice(uint256 price) external returns (int256);
    function gasPrice() external view returns (uint256);
}

/// The members of a closed group, and the accounts that may write. At address 0x4010.
interface IGroupMembers {
    function describe() external view returns (string memory);
    // For: the own accounts of the sealers, by vote.
    function setMember(address member, string memory role, string memory nodeId) external returns (int256);
    // For: the own accounts of the sealers, by vote.
    function setObserverContract(address contractAddress) external returns (int256);
    // For: the own account of a sealer or a writer.
    function setAccounts(string memory accounts, string memory right) external returns (int256);
    function rightsOf(address account) external view returns (string memory);
    function listAccounts(address member, uint256 from) external view returns (string memory);
    // For: an account that the member has registered first.
    function setOwner(address member) external returns (int256);
    // For: the own account of the owner; without an owner, the own accounts of the sealers, by vote.
    function retireAccount(address account, address successor) external returns (int256);
    // For: the own accounts of the sealers, by vote.
    function releaseAccount(address account) external returns (int256);
    // For: the own accounts of the sealers, by vote.
    function replaceMember(address former, address member) external returns (int256);
    function ownerOf(address account) external view returns (address owner, bool isRetired, address successor);
    function replacedMembers() external view returns (string memory);
    // For: the own account of its member; for a later or another one, those of the sealers, by vote.
    function setMandate(string memory mandate, bytes memory signature, bytes memory consent) external returns (int256);
    // For: the own account of its member; otherwise those of the sealers, by vote.
    function setNodes(string memory list, bytes memory signature) external returns (int256);
    function mandates() external view returns (string memory);
    function nodeLists() external view returns (string memory);
}

/// The hashes, parties and receipts of documents, whose content is not on the chain. At address 0x4011.
interface IDocuments {
    event DocumentSent(bytes32 indexed id, address indexed member);
    event DocumentReceived(bytes32 indexed id, address indexed member);
    event DocumentMissing(bytes32 indexed id, address indexed member);
    event DocumentWrong(bytes32 indexed id, address indexed member);
    event DocumentErased(bytes32 indexed id, address indexed member);
    event DocumentChanged(bytes32 indexed id, address indexed member);
    // For: an account of the sending member.
    function send(address sender, bytes32 hash, uint256 space, string memory recipients, uint256 period) external returns (int256);
    // For: an account of the sending member.
    function erase(bytes32 id) external returns (int256);
    // For: the node key of a recipient.
    function acknowledge(bytes32 id) external returns (int256);
    // For: the node key of a recipient.
    function complain(bytes32 id, address wrongFrom) external returns (int256);
    // For: the node key of a member.
    function expire(bytes32 id) external returns (int256);
    // For: the sealers, by vote.
    function setRegulators(string memory members) external returns (int256);
    // For: the sealers, by vote.
    function setLimits(uint256 quotaBytes, uint256 keepSeconds) external returns (int256);
    function regulators() external view returns (string memory);
    function limits() external view returns (string memory);
    function usedBy(address member) external view returns (uint256);
    function count() external view returns (uint256);
    function list(uint256 from, uint256 count) external view returns (string memory);
    function get(bytes32 id) external view returns (string memory);
    function hasReceived(bytes32 id, address member) external view returns (bool);
    // For: the sealers, by vote.
    function setRetention(uint256 retainedBytes, uint256 retainedSeconds) external returns (int256);
    // For: the sealers, by vote.
    function releaseRegulator(address member) external returns (int256);
    // For: the sealers, by vote.
    function waiveDelivery(bytes32 id) external returns (int256);
    function retention() external view returns (string memory);
    function retainedOf(address member) external view returns (uint256);
}

/// Lets the successor of a retired account call in its name. At address 0x4012.
interface ISuccessors {
    event CalledAs(address indexed account, address indexed successor);
    // For: the successor of the account, in a transaction of its own.
    function callAs(address account, address to, uint256 value, bytes memory data) external;
    function actingAccount(address account) external view returns (address);
}

/// Parameters that all nodes of a chain share. At address 0x1000.
interface ISystemConfig {
    // For: access list of _sys_config_.
    function setValueByKey(string memory key, string memory value) external returns (int256);
}

/// Opens and creates tables of applications. At address 0x1001.
interface ITableFactory {
    function openTable(string memory name) external view returns (address);
    // For: access list of the calling contract, then of _sys_tables_.
    function createTable(string memory name, string memory keyField, string memory valueFields) external returns (int256);
}

/// Rows of user tables, with entries and conditions as JSON text. At address 0x1002.
interface ICRUD {
    // For: access list of the table.
    function insert(string memory table, string memory key, string memory entry, string memory ignored) external returns (int256);
    // For: access list of the table.
    function update(string memory table, string memory key, string memory entry, string memory condition, string memory ignored) external returns (int256);
    // For: access list of the table.
    function remove(string memory table, string memory key, string memory condition, string memory ignored) external returns (int256);
    function select(string memory table, string memory key, string memory condition, string memory ignored) external view returns (string memory rows);
    function desc(string memory table) external view returns (string memory keyField, string memory valueFields);
}

/// Which nodes seal and which only observe. At address 0x1003.
interface IConsensus {
    // For: access list of _sys_consensus_.
    function addSealer(string memory nodeId) external returns (int256);
    // For: access list of _sys_consensus_.
    function addObserver(string memory nodeId) external returns (int256);
    // For: access list of _sys_consensus_.
    function remove(string memory nodeId) external returns (int256);
}

/// Contracts by name and version. At address 0x1004.
interface ICNS {
    // For: access list of _sys_cns_.
    function insert(string memory name, string memory version, string memory contractAddress, string memory abi) external returns (int256);
    function selectByName(string memory name) external view returns (string memory json);
    function selectByNameAndVersion(string memory name, string memory version) external view returns (string memory json);
    function getContractAddress(string memory name, string memory version) external view returns (address);
}

/// Who may write which table. At address 0x1005.
interface IPermission {
    // For: access list of _sys_table_access_.
    function insert(string memory tableName, string memory account) external returns (int256);
    // For: access list of _sys_table_access_.
    function remove(string memory tableName, string memory account) external returns (int256);
    function queryByName(string memory tableName) external view returns (string memory json);
    // For: a manager of the contract.
    function grantWrite(address contractAddress, address user) external returns (int256);
    // For: a manager of the contract.
    function revokeWrite(address contractAddress, address user) external returns (int256);
    function queryPermission(address contractAddress) external view returns (string memory json);
    // For: a member of the committee.
    function assignTable(string memory tableName, address owner) external returns (int256);
}

/// By which of its parameters calls of a contract function conflict. At address 0x1006.
interface IParallelConfig {
    // For: the contract or its managers; without the extension safe_rules, anybody.
    function registerParallelFunctionInternal(address contractAddress, string memory signature, uint256 criticalSize) external returns (uint256);
    // For: the contract or its managers; without the extension safe_rules, anybody.
    function unregisterParallelFunctionInternal(address contractAddress, string memory signature) external returns (uint256);
}

/// Contracts frozen and unfrozen, and those who may do it. At address 0x1007.
interface IContractLifeCycle {
    // For: a manager of the contract, or a member of the committee.
    function freeze(address contractAddress) external returns (int256);
    // For: a manager of the contract, or a member of the committee.
    function unfreeze(address contractAddress) external returns (int256);
    // For: a manager of the contract, or a member of the committee.
    function grantManager(address contractAddress, address user) external returns (int256);
    // For: a manager of the contract, or a member of the committee.
    function revokeManager(address contractAddress, address user) external returns (int256);
    // For: the constructor of a contract.
    function renounceManagers() external;
    function getStatus(address contractAddress) external view returns (int256, string memory);
    function listManager(address contractAddress) external view returns (int256, address[] memory);
}

/// A committee that votes on its members, and names operators. At address 0x1008.
interface IChainGovernance {
    // For: committee members, by vote; without a committee the owner, or anybody in a group without safe_rules.
    function grantCommitteeMember(address user) external returns (int256);
    // For: committee members, by vote.
    function revokeCommitteeMember(address user) external returns (int256);
    // For: committee members, by vote.
    function updateCommitteeMemberWeight(address user, int256 weight) external returns (int256);
    // For: committee members, by vote.
    function updateThreshold(int256 percent) external returns (int256);
    function queryThreshold() external view returns (int256 percent);
    function queryCommitteeMemberWeight(address user) external view returns (bool, int256);
    function queryVotesOfMember(address user) external view returns (string memory json);
    function queryVotesOfThreshold() external view returns (string memory json);
    function listCommitteeMembers() external view returns (string memory json);
    // For: a committee member.
    function grantOperator(address user) external returns (int256);
    // For: a committee member.
    function revokeOperator(address user) external returns (int256);
    function listOperators() external view returns (string memory json);
    // For: a committee member.
    function freezeAccount(address account) external returns (int256);
    // For: a committee member.
    function unfreezeAccount(address account) external returns (int256);
    function getAccountStatus(address account) external view returns (string memory);
}

/// Gas given to accounts, by chargers whom the committee names. At address 0x1009.
interface IGasChargeManage {
    // For: chargers.
    function charge(address account, uint256 amount) external returns (int256, uint256);
    // For: chargers.
    function deduct(address account, uint256 amount) external returns (int256, uint256);
    function queryRemainGas(address account) external view returns (int256, uint256);
    // For: committee members.
    function grantCharger(address account) external returns (int256);
    // For: committee members.
    function revokeCharger(address account) external returns (int256);
    function listChargers() external view returns (address[] memory);
}

/// Opens and creates tables that keep one row for each key. At address 0x1010.
interface IKVTableFactory {
    function openTable(string memory name) external view returns (address);
    // For: access list of the calling contract, then of _sys_tables_.
    function createTable(string memory name, string memory keyField, string memory valueFields) external returns (int256);
}

/// Balances by name, whose transfers run side by side. At address 0x5002.
interface IDagTransfer {
    // For: access list of u_dag_transfer.
    function userAdd(string memory user, uint256 balance) external returns (uint256);
    // For: access list of u_dag_transfer.
    function userSave(string memory user, uint256 amount) external returns (uint256);
    // For: access list of u_dag_transfer.
    function userDraw(string memory user, uint256 amount) external returns (uint256);
    // For: access list of u_dag_transfer.
    function userTransfer(string memory from, string memory to, uint256 amount) external returns (uint256);
    function userBalance(string memory user) external view returns (uint256 code, uint256 balance);
}

/// Hashes and checks of either suite, on every chain. At address 0x5006.
interface ICrypto {
    function sm3(bytes memory data) external view returns (bytes32);
    function keccak256Hash(bytes memory data) external view returns (bytes32);
    function sm2Verify(bytes32 message, bytes memory publicKey, bytes32 r, bytes32 s) external view returns (bool, address);
    function curve25519VRFVerify(string memory input, string memory publicKey, string memory proof) external view returns (bool, uint256);
}

/// Adds encrypted numbers. At address 0x5003.
interface IPaillier {
    function paillierAdd(string memory cipher1, string memory cipher2) external view returns (string memory);
}

/// Verifies group signatures: 1 is valid, 0 is invalid, a negative number is an error code. At address 0x5004.
interface IGroupSig {
    function groupSigVerify(string memory signature, string memory message, string memory gpkInfo, string memory paramInfo) external view returns (int256);
}

/// Verifies ring signatures: 1 is valid, 0 is invalid, a negative number is an error code. At address 0x5005.
interface IRingSig {
    function ringSigVerify(string memory signature, string memory message, string memory paramInfo) external view returns (int256);
}

/// Verifies transfers with hidden amounts, and signatures of hidden members of a ring. At address 0x4001.
interface IHiddenTransfers {
    function verifyTransfer(bytes memory context, bytes memory statement, bytes memory proof) external view returns (bool isValid, bytes memory balance, bytes memory credit);
    function addEncrypted(bytes memory first, bytes memory second) external view returns (bytes memory);
    function addCredit(bytes memory balance, bytes memory credit) external view returns (bytes memory);
    function publicCredit(uint256 amount) external view returns (bytes memory);
    function verifyRingSignature(bytes memory scope, bytes memory ring, bytes memory message, bytes memory tag, bytes memory signature) external view returns (bool);
}

/// Assets with encrypted balances and payments, and an auditor as an option. At address 0x4002.
interface IHiddenAsset {
    event HiddenTransfer(address indexed from, address indexed to, string asset, bytes32 memo, uint256 amount);
    event HiddenSettlement(bytes32 indexed offer, address indexed from, address indexed to, string asset, bytes amounts);
    event HiddenPayment(string asset, address from, address to, bytes32 memo, bytes32 offer, bytes keys, bytes amounts);
    function createAsset(string memory asset, bytes memory auditor) external;
    // For: owner of the account.
    function openAccount(string memory asset, address owner, bytes memory viewingKey) external;
    // For: issuer of the asset.
    function issue(string memory asset, address to, uint256 amount) external;
    // For: owner of the account.
    function transfer(string memory asset, address from, address to, bytes32 memo, bytes memory amounts, bytes memory proof, bytes memory note) external;
    // For: owner of the account.
    function collect(string memory asset, address owner, uint256 payments, bytes memory note) external;
    // For: owner of the account.
    function withdraw(string memory asset, address from, uint256 amount, bytes memory amounts, bytes memory proof, bytes memory note) external;
    function assetOf(string memory asset) external view returns (address issuer, bytes memory auditor, uint256 supply);
    function accountOf(string memory asset, address owner) external view returns (bytes memory viewingKey, bytes memory balance, bytes memory pending, uint256 payments, uint256 counter, bytes memory note);
    function createAssetV2(string memory asset, bytes memory auditor) external;
    // For: owner of the account.
    function collectPayments(string memory asset, address owner, uint256 counter, uint256 payments, bytes memory note) external;
    // For: issuer of the asset.
    function upgradeAsset(string memory asset) external;
    // For: access list of _sys_config_.
    function upgradeGroup() external;
    function versionOf(string memory asset) external view returns (uint256 version, uint256 since);
    function holderCount(string memory asset) external view returns (uint256 count, uint256 lastBlock);
    function holderAt(string memory asset, uint256 index) external view returns (address);
    function recordCount(string memory asset, address owner) external view returns (uint256 count, uint256 payments);
    function recordAt(string memory asset, address owner, uint256 index) external view returns (uint256 blockNumber, address from, address to, bytes32 memo, uint256 amount, bytes memory amounts);
    function payerOf(string memory asset, address to, bytes32 invoice) external view returns (address);
    // For: HiddenVault.
    function createBackedAsset(string memory asset, bytes memory auditor, address token, uint256 unit, address maker, address manager) external;
    function backingOf(string memory asset) external view returns (address vault, address token, uint256 unit);
    // For: owner of the account.
    function offer(string memory asset, address from, address to, bytes32 memo, bytes memory amounts, bytes memory proof, bytes memory note, bytes memory terms) external;
    // For: contract that the offer names.
    function settle(bytes32 id, bytes memory input) external returns (string memory asset, address from, address to, bytes32 invoice);
    // For: receiver of the offer.
    function swap(string memory asset, address from, address to, bytes32 invoice, bytes memory amounts, bytes memory proof, bytes memory note, bytes32 id) external;
    // For: receiver of the offer; anyone when it has expired or is void.
    function release(bytes32 id) external;
    function offerOf(bytes32 id) external view returns (string memory state, string memory asset, address to, bytes32 memo, bytes memory statement, bytes memory terms, uint256 blockNumber, uint256 endBlock);
    // For: owner of the account.
    function announceKey(string memory asset, address owner, bytes memory viewingKey) external;
    // For: owner of the account.
    function tallyRecords(string memory asset, address owner) external;
    // For: owner of the account.
    function replaceKey(string memory asset, address owner, bytes memory balance, bytes memory link, bytes memory proof, bytes memory note) external;
    // For: the committee or the sealers, by vote; without the extension ownership, the access list of _sys_config_.
    function allowAuditor(string memory asset, bytes memory auditor) external returns (int256 code);
    // For: two of: creator of the asset, old key, group.
    function replaceAuditor(string memory asset, bytes memory auditor, bytes memory link, bytes memory proof) external;
    function standingOf(string memory asset, address owner) external view returns (uint256 offers, bytes memory openOffers, uint256 keyChanges, bytes memory nextKey, uint256 tallied, bytes memory tally);
    function offerAt(string memory asset, address owner, uint256 index) external view returns (bytes32 id);
    function keyChangeAt(string memory asset, address owner, uint256 index) external view returns (uint256 blockNumber, bytes memory oldKey, bytes memory newKey, bytes memory link);
    function paymentAt(string memory asset, address owner, uint256 index) external view returns (uint256 blockNumber, address from, address to, bytes32 memo, uint256 amount, bytes memory amounts, bytes memory keys, bytes32 offerId);
    // For: the committee or the sealers, by vote.
    function requireAuditor(bytes memory keys) external returns (int256 code);
    function requiredAuditors() external view returns (bytes memory keys);
    function assetCount(address owner) external view returns (uint256);
    function assetAt(address owner, uint256 index) external view returns (string memory);
}

/// An open table; several rows may share a key.
interface ITable {
    function select(string memory key, address condition) external view returns (address);
    // For: access list of the calling contract, then of the table.
    function insert(string memory key, address entry) external returns (int256);
    // For: access list of the calling contract, then of the table.
    function update(string memory key, address entry, address condition) external returns (int256);
    // For: access list of the calling contract, then of the table.
    function remove(string memory key, address condition) external returns (int256);
    function newEntry() external view returns (address);
    function newCondition() external view returns (address);
}

/// An open table used with one row for each key.
interface IKVTable {
    function get(string memory key) external view returns (bool found, address entry);
    // For: access list of the calling contract, then of the table.
    function set(string memory key, address entry) external returns (int256);
    function newEntry() external view returns (address);
}

/// A row of a table, or one to be.
interface IEntry {
    function getInt(string memory field) external view returns (int256);
    function getUInt(string memory field) external view returns (uint256);
    function getAddress(string memory field) external view returns (address);
    function getBytes64(string memory field) external view returns (bytes32 first, bytes32 second);
    function getBytes32(string memory field) external view returns (bytes32);
    function getString(string memory field) external view returns (string memory);
    function set(string memory field, int256 value) external;
    function set(string memory field, uint256 value) external;
    function set(string memory field, string memory value) external;
    function set(string memory field, address value) external;
}

/// The rows that a selection found.
interface IEntries {
    function get(int256 index) external view returns (address);
    function size() external view returns (int256);
}

/// Which rows a selection, update or removal is about.
interface ICondition {
    function EQ(string memory field, int256 value) external view;
    function EQ(string memory field, string memory value) external view;
    function EQ(string memory field, address value) external view;
    function NE(string memory field, int256 value) external view;
    function NE(string memory field, string memory value) external view;
    function GT(string memory field, int256 value) external view;
    function GE(string memory field, int256 value) external view;
    function LT(string memory field, int256 value) external view;
    function LE(string memory field, int256 value) external view;
    function limit(int256 count) external view;
    function limit(int256 offset, int256 count) external view;
}
