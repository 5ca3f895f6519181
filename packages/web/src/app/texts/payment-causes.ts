/**
 * What the service says about payments, approvals, transfers and statements, in the words of the pages.
 * @module
 */
import type { PaymentReason } from '@bcos-ts/service/internal'
import type { Causes, CauseTexts } from '../state/causes.ts'

export const PAYMENT_TEXTS: CauseTexts<PaymentReason> = {
  lowBalance: ['The account has only {money}.', '账户余额只有 {money}。'],
}

export const PAYMENT_CAUSES: Causes = [
  [
    /^the account has only (?<money>.+) besides the (?<reserved>.+) of open transfers/,
    'The account has only {money}, besides {reserved} that open transfers may need back.',
    '账户可用余额只有 {money}，另有 {reserved} 是为在途转账预留的。',
  ],
  [
    /^the account \S+ holds the money of open transfers/,
    'This account holds the money of open transfers. Use another account.',
    '该账户存放在途转账的资金，请使用其他账户。',
  ],
  [/^it is being cancelled$/, 'This operation is being cancelled.', '该操作正在取消。'],
  [
    /^the account has only (?<value>[\d,.]+[^,;]*)$/,
    'The account has only {value}.',
    '账户余额只有 {value}。',
  ],
  [
    /^(?<value>\S+) has no account in .+ yet/,
    '{value} has no account in this asset yet. Its node and its agent must run.',
    '{value} 尚未开立该资产的账户，其节点和代理必须处于运行状态。',
  ],
  [
    /^no open offer has this price/,
    'No open offer has this price any more.',
    '已没有该价格的有效要约。',
  ],
  [
    /^the rest of receivable \d+ must be less than (?<value>.+?), and/,
    'The last amount must be less than {value}.',
    '尾款必须小于 {value}。',
  ],
  [
    /^another person must approve/,
    'Another person must approve what you have requested.',
    '您经办的操作必须由他人批准。',
  ],
  [
    /^only these users decide.*?: (?<value>.+)/,
    'Only these users decide, with the password that they had when the rule was set: {value}.',
    '只有以下用户可以复核，且其密码须与设置规则时相同：{value}。',
  ],
  [/^(?<value>.+) has declined it$/, '{value} has declined it.', '{value} 已拒绝。'],
  [
    /^(?<value>.+) has cancelled the batch$/,
    '{value} has cancelled the list.',
    '{value} 已取消该清单。',
  ],
  [
    /^(?<value>.+) has replaced the batch$/,
    '{value} has replaced the list with a later version.',
    '{value} 已用新版本取代该清单。',
  ],
  [
    /^Failed to fetch|^NetworkError|^Load failed|^signal timed out/,
    'The console does not answer.',
    '控制台没有响应。',
  ],
  [
    /^this answer may be out of date/,
    'The node is behind or cut off, so this may be out of date.',
    '节点落后或已断开连接，以下内容可能已过时。',
  ],
  [
    /^the group requires the auditor (?<key>\w+)/,
    'The group requires the auditor {key}. Until the asset has it, its money can only be withdrawn.',
    '群组要求使用审计方 {key}。在该资产换用此审计方之前，其资金只能提取。',
  ],
  [
    /^in block (?<n>\d+) the auditor was replaced without its old key; (?<key>\w+)/,
    'In block {n}, the auditor was replaced without its old key. {key} now reads every payment.',
    '审计方在区块 {n} 中被更换，且未经原密钥确认。现在 {key} 可以查看每一笔付款。',
  ],
  [
    /^nothing was paid in .+ accept-auditor /,
    'Nothing was paid, because the auditor of this asset is in doubt. Ask your operator to check its key with the auditor, and to accept it.',
    '未付款，因为该资产的审计方尚未得到确认。请运维人员向审计方核实其密钥并接受它。',
  ],
  [
    /^(?:a document|the file) can have (?<size>.+)/,
    'A file can have at most {size}.',
    '文件不能超过 {size}。',
  ],
  [
    /^it was approved and signed before the journal/,
    'It was approved before the records were restored from a backup, and has taken effect.',
    '该操作在从备份恢复记录之前已获批准，并且已经生效。',
  ],
  [
    /^it was \w+ before the journal was restored/,
    'It had ended without effect before the records were restored from a backup.',
    '该操作在从备份恢复记录之前已经结束，没有生效。',
  ],
  [
    /^the running service is of another release/,
    'The upgrade of this organisation is not finished. Ask your operator to restart it.',
    '本机构的升级尚未完成，请联系运维人员重启。',
  ],
  [
    /^amount: (?<asset>.+) has (?<n>\d+) decimals/,
    '{asset} has only {n} decimals.',
    '{asset} 只有 {n} 位小数。',
  ],
  [
    /is more than (?<asset>.+) can count$/,
    'The amount is too large for {asset}.',
    '金额超出了 {asset} 的上限。',
  ],
  [/^amount: it must be above 0/, 'The amount must be above 0.', '金额必须大于 0。'],
  [
    /^this member has no (?:other )?group "(?<name>.*?)"/,
    'Your organisation is not in the group {name}.',
    '本机构不在群组 {name} 中。',
  ],
  [
    /^to: .+ is the sender/,
    'Your organisation keeps the document anyway. Choose other readers.',
    '本机构本就保存该文档，请选择其他接收方。',
  ],
  [
    /^the uploaded content is gone/,
    'The file did not arrive. Send it again.',
    '文件未能送达，请重新发送。',
  ],
  [
    /^the service has no account "(?<name>.*?)"/,
    'Your organisation has no account “{name}”.',
    '本机构没有账户“{name}”。',
  ],
  [
    /has registered the (?:new key|address)|^the account (?:has another viewing key|\S+ is retired;)|^the HSM lacks the key|^the key \S+ has made this link/,
    'The key of this account cannot be used. Ask your administrator to restore or replace it.',
    '该账户的密钥无法使用，请联系管理员恢复或更换。',
  ],
  [
    /^the group has no \w+ "(?<name>.*?)"/,
    '“{name}” was not found in this group.',
    '该群组中没有“{name}”。',
  ],
  [
    /means another asset; name this one|are named ".*", such as/,
    'Several assets have this name. Choose the asset from the list.',
    '有多个资产使用该名称，请从列表中选择。',
  ],
  [
    /^(?<asset>.+) had \d+ decimals, and now reports/,
    '{asset} has changed its number of decimals. Ask its issuer and your administrator before you pay.',
    '{asset} 的小数位数已改变。付款前请先联系其发行方和管理员。',
  ],
  [
    /is no ERC-20 token|does not report its balances|^an asset does not answer as/,
    'An asset does not answer as it should. Ask its issuer.',
    '某项资产未正常响应，请联系其发行方。',
  ],
  [
    /^"?(?<name>.*?)"? is (?:no member; there|no name of an account|neither an account of a member)/,
    '“{name}” is no member of this group.',
    '“{name}”不是该群组的成员。',
  ],
  [
    /^(?<name>\S+) has no account "(?<account>.*?)"/,
    '{name} has no account “{account}”.',
    '{name} 没有账户“{account}”。',
  ],
  [
    /^(?<name>\S+) has \d+ accounts; name one/,
    '{name} has several accounts. Choose one of them.',
    '{name} 有多个账户，请选择其中一个。',
  ],
  [
    /^(?<name>\S+) is retired, and has no successor/,
    'The account {name} is closed. Ask that member for another one.',
    '账户 {name} 已停用，请向该成员索取其他账户。',
  ],
  [
    /^the token has answered false|^the transaction has failed/,
    'The chain has refused the transaction. Check the balance and the state of the invoice.',
    '该交易被链拒绝。请核对余额和发票的状态。',
  ],
  [
    /^"asset create" has not made (?<asset>.+); ask its issuer/,
    '{asset} cannot be redeemed here. Ask its issuer.',
    '{asset} 无法在此赎回，请联系其发行方。',
  ],
  [
    /^the balance has changed meanwhile|^other transactions have taken all its nonces|^the list must be compared/,
    'Another operation came in between. Try again.',
    '期间有其他操作发生，请重试。',
  ],
  [
    /^somebody else has set the password of (?<name>.+) since/,
    'Somebody else has set the password of {name}. Two other people must set the approval rule again.',
    '{name} 的密码由他人设置过，须由另外两人重新设置复核规则。',
  ],
  [
    /^the request has changed, so nothing is approved/,
    'The request has changed, so nothing is approved. Close this box, and read it again.',
    '请求内容已变化，因此未予批准。请关闭此对话框，重新核对。',
  ],
  [
    /^the operation does not wait for approval/,
    'This operation no longer waits for approval. “Recent operations” shows what became of it.',
    '该操作已不再等待复核，其结果见“最近的操作”。',
  ],
  [
    /^the node does not confirm its block/,
    'The node has not confirmed the block of this operation yet.',
    '节点尚未确认该操作所在的区块。',
  ],
  [
    /^camt\.053 holds/,
    'An amount has too many digits for camt.053. Save the statement as CSV.',
    '有金额的位数超出了 camt.053 的限制，请保存为 CSV。',
  ],
  [
    /^no viewing key of this member reads/,
    'Your organisation lacks the key that reads an amount. Ask your administrator to restore it.',
    '本机构缺少读取某笔金额的密钥，请联系管理员恢复。',
  ],
  [
    /^the account has payments from version 1/,
    'This account has old payments, so its statement needs a node that keeps the whole history.',
    '该账户有早期的付款，须由保存全部历史的节点出具对账单。',
  ],
  [
    /^since: it must be|^until: it is before/,
    'The first day must not be after the last day, or after today.',
    '起始日期不能晚于截止日期，也不能晚于今天。',
  ],
  [
    /^timeZone:/,
    'The time zone of this computer is unknown. Choose another one in its settings.',
    '无法识别这台电脑的时区，请在系统设置中更换。',
  ],
  [
    /^the period has more than/,
    'This period has too many payments for a page. Choose a shorter one, or save it as a file.',
    '该期间的付款太多，页面无法显示。请缩短期间，或保存为文件。',
  ],
  [
    /^(?<asset>.+) has no open link to the group "(?<name>.*?)"/,
    '{asset} cannot be paid to the group {name} at present. Ask its issuer.',
    '目前无法将 {asset} 付往群组 {name}，请联系其发行方。',
  ],
  [
    /has links to several groups named|^the link is unknown|^the link with .+ cannot work|^the account of the link has no known key/,
    'The link to that group does not work. Ask the issuer of the asset.',
    '与该群组的关联无法使用，请联系该资产的发行方。',
  ],
  [
    /^(?<name>\S+) delivers at most (?<money>.+) a day/,
    '{name} delivers at most {money} a day in that group.',
    '{name} 在该群组每日最多支付 {money}。',
  ],
  [
    /^toGroup: it is the group of the payer/,
    'The receiver is in this group. Use “Pay”.',
    '收款方就在本群组，请使用“付款”。',
  ],
  [
    /^the account \S+ of the issuer only carries transfers/,
    'This account of the issuer only carries transfers between groups.',
    '发行方的这个账户只用于跨群组转账。',
  ],
  [
    /^reports it as/,
    'The issuer calls this transfer finished, but its payment was not found. Ask the issuer.',
    '发行方称该转账已结束，但未找到相应的付款，请联系发行方。',
  ],
  [
    /^cannot end it yet|^has not answered since/,
    'This transfer is late. It continues when the issuer can work again.',
    '该转账已延误，发行方恢复正常后会继续处理。',
  ],
  [
    /^these open invoices have no due date/,
    'Invoices without a readable due date are left out.',
    '无法读取到期日的发票未列出。',
  ],
  [
    /^in the group (?<name>.+?), /,
    'In the group {name}, an invoice stops this payment.',
    '群组 {name} 中的一张发票阻止了这笔付款。',
  ],
]
