/**
 * What the service says about the file of a list and its batch, in the words of the pages.
 * @module
 */
import type { ListReason } from '@bcos-ts/service/internal'
import type { Texts } from '../state/translator.ts'

const SAVE_AS = [
  'Save the file as “CSV UTF-8”, or as .xlsx without a password.',
  '请将文件另存为“CSV UTF-8”或不带密码的 .xlsx。',
] as const
const TOO_LARGE = [
  'The file is too large. Save only the payments as “CSV UTF-8”, with at most 20,000 rows in a file.',
  '文件太大。请只将付款内容另存为“CSV UTF-8”，每个文件最多 20,000 行。',
] as const
const ONE_COLUMN = [
  'Each meaning needs exactly one column. Choose them under “Columns” above.',
  '每种含义只能对应一列，请在上方“各列的含义”中选择。',
] as const
const NO_HEADER = [
  'No header with a receiver and an amount was found. Choose these two under “Columns” above.',
  '找不到包含收款方和金额的表头。请在上方“各列的含义”中选出这两列。',
] as const
const OTHER_ENCODING = [
  'The chosen encoding does not fit this file. Choose UTF-8 as its “Encoding” above.',
  '所选的字符编码与此文件不符。请在上方将“字符编码”选为 UTF-8。',
] as const
const NO_NUMBER = [
  'The amount “{cell}” is no number. Write it as 1250.50.',
  '金额“{cell}”不是有效数字。请写成 1250.50 的形式。',
] as const
const NOT_POSITIVE = ['The amount “{cell}” must be above 0.', '金额“{cell}”必须大于 0。'] as const
const LOST_DIGITS = [
  'The spreadsheet has dropped digits of “{cell}”. Give its cell a format that shows them all, and enter it again.',
  '电子表格丢失了“{cell}”的部分数字。请将单元格设为能显示全部数字的格式，并重新录入。',
] as const
const OTHER_UNIT = [
  'The file counts in “{cell}”, which does not stand for {asset}. Choose the right asset, or write the full amounts and remove that unit.',
  '文件以“{cell}”为单位，与 {asset} 不符。请选择正确的资产，或写出完整金额并删除该单位。',
] as const
const UNCLEAR_LINE = [
  'Line {line} may be a payment or a total, and is not understood. If it does not concern the payments, enter it in “Lines to skip” above.',
  '第 {line} 行可能是付款或合计，但无法理解。如果与付款无关，请在上方“跳过的行”中填入其行号。',
] as const
const OTHER_LIST = [
  'The earlier list has another account or name. Correct the fields above, and press “Check again”.',
  '较早的清单使用了其他账户或名称。请更正上方的设置，再点击“重新检查”。',
] as const
const PAID_MEANWHILE = [
  'Some rows may have been paid in another way meanwhile. Choose the same file again: no row is paid twice.',
  '部分行可能已通过其他途径支付。请重新选择同一文件，任何一行都不会重复支付。',
] as const
const CHANGED = [
  'Something has changed since the file was checked. Close this box, and press “Check again”.',
  '检查文件之后情况有变。请关闭此对话框，点击“重新检查”。',
] as const
const LOW_BALANCE = [
  'The balance of {asset} is too low for the remaining rows.',
  '{asset} 余额不足以支付剩余各行。',
] as const
const STALE_FORMULA = [
  'The formula in {cell} has no current result. Open the file in a spreadsheet, recalculate it, and save it.',
  '单元格 {cell} 的公式没有最新的计算结果。请用电子表格软件打开文件，重新计算后保存。',
] as const
const STRUCK = [
  'The cell {cell} has struck text. Remove the row, or that text or format.',
  '单元格 {cell} 带有删除线。请删除该行或划掉的文字，或去掉删除线。',
] as const
const RELOAD = [
  'This request does not fit the list. Reload the page.',
  '此请求与清单不符，请刷新页面。',
] as const

