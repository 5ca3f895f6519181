/**
 * Says for each state-changing function of our native and shipped contracts how the bank test calls it, or why it does not.
 * `bank.test.ts` fails for a function that is missing here, and for a seed that no longer calls its functions.
 * @module
 */

/** The names of functions, separated by spaces, by their contract. */
type Functions = Readonly<Record<string, string>>

/** What the steps of each seed of `bank.test.ts` call directly. */
export const CALLED_IN_SEED: Readonly<Record<number, Functions>> = {
  1: { GroupMembers: 'setAccounts setMember', Messenger: 'skip' },
  8: { Balances: 'setGasPrice' },
  34: { HiddenAsset: 'createAssetV2 openAccount issue transfer collectPayments withdraw' },
  42: {
    BridgedToken: 'setPeer transfer transferAcross',
    Messenger: 'open connect setRelays send publish deliverSome acknowledgeSome',
  },
  45: {
    Balances: 'mint burn grantMinter',
    ChainGovernance: 'grantCommitteeMember grantOperator',
    CRUD: 'insert',
    TableFactory: 'createTable',
    Token: 'transfer',
  },
  1009: {
    ContractLifeCycle: 'freeze',
    HiddenAsset:
      'offer swap release announceKey tallyRecords replaceKey allowAuditor replaceAuditor requireAuditor',
    HiddenNftSale: 'sell',
    HiddenVault: 'deposit withdraw',
    Permission: 'grantWrite',
    Token: 'approve',
  },
  1026: { Documents: 'send erase acknowledge complain setRegulators setLimits waiveDelivery' },
  2079: {
    ChainGovernance: 'freezeAccount unfreezeAccount',
    ContractLifeCycle: 'unfreeze grantManager revokeManager',
    Permission: 'insert remove revokeWrite',
  },
  2171: {
    GroupMembers: 'setOwner retireAccount releaseAccount replaceMember',
    Successors: 'callAs',
    Token: 'transferFrom',
  },
}

/** The other functions, by the reason why no seed above calls them. */
export const NOT_CALLED: Readonly<Record<string, Functions>> = {
  'It has a step that only other seeds draw.': {
    Balances: 'revokeMinter',
    ChainGovernance: 'revokeCommitteeMember revokeOperator',
    Documents: 'expire',
    Messenger:
      'deliver acknowledge close pause resume replaceClient decideAnswer revokeAnswer settleRevoked',
    Receivables: 'issue confirm',
    SystemConfig: 'setValueByKey',
  },
  'Another contract calls it in a step, and only outermost calls are counted.': {
    BridgedToken: 'onMessage onAnswer onRevoked',
    ContractLifeCycle: 'renounceManagers',
    Courier: 'run',
    HiddenAsset: 'createBackedAsset settle',
    HiddenVault: 'start',
    LightClient: 'configure update',
    Messenger: 'attempt settle',
  },
  'It is a function of 2.x that moves no money of the model. Recordings of the C++ node test it.': {
    CNS: 'insert',
    Consensus: 'addSealer addObserver remove',
    CRUD: 'update remove',
    DagTransfer: 'userAdd userSave userDraw userTransfer',
    Entry: 'set',
    GasChargeManage: 'charge deduct grantCharger revokeCharger',
    KVTable: 'set',
    KVTableFactory: 'createTable',
    ParallelConfig: 'registerParallelFunctionInternal unregisterParallelFunctionInternal',
    Table: 'insert update remove',
  },
  'It belongs to version 1 of hidden assets, which no new group has.': {
    HiddenAsset: 'createAsset collect upgradeAsset upgradeGroup',
  },
  'Only agents call it, and the member test runs them.': {
    GroupMembers: 'setMandate setNodes',
  },
  'Only a group that has adopted safe_rules has tables without an owner. adopt.test.ts calls it.': {
    Permission: 'assignTable',
  },
  'The model does not know weights of votes.': {
    ChainGovernance: 'updateCommitteeMemberWeight updateThreshold',
  },
  'The model does not know these settings of a closed group.': {
    Documents: 'setRetention releaseRegulator',
    GroupMembers: 'setObserverContract',
  },
  'The steps with the third chain call it on a token that is not counted.': {
    BridgedToken: 'burn useSuccessor',
  },
  'The model has channels with fixed terms, and no allowances. The tests of the relay cover the rest.':
    {
      BridgedToken: 'approve transferFrom setLimit',
      Messenger: 'setGuardians setLimit prove proveEarlier split',
    },
  'No step sells a receivable. These functions are those of OpenZeppelin.': {
    Receivables: 'approve setApprovalForAll transferFrom safeTransferFrom',
  },
  'The service deploys this contract. The member test and the tests of the service call it.': {
    AssetLink: 'setLimit report',
    HiddenIssuer: 'issue',
    InvoiceBook: 'issue confirm share reject cancel repay repayInToken acceptRepayment',
    PublicAsset: 'issue transfer',
    RedeemableAsset: 'issue transfer redeem',
  },
  'No plan deploys this token. These functions are those of OpenZeppelin.': {
    InvoiceBook: 'approve setApprovalForAll transferFrom safeTransferFrom',
    PublicAsset: 'approve transferFrom',
    RedeemableAsset: 'approve transferFrom',
  },
  'No plan deploys this contract.': {
    HiddenRowSale: 'sell',
    JointWrite: 'add begin cancel complete onAnswer onMessage repeat resend',
    RemoteAccount: 'callAcross onAnswer onMessage setOwner setPeer',
    Swap: 'claim lock refund',
  },
}

/** Such as `Token.transfer`. */
export function namesIn(functions: Functions = {}): readonly string[] {
  return Object.entries(functions).flatMap(([contract, names]) =>
    names.split(' ').map((name) => `${contract}.${name}`),
  )
}
