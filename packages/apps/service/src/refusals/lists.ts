/** The refusals about the file of a payment list, its rows and its batch. */
export const LIST_REFUSALS = {
  SERVICE_INVALID_REQUEST: {
    // The file
    unknownEncoding: '--encoding "{label}" is not known; write a name such as gbk, big5 or euc-kr',
    needlessEncoding: 'it is valid UTF-8, which {encoding} would garble; remove --encoding',
    undecodableFile:
      'it is not {encoding} text; save it as "CSV UTF-8" or as an .xlsx workbook without a password, or name its encoding, such as --encoding gbk or --encoding utf-16le',
    binaryFile:
      'this is not text; save it as "CSV UTF-8", or as .xlsx without a password; UTF-16 without a byte-order mark needs --encoding utf-16le',
    damagedQuotes: 'line {line} has damaged quotes: {detail}',
    emptyList: 'it has no payment',
    longList: 'it is too long; a list can have {rows} rows, and {lines} other lines',
    malformedSkippedLines: '--skip-lines: write numbers of lines, such as 2,40-42',
    needlessSheet: 'it is no .xlsx workbook, so remove --sheet',
    noWorkbook: 'this is no .xlsx workbook; save it as "CSV UTF-8" or as .xlsx',
    damagedWorkbook: 'the workbook is damaged ({detail}); open it, and save it as "CSV UTF-8"',
    largeWorkbook:
      'a workbook can have {max} MiB when it is unpacked; save the sheet as "CSV UTF-8"',
    manySheets: 'a workbook can have {max} sheets',
    largeSheet: 'a sheet can use {lines} lines and {columns} columns',
    unclearSheet: 'name one of its sheets with --sheet: {sheets}',
    // Its columns, titles and totals
    noHeader:
      'no header with a receiver and an amount was found in the first {max} lines; name the columns by header or letter, as in --columns "receiver=B,amount=D"',
    incompleteHeader:
      'its header lacks the receiver or the amount; name the columns by header or letter, as in --columns "receiver=B,amount=D"',
    malformedColumns: '--columns: "{part}" must be ROLE=COLUMN, with one of the roles {roles}',
    missingColumn:
      'it has no column "{column}"; name the columns by header or letter, as in --columns "receiver=B,amount=D"',
    twinColumns: 'it has two columns "{column}"; name one by its letter',
    columnNamedTwice: '--columns has "{column}" or {role} twice',
    synonymousColumns:
      'the columns {columns} mean the same; name the columns by header or letter, as in --columns "receiver=B,amount=D"',
    dateColumn:
      'the column "{column}" may hold dates; name the columns by header or letter, as in --columns "receiver=B,amount=D"',
    suspectColumns:
      'the column {columns} is not understood, and could change what is paid; remove the rows that are not owed, and then name the columns, as in --columns "receiver={receiver},amount=COLUMN". For a column that changes nothing, add ignore=COLUMN',
    paymentAboveHeader:
      'line {line} may be a payment, and is above the header; if that line does not concern the payments, add --skip-lines {line}',
    unclearLine:
      'line {line} may be a payment or a total, and is not understood; if that line does not concern the payments, add --skip-lines {line}',
    unitOfHeader:
      'the header or the name of the sheet counts in "{cell}", which does not stand for {asset}; name the right asset, or write the full amounts and remove that unit',
    unitOfLine:
      'line {line} counts in "{cell}", which does not stand for {asset}; name the right asset, or write the full amounts and remove that unit; if that line does not concern the payments, add --skip-lines {line}',
    wrongCount: 'it counts {stated} {noun}{inUnit}, but the list has {count}',
    wrongTotal: 'its total is {stated}, but the rows{inUnit} add up to {sum}',
    // A row
    unclosedQuote:
      'a quote that is not closed may hide the following lines; remove it, or the line break in its cell',
    hiddenRow: 'it is hidden or filtered out; show it to pay it, or add --skip-lines {line}',
    splitAmount:
      '"{cell}" may be one amount whose comma has split it; write the amount as 1250.00, or, if these are two cells, name the columns by header or letter, as in --columns "receiver=B,amount=D"',
    manyCells: 'it has more than {max} cells; give each column a header{advice}',
    strayAmount:
      '"{cell}" is in a column without a header; name the columns by header or letter, as in --columns "receiver=B,amount=D"',
    lostCharacter: 'it has the sign for a lost character; type its text again',
    rowWithoutReceiver: 'it has no receiver; if it is a total, write "Total" in that cell',
    displayNameInRow:
      '"{cell}" is a display name, which a member chooses itself; write {name} if you mean that member',
    unknownRowReceiver: '"{cell}" is no member and no named account; there are {names}',
    unknownRowText:
      '"{cell}" is no member and no named account; if that line does not concern the payments, add --skip-lines {line}',
    totalOrReceiver:
      '"{cell}" can be a total or a payment; write "{label}" for a total, or {name}/main for that member',
    rowWithoutAsset: 'it has no asset; add a column, or --asset',
    unknownRowAsset: 'the group has no asset "{cell}"',
    contradictingCell:
      '"{cell}" in the column "{column}" may name another receiver, currency or unit; say what that column is with --columns "ROLE={column}", where ROLE is receiver, asset or ignore',
    otherGroupInRow:
      '"{cell}" in the column "{column}" may name another group, but this list is paid in {group}; pay such a row by itself with --to-group, or add --columns "ignore={column}"',
    roundedRowText: 'the {subject} "{cell}" has lost its digits; give its cell the format Text',
    longRowText: 'a {subject} can have {max} characters',
    repeatedSerial:
      'line {line} has the same serial number "{cell}"; correct one, or add --columns ignore=COLUMN',
    struckInvoice: 'the cell of its invoice is partly struck through; remove the struck text',
    questionMark:
      '"?" in the reference "{cell}" may stand for a lost character; save the original as "CSV UTF-8", or remove a real question mark',
    // A cell of a workbook
    errorCell: 'the cell {cell} of its {role} shows an error; correct its formula',
    formulaWithoutResult:
      'the cell {cell} of its {role} has a formula without a stored result; open the file in a spreadsheet, recalculate it, and save it',
    outdatedFormula:
      'the cell {cell} of its {role} has a formula whose result the file marks as outdated; open the file in a spreadsheet, recalculate it, and save it',
    hiddenColumn: 'the cell {cell} of its {role} is in a hidden column; show or remove that column',
    mergedCell:
      'the cell {cell} of its {role} is merged with the one above; give each row its own value',
    struckCell: 'the cell {cell} of its {role} is struck through; remove the row, or that format',
    partlyStruckCell:
      'the cell {cell} of its {role} is partly struck through; remove the struck text',
    ruledCell:
      'the cell {cell} of its {role} has a conditional format that can strike it through or change its text; remove the rows that are not owed, and then that rule',
    invisibleValue:
      'the cell {cell} of its {role} has a value that its format hides; empty the cell, or give it the format General',
    dateCell:
      'the cell {cell} of its {role} is a date; give it the format General for an amount or Text for an invoice number, and type it again',
    unclearFormat:
      'the cell {cell} of its {role} has a format that computers show differently; give it one such as yyyy-mm-dd or General',
    roundedCell:
      'the cell {cell} of its {role} has lost its digits after the 15th; give it the format Text, and type it again',
    otherAmountShown:
      'the cell {cell} of its {role} shows another number than it stores; round it with ROUND, or give it a plain number format with all its decimals',
    negativeCell:
      'the cell {cell} of its {role} is negative, whatever its format shows; a list only pays, so remove the row or correct the amount',
    scaledCell:
      'the cell {cell} of its {role} has a format that changes its number, such as one for thousands or percent; give it the format General, and check the amount',
    // A typed amount
    amountWithExponent:
      'the amount "{cell}" has an exponent, so digits may be lost; give its cell a number format with all digits',
    amountWithoutNumber: 'the amount "{cell}" is not a number',
    misplacedSeparators: 'the amount "{cell}" has misplaced separators; write it as 1250.50',
    negativeTypedAmount: 'the amount "{cell}" is negative',
    zeroTypedAmount: 'the amount "{cell}" must be above 0',
    otherCurrencySign:
      'the amount "{cell}" has "{sign}", which does not stand for {asset}; write only the number',
    ambiguousTypedAmount:
      'the amount "{cell}" is ambiguous; write {whole} or {fraction}, or name the decimal mark with --decimal-mark',
    manyTypedDecimals: 'the amount "{cell}" has too many decimals; {asset} has {decimals}',
    hugeTypedAmount: 'the amount "{cell}" is more than {asset} can count',
    // The batch
    emptyBatchName: 'batch: the name is empty',
    repeatWithoutName: 'repeatsRows: it needs the name of the new list in batch',
    noListToContinue:
      '--continue: there is no such list; without this option, the command names the choices',
    listOfOtherAccount: '--continue: that list needs --account {account}',
    listOfOtherName:
      '--continue: that list is not the one of --batch; remove one of the two options',
    refusedRows: 'nothing was paid; correct {rows}{shown}',
    cursorOfOtherList: 'cursor: it is not from this list',
  },
  SERVICE_NOT_FOUND: {
    noListAccount: 'the service has no account "{account}"',
    noSuchBatch: 'the group has no such batch',
  },
  SERVICE_KEY_REUSED: {
    keyOfOtherList: 'this idempotency key belongs to another file, or to other options',
  },
  SERVICE_TOO_LARGE: {
    costlyFile:
      'the file needs too much memory, or more than {seconds} seconds; save its rows as "CSV UTF-8"',
  },
  SERVICE_REFUSED: {
    doubtfulList: 'nothing was paid, because {cause}',
    unfundedList: 'nothing was paid, because the balance of {asset} is too low',
    changedSinceCheck:
      'nothing was paid, because the file would now pay something else than its check has shown; check it again',
    unfundedRows:
      'the balance of {asset} is too low: the open rows need {money}{besides}. Pay the same file again; no row is paid twice',
    paidByEarlierRelease:
      'an earlier release has paid a list of this account meanwhile. Pay the same file again; no row is paid twice',
    batchOfOtherJournal:
      'the journal was copied or restored, so this batch may have been paid or cancelled since. Pay the same file again; no row is paid twice',
    rowPaidSingly:
      'a single payment has paid the same amount with this receiver and reference since the list was stored',
    incompleteBatch: 'the batch {batch} has not paid {rows}; {cause}',
  },
  SERVICE_BUSY: {
    manyUnfinishedRows: 'the unfinished lists of one caller can have {max} rows',
  },
  SERVICE_UNAVAILABLE: {
    listsStopped: 'the service has stopped',
  },
} as const
