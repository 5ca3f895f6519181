import type { PhraseName } from '@bcos-ts/alliance/internal'
import type { ExtensionName } from '@bcos-ts/protocol'

/** Texts of the inbox. */
export const INBOX_TEXTS = {
  inbox: ['Inbox', '待办'],
  moreFrom: [
    'More proposals of {names} appear when these are decided.',
    '处理完这些事项后，会显示 {names} 的其他提议。',
  ],
  openInbox: ['Open the inbox', '打开待办'],
  outcomeAgreed: [
    'All sealers have approved. It is switched on when the other nodes have signed.',
    '全体共识成员已批准。其他节点签名后即启用。',
  ],
  outcomeCounted: [
    '{n} of {needed} votes. The others find it in their inbox.',
    '已有 {n}/{needed} 票。其他成员会在各自的待办中看到该事项。',
  ],
  outcomeDecided: ['It is decided.', '已表决完成。'],
  outcomeDeclined: ['Declined.', '已拒绝。'],
  outcomeNeedsFile: [
    'This is not in force yet. It needs your recovery file: on the machine of this organisation, "bcos-ts alliance trustee" shows the next step.',
    '此更改尚未生效，还需要恢复文件：请在本机构的机器上运行 “bcos-ts alliance trustee” 查看下一步。',
  ],
  votesUnread: [
    'Votes in {group} may be missing: {reason}',
    '{group} 中的投票可能未全部列出：{reason}',
  ],
  waitingDecisions: ['Needs a decision: {n}', '待办事项：{n} 项'],
} as const

type Pair = readonly [en: string, zh: string]

/** What each extension brings. None has a comma, because they stand in lists. */
export const EXTENSION_WORDS: Readonly<Record<ExtensionName, Pair>> = {
  asset_creators: ['issuers can agree to new auditors', '发行方可同意更换审计方'],
  closed_group: ['registered writers only', '仅限已登记账户写入'],
  consent: ['consent to new root keys', '更换根密钥须经同意'],
  direct_calls: ['direct calls from Ethereum tools', '以太坊工具直接调用'],
  documents: ['private documents', '私密文档'],
  ethereum: ['Ethereum transactions', '以太坊交易'],
  hidden_settlement: ['delivery against payment', '交付与付款同时完成'],
  hidden_transfers: ['hidden amounts', '隐匿金额'],
  own_mandates: ['own choice of trustees', '自主选择受托人'],
  ownership: ['accounts that belong to members', '账户归属于成员'],
  safe_rules: ['protection against strangers', '防止外部账户越权'],
  safe_rules_2: ['votes that last a week, and shared tables', '有效期一周的投票和共用的表'],
  table_owners: ['tables with owners', '表归创建者所有'],
  work_receipts: ['receipts for transactions with too much work', '工作量超限的交易也有回执'],
}

export const SETTING_WORDS: Readonly<Record<string, Pair>> = {
  consensus_timeout: ['the seconds that sealers wait for a block', '共识超时秒数'],
  rpbft_epoch_block_num: [
    'the blocks between two rotations of sealers',
    '共识节点轮换间隔的区块数',
  ],
  rpbft_epoch_sealer_num: ['the number of working sealers', '每轮参与共识的节点数'],
  tx_count_limit: ['the most transactions in a block', '区块交易数上限'],
  tx_gas_limit: ['the most gas of a transaction', '交易 gas 上限'],
}

/** The phrases that replace those with a number of days, if the days are whole years. */
export const YEAR_PHRASES: Readonly<Record<string, Pair>> = {
  days: ['; {seconds} seconds are {years} years', '；{seconds} 秒即 {years} 年'],
  documentDays: ['; documents are kept for {years} years', '；文档保存 {years} 年'],
}

