import type { ErrorGuide } from '@bcos-ts/common'
import type { ResultCode } from '../native-codes.ts'

/** These codes appear in the output of a receipt with status 0, or of `call`: the transaction itself succeeded. */
function contractHelp(cause: string, where: string, remedy: string): ErrorGuide {
  return {
    cause,
    evidence: `In the output of a receipt with status 0, or of \`call\`: ${where}.`,
    remedy,
  }
}

/** Clients return these codes before they send a transaction. Nodes do not. */
function clientHelp(cause: string, remedy: string): ErrorGuide {
  return {
    cause,
    evidence:
      'In the answer of an SDK or of a console to addSealer, addObserver and removeNode; no transaction was sent.',
    remedy,
  }
}

/** Help for each result code of native contracts (protocol/system-contracts). */
export const nativeCodeGuide: Readonly<Record<keyof typeof ResultCode, ErrorGuide>> = {
  done: {
    cause: 'The call was successful.',
    evidence: 'Output 0, or the number of changed rows.',
    remedy: 'Nothing to do. 0 rows means that no row matched.',
  },
  noAuthorized: contractHelp(
    'The signer does not have the permission. The table has an access list without this account, or the action requires a committee member.',
    'any write; Consensus, SystemConfig, CNS, tables, CRUD, freezeAccount',
    '`queryByName` of Permission (0x1005) lists the accounts with the permission. The committee grants it with `insert`, or appoints operators. It takes effect in the next block.',
  ),
  tableExists: contractHelp(
    'A table of that name already exists.',
    '`createTable` of TableFactory (0x1001) and KVTableFactory (0x1010)',
    'Open it with `openTable`, or choose another name. Tables cannot be dropped.',
  ),
  tableMissing: contractHelp(
    'The table does not exist.',
    'CRUD (0x1002)',
    'Create the table first. Names are case sensitive and do not include `u_`.',
  ),
  unknownFunction: contractHelp(
    'The contract has no function with this selector.',
    'CRUD (0x1002), HelloWorld (0x5001)',
    'Use the ABI of 2.9 for this address. On chains with national cryptography, selectors are SM3 hashes.',
  ),
  invalidAddress: contractHelp(
    'An address is not hexadecimal text.',
    '`insert` of Permission (0x1005) and of CNS (0x1004)',
    'Write 40 hexadecimal digits, with or without 0x. Other lengths are accepted but match no account.',
  ),
  grantExists: contractHelp(
    'The account already has the permission.',
    '`insert` and `grantWrite` of Permission (0x1005)',
    'Nothing to do.',
  ),
  grantMissing: contractHelp(
    'The account does not have the permission that you want to revoke.',
    '`remove` and `revokeWrite` of Permission (0x1005)',
    'Check `queryByName` or `queryPermission`. Addresses are compared as lower-case text.',
  ),
  tableNameOverflow: contractHelp(
    'The name of the table, with its prefix, has more than 64 bytes.',
    '`insert` of Permission (0x1005)',
    'Correct the name. A table with such a name cannot exist.',
  ),
  contractMissing: contractHelp(
    'The address is neither a contract nor an account that has deployed one.',
    '`grantWrite` of Permission (0x1005)',
    'Check the address of the contract, and the group.',
  ),
  committeeGoverned: contractHelp(
    'The permission on `_sys_table_access_` makes an account a committee member. Only a vote of the committee can grant it.',
    '`insert` and `remove` of Permission (0x1005) with `_sys_table_access_`',
    'Use `grantCommitteeMember` of ChainGovernance (0x1008).',
  ),
  invalidNodeId: contractHelp(
    'The node id does not have 128 characters.',
    'Consensus (0x1003)',
    'Use the output of `bcos-ts node-id conf/node.crt`, or the content of `node.nodeid`.',
  ),
  lastSealer: contractHelp(
    'This is the last sealer of the group. Without it, the group would produce no more blocks.',
    '`addObserver` and `remove` of Consensus (0x1003)',
    'Add another sealer first.',
  ),
  nodeUnreachable: clientHelp(
    'The node that should become a sealer or an observer is not connected to this node.',
    'Start that node, and check that its certificate belongs to this chain. `getNodeIDList` shows the connected nodes.',
  ),
  notGroupPeer: clientHelp(
    'The node is neither a sealer nor an observer of the group, so it cannot be removed.',
    'Check `getGroupPeers`. Node ids have 128 hexadecimal digits.',
  ),
  alreadySealer: clientHelp('The node is already a sealer.', 'Nothing to do.'),
  alreadyObserver: clientHelp('The node is already an observer.', 'Nothing to do.'),
  nameAndVersionExist: contractHelp(
    'The name already has this version. Its address cannot be changed.',
    '`insert` of CNS (0x1004)',
    'Register a new version.',
  ),
  versionOverflow: contractHelp(
    'The version has more than 128 bytes.',
    '`insert` of CNS (0x1004)',
    'Use a shorter version.',
  ),
  invalidConfigValue: contractHelp(
    'The parameter does not exist, or its value is outside of its range: tx_count_limit from 1, tx_gas_limit from 100000, consensus_timeout from 3, rpbft_epoch_block_num from 2, enable_charge_mgr `on` or `off`.',
    '`setValueByKey` of SystemConfig (0x1000)',
    'Correct the key or the value. Values are decimal text without spaces.',
  ),
  invalidUserName: contractHelp(
    'The name of a user is empty.',
    'DagTransfer (0x5002)',
    'Use a name.',
  ),
  invalidAmount: contractHelp(
    'The amount is zero.',
    'DagTransfer (0x5002)',
    'Use an amount of 1 or more.',
  ),
  userMissing: contractHelp(
    'The user does not exist.',
    'DagTransfer (0x5002)',
    'Add the user with `userAdd` or `userSave`.',
  ),
  userExists: contractHelp(
    'The user already exists.',
    '`userAdd` of DagTransfer (0x5002)',
    'Use `userSave` to add to the balance.',
  ),
  insufficientBalance: contractHelp(
    'The balance is smaller than the amount.',
    '`userDraw` and `userTransfer` of DagTransfer (0x5002)',
    'Check the balance with `userBalance`.',
  ),
  balanceOverflow: contractHelp(
    'The balance would reach 2^256.',
    '`userSave` and `userTransfer` of DagTransfer (0x5002)',
    'Save a smaller amount.',
  ),
  transferTableMissing: contractHelp(
    'The table of balances cannot be opened. Nodes of this release create it when it is missing and never return this code.',
    'DagTransfer (0x5002), older nodes',
    'Ask the node for its version with `getClientVersion`.',
  ),
  invalidEntryJson: contractHelp(
    'The entry is not valid JSON.',
    '`insert` and `update` of CRUD (0x1002)',
    'Write an object: `{"field":"value"}`.',
  ),
  invalidConditionJson: contractHelp(
    'The condition is not valid JSON.',
    '`select`, `update` and `remove` of CRUD (0x1002)',
    'Write a condition such as `{"field":{"eq":"value"}}`, or `{}` for none.',
  ),
  undefinedConditionOperation: contractHelp(
    'A condition uses an unknown operator.',
    '`select`, `update` and `remove` of CRUD (0x1002)',
    'Use eq, ne, gt, ge, lt, le or limit.',
  ),
  keyInUpdate: contractHelp(
    'The update contains the key field. The key of a row cannot change.',
    '`update` of CRUD (0x1002)',
    'Remove the key field from the update. To change a key, insert a new row and remove the old one.',
  ),
  invalidCiphers: contractHelp(
    'The texts are not Paillier ciphertexts of the same key.',
    '`paillierAdd` of Paillier (0x5003)',
    'Encrypt both numbers with the same public key.',
  ),
  groupSignatureFailed: contractHelp(
    'The group signature cannot be checked.',
    '`groupSigVerify` of GroupSig (0x5004)',
    'Compare the parameters of the group with those that the signature was made for.',
  ),
  ringSignatureFailed: contractHelp(
    'The ring signature cannot be checked.',
    '`ringSigVerify` of RingSig (0x5005)',
    'Compare the parameters of the ring with those that the signature was made for.',
  ),
  contractFrozen: contractHelp(
    'The contract is frozen already.',
    '`freeze` of ContractLifeCycle (0x1007)',
    'Nothing; `getStatus` shows it.',
  ),
  contractAvailable: contractHelp(
    'The contract is not frozen.',
    '`unfreeze` of ContractLifeCycle (0x1007)',
    'Nothing to do.',
  ),
  managerExists: contractHelp(
    'The account is a manager of the contract already.',
    '`grantManager` of ContractLifeCycle (0x1007)',
    'Nothing; `listManager` shows all.',
  ),
  notContract: contractHelp(
    'The address is an account, not a contract.',
    'ContractLifeCycle (0x1007)',
    'Use the address of a contract. To freeze an account, use `freezeAccount` of ChainGovernance (0x1008).',
  ),
  contractTableMissing: contractHelp(
    'There is no contract at this address.',
    'ContractLifeCycle (0x1007)',
    'Check the address, and the group.',
  ),
  notManager: contractHelp(
    'The signer is neither a manager of the contract nor a member of the committee.',
    'ContractLifeCycle (0x1007)',
    'Sign with an account that `listManager` shows: the deployer or an account that a manager added.',
  ),
  managerMissing: contractHelp(
    'The account is not a manager of the contract.',
    '`revokeManager` of ContractLifeCycle (0x1007)',
    'Check `listManager`.',
  ),
  lastManager: contractHelp(
    'This is the last manager of the contract.',
    '`revokeManager` of ContractLifeCycle (0x1007)',
    'Add another manager first.',
  ),
  memberExists: contractHelp(
    'The account is already a committee member.',
    '`grantCommitteeMember` of ChainGovernance (0x1008)',
    'Nothing to do. `listCommitteeMembers` shows all members.',
  ),
  memberMissing: contractHelp(
    'The account is not a committee member.',
    '`revokeCommitteeMember`, `updateCommitteeMemberWeight` and `queryCommitteeMemberWeight` of ChainGovernance (0x1008)',
    'Check `listCommitteeMembers`.',
  ),
  notMember: contractHelp(
    'The signer is not a committee member and cannot vote.',
    'votes and operators of ChainGovernance (0x1008)',
    'Sign with the account of a committee member.',
  ),
  invalidThreshold: contractHelp(
    'The threshold is not from 0 to 99 percent.',
    '`updateThreshold` of ChainGovernance (0x1008)',
    'Use a whole number. A vote needs more than this percentage of all weights.',
  ),
  operatorAsMember: contractHelp(
    'The account is an operator, or has one of the two permissions of an operator. An account cannot have both roles.',
    '`grantCommitteeMember` of ChainGovernance (0x1008)',
    'Call `revokeOperator` first, or choose another account.',
  ),
  memberAsOperator: contractHelp(
    'The account is a committee member. An account cannot have both roles.',
    '`grantOperator` of ChainGovernance (0x1008); `insert` of Permission (0x1005) with `_sys_tables_` or `_sys_cns_`',
    'Choose another account.',
  ),
  operatorExists: contractHelp(
    'The account is already an operator.',
    '`grantOperator` of ChainGovernance (0x1008)',
    'Nothing to do. `listOperators` shows all operators.',
  ),
  operatorMissing: contractHelp(
    'The account is not an operator.',
    '`revokeOperator` of ChainGovernance (0x1008)',
    'Check `listOperators`.',
  ),
  accountMissing: contractHelp(
    'The account does not exist on the chain, because it never deployed a contract and never received gas. Such accounts cannot be frozen.',
    'account functions of ChainGovernance (0x1008); `queryRemainGas` of GasChargeManage (0x1009)',
    'Check the address.',
  ),
  notAccount: contractHelp(
    'The address is a contract.',
    'account functions of ChainGovernance (0x1008); GasChargeManage (0x1009)',
    'To freeze a contract, use ContractLifeCycle (0x1007).',
  ),
  accountAvailable: contractHelp(
    'The account is not frozen.',
    '`unfreezeAccount` of ChainGovernance (0x1008)',
    'Nothing to do.',
  ),
  accountFrozen: contractHelp(
    'The account is frozen.',
    '`freezeAccount` of ChainGovernance (0x1008); GasChargeManage (0x1009)',
    'Nothing to do, or call `unfreezeAccount` first.',
  ),
  unchangedValue: contractHelp(
    'The weight or the threshold already has this value.',
    '`updateCommitteeMemberWeight` and `updateThreshold` of ChainGovernance (0x1008)',
    'Nothing to do.',
  ),
  notCharger: contractHelp(
    'The signer is not on the list of chargers.',
    '`charge` and `deduct` of GasChargeManage (0x1009)',
    'A committee member must call `grantCharger`. It takes effect in the next block.',
  ),
  zeroGas: contractHelp(
    'The amount of gas is zero.',
    '`charge` and `deduct` of GasChargeManage (0x1009)',
    'Use an amount of 1 or more.',
  ),
  gasOverflow: contractHelp(
    'The account would have 2^256 gas or more.',
    '`charge` of GasChargeManage (0x1009)',
    'Charge less.',
  ),
  notEnoughGas: contractHelp(
    'The account has less gas than you want to deduct.',
    '`deduct` of GasChargeManage (0x1009)',
    'Check the remaining gas with `queryRemainGas`.',
  ),
  grantChargerDenied: contractHelp(
    'The signer is not a committee member.',
    '`grantCharger` of GasChargeManage (0x1009)',
    'Sign with the account of a committee member.',
  ),
  revokeChargerDenied: contractHelp(
    'The signer is not a committee member.',
    '`revokeCharger` of GasChargeManage (0x1009)',
    'Sign with the account of a committee member.',
  ),
  chargerExists: contractHelp(
    'The account is already a charger.',
    '`grantCharger` of GasChargeManage (0x1009)',
    'Nothing to do. `listChargers` shows all chargers.',
  ),
  chargerMissing: contractHelp(
    'The account is not a charger.',
    '`revokeCharger` of GasChargeManage (0x1009)',
    'Check `listChargers`.',
  ),
  undefinedGasFunction: contractHelp(
    'GasChargeManage has no function with this selector.',
    'GasChargeManage (0x1009)',
    'Use the ABI of 2.9.',
  ),
  voteCounted: contractHelp(
    'The group is closed, so the call is a vote. It is stored, and the decision needs more votes.',
    'functions that change settings, permissions, frozen states or members of a closed group',
    'In an alliance, the other sealers find it with "bcos-ts approve". Elsewhere they send the same call. The last vote carries it out. A vote counts for seven days, or for 10,000 blocks in a group without `safe_rules_2`.',
  ),
  voteRepeated: contractHelp(
    'The group is closed, and the member of the signer has voted for this call already.',
    'functions that change settings, permissions, frozen states or members of a closed group',
    'Ask other sealers to run "bcos-ts approve", or to send the same call.',
  ),
}
