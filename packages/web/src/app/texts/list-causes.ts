/**
 * What the service says about the file of a list and its batch, in the words of the pages.
 * @module
 */
import type { ListReason } from '@bcos-ts/service/internal'
import type { Causes, CauseTexts } from '../state/causes.ts'

export const LIST_TEXTS: CauseTexts<ListReason> = {
  emptyBatchName: ['The name of the list is empty.', '清单名称为空。'],
}

export const LIST_CAUSES: Causes = [
  [
    /^"(?<cell>.*)" is no member and no named account; there are (?<names>.+)/,
    '“{cell}” is no member and no named account. There are: {names}.',
    '“{cell}”既不是成员，也不是已命名的账户。可用的名称有：{names}。',
  ],
  [
    /^"(?<cell>.*)" is no member and no named account; (?!there are)/,
    '“{cell}” is no member. If this line is no payment, enter it in “Lines to skip” above.',
    '“{cell}”不是成员。如果该行不是付款，请在上方“跳过的行”中填入其行号。',
  ],
  [
    /^"(?<cell>.*)" is a display name.*; write (?<name>\S+) if/,
    '“{cell}” is a display name, which any member could choose. Write “{name}” if you mean that member.',
    '“{cell}”是显示名称，任何成员都可以自行设置。如果指的是该成员，请填写“{name}”。',
  ],
  [
    /^it has no receiver/,
    'This row has no receiver. If it is a total, write “Total” in that cell.',
    '该行没有收款方。如果是合计行，请在该单元格中填写“合计”。',
  ],
  [
    /^it has no asset/,
    'This row names no asset. Choose the “Asset” above.',
    '该行没有注明资产。请在上方选择“资产”。',
  ],
  [
    /^the group has no asset "(?<cell>.*?)"/,
    'The group has no asset “{cell}”.',
    '群组中没有资产“{cell}”。',
  ],
  [
    /^the amount "(?<cell>.*)" is ambiguous/,
    'The amount “{cell}” has two readings. Choose the “Decimal mark” above.',
    '金额“{cell}”有两种读法。请在上方选择“小数点符号”。',
  ],
  [
    /^the amount "(?<cell>.*)" (?:is not a number|has misplaced sep)/,
    'The amount “{cell}” is no number. Write it as 1250.50.',
    '金额“{cell}”不是有效数字。请写成 1250.50 的形式。',
  ],
  [
    /^the amount "(?<cell>.*)" (?:is negative|must be above 0)/,
    'The amount “{cell}” must be above 0.',
    '金额“{cell}”必须大于 0。',
  ],
  [
    /^the amount "(?<cell>.*)" has too many decimals; (?<asset>.+) has (?<n>\d+)/,
    'The amount “{cell}” has too many decimals. {asset} has {n}.',
    '金额“{cell}”的小数位过多，{asset} 只有 {n} 位小数。',
  ],
  [
    /^the amount "(?<cell>.*)" has ".*", which does not stand for (?<asset>.+);/,
    'The amount “{cell}” has a unit that does not stand for {asset}. Write only the number.',
    '金额“{cell}”所带的单位与 {asset} 不符。请只填写数字。',
  ],
  [
    /^the .+? "(?<cell>.*)" has (?:lost its digits|an exponent)/,
    'The spreadsheet has dropped digits of “{cell}”. Give its cell a format that shows them all, and enter it again.',
    '电子表格丢失了“{cell}”的部分数字。请将单元格设为能显示全部数字的格式，并重新录入。',
  ],
  [
    /^line (?<n>\d+) has the same serial number "(?<cell>.*)"/,
    'Line {n} has the same serial number “{cell}”. Correct one of them.',
    '第 {n} 行的流水号同样是“{cell}”。请更正其中一个。',
  ],
  [
    /^it has the sign for a lost character/,
    'This row has the sign for a lost character. Type its text again.',
    '该行含有表示字符丢失的替换符号。请重新输入该行的文字。',
  ],
  [
    /^it is not (?<encoding>\S+) text; /,
    'This file is not {encoding} text. Choose its “Encoding” above, or save it as “CSV UTF-8”, or as an .xlsx workbook without a password.',
    '此文件不是 {encoding} 编码的文本。请在上方选择它的“字符编码”，或将其另存为“CSV UTF-8”或不带密码的 .xlsx 工作簿。',
  ],
  [
    /^it is valid UTF-8, which|^--encoding ".*" is not known/,
    'The chosen encoding does not fit this file. Choose UTF-8 as its “Encoding” above.',
    '所选的字符编码与此文件不符。请在上方将“字符编码”选为 UTF-8。',
  ],
  [
    /^it is hidden or filtered out/,
    'This row is hidden or filtered out. Show it to pay it, or enter it in “Lines to skip” above.',
    '该行被隐藏或筛选掉了。如需支付请取消隐藏，否则请在上方“跳过的行”中填入其行号。',
  ],
  [
    /^its total is (?<stated>.+), but the rows.* add up to (?<sum>.+)/,
    'This line states a total of {stated}, but the rows add up to {sum}.',
    '该行的合计为 {stated}，但各行之和为 {sum}。',
  ],
  [
    /^it counts (?<stated>[\d,]+).*, but the list has (?<n>\d+)/,
    'This line counts {stated} payments, but the list has {n}.',
    '该行写明共 {stated} 笔，但清单中有 {n} 笔。',
  ],
  [
    /^line (?<n>\d+) may be a payment/,
    'Line {n} may be a payment or a total, and is not understood. If it does not concern the payments, enter it in “Lines to skip” above.',
    '第 {n} 行可能是付款或合计，但无法理解。如果与付款无关，请在上方“跳过的行”中填入其行号。',
  ],
  [/^it has no payment$/, 'The file has no payment.', '文件中没有付款。'],
  [
    /^this is not text|^this is no \.xlsx|^the workbook is damaged/,
    'Save the file as “CSV UTF-8”, or as .xlsx without a password.',
    '请将文件另存为“CSV UTF-8”或不带密码的 .xlsx。',
  ],
  [
    /^nothing was paid, because the file would now/,
    'The file would now pay something else than the page shows. Close this box, and press “Check again”.',
    '该文件现在要支付的内容与页面显示的不同。请关闭此对话框，点击“重新检查”。',
  ],
  [
    /^(?:nothing was paid, because )?the balance of (?<asset>.+?) is too low/,
    'The balance of {asset} is too low for the remaining rows.',
    '{asset} 余额不足以支付剩余各行。',
  ],
  [/^Read (?<names>.+)\.$/, 'Read {names}.', '已识别：{names}。'],
  [
    /^Not part of a payment: (?<names>.+)\.$/,
    'Not part of a payment: {names}.',
    '不属于付款内容：{names}。',
  ],
  [
    /^All rows are paid now/,
    'All rows are paid now, whatever their dates are.',
    '所有行都会立即支付，与其中的日期无关。',
  ],
  [
    /^The rows agree with line (?<n>\d+)\.$/,
    'The rows agree with the total in line {n}.',
    '各行与第 {n} 行的合计一致。',
  ],
  [
    /^no header with a receiver|^its header lacks the receiver/,
    'No header with a receiver and an amount was found. Choose these two under “Columns” above.',
    '找不到包含收款方和金额的表头。请在上方“各列的含义”中选出这两列。',
  ],
  [
    /^the column (?<cell>".+") is not understood/,
    'The column {cell} is not understood, and could change what is paid. Remove the rows that are not owed. Then choose the receiver and the amount under “Columns” above, and “Ignore” for a column that changes nothing.',
    '无法理解 {cell} 列，它可能影响应付内容。请先删除无需支付的行，再在上方“各列的含义”中选出收款方和金额；对付款没有影响的列，请选择“忽略”。',
  ],
  [
    /^name one of its sheets with --sheet: (?<sheets>.+)/,
    'The workbook has these sheets: {sheets}. Choose the “Sheet” above.',
    '工作簿中有以下工作表：{sheets}。请在上方选择“工作表”。',
  ],
  [
    /^"(?<cell>.*)" may be one amount whose comma/,
    '“{cell}” may be one amount that its comma has split. Write it as 1250.00. If these are two cells, choose the receiver and the amount under “Columns” above.',
    '“{cell}”可能是被逗号拆开的一个金额。请写成 1250.00 的形式；如果确为两个单元格，请在上方“各列的含义”中选出收款方和金额。',
  ],
  [
    /^it has (?:no column|two columns) "|^--columns has|^the columns .+ mean the same/,
    'Each meaning needs exactly one column. Choose them under “Columns” above.',
    '每种含义只能对应一列，请在上方“各列的含义”中选择。',
  ],
  [
    /^the column "(?<cell>.*)" may hold dates/,
    'The column “{cell}” may hold dates. Choose the amount under “Columns” above.',
    '“{cell}”列可能是日期。请在上方“各列的含义”中选出金额所在的列。',
  ],
  [
    /^"(?<cell>.*)" is in a column without a header/,
    '“{cell}” is in a column without a header. Choose the receiver and the amount under “Columns” above.',
    '“{cell}”所在的列没有表头。请在上方“各列的含义”中选出收款方和金额。',
  ],
  [
    /^"(?<cell>.*)" in the column "(?<column>.*?)" may name another/,
    '“{cell}” in the column “{column}” may name another receiver, currency or unit. Say what that column is under “Columns” above.',
    '“{column}”列中的“{cell}”可能指另一个收款方、币种或单位。请在上方“各列的含义”中指明该列。',
  ],
  [
    /^"(?<cell>.*)" in the column "(?<column>.*)" may name another group/,
    '“{cell}” in the column “{column}” may name another group, but a list is paid within its group. Pay such a row by itself, or ignore that column under “Columns” above.',
    '“{column}”列中的“{cell}”可能指另一个群组，但清单只在本群组内支付。请单独支付该行，或在上方“各列的含义”中忽略该列。',
  ],
  [
    /^it has more than (?<n>\d+) cells/,
    'This row has more than {n} cells. Give each column a header, and put a text with a separator in quotes.',
    '该行的单元格超过 {n} 个。请为每一列加上表头，并给含分隔符的文字加上引号。',
  ],
  [
    /^it is no \.xlsx workbook/,
    'This file is no workbook, so it has no sheets. Reload the page, and choose it again.',
    '此文件不是工作簿，没有工作表。请刷新页面后重新选择。',
  ],
  [
    /write numbers of lines/,
    'Write numbers of lines in “Lines to skip”, such as 2,40-42.',
    '请在“跳过的行”中填写行号，例如 2,40-42。',
  ],
  [
    /^it is too long|^a (?:workbook can have|sheet can use)|^the file needs too much memory/,
    'The file is too large. Save only the payments as “CSV UTF-8”, with at most 20,000 rows in a file.',
    '文件太大。请只将付款内容另存为“CSV UTF-8”，每个文件最多 20,000 行。',
  ],
  [
    /^line (?<n>\d+) has damaged quotes/,
    'Line {n} has damaged quotes. Correct them, or save the file from a spreadsheet.',
    '第 {n} 行的引号有误。请更正，或用电子表格软件重新保存。',
  ],
  [
    /^a quote that is not closed/,
    'A quote that is not closed may hide the following lines. Remove it, or the line break in its cell.',
    '未闭合的引号可能遮住后面的行。请删除该引号，或删除单元格中的换行。',
  ],
  [
    /^"(?<cell>.*)" can be a total or a payment/,
    '“{cell}” can be a total or a member. Write “{cell}:” for a total, or “{cell}/main” for the member.',
    '“{cell}”既可能是合计，也可能是成员。合计请写成“{cell}:”，成员请写成“{cell}/main”。',
  ],
  [
    /^the format .+ shows the amount in another unit/,
    'The format of the cell shows the amount in another unit. Give it a plain number format.',
    '单元格的格式以其他单位显示金额，请改用普通的数字格式。',
  ],
  [
    /counts in "(?<cell>.*?)", which does not stand for (?<asset>.+?);/,
    'The file counts in “{cell}”, which does not stand for {asset}. Choose the right asset, or write the full amounts and remove that unit.',
    '文件以“{cell}”为单位，与 {asset} 不符。请选择正确的资产，或写出完整金额并删除该单位。',
  ],
  [
    /^a (?:serial number|reference) can have (?<n>\d+) characters/,
    'A reference or a serial number can have {n} characters.',
    '备注或流水号最多 {n} 个字符。',
  ],
  [
    /^"\?" in the reference "(?<cell>.*)" may stand/,
    'The question mark in “{cell}” may stand for a lost character. Save the original as “CSV UTF-8”, or remove a real question mark.',
    '“{cell}”中的问号可能代表丢失的字符。请将原文件另存为“CSV UTF-8”；如果确为问号，请将其删除。',
  ],
  [
    /has a formula (?:whose result|without a stored)/,
    'A formula in this row has no current result. Open the file in a spreadsheet, recalculate it, and save it.',
    '该行的公式没有最新的计算结果。请用电子表格软件打开文件，重新计算后保存。',
  ],
  [
    /is (?:partly )?struck through/,
    'This row has struck text. Remove the row, or that text or format.',
    '该行带有删除线。请删除该行或划掉的文字，或去掉删除线。',
  ],
  [
    /shows an error; correct its formula/,
    'A cell of this row shows an error. Correct its formula.',
    '该行有单元格显示错误，请更正其公式。',
  ],
  [
    /is in a hidden column;/,
    'A needed cell is in a hidden column. Show or remove that column.',
    '所需的单元格位于隐藏的列中。请取消隐藏，或删除该列。',
  ],
  [
    /is merged with the one above/,
    'A cell is merged with the one above. Give each row its own value.',
    '有单元格与上一行合并。请为每一行单独填写。',
  ],
  [
    /^--continue: /,
    'The earlier list has another account or name. Correct the fields above, and press “Check again”.',
    '较早的清单使用了其他账户或名称。请更正上方的设置，再点击“重新检查”。',
  ],
  [
    /^an earlier release has paid a list|^the journal was copied or restored, so this batch/,
    'Some rows may have been paid in another way meanwhile. Choose the same file again: no row is paid twice.',
    '部分行可能已通过其他途径支付。请重新选择同一文件，任何一行都不会重复支付。',
  ],
  [
    /^a single payment has paid the same amount/,
    'Since the list was ordered, a single payment has paid the same amount with this receiver and reference.',
    '清单提交之后，已有一笔单笔付款向同一收款方支付了相同的金额，备注也相同。',
  ],
  [
    /^batch: the name is empty/,
    'The name of the list needs a letter or a digit.',
    '清单名称须包含文字或数字。',
  ],
  [
    /^the batch \S+ has not paid/,
    'Some rows of this list are not paid. Its page has the causes.',
    '此清单有部分行未能支付，原因见清单页面。',
  ],
  [
    /^nothing was paid(?:; correct|, because it)/,
    'Something has changed since the file was checked. Close this box, and press “Check again”.',
    '检查文件之后情况有变。请关闭此对话框，点击“重新检查”。',
  ],
]
