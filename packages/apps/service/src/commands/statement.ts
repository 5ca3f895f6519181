/**
 * The command that prints an account statement, or writes it into a file.
 * @module
 */
import { existsSync } from 'node:fs'
import { replaceFileAsync } from '@bcos-ts/common/internal/files'
import {
  OutputExistsError,
  systemReasonOf,
  tableOf,
  UnwritableFileError,
} from '@bcos-ts/shell/internal/client'
import type { Holding, Statement, StatementRequest } from '../api/types.ts'
import { moneyText } from '../chain/amounts.ts'
import { statementFile, wholeStatement } from '../statements/files.ts'
import { labelsOf, noteOf, otherPartyOf, inFlightText } from '../statements/notes.ts'
import { OWNER_ONLY } from '../store/files.ts'
import { counted, safe } from '../text.ts'
import { type MemberContext, sayIssuers, show } from './member-context.ts'

interface Given extends StatementRequest {
  readonly csv?: string | undefined
  readonly camt?: string | undefined
  readonly currency?: string | undefined
}

const grouped = (amount: string): string => moneyText(amount, '').trim()
const isZero = (amount: string): boolean => !/[1-9]/.test(amount)
const clockTime = (time: string): string => time.slice(0, 19).replace('T', ' ')

export async function printStatement(context: MemberContext, given: Given): Promise<void> {
  const { client, group, account, terminal } = context
  // Send the user's time zone, because the service can run in another process with another zone.
  const {
    asset,
    member,
    since,
    until,
    csv,
    camt,
    timeZone = new Intl.DateTimeFormat().resolvedOptions().timeZone,
  } = given
  const [path, currency] = [csv ?? camt, given.currency?.toUpperCase()]
  if (currency !== undefined) await checkCurrency(currency)
  if (path !== undefined && existsSync(path)) throw new OutputExistsError(path)
  const request = { group, account, member, since, until, timeZone, asset: asset.normalize('NFKC') }
  const statement = await wholeStatement((part) =>
    client.call('getStatement', { ...request, ...part }),
  )
  const title = `Statement of ${statement.account} in ${statement.asset.name}, ${statement.start.slice(0, 10)} to ${statement.end.slice(0, 10)} (${statement.timeZone})`
  if (path === undefined) {
    show(context, title, statement)
    if (!context.isJson) printTable(context, statement)
  } else {
    const { text } = statementFile(statement, {
      format: csv === undefined ? 'camt053' : 'csv',
      currency,
    })
    await replaceFileAsync(path, text, OWNER_ONLY).catch((error: unknown) => {
      throw new UnwritableFileError(path, systemReasonOf(error), error)
    })
    const { movements, opening, closing, accountId } = statement
    const number =
      csv === undefined ? ` Its account number for your accounting program is ${accountId}.` : ''
    show(
      context,
      `${title}: ${counted(movements.length, 'movement')} from ${grouped(opening.balance)} to ${grouped(closing.balance)}, written to ${path}.${number}`,
      statement,
    )
  }
  for (const gap of statement.gaps ?? []) terminal.say(`warning: ${safe(gap)}`)
  sayIssuers(context, [{ asset: statement.asset.name, issuer: statement.asset.issuer }])
}

const balanceRow = (time: string, kind: string, { balance, locked }: Holding) => [
  clockTime(time),
  kind,
  '',
  '',
  isZero(locked) ? '' : `${grouped(locked)} locked`,
  grouped(balance),
]

function printTable(
  { terminal }: MemberContext,
  { start, end, opening, movements, closing, underWay = [] }: Statement,
): void {
  const rows = [
    balanceRow(start, 'opening balance', opening),
    ...movements.map((one) => [
      clockTime(one.time),
      [isZero(one.change) ? `${one.kind} of ${grouped(one.amount)}` : one.kind, noteOf(one)]
        .filter(Boolean)
        .join('; '),
      otherPartyOf(one),
      labelsOf(one).join('; '),
      isZero(one.change) ? '' : `${one.change.startsWith('-') ? '-' : '+'}${grouped(one.amount)}`,
      grouped(one.balance),
    ]),
    balanceRow(end, 'closing balance', closing),
  ]
  const head = ['time', 'kind', 'other party', 'reference', 'amount', 'balance']
  terminal.print(
    tableOf(
      terminal,
      head,
      rows.map((row) => row.map(safe)),
    ),
  )
  for (const one of underWay) terminal.print(safe(`${inFlightText(one)}.`))
}

/** Validates `--currency`. The schemas are imported here, so that a command without this option need not load them. */
async function checkCurrency(currency: string): Promise<void> {
  const { checked } = await import('../requests/checked.ts')
  const { FORMAT_PARAMETERS } = await import('../api/statement-schemas.ts')
  checked(FORMAT_PARAMETERS.currency, currency, '--currency')
}