/** Texts of the refusals that the user mends in the fields which the page of a list folds away. */
const FIELD_TEXTS = {
  malformedSkippedLines: [
    'Write numbers of lines in “Lines to skip”, such as 2,40-42.',
    '请在“跳过的行”中填写行号，例如 2,40-42。',
  ],
  noHeader: NO_HEADER,
  incompleteHeader: NO_HEADER,
  malformedColumns: ONE_COLUMN,
  missingColumn: ONE_COLUMN,
  twinColumns: ONE_COLUMN,
  columnNamedTwice: ONE_COLUMN,
  synonymousColumns: ONE_COLUMN,
  dateColumn: [
    'The column “{column}” may hold dates. Choose the amount under “Columns” above.',
    '“{column}”列可能是日期。请在上方“各列的含义”中选出金额所在的列。',
  ],
  suspectColumns: [
    'The column {columns} is not understood, and could change what is paid. Remove the rows that are not owed. Then choose the receiver and the amount under “Columns” above, and “Ignore” for a column that changes nothing.',
    '无法理解 {columns} 列，它可能影响应付内容。请先删除无需支付的行，再在上方“各列的含义”中选出收款方和金额；对付款没有影响的列，请选择“忽略”。',
  ],
  paymentAboveHeader: UNCLEAR_LINE,
  unclearLine: UNCLEAR_LINE,
  unitOfLine: OTHER_UNIT,
  hiddenRow: [
    'This row is hidden or filtered out. Show it to pay it, or enter it in “Lines to skip” above.',
    '该行被隐藏或筛选掉了。如需支付请取消隐藏，否则请在上方“跳过的行”中填入其行号。',
  ],
  splitAmount: [
    '“{cell}” may be one amount that its comma has split. Write it as 1250.00. If these are two cells, choose the receiver and the amount under “Columns” above.',
    '“{cell}”可能是被逗号拆开的一个金额。请写成 1250.00 的形式；如果确为两个单元格，请在上方“各列的含义”中选出收款方和金额。',
  ],
  strayAmount: [
    '“{cell}” is in a column without a header. Choose the receiver and the amount under “Columns” above.',
    '“{cell}”所在的列没有表头。请在上方“各列的含义”中选出收款方和金额。',
  ],
  unknownRowText: [
    '“{cell}” is no member. If this line is no payment, enter it in “Lines to skip” above.',
    '“{cell}”不是成员。如果该行不是付款，请在上方“跳过的行”中填入其行号。',
  ],
  contradictingCell: [
    '“{cell}” in the column “{column}” may name another receiver, currency or unit. Say what that column is under “Columns” above.',
    '“{column}”列中的“{cell}”可能指另一个收款方、币种或单位。请在上方“各列的含义”中指明该列。',
  ],
  otherGroupInRow: [
    '“{cell}” in the column “{column}” may name another group, but a list is paid within its group. Pay such a row by itself, or ignore that column under “Columns” above.',
    '“{column}”列中的“{cell}”可能指另一个群组，但清单只在本群组内支付。请单独支付该行，或在上方“各列的含义”中忽略该列。',
  ],
  repeatedSerial: [
    'Line {line} has the same serial number “{cell}”. Correct one of them.',
    '第 {line} 行的流水号同样是“{cell}”。请更正其中一个。',
  ],
  ambiguousTypedAmount: [
    'The amount “{cell}” has two readings. Choose the “Decimal mark” above.',
    '金额“{cell}”有两种读法。请在上方选择“小数点符号”。',
  ],
} as const

export const needsRareField = (reason = ''): boolean => Object.hasOwn(FIELD_TEXTS, reason)

