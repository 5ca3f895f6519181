/** Texts for typed values, the results of functions, and the rows of tables. */
export const VALUE_TEXTS = {
  addItem: ['Add an item', '添加一项'],
  addUpAgain: ['Add up again', '重新汇总'],
  addUpAll: ['Add up all', '汇总全部'],
  allHiddenAssets: ['All hidden assets', '全部隐匿资产'],
  callAsKey: ['Read with a key', '用私钥查询'],
  calledAs: ['Called as', '调用者'],
  calledAsNobody: [
    'Called without an account. A result that depends on the caller is that of the zero address.',
    '未使用账户调用。如果结果取决于调用者，则这是零地址的结果。',
  ],
  callReverted: ['The contract has refused it: {reason}', '合约拒绝了该调用：{reason}'],
  callRevertedSilently: [
    'The contract has refused it without a reason.',
    '合约拒绝了该调用，且未给出原因。',
  ],
  callOutOfGas: ['It needs more gas than the group allows.', '所需的 gas 超过了群组的上限。'],
  callForbidden: ['This account lacks the permission for it.', '该账户没有相应的权限。'],
  callWithoutContract: ['There is no contract at this address.', '该地址上没有合约。'],
  callFrozen: ['The contract or the account is frozen.', '合约或账户已被冻结。'],
  callFailed: [
    'It has failed with status {status}: {reason}',
    '调用失败，状态码 {status}：{reason}',
  ],
  callMisfit: [
    'The result does not fit the ABI. The contract at this address may be another one.',
    '返回值与 ABI 不符。该地址上可能是另一个合约。',
  ],
  callWithoutCoins: ['The account has too few coins for it.', '该账户的原生币不足。'],
  choose: ['Choose …', '请选择……'],
  smallestUnits: ['(smallest units)', '（最小单位）'],
  comparedAsKey: ['A key must be exactly this text.', '主键必须与此文本完全一致。'],
  expectedAddress: [
    'Enter 40 hexadecimal digits. In mixed case, they must have the right checksum.',
    '请输入 40 位十六进制数字。如果大小写混用，校验和必须正确。',
  ],
  expectedAmount: [
    'Enter an amount such as 1.5, without separators of thousands, and with at most 18 decimals.',
    '请输入金额，如 1.5，不含千位分隔符，小数最多 18 位。',
  ],
  expectedBool: ['Enter true or false.', '请输入 true 或 false。'],
  expectedBytes: [
    'Enter an even number of hexadecimal digits, such as 0x01ff.',
    '请输入偶数位十六进制数字，如 0x01ff。',
  ],
  expectedDigits: ['Enter {n} hexadecimal digits.', '请输入 {n} 位十六进制数字。'],
  expectedInteger: [
    'Enter a whole number from {from} to {to}, without separators.',
    '请输入 {from} 到 {to} 之间的整数，不含分隔符。',
  ],
  exportExactly: ['Export as JSON', '导出 JSON'],
  inCoins: ['in coins', '以币为单位'],
  listHint: ['separated by commas or blanks', '用逗号或空格分隔'],
  listItem: ['Item {n}: {text}', '第 {n} 项：{text}'],
  listLength: ['Enter exactly {n} items.', '请正好输入 {n} 项。'],
  listThousands: [
    'A comma or blank before three digits could separate thousands or items. Put a comma and a blank between items, and neither into a number.',
    '三位数字前的逗号或空格可能是千位分隔符，也可能用于分隔各项。请用逗号加空格分隔各项，数字内部不要加分隔符。',
  ],
  readingRows: ['Rows read so far: {n} …', '已读取 {n} 行…'],
  searchGoesOn: [
    'Not all rows have been searched yet. The next page goes on.',
    '尚未搜索全部行，下一页会继续搜索。',
  ],
  tooManyToExport: [
    'More than {n} rows match, so nothing was saved. Narrow the filter, or use "bcos-ts export".',
    '符合条件的行超过 {n} 行，因此未保存。请缩小筛选范围，或使用“bcos-ts export”。',
  ],
  tooManyToSort: [
    'More than {n} rows match, which is too many to sort. Narrow the filter, or export the rows.',
    '符合条件的行超过 {n} 行，无法排序。请缩小筛选范围，或导出这些行。',
  ],
  totalHidden: ['{n} with hidden amounts are not included', '另有 {n} 笔金额已隐藏，未计入'],
  totals: ['Totals', '合计'],
  totalsTooMany: ['More than {n} payments match.', '符合条件的付款超过 {n} 笔。'],
  totalsUpTo: [
    'The sums of all matching payments up to block {n}.',
    '截至区块 {n} 的所有符合条件的付款之和。',
  ],
  unsort: ['Show them unsorted', '不排序显示'],
  unsupportedType: ['The console cannot send the type {type}.', '控制台无法发送 {type} 类型的值。'],
} as const