/** The Chinese phrases of the inbox. The English ones are in `@bcos-ts/alliance`. Each translation has the same values. */
export const PHRASES_ZH: Readonly<Record<PhraseName, string>> = {
  joinAsBank: '{name} 申请以银行身份加入，参与共识并有投票权',
  joinAsParticipant: '{name} 申请以参与方身份加入，可以写入，没有投票权',
  joinAsRegulator: '{name} 申请以监管方身份加入，可以读取所有文档，没有投票权',
  joinAsWitness: '{name} 申请以见证方身份加入，参与共识，没有投票权',
  joinAsObserver: '{name} 申请以观察机构身份加入，没有投票权',
  alsoSeals: '，但参与共识',
  asTrustee: '；你是其受托人，你的批准会把它的资金和文件交给该密钥',
  lacksConsent: '；其恢复密钥和受托人都尚未同意',
  hasConsent: '；其恢复密钥或受托人已同意',
  needsNoConsent: '；仅凭投票就会把它的资金和文件交给该密钥',
  mandate: '{name} 申请更改有权同意其更换根密钥的一方',
  recoveryKey: '；其恢复密钥将是 {key}',
  noRecoveryKey: '；它将没有恢复密钥',
  trustee: '；其受托人将是 {name}',
  noTrustee: '；它将没有受托人',
  confirmByCall: '；窃贼也会这样申请，批准前请致电 {name} 核对',
  proposedTrustee: '{name} 已加入，经你批准后将成为本机构的受托人',
  unchosenTrustee: '{name} 是本机构的受托人，而你尚未确认',
  trusteePower:
    '；它与多数银行联手，可以把你的名称、资金和文件交给另一把根密钥，批准前请致电核对其根密钥 {key}',
  removalByFile: '；拒绝即移除该受托人，需要恢复文件的口令',
  removalUnsigned:
    '；恢复文件签名之前它仍是受托人，请在你的机器上运行 “bcos-ts alliance trustee --none”',
  removalLacksFile:
    '；它暂代恢复文件，请用 “bcos-ts alliance backup --backup-to DIR” 生成恢复文件，这需要该受托人批准',
  newKey: '有人申请用新的根密钥取代 {name}，其现有密钥将失效',
  invitedBy: '；邀请方是 {by}，其节点位于 {endpoint}',
  withdrawn: '；邀请已被撤回，只能拒绝',
  newGroup: '{by} 提议创建群组 {group}',
  runningGroup: '{group} 的共识成员邀请本机构加入',
  sealers: '；有投票权的共识成员：{names}',
  witnesses: '；参与共识但没有投票权的见证方：{names}',
  writers: '；写入成员：{names}',
  observers: '；观察成员：{names}',
  regulators: '；每份文档都会发给 {names}',
  audited: '；监管方审计每一种隐匿资产',
  documentDays: '；文档保存 {days} 天',
  extensions: '；扩展：{names}',
  chainId: '；以太坊链 ID：{id}',
  notClosed: '；该群组未封闭',
  toSealer: '{by} 提议让 {name} 在 {group} 参与共识并投票',
  toWriter: '{by} 提议让 {name} 在 {group} 写入，但不参与共识和投票',
  toWitness: '{by} 提议让 {name} 作为见证方在 {group} 参与共识，但不写入、不投票',
  toObserver: '{by} 提议让 {name} 在 {group} 只能读取',
  toNone: '{by} 提议将 {name} 移出 {group}',
  removal: '{by} 提议将 {name} 移出联盟及其所有群组',
  revocation: '{by} 提议吊销 {name} 的节点 {node} 的证书',
  closing: '{by} 提议永久封闭 {group}，此后只有已登记的账户可以写入',
  committee: '{by} 提议由共识成员组成委员会来保护 {group}',
  switchOn: '{by} 提议在 {group} 的第 {first} 至 {last} 个区块之间永久启用 {names}',
  switchOnUntil: '{by} 提议在 {group} 从第 {first} 个区块起永久启用 {names}；该提议于 {until} 失效',
  call: '{by} 提议在 {group} 中',
  anyCall: '调用 {function}',
  argument: '，{name} = {value}',
  days: '；{seconds} 秒即 {days} 天',
  regulatorKey: '；这是监管方 {name} 的密钥',
  unknownKey: '；没有监管方登记过该密钥',
  owner: '；{account} 是 {name} 的账户',
  votes: '（已有 {count}/{needed} 票：{names}）',
  noVotes: '（已有 0/{needed} 票）',
  accepted: '（{count}/{needed} 已接受）',
  end: '。',
  'SystemConfig.setValueByKey': '把 {key} 设为 {value}',
  'Permission.insert': '把 {account} 加入表 {tableName} 的写入名单，名单之外的账户不能写入',
  'Permission.remove': '把 {account} 移出表 {tableName} 的写入名单；名单为空时所有账户都能写入',
  'Permission.assignTable': '让 {owner} 成为表 {tableName} 的所有者和唯一写入方',
  'Permission.grantWrite':
    '把 {user} 加入合约 {contractAddress} 的写入名单，名单之外的账户不能写入',
  'Permission.revokeWrite':
    '把 {user} 移出合约 {contractAddress} 的写入名单；名单为空时所有账户都能写入',
  'ContractLifeCycle.freeze': '冻结合约 {contractAddress}',
  'ContractLifeCycle.unfreeze': '解冻合约 {contractAddress}',
  'ChainGovernance.freezeAccount': '冻结账户 {account}',
  'ChainGovernance.unfreezeAccount': '解冻账户 {account}',
  'Documents.setLimits':
    '把每个成员的文档空间设为 {quotaBytes} 字节，每份文档保存 {keepSeconds} 秒',
  'Documents.setRetention':
    '让监管方把已删除的文档保留 {retainedSeconds} 秒，每个成员最多 {retainedBytes} 字节',
  'Documents.releaseRegulator': '让删除操作不再等待前监管方 {member}',
  'Documents.waiveDelivery': '删除文档 {id}，即使有监管方尚未收到',
  'HiddenAsset.requireAuditor': '要求每一种隐匿资产以 {keys} 中的第一个密钥为审计方',
  'HiddenAsset.requireAuditor none': '允许隐匿资产使用任意审计方，或不设审计方',
  'HiddenAsset.allowAuditor none': '撤回对资产 {asset} 更换审计方的同意',
  'HiddenAsset.allowAuditor': '同意资产 {asset} 的新审计方 {auditor}',
  'GroupMembers.retireAccount': '停用账户 {account}',
  'GroupMembers.releaseAccount': '解除账户 {account} 的停用状态和归属',
}
