/** Texts of users, keys, alerts, evidence and hidden payments. */
export const en = {
  comparedAsNumbers:
    'Numbers are compared. Values that are no numbers do not match; for a date, enter a whole one such as 2027-10-01.',
  comparedAsText:
    'Text is compared in alphabetical order. Dates are in order if they begin with the year.',
  equalRows: '{n} rows have these values. Only this one is changed or removed.',
  escapedValue: 'bytes that are not text are written as \\x0d',
  filterRows: 'Filter the rows',
  loginImpossible: 'The console cannot read its users or write its log. Tell its operator.',
  removeRowQuestion: 'Remove this row? This cannot be undone.',
  rowGone:
    'Nothing was changed: somebody has changed or removed this row meanwhile. Close this window to see the current rows.',
  rowKeyUnreadable: 'The key of this row is not valid UTF-8, so only a program can change the row.',
  rowUnchanged: 'No value was changed.',
  rowsAdded: 'Added rows: {n}',
  rowsChanged: 'Changed rows: {n}',
  rowsRemoved: 'Removed rows: {n}',
  evidence: 'Evidence',
  evidenceSaved:
    'The file is saved. Its reader verifies it with this command, and must get the hash from a source that they trust, not together with the file.',
  evidenceText:
    'One file with this transaction, its receipt and the signatures of the sealers. Anybody can verify it without access to the chain.',
  exportEvidence: 'Export evidence',
}

export const zh: Readonly<Record<keyof typeof en, string>> = {
  comparedAsNumbers: '按数值比较，非数字的值不会匹配；比较日期时请输入完整日期，如 2027-10-01。',
  comparedAsText: '按文本顺序比较；以年份开头的日期可以正确比较。',
  equalRows: '有 {n} 行的值与此相同，只会修改或删除这一行。',
  escapedValue: '非文本字节写作 \\x0d 的形式',
  filterRows: '筛选行',
  loginImpossible: '控制台无法读取用户文件或写入日志，请联系运维人员。',
  removeRowQuestion: '确定删除这一行吗？此操作无法撤销。',
  rowGone: '未做任何修改：这一行已被他人修改或删除。关闭此窗口可查看最新数据。',
  rowKeyUnreadable: '这一行的主键不是有效的 UTF-8，只能通过程序修改。',
  rowUnchanged: '没有修改任何值。',
  rowsAdded: '已添加 {n} 行',
  rowsChanged: '已修改 {n} 行',
  rowsRemoved: '已删除 {n} 行',
  evidence: '存证凭证',
  evidenceSaved:
    '文件已保存。接收方可用以下命令验证；其中的哈希必须从其信任的渠道获得，不能随文件一起提供。',
  evidenceText: '一个包含本交易、回执和共识节点签名的文件，任何人无需访问区块链即可验证。',
  exportEvidence: '导出凭证',
}
