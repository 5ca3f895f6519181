/**
 * What the service says about payments, approvals, transfers and statements, in the words of the pages.
 * @module
 */
import type { PaymentReason } from '@bcos-ts/service/internal'
import type { Texts } from '../state/translator.ts'

/** The reasons whose texts only inform the user, and are no refusals. */
type Notice =
  | 'auditorRequired'
  | 'auditorReplaced'
  | 'disputedTransfer'
  | 'lateTransfer'
  | 'outdated'
  | 'noAnswer'

const KEY = [
  'The key of this account cannot be used. Ask your administrator to restore or replace it.',
  '该账户的密钥无法使用，请联系管理员恢复或更换。',
] as const
const AUDITOR = [
  'Nothing was paid, because the auditor of this asset is in doubt. Ask your operator to check its key with the auditor, and to accept it.',
  '未付款，因为该资产的审计方尚未得到确认。请运维人员向审计方核实其密钥并接受它。',
] as const
const ASSETS = [
  'Several assets have this name. Choose one from the list.',
  '有多个资产使用该名称，请从列表中选择。',
] as const
const TOKEN = [
  'An asset does not answer. Ask its issuer.',
  '某项资产未正常响应，请联系其发行方。',
] as const
const MEMBER = ['“{name}” is no member of this group.', '“{name}”不是该群组的成员。'] as const
const LINK = [
  'The link to that group does not work. Ask the issuer of the asset.',
  '与该群组的关联无法使用，请联系该资产的发行方。',
] as const
const OPERATOR = [
  'This was not possible. Ask your operator.',
  '未能完成，请联系运维人员。',
] as const

