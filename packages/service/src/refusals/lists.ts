/** The refusals about the file of a payment list, its rows and its batch. */
export const LIST_REFUSALS = {
  // The file
  unknownEncoding: [
    'SERVICE_INVALID_REQUEST',
    '--encoding "{label}" is not known; write a name such as gbk, big5 or euc-kr',
  ],
  needlessEncoding: [
    'SERVICE_INVALID_REQUEST',
    'it is valid UTF-8, which {encoding} would garble; remove --encoding',
  ],
  undecodableFile: [
    'SERVICE_INVALID_REQUEST',
    'it is not {encoding} text; save it as "CSV UTF-8" or as an .xlsx workbook without a password, or name its encoding, such as --encoding gbk or --encoding utf-16le',
  ],
  binaryFile: [
    'SERVICE_INVALID_REQUEST',
    'this is not text; save it as "CSV UTF-8", or as .xlsx without a password; UTF-16 without a byte-order mark needs --encoding utf-16le',
  ],
  damagedQuotes: ['SERVICE_INVALID_REQUEST', 'line {line} has damaged quotes: {detail}'],
  emptyList: ['SERVICE_INVALID_REQUEST', 'it has no payment'],
  longList: [
    'SERVICE_INVALID_REQUEST',
    'it is too long; a list can have {rows} rows, and {lines} other lines',
  ],
  costlyFile: [
    'SERVICE_TOO_LARGE',
    'the file needs too much memory, or more than {seconds} seconds; save its rows as "CSV UTF-8"',
  ],
  malformedSkippedLines: [
    'SERVICE_INVALID_REQUEST',
    '--skip-lines: write numbers of lines, such as 2,40-42',
  ],
  needlessSheet: ['SERVICE_INVALID_REQUEST', 'it is no .xlsx workbook, so remove --sheet'],
  noWorkbook: [
    'SERVICE_INVALID_REQUEST',
    'this is no .xlsx workbook; save it as "CSV UTF-8" or as .xlsx',
  ],
  damagedWorkbook: [
    'SERVICE_INVALID_REQUEST',
    'the workbook is damaged ({detail}); open it, and save it as "CSV UTF-8"',
  ],
  largeWorkbook: [
    'SERVICE_INVALID_REQUEST',
    'a workbook can have {max} MiB when it is unpacked; save the sheet as "CSV UTF-8"',
  ],
  manySheets: ['SERVICE_INVALID_REQUEST', 'a workbook can have {max} sheets'],
  largeSheet: ['SERVICE_INVALID_REQUEST', 'a sheet can use {lines} lines and {columns} columns'],
  unclearSheet: ['SERVICE_INVALID_REQUEST', 'name one of its sheets with --sheet: {sheets}'],
  // Its columns, titles and totals
  noHeader: [
    'SERVICE_INVALID_REQUEST',
    'no header with a receiver and an amount was found in the first {max} lines; name the columns by header or letter, as in --columns "receiver=B,amount=D"',
  ],
  incompleteHeader: [
    'SERVICE_INVALID_REQUEST',
    'its header lacks the receiver or the amount; name the columns by header or letter, as in --columns "receiver=B,amount=D"',
  ],
  malformedColumns: [
    'SERVICE_INVALID_REQUEST',
    '--columns: "{part}" must be ROLE=COLUMN, with one of the roles {roles}',
  ],
  missingColumn: [
    'SERVICE_INVALID_REQUEST',
    'it has no column "{column}"; name the columns by header or letter, as in --columns "receiver=B,amount=D"',
  ],
  twinColumns: ['SERVICE_INVALID_REQUEST', 'it has two columns "{column}"; name one by its letter'],
  columnNamedTwice: ['SERVICE_INVALID_REQUEST', '--columns has "{column}" or {role} twice'],
  synonymousColumns: [
    'SERVICE_INVALID_REQUEST',
    'the columns {columns} mean the same; name the columns by header or letter, as in --columns "receiver=B,amount=D"',
  ],
  dateColumn: [
    'SERVICE_INVALID_REQUEST',
    'the column "{column}" may hold dates; name the columns by header or letter, as in --columns "receiver=B,amount=D"',
  ],
  suspectColumns: [
    'SERVICE_INVALID_REQUEST',
    'the column {columns} is not understood, and could change what is paid; remove the rows that are not owed, and then name the columns, as in --columns "receiver={receiver},amount=COLUMN". For a column that changes nothing, add ignore=COLUMN',
  ],
  paymentAboveHeader: [
    'SERVICE_INVALID_REQUEST',
    'line {line} may be a payment, and is above the header; if that line does not concern the payments, add --skip-lines {line}',
  ],
  unclearLine: [
    'SERVICE_INVALID_REQUEST',
    'line {line} may be a payment or a total, and is not understood; if that line does not concern the payments, add --skip-lines {line}',
  ],
  unitOfHeader: [
    'SERVICE_INVALID_REQUEST',
    'the header or the name of the sheet counts in "{cell}", which does not stand for {asset}; name the right asset, or write the full amounts and remove that unit',
  ],
  unitOfLine: [
    'SERVICE_INVALID_REQUEST',
    'line {line} counts in "{cell}", which does not stand for {asset}; name the right asset, or write the full amounts and remove that unit; if that line does not concern the payments, add --skip-lines {line}',
  ],
  wrongCount: [
    'SERVICE_INVALID_REQUEST',
    'it counts {stated} {noun}{inUnit}, but the list has {count}',
  ],
  wrongTotal: [
    'SERVICE_INVALID_REQUEST',
    'its total is {stated}, but the rows{inUnit} add up to {sum}',
  ],
  // A row
  unclosedQuote: [
    'SERVICE_INVALID_REQUEST',
    'a quote that is not closed may hide the following lines; remove it, or the line break in its cell',
  ],
  hiddenRow: [
    'SERVICE_INVALID_REQUEST',
    'it is hidden or filtered out; show it to pay it, or add --skip-lines {line}',
  ],
  splitAmount: [
    'SERVICE_INVALID_REQUEST',
    '"{cell}" may be one amount whose comma has split it; write the amount as 1250.00, or, if these are two cells, name the columns by header or letter, as in --columns "receiver=B,amount=D"',
  ],
  manyCells: [
    'SERVICE_INVALID_REQUEST',
    'it has more than {max} cells; give each column a header{advice}',
  ],
  strayAmount: [
    'SERVICE_INVALID_REQUEST',
    '"{cell}" is in a column without a header; name the columns by header or letter, as in --columns "receiver=B,amount=D"',
  ],
  lostCharacter: [
    'SERVICE_INVALID_REQUEST',
    'it has the sign for a lost character; type its text again',
  ],
  rowWithoutReceiver: [
    'SERVICE_INVALID_REQUEST',
    'it has no receiver; if it is a total, write "Total" in that cell',
  ],
  displayNameInRow: [
    'SERVICE_INVALID_REQUEST',
    '"{cell}" is a display name, which a member chooses itself; write {name} if you mean that member',
  ],
  unknownRowReceiver: [
    'SERVICE_INVALID_REQUEST',
    '"{cell}" is no member and no named account; there are {names}',
  ],
  unknownRowText: [
    'SERVICE_INVALID_REQUEST',
    '"{cell}" is no member and no named account; if that line does not concern the payments, add --skip-lines {line}',
  ],
  totalOrReceiver: [
    'SERVICE_INVALID_REQUEST',
    '"{cell}" can be a total or a payment; write "{label}" for a total, or {name}/main for that member',
  ],
  rowWithoutAsset: ['SERVICE_INVALID_REQUEST', 'it has no asset; add a column, or --asset'],
  unknownRowAsset: ['SERVICE_INVALID_REQUEST', 'the group has no asset "{cell}"'],
  contradictingCell: [
    'SERVICE_INVALID_REQUEST',
    '"{cell}" in the column "{column}" may name another receiver, currency or unit; say what that column is with --columns "ROLE={column}", where ROLE is receiver, asset or ignore',
  ],
  otherGroupInRow: [
    'SERVICE_INVALID_REQUEST',
    '"{cell}" in the column "{column}" may name another group, but this list is paid in {group}; pay such a row by itself with --to-group, or add --columns "ignore={column}"',
  ],
  roundedRowText: [
    'SERVICE_INVALID_REQUEST',
    'the {subject} "{cell}" has lost its digits; give its cell the format Text',
  ],
  longRowText: ['SERVICE_INVALID_REQUEST', 'a {subject} can have {max} characters'],
  repeatedSerial: [
    'SERVICE_INVALID_REQUEST',
    'line {line} has the same serial number "{cell}"; correct one, or add --columns ignore=COLUMN',
  ],
  struckInvoice: [
    'SERVICE_INVALID_REQUEST',
    'the cell of its invoice is partly struck through; remove the struck text',
  ],
  questionMark: [
    'SERVICE_INVALID_REQUEST',
    '"?" in the reference "{cell}" may stand for a lost character; save the original as "CSV UTF-8", or remove a real question mark',
  ],
  // A cell of a workbook
  errorCell: [
    'SERVICE_INVALID_REQUEST',
    'the cell {cell} of its {role} shows an error; correct its formula',
  ],
  formulaWithoutResult: [
    'SERVICE_INVALID_REQUEST',
    'the cell {cell} of its {role} has a formula without a stored result; open the file in a spreadsheet, recalculate it, and save it',
  ],
  outdatedFormula: [
    'SERVICE_INVALID_REQUEST',
    'the cell {cell} of its {role} has a formula whose result the file marks as outdated; open the file in a spreadsheet, recalculate it, and save it',
  ],
  hiddenColumn: [
    'SERVICE_INVALID_REQUEST',
    'the cell {cell} of its {role} is in a hidden column; show or remove that column',
  ],
  mergedCell: [
    'SERVICE_INVALID_REQUEST',
    'the cell {cell} of its {role} is merged with the one above; give each row its own value',
  ],
  struckCell: [
    'SERVICE_INVALID_REQUEST',
    'the cell {cell} of its {role} is struck through; remove the row, or that format',
  ],
  partlyStruckCell: [
    'SERVICE_INVALID_REQUEST',
    'the cell {cell} of its {role} is partly struck through; remove the struck text',
  ],
  ruledCell: [
    'SERVICE_INVALID_REQUEST',
    'the cell {cell} of its {role} has a conditional format that can strike it through or change its text; remove the rows that are not owed, and then that rule',
  ],
  invisibleValue: [
    'SERVICE_INVALID_REQUEST',
    'the cell {cell} of its {role} has a value that its format hides; empty the cell, or give it the format General',
  ],
  dateCell: [
    'SERVICE_INVALID_REQUEST',
    'the cell {cell} of its {role} is a date; give it the format General for an amount or Text for an invoice number, and type it again',
  ],
  unclearFormat: [
    'SERVICE_INVALID_REQUEST',
    'the cell {cell} of its {role} has a format that computers show differently; give it one such as yyyy-mm-dd or General',
  ],
  roundedCell: [
    'SERVICE_INVALID_REQUEST',
    'the cell {cell} of its {role} has lost its digits after the 15th; give it the format Text, and type it again',
  ],
  otherAmountShown: [
    'SERVICE_INVALID_REQUEST',
    'the cell {cell} of its {role} shows another number than it stores; round it with ROUND, or give it a plain number format with all its decimals',
  ],
  negativeCell: [
    'SERVICE_INVALID_REQUEST',
    'the cell {cell} of its {role} is negative, whatever its format shows; a list only pays, so remove the row or correct the amount',
  ],
  scaledCell: [
    'SERVICE_INVALID_REQUEST',
    'the cell {cell} of its {role} has a format that changes its number, such as one for thousands or percent; give it the format General, and check the amount',
  ],
  // A typed amount
  amountWithExponent: [
    'SERVICE_INVALID_REQUEST',
    'the amount "{cell}" has an exponent, so digits may be lost; give its cell a number format with all digits',
  ],
  amountWithoutNumber: ['SERVICE_INVALID_REQUEST', 'the amount "{cell}" is not a number'],
  misplacedSeparators: [
    'SERVICE_INVALID_REQUEST',
    'the amount "{cell}" has misplaced separators; write it as 1250.50',
  ],
  negativeTypedAmount: ['SERVICE_INVALID_REQUEST', 'the amount "{cell}" is negative'],
  zeroTypedAmount: ['SERVICE_INVALID_REQUEST', 'the amount "{cell}" must be above 0'],
  otherCurrencySign: [
    'SERVICE_INVALID_REQUEST',
    'the amount "{cell}" has "{sign}", which does not stand for {asset}; write only the number',
  ],
  ambiguousTypedAmount: [
    'SERVICE_INVALID_REQUEST',
    'the amount "{cell}" is ambiguous; write {whole} or {fraction}, or name the decimal mark with --decimal-mark',
  ],
  manyTypedDecimals: [
    'SERVICE_INVALID_REQUEST',
    'the amount "{cell}" has too many decimals; {asset} has {decimals}',
  ],
  hugeTypedAmount: [
    'SERVICE_INVALID_REQUEST',
    'the amount "{cell}" is more than {asset} can count',
  ],
  // The batch
  emptyBatchName: ['SERVICE_INVALID_REQUEST', 'batch: the name is empty'],
  repeatWithoutName: [
    'SERVICE_INVALID_REQUEST',
    'repeatsRows: it needs the name of the new list in batch',
  ],
  noListToContinue: [
    'SERVICE_INVALID_REQUEST',
    '--continue: there is no such list; without this option, the command names the choices',
  ],
  listOfOtherAccount: [
    'SERVICE_INVALID_REQUEST',
    '--continue: that list needs --account {account}',
  ],
  listOfOtherName: [
    'SERVICE_INVALID_REQUEST',
    '--continue: that list is not the one of --batch; remove one of the two options',
  ],
  noListAccount: ['SERVICE_NOT_FOUND', 'the service has no account "{account}"'],
  refusedRows: ['SERVICE_INVALID_REQUEST', 'nothing was paid; correct {rows}{shown}'],
  doubtfulList: ['SERVICE_REFUSED', 'nothing was paid, because {cause}'],
  unfundedList: ['SERVICE_REFUSED', 'nothing was paid, because the balance of {asset} is too low'],
  changedSinceCheck: [
    'SERVICE_REFUSED',
    'nothing was paid, because the file would now pay something else than its check has shown; check it again',
  ],
  unfundedRows: [
    'SERVICE_REFUSED',
    'the balance of {asset} is too low: the open rows need {money}{besides}. Pay the same file again; no row is paid twice',
  ],
  paidByEarlierRelease: [
    'SERVICE_REFUSED',
    'an earlier release has paid a list of this account meanwhile. Pay the same file again; no row is paid twice',
  ],
  batchOfOtherJournal: [
    'SERVICE_REFUSED',
    'the journal was copied or restored, so this batch may have been paid or cancelled since. Pay the same file again; no row is paid twice',
  ],
  rowPaidSingly: [
    'SERVICE_REFUSED',
    'a single payment has paid the same amount with this receiver and reference since the list was stored',
  ],
  incompleteBatch: ['SERVICE_REFUSED', 'the batch {batch} has not paid {rows}; {cause}'],
  manyUnfinishedRows: ['SERVICE_BUSY', 'the unfinished lists of one caller can have {max} rows'],
  listsStopped: ['SERVICE_UNAVAILABLE', 'the service has stopped'],
  keyOfOtherList: [
    'SERVICE_KEY_REUSED',
    'this idempotency key belongs to another file, or to other options',
  ],
  cursorOfOtherList: ['SERVICE_INVALID_REQUEST', 'cursor: it is not from this list'],
  noSuchBatch: ['SERVICE_NOT_FOUND', 'the group has no such batch'],
} as const