export const LIST_TEXTS: Texts<ListReason> = {
  ...FIELD_TEXTS,
  unknownEncoding: OTHER_ENCODING,
  needlessEncoding: OTHER_ENCODING,
  undecodableFile: [
    'This file is not {encoding} text. Choose its “Encoding” above, or save it as “CSV UTF-8”, or as an .xlsx workbook without a password.',
    '此文件不是 {encoding} 编码的文本。请在上方选择它的“字符编码”，或将其另存为“CSV UTF-8”或不带密码的 .xlsx 工作簿。',
  ],
  binaryFile: SAVE_AS,
  damagedQuotes: [
    'Line {line} has damaged quotes. Correct them, or save the file from a spreadsheet.',
    '第 {line} 行的引号有误。请更正，或用电子表格软件重新保存。',
  ],
  emptyList: ['The file has no payment.', '文件中没有付款。'],
  longList: TOO_LARGE,
  costlyFile: TOO_LARGE,
  needlessSheet: [
    'This file is no workbook, so it has no sheets. Reload the page, and choose it again.',
    '此文件不是工作簿，没有工作表。请刷新页面后重新选择。',
  ],
  noWorkbook: SAVE_AS,
  damagedWorkbook: SAVE_AS,
  largeWorkbook: TOO_LARGE,
  manySheets: TOO_LARGE,
  largeSheet: TOO_LARGE,
  unclearSheet: [
    'The workbook has these sheets: {sheets}. Choose the “Sheet” above.',
    '工作簿中有以下工作表：{sheets}。请在上方选择“工作表”。',
  ],
  unitOfHeader: OTHER_UNIT,
  wrongCount: [
    'This line counts {stated} payments, but the list has {count}.',
    '该行写明共 {stated} 笔，但清单中有 {count} 笔。',
  ],
  wrongTotal: [
    'This line states a total of {stated}, but the rows add up to {sum}.',
    '该行的合计为 {stated}，但各行之和为 {sum}。',
  ],
  unclosedQuote: [
    'A quote that is not closed may hide the following lines. Remove it, or the line break in its cell.',
    '未闭合的引号可能遮住后面的行。请删除该引号，或删除单元格中的换行。',
  ],
  manyCells: [
    'This row has more than {max} cells. Give each column a header, and put a text with a separator in quotes.',
    '该行的单元格超过 {max} 个。请为每一列加上表头，并给含分隔符的文字加上引号。',
  ],
  lostCharacter: [
    'This row has the sign for a lost character. Type its text again.',
    '该行含有表示字符丢失的替换符号。请重新输入该行的文字。',
  ],
  rowWithoutReceiver: [
    'This row has no receiver. If it is a total, write “Total” in that cell.',
    '该行没有收款方。如果是合计行，请在该单元格中填写“合计”。',
  ],
  displayNameInRow: [
    '“{cell}” is a display name, which any member could choose. Write “{name}” if you mean that member.',
    '“{cell}”是显示名称，任何成员都可以自行设置。如果指的是该成员，请填写“{name}”。',
  ],
  unknownRowReceiver: [
    '“{cell}” is no member and no named account. There are: {names}.',
    '“{cell}”既不是成员，也不是已命名的账户。可用的名称有：{names}。',
  ],
  totalOrReceiver: [
    '“{cell}” can be a total or a member. Write “{cell}:” for a total, or “{cell}/main” for the member.',
    '“{cell}”既可能是合计，也可能是成员。合计请写成“{cell}:”，成员请写成“{cell}/main”。',
  ],
  rowWithoutAsset: [
    'This row names no asset. Choose the “Asset” above.',
    '该行没有注明资产。请在上方选择“资产”。',
  ],
  unknownRowAsset: ['The group has no asset “{cell}”.', '群组中没有资产“{cell}”。'],
  roundedRowText: LOST_DIGITS,
  longRowText: [
    'A reference or a serial number can have {max} characters.',
    '备注或流水号最多 {max} 个字符。',
  ],
  struckInvoice: [
    'This row has struck text. Remove the row, or that text or format.',
    '该行带有删除线。请删除该行或划掉的文字，或去掉删除线。',
  ],
  questionMark: [
    'The question mark in “{cell}” may stand for a lost character. Save the original as “CSV UTF-8”, or remove a real question mark.',
    '“{cell}”中的问号可能代表丢失的字符。请将原文件另存为“CSV UTF-8”；如果确为问号，请将其删除。',
  ],
  amountWithExponent: LOST_DIGITS,
  amountWithoutNumber: NO_NUMBER,
  misplacedSeparators: NO_NUMBER,
  negativeTypedAmount: NOT_POSITIVE,
  zeroTypedAmount: NOT_POSITIVE,
  otherCurrencySign: [
    'The amount “{cell}” has a unit that does not stand for {asset}. Write only the number.',
    '金额“{cell}”所带的单位与 {asset} 不符。请只填写数字。',
  ],
  manyTypedDecimals: [
    'The amount “{cell}” has too many decimals. {asset} has {decimals}.',
    '金额“{cell}”的小数位过多，{asset} 只有 {decimals} 位小数。',
  ],
  hugeTypedAmount: [
    'The amount “{cell}” is more than {asset} can count.',
    '金额“{cell}”超出了 {asset} 的上限。',
  ],
  emptyBatchName: ['The name of the list is empty.', '清单名称为空。'],
  repeatWithoutName: [
    'To pay these rows again, give the list a name.',
    '如需再次支付这些行，请为清单命名。',
  ],
  noListToContinue: OTHER_LIST,
  listOfOtherAccount: OTHER_LIST,
  listOfOtherName: OTHER_LIST,
  noListAccount: ['Your organisation has no account “{account}”.', '本机构没有账户“{account}”。'],
  refusedRows: CHANGED,
  doubtfulList: CHANGED,
  unfundedList: LOW_BALANCE,
  changedSinceCheck: [
    'The file would now pay something else than the page shows. Close this box, and press “Check again”.',
    '该文件现在要支付的内容与页面显示的不同。请关闭此对话框，点击“重新检查”。',
  ],
  unfundedRows: LOW_BALANCE,
  paidByEarlierRelease: PAID_MEANWHILE,
  batchOfOtherJournal: PAID_MEANWHILE,
  rowPaidSingly: [
    'Since the list was ordered, a single payment has paid the same amount with this receiver and reference.',
    '清单提交之后，已有一笔单笔付款向同一收款方支付了相同的金额，备注也相同。',
  ],
  incompleteBatch: [
    'Some rows of this list are not paid. Its page has the causes.',
    '此清单有部分行未能支付，原因见清单页面。',
  ],
  manyUnfinishedRows: [
    'Your unfinished lists can have {max} rows. Wait until one has ended.',
    '未完成的清单最多共有 {max} 行。请等待其中一份结束。',
  ],
  listsStopped: ['The service has stopped. Try again later.', '服务已停止，请稍后重试。'],
  keyOfOtherList: RELOAD,
  cursorOfOtherList: RELOAD,
  noSuchBatch: ['There is no such list.', '没有这份清单。'],
  errorCell: [
    'The cell {cell} shows an error. Correct its formula.',
    '单元格 {cell} 显示错误，请更正其公式。',
  ],
  formulaWithoutResult: STALE_FORMULA,
  outdatedFormula: STALE_FORMULA,
  hiddenColumn: [
    'The cell {cell} is in a hidden column. Show or remove that column.',
    '单元格 {cell} 位于隐藏的列中。请取消隐藏，或删除该列。',
  ],
  mergedCell: [
    'The cell {cell} is merged with the one above. Give each row its own value.',
    '单元格 {cell} 与上一行合并。请为每一行单独填写。',
  ],
  struckCell: STRUCK,
  partlyStruckCell: STRUCK,
  ruledCell: [
    'A conditional format can strike through or change the cell {cell}. Remove the rows that are not owed, and then that rule.',
    '条件格式可能划掉或改变单元格 {cell}。请先删除无需支付的行，再删除该规则。',
  ],
  invisibleValue: [
    'The format of the cell {cell} hides its value. Empty it, or choose the format General.',
    '单元格 {cell} 的格式隐藏了它的值。请清空，或改为“常规”格式。',
  ],
  dateCell: [
    'The cell {cell} is a date. Choose the format General for an amount or Text for an invoice number, and type it again.',
    '单元格 {cell} 是日期。金额请改为“常规”格式，发票号码请改为“文本”格式，再重新输入。',
  ],
  unclearFormat: [
    'Computers show the format of the cell {cell} differently. Choose another one.',
    '单元格 {cell} 的格式在不同电脑上显示不同，请改用其他格式。',
  ],
  roundedCell: [
    'The cell {cell} has lost digits. Choose the format Text, and type it again.',
    '单元格 {cell} 丢失了部分数字。请改为“文本”格式，再重新输入。',
  ],
  otherAmountShown: [
    'The cell {cell} shows another number than it stores. Round it with a formula, or choose a plain number format with all decimals.',
    '单元格 {cell} 显示的数字与保存的不同。请用公式舍入，或改用显示全部小数位的普通数字格式。',
  ],
  negativeCell: [
    'The cell {cell} is negative, whatever its format shows. Remove the row, or correct the amount.',
    '无论格式如何显示，单元格 {cell} 的值都是负数。请删除该行，或更正金额。',
  ],
  scaledCell: [
    'The format of the cell {cell} changes its number, as for thousands or percent. Choose the format General, and check the amount.',
    '单元格 {cell} 的格式改变了数值，例如以千或百分比显示。请改为“常规”格式，并核对金额。',
  ],
}