export const PAYMENT_TEXTS: Texts<PaymentReason | Notice> = {
  otherRelease: [
    'The upgrade of this organisation is not finished. Ask your operator to restart it.',
    '本机构的升级尚未完成，请联系运维人员重启。',
  ],
  bodyTooLarge: ['This is too large. Split it.', '内容太大，请拆分。'],
  fileTooLarge: ['A file can have at most {size} MiB.', '文件不能超过 {size} MiB。'],
  documentTooLarge: ['A file can have at most 1 GiB.', '文件不能超过 1 GiB。'],
  tooManyDecimals: ['{asset} has only {decimals} decimals.', '{asset} 只有 {decimals} 位小数。'],
  amountTooLarge: ['The amount is too large for {asset}.', '金额超出了 {asset} 的上限。'],
  zeroAmount: ['The amount must be above 0.', '金额必须大于 0。'],
  lowBalance: ['The account has only {money}.', '账户余额只有 {money}。'],
  reservedBalance: [
    'The account has only {money}, besides {reserved} that open transfers may need back.',
    '账户可用余额只有 {money}，另有 {reserved} 是为在途转账预留的。',
  ],
  reservedAccount: [
    'This account holds the money of open transfers. Use another account.',
    '该账户存放在途转账的资金，请使用其他账户。',
  ],
  noSuchGroup: ['Your organisation is not in the group {name}.', '本机构不在群组 {name} 中。'],
  noSuchDocument: ['This document was not found.', '未找到该文档。'],
  unreadDocument: ['This document cannot be opened.', '无法打开该文档。'],
  sentToSelf: [
    'Your organisation keeps the document anyway. Choose other readers.',
    '本机构本就保存该文档，请选择其他接收方。',
  ],
  uploadGone: ['The file did not arrive. Send it again.', '文件未能送达，请重新发送。'],
  noOwnAccount: ['Your organisation has no account “{name}”.', '本机构没有账户“{name}”。'],
  keyTaken: KEY,
  unusableKey: KEY,
  doubtfulAuditor: AUDITOR,
  otherAuditor: AUDITOR,
  auditorRequired: [
    'The group requires the auditor {key}. Until the asset has it, its money can only be withdrawn.',
    '群组要求使用审计方 {key}。在该资产换用此审计方之前，其资金只能提取。',
  ],
  auditorReplaced: [
    'In block {block}, the auditor was replaced without its old key. {key} now reads every payment.',
    '审计方在区块 {block} 中被更换，且未经原密钥确认。现在 {key} 可以查看每一笔付款。',
  ],
  foreignAssetName: ['You can create only {name}.', '本机构只能创建 {name}。'],
  assetExists: ['{issuer} issues {asset} already.', '{issuer} 已发行 {asset}。'],
  noHiddenAssets: ['This group has only public assets.', '该群组只支持公开资产。'],
  backedAsset: ['{asset} takes only your own deposits.', '{asset} 只能为自己存入。'],
  notIssuer: ['Only {issuer} issues {asset}.', '只有 {issuer} 能发行 {asset}。'],
  notRedeemable: ['Ask the issuer how {asset} is redeemed.', '请向发行方询问如何赎回 {asset}。'],
  tooManyAccounts: ['You can have at most {count} accounts.', '最多只能有 {count} 个账户。'],
  otherAsset: ASSETS,
  ambiguousName: ASSETS,
  changedDecimals: [
    '{asset} has changed its number of decimals. Ask its issuer and your administrator before you pay.',
    '{asset} 的小数位数已改变。付款前请先联系其发行方和管理员。',
  ],
  unknownDecimals: [
    'The contract of {asset} is frozen or does not answer, so its decimals are not known. Ask its issuer.',
    '{asset} 的合约已被冻结或没有响应，无法获知其小数位数。请联系其发行方。',
  ],
  noToken: TOKEN,
  noBalances: TOKEN,
  brokenToken: TOKEN,
  notInGroup: ['“{name}” was not found in this group.', '该群组中没有“{name}”。'],
  noMember: MEMBER,
  unknownAddress: MEMBER,
  noAccountName: MEMBER,
  noSuchAccount: ['{name} has no account “{account}”.', '{name} 没有账户“{account}”。'],
  noAccountYet: [
    '{name} has no account in this asset yet. Its node and its agent must run.',
    '{name} 尚未开立该资产的账户，其节点和代理必须处于运行状态。',
  ],
  severalAccounts: [
    '{name} has several accounts. Choose one.',
    '{name} 有多个账户，请选择其中一个。',
  ],
  retiredAccount: [
    'The account {name} is closed. Ask that member for another one.',
    '账户 {name} 已停用，请向该成员索取其他账户。',
  ],
  noSuchTransaction: ['This transaction was not found.', '未找到该交易。'],
  noSuchOperation: ['This operation was not found.', '未找到该操作。'],
  noSuchTransfer: ['This transfer was not found.', '未找到该转账。'],
  noInvoices: ['This group has no invoice.', '该群组中没有发票。'],
  noViewingKey: [
    'Your organisation lacks the key that reads an amount. Ask your administrator to restore it.',
    '本机构缺少读取某笔金额的密钥，请联系管理员恢复。',
  ],
  noSuchUser: ['There is no user “{name}”.', '没有用户“{name}”。'],
  tooFewPeople: ['A rule needs two users.', '规则至少需要两位用户。'],
  givenPassword: [
    'Another user has set the password of {name}. {name} must first log in and choose a new one.',
    '{name} 的密码由其他用户设置。{name} 须先登录并改用新密码。',
  ],
  exemptMain: ['The main account cannot be exempt.', '主账户不能免于复核。'],
  twoLimits: ['An asset has two limits.', '同一资产有两个限额。'],
  ownRequest: ['Another person must approve your request.', '您经办的操作必须由他人批准。'],
  notListed: ['Only these users decide: {names}.', '只有以下用户可以复核：{names}。'],
  resetPassword: [
    'Somebody else has set the password of {name}. Two other people must set the approval rule again.',
    '{name} 的密码由他人设置过，须由另外两人重新设置复核规则。',
  ],
  changedLogin: ['The login of {name} has changed since.', '{name} 的登录信息此后已改变。'],
  removedRequester: ['{name} may no longer request this.', '{name} 已无权经办该操作。'],
  declined: ['{name} has declined it.', '{name} 已拒绝。'],
  changedRequest: [
    'The request has changed, so nothing is approved. Close this box, and read it again.',
    '请求内容已变化，因此未予批准。请关闭此对话框，重新核对。',
  ],
  notWaiting: [
    'This operation no longer waits for approval. “Recent operations” shows what became of it.',
    '该操作已不再等待复核，其结果见“最近的操作”。',
  ],
  voteAwaits: ['This vote awaits a second person.', '该投票正在等待第二人复核。'],
  noncesTaken: ['Another operation came in between. Try again.', '期间有其他操作发生，请重试。'],
  beingCancelled: ['This operation is being cancelled.', '该操作正在取消。'],
  transactionFailed: [
    'The chain has refused the transaction. Check the balance and the state of the invoice.',
    '该交易被链拒绝。请核对余额和发票的状态。',
  ],
  unconfirmedBlock: ['The node has not confirmed its block yet.', '节点尚未确认该操作所在的区块。'],
  paidBeforeRestore: [
    'It was approved before the records were restored from a backup, and has taken effect.',
    '该操作在从备份恢复记录之前已获批准，并且已经生效。',
  ],
  endedBeforeRestore: [
    'It had ended without effect before the records were restored from a backup.',
    '该操作在从备份恢复记录之前已经结束，没有生效。',
  ],
  tooManyDigits: [
    'An amount has too many digits for camt.053. Save the statement as CSV.',
    '有金额的位数超出了 camt.053 的限制，请保存为 CSV。',
  ],
  oldPayments: [
    'This account has old payments, so its statement needs a node that keeps the whole history.',
    '该账户有早期的付款，须由保存全部历史的节点出具对账单。',
  ],
  sinceOutOfRange: [
    'The first day must be from {first} to today.',
    '起始日期须在 {first} 至今天之间。',
  ],
  untilTooEarly: ['The last day is before the first day.', '截止日期早于起始日期。'],
  unknownTimeZone: [
    'The time zone of this computer is unknown. Choose another one in its settings.',
    '无法识别这台电脑的时区，请在系统设置中更换。',
  ],
  periodTooLong: [
    'This period has too many payments for a page. Choose a shorter one, or save it as a file.',
    '该期间的付款太多，页面无法显示。请缩短期间，或保存为文件。',
  ],
  noLink: [
    '{asset} cannot be paid to the group {group} at present. Ask its issuer.',
    '目前无法将 {asset} 付往群组 {group}，请联系其发行方。',
  ],
  unusableLink: LINK,
  linkNotReady: LINK,
  stoppedLink: LINK,
  aboveLinkLimit: ['{name} delivers at most {money} a day.', '{name} 每日最多交付 {money}。'],
  sameGroup: ['The receiver is in this group. Use “Pay”.', '收款方就在本群组，请使用“付款”。'],
  linkAccount: ['This account only carries transfers.', '该账户只用于跨群组转账。'],
  notDelivered: ['The transfer is returned to its payer.', '该转账将退回付款方。'],
  stoppedThere: [
    'In {group}, an invoice stops this payment.',
    '群组 {group} 中的发票阻止了这笔付款。',
  ],
  disputedTransfer: [
    'The issuer calls this transfer finished, but its payment was not found. Ask the issuer.',
    '发行方称该转账已结束，但未找到相应的付款，请联系发行方。',
  ],
  lateTransfer: [
    'This transfer is late. It continues when the issuer can work again.',
    '该转账已延误，发行方恢复正常后会继续处理。',
  ],
  outdated: [
    'The node is behind or cut off, so this may be out of date.',
    '节点落后或已断开连接，以下内容可能已过时。',
  ],
  noAnswer: ['The console does not answer.', '控制台没有响应。'],
  forOperator: OPERATOR,
  notFoundForOperator: OPERATOR,
  notReadyForOperator: OPERATOR,
}
